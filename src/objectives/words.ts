import { BROUGHT_BY, type DisruptionClass } from "../cluster/disruption/disruptionClass.js";
import { formatDuration } from "../input/units/duration.js";
import { formatShare } from "../input/units/share.js";
import type { Interval } from "../kernel/statistics/interval.js";
import { type AskedTime, type OneTime, timesIn } from "./byClass.js";
import type { Compliance } from "./verdict.js";

/** Where only a simulation tells. */
export const NOT_FOLLOWED = "not known: simulate to see it (hasim run)";

/** A share and where it may lie; a bound where one side is open, as no sample shows all or none; undefined where both are. */
export function span({ mean, low, high }: Interval): string | undefined {
  if (mean !== null && low === high) return formatShare(mean);
  if (low <= 0 && high >= 1) return undefined;
  if (high >= 1) return `at least ${formatShare(low)}`;
  return low <= 0 ? `at most ${formatShare(high)}` : `${formatShare(low)} to ${formatShare(high)}`;
}

/** A share in per cent, as a person would say it; never all of them, which no sample shows. */
export function percent({ low, high }: Interval): string {
  if (high > 0.995) return `more than ${Math.min(99, Math.floor(100 * low))} %`;
  const digits = high - low > 0.02 ? 1 : 10;
  const [from, to] = [Math.floor(100 * digits * low) / digits, Math.ceil(100 * digits * high) / digits];
  return from === to ? `${to} %` : `${from} to ${to} %`;
}

/** A time as it is asked: "30 s after the loss of a node" is said by its class. */
export const timeText = ({ of, seconds }: OneTime): string =>
  of === undefined ? formatDuration(seconds) : `${formatDuration(seconds)} for ${of}`;

/** Times that are to be kept most often: after disruptions, or in years. */
export const mostly = (times: string, compliance: Compliance): string =>
  typeof compliance === "number"
    ? `${times} after ${formatShare(compliance)} of disruptions`
    : `${times} in ${formatShare(compliance.years)} of years`;

/** How often they are, as a person would say it. */
export const often = (kept: Interval, compliance: Compliance): string =>
  typeof compliance === "number" ? `after ${percent(kept)} of disruptions` : `in ${percent(kept)} of years`;

/** The same of all that are asked. */
export const allMostly = (asked: AskedTime, compliance: Compliance): string =>
  mostly(timesIn(asked).map(timeText).join(", "), compliance);

/** Why an objective for a class of disruption cannot be judged, and what would let it be. */
export const absentText = (of: DisruptionClass): string => `nothing of that class is in this model (${BROUGHT_BY[of]})`;
