import { log1p } from "../../math/deterministicMath.js";
import { chiSquareQuantile } from "../../math/special/cdfsAndQuantiles.js";
import { type ConfidenceInterval, requireConfidenceLevel } from "../confidenceInterval.js";

/**
 * Returns Garwood's exact two-sided interval χ²(2N, α/2)/2T … χ²(2N + 2, 1 − α/2)/2T for the rate of a Poisson process
 * with `count` events in `exposure` (any unit of time; the rate is per that unit). With no events, the mean is null and
 * the bound is the one-sided −ln(1 − level)/T, or 3.0/T at 95%. Sources: F. Garwood, Biometrika 28, 1936; Hanley &
 * Lippman-Hand, JAMA 249, 1983.
 * @throws RangeError if count is not an integer ≥ 0, exposure is not positive, or level is not in (0, 1).
 */
export function poissonRateInterval(count: number, exposure: number, level: number): ConfidenceInterval {
  requireConfidenceLevel(level);
  if (!Number.isInteger(count) || count < 0)
    throw new RangeError(`an event count must be a whole number, not ${count}`);
  if (!(exposure > 0)) throw new RangeError(`exposure must be above zero, not ${exposure}`);
  if (count === 0) return { mean: null, low: 0, high: zeroEventRateBound(exposure, level), level };
  const tail = (1 - level) / 2;
  return {
    mean: count / exposure,
    low: chiSquareQuantile(tail, 2 * count) / 2 / exposure,
    high: chiSquareQuantile(1 - tail, 2 * count + 2) / 2 / exposure,
    level,
  };
}

/**
 * Returns the upper confidence bound on a rate when no event was observed in `exposure`: the rate at which that has
 * probability 1 − level (the rule of three at 95%).
 */
export function zeroEventRateBound(exposure: number, level: number): number {
  return -log1p(-level) / exposure;
}
