import { studentTQuantile } from "../../math/special/cdfsAndQuantiles.js";
import { compensatedSum, sumSquaredDeviations } from "../compensatedSum.js";
import { type ConfidenceInterval, requireConfidenceLevel } from "../confidenceInterval.js";

/**
 * Returns the two-sided Student's t interval for the mean of independent replications, x̄ ± t(n−1)·s/√n. With no values
 * the mean is null; with one the bounds are infinite. The bounds coincide only if all values are equal. For few or
 * skewed events use `compoundPoissonInterval`. Source: A. M. Law, Simulation Modeling and Analysis, ch. 4.
 * @throws RangeError if level is not in (0, 1).
 */
export function meanConfidenceInterval(values: ArrayLike<number>, level: number): ConfidenceInterval {
  requireConfidenceLevel(level);
  const n = values.length;
  if (n === 0) return { mean: null, low: Number.NEGATIVE_INFINITY, high: Number.POSITIVE_INFINITY, level };
  const mean = compensatedSum(values) / n;
  if (n === 1) return { mean, low: Number.NEGATIVE_INFINITY, high: Number.POSITIVE_INFINITY, level };
  const half = studentTQuantile((1 + level) / 2, n - 1) * standardError(values, mean);
  if (mean - half < mean && mean + half > mean) return { mean, low: mean - half, high: mean + half, level };
  return { mean, ...range(values), level };
}

/**
 * Returns the paired t interval for the mean difference aᵢ − bᵢ of replications that used common random numbers.
 * @throws RangeError if the lengths differ or level is not in (0, 1).
 */
export function pairedDifferenceInterval(
  a: ArrayLike<number>,
  b: ArrayLike<number>,
  level: number,
): ConfidenceInterval {
  if (a.length !== b.length)
    throw new RangeError(`paired samples must have the same length, not ${a.length} and ${b.length}`);
  return meanConfidenceInterval(
    Float64Array.from(a, (value, i) => value - b[i]),
    level,
  );
}

/** Returns s/√n about the given mean. Requires at least two values. */
function standardError(values: ArrayLike<number>, mean: number): number {
  return Math.sqrt(sumSquaredDeviations(mean, values) / (values.length - 1) / values.length);
}

/** Returns the range of the values, used when the interval is narrower than floating-point resolution. */
function range(values: ArrayLike<number>): { low: number; high: number } {
  let low = values[0];
  let high = values[0];
  for (let i = 1; i < values.length; i++) {
    low = Math.min(low, values[i]);
    high = Math.max(high, values[i]);
  }
  return { low, high };
}
