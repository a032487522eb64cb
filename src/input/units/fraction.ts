import { decimalExponent, trimTrailingZeros } from "../format/significantDigits.js";
import { type NumberInterpretation, parseLeadingNumber, percentToFraction } from "./parseNumber.js";
import { createQuantityParser, type QuantityInterpretation, type QuantitySyntax } from "./quantityParser.js";

const DIGIT_WORDS = ["zero", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"];
export const PERCENT_UNIT_PATTERN = /^(?:%|percent|per cent|pct|prozent)$/i;

/** Defines the syntax of a fraction. `bareOne` lists what a bare `1` may mean. */
const fractionKind = (
  bareOne: readonly QuantityInterpretation<number>[],
  bound: "upper" | "lower",
): QuantitySyntax<number> => ({
  name: "percentage",
  accepted: "0% to 100%, or a ratio from 0 to 1",
  unitNames: ["percent", "nines"],
  bound,
  interpret(text) {
    const nines = /^(\d|[a-z]+) (?:nines?|9s)$/.exec(text.toLowerCase())?.[1];
    const count = nines === undefined ? 0 : /\d/.test(nines) ? Number(nines) : DIGIT_WORDS.indexOf(nines);
    if (count > 0) return [{ value: 1 - Number(`1e-${count}`), canonical: text }];
    const amount = parseLeadingNumber(text);
    return (amount?.variants ?? [])
      .flatMap((variant) => interpretFraction(variant, amount!.rest, text === "1" ? bareOne : [WHOLE]))
      .filter(({ value }) => value <= 1);
  },
  diagnose(text) {
    const amount = parseLeadingNumber(text);
    const isNumeric = amount && (amount.rest === "" || PERCENT_UNIT_PATTERN.test(amount.rest));
    return isNumeric ? { message: "is more than 100% (write 0% to 100%, or a ratio from 0 to 1)" } : undefined;
  },
});

const WHOLE: QuantityInterpretation<number> = { value: 1, canonical: "100%" };
const PERCENT_OR_WHOLE: readonly QuantityInterpretation<number>[] = [WHOLE, { value: 0.01, canonical: "1%" }];

/**
 * Parses a fraction in [0, 1]: `99.95%`, the ratio `0.9995`, or `four nines`. A number above 1 is a percentage. A bare
 * `1` is ambiguous (1% or 100%), but `1.0` is a ratio.
 */
export const parseFraction = createQuantityParser<number>(fractionKind(PERCENT_OR_WHOLE, "lower"));

/** Parses a fraction that is an upper limit, such as the time spent degraded: `0.1%` or `< 0.1%`. */
export const parseUpperLimitFraction = createQuantityParser<number>(fractionKind(PERCENT_OR_WHOLE, "upper"));

/** Parses a ratio in [0, 1], such as a spare's failure rate relative to an active node's. A bare `1` means 100%. */
export const parseRatio = createQuantityParser<number>(fractionKind([WHOLE], "lower"));

function interpretFraction(
  { number, digits }: NumberInterpretation,
  unit: string,
  meaningsOfOne: readonly QuantityInterpretation<number>[],
): readonly QuantityInterpretation<number>[] {
  const percent = { value: percentToFraction(digits), canonical: `${digits}%` };
  if (PERCENT_UNIT_PATTERN.test(unit)) return [percent];
  if (unit !== "") return [];
  if (number < 1) return [{ value: number, canonical: digits }];
  if (number === 1) return meaningsOfOne;
  return [percent];
}

/** The most decimals of a percentage that are meaningful in a double. */
const MAX_DECIMALS = 11;

/**
 * Formats a fraction as a percentage, with `digits` significant digits of its distance from 0 or 1, whichever is
 * nearer: "1.25%", "99.9994%". It never rounds to 0% or 100%, and shows "<…" or ">…" instead. Use three digits for a
 * setting or a target, and two for an estimated share or probability.
 */
export function formatPercent(fraction: number, digits = 3): string {
  if (fraction === 0 || fraction === 1) return `${100 * fraction}%`;
  const distance = Math.min(Math.abs(fraction), Math.abs(1 - fraction)) * 100;
  const limit = Number(`1e-${MAX_DECIMALS}`);
  if (distance < limit) return fraction < 0.5 ? `<${limit.toFixed(MAX_DECIMALS)}%` : `>99.${"9".repeat(MAX_DECIMALS)}%`;
  // "93%" is as precise as "50%", although its distance from 100% has only one digit.
  const decimals = digits === 2 && fraction > 0.5 && distance >= 5 ? 0 : digits - 1 - decimalExponent(distance);
  return formatPercentWithDecimals(fraction, decimals);
}

/**
 * Formats an estimated availability with the digits that show its nines: "99.89%", "99.997%", "99.9997%". It is never
 * rounded up to a usual target, so 99.9897% does not read as 99.99%.
 */
export function formatAvailability(availability: number): string {
  const gap = 100 * (1 - availability);
  if (availability <= 0 || gap < Number(`1e-${MAX_DECIMALS}`)) return formatPercent(Math.max(0, availability));
  for (let decimals = Math.max(gap >= 1 ? 1 : 2, -decimalExponent(gap)); ; decimals++) {
    const text = formatPercentWithDecimals(availability, decimals);
    const isRoundedUp = Number.parseFloat(text) - 100 * availability > gap * 1e-6;
    if (!(isRoundedUp && /^(9+\.?9*5?|100)%$/.test(text)) || decimals >= MAX_DECIMALS) return text;
  }
}

/** The highest availability that a model is trusted to predict. Beyond it, what the model leaves out decides. */
export const MAX_CREDIBLE_AVAILABILITY = 0.999999;

/** Formats an availability that a model predicts. Beyond six nines it is only a bound: ">99.9999%". */
export const formatPredictedAvailability = (availability: number): string =>
  availability > MAX_CREDIBLE_AVAILABILITY ? ">99.9999%" : formatAvailability(availability);

function formatPercentWithDecimals(fraction: number, decimals: number): string {
  return `${trimTrailingZeros((fraction * 100).toFixed(Math.min(Math.max(decimals, 0), MAX_DECIMALS)))}%`;
}

/** Names the percentile that covers a share: "p90", "p99.5". */
export const formatPercentile = (share: number): string => `p${Number((100 * share).toPrecision(10))}`;
