import type { ConfidenceInterval } from "../confidenceInterval.js";
import { inferEventSumsFromTotals } from "../eventSumsFromTotals.js";
import { compoundPoissonInterval } from "../means/compoundPoissonInterval.js";

/**
 * Estimates the fraction of time (0 to 1) for which a condition holds, from its seconds in each replication of length
 * `horizon`.
 * @param unseen the duration to assume if the condition was never observed; defaults to a whole replication.
 * @throws RangeError as `compoundPoissonInterval` does.
 */
export function timeFractionConfidenceInterval(
  seconds: Float64Array,
  horizon: number,
  level: number,
  unseen = horizon,
): ConfidenceInterval {
  return compoundPoissonInterval(seconds, horizon, inferEventSumsFromTotals(seconds, horizon), level, unseen, 1);
}
