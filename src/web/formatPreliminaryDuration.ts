import { formatRoughDuration } from "../input/units/duration.js";
import { DAY, HOUR, MINUTE } from "../input/units/timeConstants.js";

/** An estimate that is still being refined. Without a mean, no outage has been observed yet and `high` is a bound. */
interface PreliminaryEstimate {
  readonly mean: number | null;
  readonly high: number;
}

/** Rounds to one significant digit; upward if the value is an upper bound. */
function roundToOneDigit(value: number, isBound: boolean): number {
  const [digits, exponent] = value.toExponential(6).split("e");
  return Number(`${(isBound ? Math.ceil : Math.round)(Number(digits))}e${exponent}`);
}

const PENDING_TEXT = "computing…";

/** Formats an estimate with one significant digit in `unit` and no interval: "about $700", or "under $3,000". */
export function formatPreliminary(
  { mean, high }: PreliminaryEstimate,
  format: (value: number) => string,
  unit = 1,
): string {
  if (!Number.isFinite(mean ?? high)) return PENDING_TEXT;
  return `${mean === null ? "under" : "about"} ${format(unit * roundToOneDigit((mean ?? high) / unit, mean === null))}`;
}

/** Formats seconds that are still being refined: 57 gives "about 1m", and a bound of 158 "under 3m". */
export function formatPreliminaryDuration(seconds: number | PreliminaryEstimate): string {
  const estimate = typeof seconds === "number" ? { mean: seconds, high: seconds } : seconds;
  const unit = [DAY, HOUR, MINUTE].find((length) => (estimate.mean ?? estimate.high) >= length);
  return formatPreliminary(estimate, formatRoughDuration, unit);
}

/** Formats the availability for an unavailability that is still being refined: "about 99.9997%", or "over 99.999%". */
export function formatPreliminaryAvailability({ mean, high }: PreliminaryEstimate): string {
  const fraction = mean ?? high;
  if (!(fraction < 1)) return mean === null ? PENDING_TEXT : "about 0%";
  if (fraction < 1e-9) return "over 99.9999999%";
  return `${mean === null ? "over" : "about"} ${Number((100 - 100 * roundToOneDigit(fraction, mean === null)).toFixed(9))}%`;
}
