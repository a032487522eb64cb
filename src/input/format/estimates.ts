import type { ConfidenceInterval } from "../../kernel/statistics/confidenceInterval.js";
import { complementEstimate, scaleEstimate } from "../../kernel/statistics/estimateArithmetic.js";
import { formatDuration, formatRoughDuration, secondsPerTimeUnit } from "../units/duration.js";
import { YEAR } from "../units/timeConstants.js";
import { groupThousands, type RoundedEstimate, roundEstimateToItsPrecision } from "./significantDigits.js";

const UNKNOWN_TEXT = "not known";
const SYMBOLS: Readonly<Record<string, string>> = { USD: "$", EUR: "€", GBP: "£", JPY: "¥", INR: "₹" };

/** The smallest gap to 100%, in percent, that the 16 digits of a double can resolve. */
const MIN_PERCENT_GAP = 1e-8;

/** Formats an estimated fraction as a percentage, with the digits that its interval supports near 0% or 100%. */
export function formatPercentEstimate(estimate: ConfidenceInterval): string {
  const { mean, low, high } = scaleEstimate(estimate, 100);
  if (low <= 0 && high >= 100) return mean === null ? UNKNOWN_TEXT : `about ${Number(mean.toPrecision(2))} %`;
  if (mean === low && low === high && (mean === 0 || mean === 100))
    return mean === 0 ? NONE_TEXT : "more than 99.9999 %";
  if (mean !== null && mean < 100 && 100 - mean < MIN_PERCENT_GAP) return "more than 99.99999999 %";
  const fromEnd = (x: number) => (x > 50 ? 100 - x : x);
  const top = high >= 100 ? Number.POSITIVE_INFINITY : high;
  // Rounding can turn a fraction into exactly 0 or 1, which no sample can establish.
  const shown = mean !== null && mean > 0 && mean < 100 ? mean : null;
  return formatWithBounds(
    roundEstimateToItsPrecision({ mean: shown, low, high: top, level: estimate.level }, fromEnd),
    " %",
  );
}

/** Probabilities above this are shown by their complement. */
const NEAR_ONE = 0.999;
/** A complement smaller than this is not shown. */
const MIN_COMPLEMENT = 1e-6;

/**
 * Formats a probability in percent. One near 1 is shown by its complement, "all but 0.0063 % (0.0051–0.0077)", because
 * nobody counts the nines of a probability.
 */
export function formatProbabilityEstimate(estimate: ConfidenceInterval): string {
  const { mean, low } = estimate;
  if (mean === null || low <= NEAR_ONE || mean === 1) return formatPercentEstimate(estimate);
  const complement = complementEstimate(estimate);
  return complement.high < MIN_COMPLEMENT ? "more than 99.9999 %" : `all but ${formatPercentEstimate(complement)}`;
}

/** Below this unavailability, availability is shown as 1 − x, because a double cannot hold its digits. */
const TINY_UNAVAILABILITY = 1e-12;

/**
 * Formats the availability for an estimated unavailability: 99.9900 % (99.9893–99.9907), or 1 − 8.51e-18 from thirteen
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

/**
 * Formats estimated seconds in a suitable unit, followed by `per`: 52.6 min/year (49.1–56.3). Bounds that are far apart
 * get their own units.
 */
export function formatDurationEstimate(estimate: ConfidenceInterval, per = ""): string {
  if (isInfinite(estimate)) return "never, in this model";
  const { unit, seconds } = chooseTimeUnit(estimate);
  const inUnit = scaleEstimate(estimate, 1 / seconds);
  return (
    describeZeroOrUnknown(estimate) ??
    formatWideInterval(estimate, inUnit, per) ??
    formatWithBounds(roundEstimateToItsPrecision(inUnit), ` ${unit}${per}`)
  );
}

/** Bounds outside this range, in the unit of the mean, are hard to read. */
const READABLE = { min: 0.01, max: 1000 } as const;
/** Bounds whose ratio is below this always share the unit of the mean. */
const WIDE_RATIO = 100;

/** A lower bound below this fraction of the mean is shown as zero. */
const NEGLIGIBLE = 1e-6;

