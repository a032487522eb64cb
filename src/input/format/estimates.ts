import type { ConfidenceInterval } from "../../kernel/statistics/confidenceInterval.js";
import { complementEstimate, scaleEstimate } from "../../kernel/statistics/estimateArithmetic.js";
import { formatDuration, formatRoughDuration } from "../units/duration.js";
import { CURRENCY_SYMBOLS, formatMoneyAmount, formatNumber, formatYearlyRate, isNegligibleRate } from "./numbers.js";
import { groupThousands, type RoundedEstimate, roundEstimateToItsPrecision } from "./significantDigits.js";

const UNKNOWN_TEXT = "unknown";

/**
 * Formats an estimate without its confidence interval, with the formatter for its kind of number. If nothing was
 * observed it shows the bound, such as "<44s". The other functions in this file show the interval too.
 * @example formatPointEstimate(result.downtimePerYear, formatRoughDuration)
 */
export function formatPointEstimate(
  { mean, low, high }: Pick<ConfidenceInterval, "mean" | "low" | "high">,
  format: (value: number) => string,
): string {
  if (mean !== null) return format(mean);
  const bound = (sign: string, value: number) => sign + format(value).replace(/^[<>]/, "");
  // An upper bound of 1 with a positive lower bound belongs to an availability or a probability.
  if (low > 0 && (high === 1 || !Number.isFinite(high))) return bound(">", low);
  return Number.isFinite(high) && !(low <= 0 && high === 1) ? bound("<", high) : UNKNOWN_TEXT;
}

/** The smallest gap to 100%, in percent, that the 16 digits of a double can resolve. */
const MIN_PERCENT_GAP = 1e-8;

/** Formats an estimated fraction as a percentage, with the digits that its interval supports near 0% or 100%. */
export function formatPercentEstimate(estimate: ConfidenceInterval): string {
  const { mean, low, high } = scaleEstimate(estimate, 100);
  if (low <= 0 && high >= 100) return mean === null ? UNKNOWN_TEXT : `about ${Number(mean.toPrecision(2))}%`;
  if (mean === low && low === high && (mean === 0 || mean === 100)) return mean === 0 ? NONE_TEXT : ">99.9999%";
  if (mean !== null && mean < 100 && 100 - mean < MIN_PERCENT_GAP) return ">99.99999999%";
  const fromEnd = (x: number) => (x > 50 ? 100 - x : x);
  const top = high >= 100 ? Number.POSITIVE_INFINITY : high;
  // Rounding can turn a fraction into exactly 0 or 1, which no sample can establish.
  const shown = mean !== null && mean > 0 && mean < 100 ? mean : null;
  return formatWithBounds(
    roundEstimateToItsPrecision({ mean: shown, low, high: top, level: estimate.level }, fromEnd),
    "%",
  );
}

/** A probability whose complement is smaller than this is shown as a bound. */
const MIN_COMPLEMENT = 1e-6;

/** Formats an estimated probability. Unlike an availability, it never has more than six nines. */
export const formatProbabilityEstimate = (estimate: ConfidenceInterval): string =>
  1 - estimate.low < MIN_COMPLEMENT ? ">99.9999%" : formatPercentEstimate(estimate);

/** Below this unavailability, availability is shown as 1 − x, because a double cannot hold its digits. */
const TINY_UNAVAILABILITY = 1e-12;

/**
 * Formats the availability for an estimated unavailability: 99.9900% (99.9893–99.9907), or 1 − 8.51e-18 from thirteen
 * nines on.
 */
export function formatAvailabilityEstimate(unavailability: ConfidenceInterval): string {
  const { mean, low, high, level } = unavailability;
  if (mean === 0 && high === 0 && level === 1) return "no downtime in this model";
  if (!((mean ?? high) < TINY_UNAVAILABILITY)) return formatPercentEstimate(complementEstimate(unavailability));
  return mean === null
    ? `at least 1 − ${high.toExponential(1)}`
    : `1 − ${formatWithBounds(roundEstimateToItsPrecision({ mean, low, high, level }), "")}`;
}

/** Formats estimated nines of availability: 3.91 (3.87–3.95). */
export function formatNinesEstimate(estimate: ConfidenceInterval): string {
  return isInfinite(estimate)
    ? "no downtime in this model"
    : formatWithBounds(roundEstimateToItsPrecision(estimate), "");
}

/** A lower bound below this fraction of the mean is shown as zero. */
const NEGLIGIBLE = 1e-6;

