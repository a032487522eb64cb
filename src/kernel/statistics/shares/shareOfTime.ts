import { bunched } from "../bunched.js";
import type { Interval } from "../interval.js";
import { positiveTotalInterval } from "../means/positiveTotal.js";

/**
 * The share of time in which something is so, from the seconds of it in each replication of the given length: from 0 to 1.
 * @param unseen how long it would have lasted, where it was never seen; all of a replication unless told.
 * @throws RangeError as positiveTotalInterval does.
 */
export function shareOfTime(seconds: Float64Array, horizon: number, level: number, unseen = horizon): Interval {
  return positiveTotalInterval(seconds, horizon, bunched(seconds, horizon), level, unseen, 1);
}
