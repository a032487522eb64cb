import { BROUGHT_BY, type DisruptionClass } from "../cluster/disruption/disruptionClass.js";
import { formatDuration } from "../input/units/duration.js";
import { formatShare } from "../input/units/share.js";
import type { Interval } from "../kernel/statistics/interval.js";
import { type AskedTime, type OneTime, timesIn } from "./byClass.js";
import type { Compliance } from "./verdict.js";

/** The text for a result that only a simulation can provide. */
export const NOT_FOLLOWED = "not known: simulate to see it (hasim run)";

/**
 * Formats the confidence interval of a fraction. If it reaches 0 or 1, which no sample can establish, only the other
 * bound is shown; if it reaches both, the result is undefined.
 */
export function span({ mean, low, high }: Interval): string | undefined {
  if (mean !== null && low === high) return formatShare(mean);
  if (low <= 0 && high >= 1) return undefined;
  if (high >= 1) return `at least ${formatShare(low)}`;
  return low <= 0 ? `at most ${formatShare(high)}` : `${formatShare(low)} to ${formatShare(high)}`;
}

/** Formats the interval of a fraction as rounded percentages. It never shows 100%, which no sample can establish. */
export function percent({ low, high }: Interval): string {
  if (high > 0.995) return `more than ${Math.min(99, Math.floor(100 * low))} %`;
  const digits = high - low > 0.02 ? 1 : 10;
  const [from, to] = [Math.floor(100 * digits * low) / digits, Math.ceil(100 * digits * high) / digits];
  return from === to ? `${to} %` : `${from} to ${to} %`;
}

/** Formats an RTO or RPO target with its class, if any: "30 s for node". */
export const timeText = ({ of, seconds }: OneTime): string =>
  of === undefined ? formatDuration(seconds) : `${formatDuration(seconds)} for ${of}`;

/** Appends the required compliance to formatted times: "30 s after 90% of disruptions". */
export const mostly = (times: string, compliance: Compliance): string =>
  typeof compliance === "number"
    ? `${times} after ${formatShare(compliance)} of disruptions`
    : `${times} in ${formatShare(compliance.years)} of years`;

/** Formats the achieved compliance: "after 93 to 95 % of disruptions". */
export const often = (kept: Interval, compliance: Compliance): string =>
  typeof compliance === "number" ? `after ${percent(kept)} of disruptions` : `in ${percent(kept)} of years`;

/** Formats all targets of an RTO or RPO with the required compliance. */
export const allMostly = (asked: AskedTime, compliance: Compliance): string =>
  mostly(timesIn(asked).map(timeText).join(", "), compliance);

/** Explains why an objective for a disruption class cannot be judged, and what would add that class to the model. */
export const absentText = (of: DisruptionClass): string => `nothing of that class is in this model (${BROUGHT_BY[of]})`;