/** Formats estimated seconds, followed by `per`: 52m 36s/year (49m 6s–56m 18s). A wide interval gets fewer digits. */
export function formatDurationEstimate(estimate: ConfidenceInterval, per = ""): string {
  if (isInfinite(estimate)) return "never, in this model";
  const { mean, low, high, level } = estimate;
  const format = mean !== null && high - low <= Math.abs(mean) / 5 ? formatDuration : formatRoughDuration;
  const bound = (x: number) => (Number.isFinite(x) ? format(x) : null);
  const from = bound(mean !== null && low >= 0 && low < NEGLIGIBLE * mean ? 0 : low);
  const to = bound(high);
  const texts = { mean: mean === null ? null : format(mean), low: mean === null && low === 0 ? null : from, high: to };
  return (
    describeZeroOrUnknown(estimate) ??
    formatWithBounds({ ...texts, exact: from !== null && from === to, certain: level === 1 }, per)
  );
}

/** Formats a number of simulated years: 18,400. */
export const formatSimulatedYears = (years: number): string =>
  groupThousands(years < 10 ? String(Number(years.toPrecision(3))) : years.toFixed(0));

/** Formats estimated events per year: 0.42/year (0.38–0.47). */
export function formatYearlyRateEstimate(estimate: ConfidenceInterval): string {
  if (estimate.mean && isNegligibleRate(estimate.high)) return formatYearlyRate(estimate.high);
  return describeZeroOrUnknown(estimate) ?? formatWithBounds(roundEstimateToItsPrecision(estimate), "/year");
}

/**
 * Formats a rare yearly rate as the time between events: "once in 32 years". Returns "" for frequent or negligible ones.
 */
export function formatRateAsOnceInYears({ mean }: ConfidenceInterval): string {
  return mean && mean < 0.5 && !isNegligibleRate(mean) ? `once in ${formatNumber(1 / mean, 2)} years` : "";
}

/** Formats an estimated count with enough digits to distinguish it from an integer: 5.9912 nodes. */
export function formatCountEstimate(estimate: ConfidenceInterval): string {
  const fromWhole = (x: number) => Math.abs(x - Math.round(x)) || Math.abs(x);
  return describeZeroOrUnknown(estimate) ?? formatWithBounds(roundEstimateToItsPrecision(estimate, fromWhole), "");
}

export function formatUnitlessEstimate(estimate: ConfidenceInterval): string {
  return describeZeroOrUnknown(estimate) ?? formatWithBounds(roundEstimateToItsPrecision(estimate), "");
}

/**
 * Formats an estimated cost, in whole units from 10 on: $52,600 (49,100–56,300). If it is known except for events never
 * observed, shows the upper bound: at most $30,899.
 */
export function formatMoneyEstimate(estimate: ConfidenceInterval, currency: string): string {
  if (estimate.mean === null && estimate.low > 0 && Number.isFinite(estimate.high))
    return `at most ${formatMoneyAmount(estimate.high, currency)}`;
  if (estimate.low === estimate.high && estimate.mean !== null) return formatMoneyAmount(estimate.mean, currency);
  const symbol = CURRENCY_SYMBOLS[currency];
  const isSmall = Math.abs(estimate.mean ?? estimate.high) < 10;
  return formatWithBounds(
    roundEstimateToItsPrecision(estimate, Math.abs, isSmall ? -2 : 0),
    symbol === undefined ? ` ${currency}` : "",
    symbol,
  );
}

/** Formats an estimated difference with its sign, adding "not significant" if the interval contains zero. */
export function formatDifferenceEstimate(
  estimate: ConfidenceInterval,
  format: (estimate: ConfidenceInterval) => string,
): string {
  const { mean, low, high } = estimate;
  if (mean === null || (low === 0 && high === 0)) return "no difference";
  const text = mean > 0 ? `+${format(estimate)}` : format(estimate);
  return low <= 0 && high >= 0 ? `${text}, not significant` : text;
}

const NONE_TEXT = "none in this model";

/**
 * Returns the text for an unknown value or a model's exact zero. A sampled zero is not "none": it was observed, like a
 * duration of zero length.
 */
function describeZeroOrUnknown({ mean, low, high, level }: ConfidenceInterval): string | undefined {
  if (mean === null) return low <= 0 && high === Number.POSITIVE_INFINITY ? UNKNOWN_TEXT : undefined;
  return level === 1 && mean === 0 && low === 0 && high === 0 ? NONE_TEXT : undefined;
}

function isInfinite({ mean, low }: ConfidenceInterval): boolean {
  return mean === Number.POSITIVE_INFINITY && low === mean;
}

function formatWithBounds({ mean, low, high, exact, certain }: RoundedEstimate, unit: string, symbol = ""): string {
  if (mean === null) {
    if (low !== null && low !== "0") return `at least ${symbol}${low}${unit}`;
    return high === null ? UNKNOWN_TEXT : `${certain ? "" : "none observed; "}at most ${symbol}${high}${unit}`;
  }
  const number = mean.startsWith("−") ? `−${symbol}${mean.slice(1)}` : symbol + mean;
  const text = `${number}${unit}`;
  if (exact) return text;
  if (low === null) return high === null ? text : `${text} (${high} or less)`;
  if (high === null) return `${text} (${low} or more)`;
  return `${text} (${low}${low.startsWith("−") ? " to " : "–"}${high})`;
}