/**
 * Formats bounds in their own units: 220 ms (0.37 ms–1.8 min). Returns undefined if both read well in the unit of the
 * mean. An upper bound of a whole year is shown as a year, not as 370 days.
 */
function formatWideInterval(
  { mean, low, high }: ConfidenceInterval,
  inUnit: ConfidenceInterval,
  per: string,
): string | undefined {
  if (mean === null || !(mean > 0 && low >= 0 && high < Number.POSITIVE_INFINITY)) return undefined;
  const isReadable = (low === 0 || inUnit.low >= READABLE.min) && inUnit.high <= READABLE.max;
  if (high !== YEAR && (isReadable || high < WIDE_RATIO * low)) return undefined;
  const [middle, from, to] = [mean, low < NEGLIGIBLE * mean ? 0 : low, high].map(formatRoughDuration);
  return `${middle}${per} (${from}–${to})`;
}

/** Formats a number of simulated years: 18,400. */
export const formatSimulatedYears = (years: number): string =>
  groupThousands(years < 10 ? String(Number(years.toPrecision(3))) : years.toFixed(0));

/** Formats estimated events per year: 0.42/year (0.38–0.47). */
export function formatYearlyRateEstimate(estimate: ConfidenceInterval): string {
  return describeZeroOrUnknown(estimate) ?? formatWithBounds(roundEstimateToItsPrecision(estimate), "/year");
}

/**
 * Formats a rare yearly rate as the time between events: "once in 32 y". Returns "" for frequent events and for none.
 */
export function formatRateAsOnceInYears({ mean }: ConfidenceInterval): string {
  return mean !== null && mean > 0 && mean < 0.5 ? `once in ${formatDuration(YEAR / mean)}` : "";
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
  const symbol = SYMBOLS[currency];
  const isSmall = Math.abs(estimate.mean ?? estimate.high) < 10;
  return formatWithBounds(
    roundEstimateToItsPrecision(estimate, Math.abs, isSmall ? -2 : 0),
    symbol === undefined ? ` ${currency}` : "",
    symbol,
  );
}

/** Formats an exact amount of money: $52,600 or $3.50. */
export function formatMoneyAmount(amount: number, currency: string): string {
  const digits = groupThousands(Math.abs(amount) < 10 && amount !== 0 ? amount.toFixed(2) : amount.toFixed(0));
  const symbol = SYMBOLS[currency];
  if (symbol === undefined) return `${digits} ${currency}`;
  return digits.startsWith("−") ? `−${symbol}${digits.slice(1)}` : symbol + digits;
}

/** Formats an estimated difference with its sign, adding "not clear" if the interval contains zero. */
export function formatDifferenceEstimate(
  estimate: ConfidenceInterval,
  format: (estimate: ConfidenceInterval) => string,
): string {
  const { mean, low, high } = estimate;
  if (mean === null || (low === 0 && high === 0)) return "no difference seen";
  const text = mean > 0 ? `+${format(estimate)}` : format(estimate);
  return low <= 0 && high >= 0 ? `${text}, not clear` : text;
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
    return high === null ? UNKNOWN_TEXT : `${certain ? "" : "none seen; "}at most ${symbol}${high}${unit}`;
  }
  const number = mean.startsWith("−") ? `−${symbol}${mean.slice(1)}` : symbol + mean;
  const text = `${number}${unit}`;
  if (exact) return text;
  if (low === null) return high === null ? text : `${text} (${high} or less)`;
  if (high === null) return `${text} (${low} or more)`;
  return `${text} (${low}${low.startsWith("−") ? " to " : "–"}${high})`;
}

/** Chooses the time unit that suits the magnitude of an estimate. */
function chooseTimeUnit({ mean, low, high }: ConfidenceInterval): { unit: string; seconds: number } {
  const size = [mean, high, low].find((x) => x !== null && x !== 0 && Number.isFinite(x)) ?? 1;
  const unit = formatDuration(Math.abs(size)).split(" ")[1] ?? "s";
  return { unit, seconds: secondsPerTimeUnit(unit) ?? 1 };
}
