import { studentTQuantile } from "../../math/special/cdfsAndQuantiles.js";
import { compensatedSum } from "../compensatedSum.js";
import { type ConfidenceInterval, requireConfidenceLevel } from "../confidenceInterval.js";

/**
 * Returns the ratio estimator Σ sums / Σ counts over replications, a mean per event that allows dependence between the
 * events of one replication. The standard error is √(Σ (sᵣ − m·cᵣ)²)/Σ c, with Student's t over the replications that
 * had an event. With fewer than two of those there is no upper bound. Source: W. G. Cochran, Sampling Techniques, 1977,
 * sec. 6.4.
 */
export function ratioEstimatorInterval(
  sums: ArrayLike<number>,
  counts: ArrayLike<number>,
  level: number,
): ConfidenceInterval {
  requireConfidenceLevel(level);
  const count = compensatedSum(counts);
  if (count === 0) return { mean: null, low: 0, high: Number.POSITIVE_INFINITY, level };
  const mean = compensatedSum(sums) / count;
  const squares = new Float64Array(sums.length);
  let clusters = 0;
  for (let r = 0; r < sums.length; r++) {
    const residual = sums[r] - mean * counts[r];
    squares[r] = residual * residual;
    if (counts[r] > 0) clusters++;
  }
  if (clusters < 2) return { mean, low: 0, high: Number.POSITIVE_INFINITY, level };
  const error = Math.sqrt((compensatedSum(squares) * clusters) / (clusters - 1)) / count;
  const half = studentTQuantile((1 + level) / 2, clusters - 1) * error;
  return { mean, low: Math.max(0, mean - half), high: mean + half, level };
}
