import { listDurationInterpretations } from "./duration.js";
import { allowExactThousands, disambiguateDecimalPoint, parseLeadingNumber, percentToFraction } from "./parseNumber.js";
import { createQuantityParser, type QuantityInterpretation, type QuantitySyntax } from "./quantityParser.js";
import { HOUR } from "./timeConstants.js";
import { listTimeUnitInterpretations, MAX_INPUT_DURATION_SECONDS, splitRateText, TIME_UNITS } from "./timeUnits.js";

const RATE: QuantitySyntax<number> = {
  name: "rate",
  accepted: "such as 2/y, 0.001/h, 2.9%/y",
  unitNames: TIME_UNITS.names,
  plausible: { min: 0, max: 1 / HOUR },
  interpret: interpretRate,
  diagnose: (text) =>
    splitRateText(text) ? undefined : { message: "has no time unit (a rate is a number per s, min, h, d, w or y)" },
};

/** Parses an event rate (`2/y`, `0.001/h`, `2.9%/y`, `AFR 2.9%`) into events per second ≥ 0. */
export const parseEventRate = createQuantityParser(RATE);

const EVENT_NOUN = /^(%|percent|times|x|failures?|faults?|outages?|crash(?:es)?|events?|incidents?)?$/i;

/** Rewrites words, and the AFR of a disk (percent per year), as a plain rate. */
const expandRateNotation = (text: string): string =>
  text
    .replace(/^afr(?: of |\s*=?\s*)(\S.*%)$/i, "$1/y")
    .replace(/%\s*afr$/i, "%/y")
    .replace(/^once\b/i, "1")
    .replace(/^twice\b/i, "2");

function interpretRate(raw: string): readonly QuantityInterpretation<number>[] {
  const text = expandRateNotation(raw);
  const split = splitRateText(text);
  if (!split) return /fits?$/i.test(text) ? interpretFailuresInTime(text) : interpretLongPeriod(text);
  const amount = parseLeadingNumber(split.of);
  if (!amount || !EVENT_NOUN.test(amount.rest)) return [];
  const isPercent = /^[%p]/i.test(amount.rest);
  return amount.variants
    .filter(({ number }, i) => i === 0 || !isPercent || number < 1000)
    .flatMap(({ number, digits, isUnusual }) =>
      listTimeUnitInterpretations(split.per).map((period) => ({
        value: (isPercent ? percentToFraction(digits) : number) / period.value,
        canonical: `${disambiguateDecimalPoint(digits)}${isPercent ? "%" : ""}/${period.canonical}`,
        isUnusual: isUnusual && !isPercent,
      })),
    )
    .filter(({ value }) => value === 0 || value * MAX_INPUT_DURATION_SECONDS >= 1);
}

/** Interprets the FIT of electronics: failures per 10⁹ hours. */
function interpretFailuresInTime(text: string): readonly QuantityInterpretation<number>[] {
  const amount = parseLeadingNumber(text);
  if (!amount || !/^fits?$/i.test(amount.rest)) return [];
  return allowExactThousands(amount).map(({ number, digits, isUnusual }) => ({
    value: Number(`${number}e-9`) / HOUR,
    canonical: `${disambiguateDecimalPoint(digits)} FIT`,
    isUnusual,
  }));
}

/** Interprets a rate whose period is a full duration: `1/5y`, `1 per 5 years`, `every 5 years`. */
function interpretLongPeriod(text: string): readonly QuantityInterpretation<number>[] {
  const [, of = "", time = ""] = /^(.*?)\s*(?:\/|\b(?:per|in|every)\s)\s*(\d.*)$/i.exec(text) ?? [];
  const amount = parseLeadingNumber(of === "" ? "1" : of);
  if (!amount || !EVENT_NOUN.test(amount.rest) || amount.rest === "%") return [];
  const periods = listDurationInterpretations(time).filter(({ value }) => value > 0);
  return amount.variants.flatMap(({ number, digits, isUnusual }) =>
    periods.map((period) => ({
      value: number / period.value,
      canonical: `${disambiguateDecimalPoint(digits)}/${period.canonical}`,
      isUnusual: isUnusual || period.isUnusual,
    })),
  );
}
