import { bisectFirstTrueInteger } from "../../math/bisection.js";
import { regularizedBeta } from "../../math/special/cdfsAndQuantiles.js";
import { requireConfidenceLevel } from "../confidenceInterval.js";

/** Ranks among n sorted values, starting at 1. Ranks 0 and n + 1 mean that the sample has no such value. */
export interface QuantileConfidenceRanks {
  readonly rank: number;
  readonly low: number;
  readonly high: number;
}

/**
 * Returns the ranks that estimate and bound the q-quantile of n independent values: ⌈nq⌉, and the α/2 and 1 − α/2
 * quantiles of Binomial(n, q), the upper one plus one. The interval is distribution-free, with coverage of at least
 * `level` for continuous values. high = n + 1 means that the quantile may exceed every observed value. Source: H. A.
 * David & H. N. Nagaraja, Order Statistics, 2003, sec. 7.1.
 * @throws RangeError unless n is an integer ≥ 1 and q and level are in (0, 1).
 */
export function quantileConfidenceRanks(n: number, q: number, level: number): QuantileConfidenceRanks {
  requireConfidenceLevel(level);
  if (!(q > 0 && q < 1)) throw new RangeError(`a quantile must be between 0 and 1, not ${q}`);
  if (!Number.isInteger(n) || n < 1) throw new RangeError(`a quantile needs at least one value, not ${n}`);
  const tail = (1 - level) / 2;
  return {
    rank: quantileRank(n, q),
    low: binomialQuantile(tail, n, q),
    high: binomialQuantile(1 - tail, n, q) + 1,
  };
}

/** Returns ⌈nq⌉, at least 1. The tolerance keeps 100 · 0.07 from rounding up to 8. */
export function quantileRank(n: number, q: number): number {
  return Math.min(n, Math.max(1, Math.ceil(n * q * (1 - 1e-14))));
}

/** Returns the smallest k with P(Binomial(n, p) ≤ k) ≥ probability. */
function binomialQuantile(probability: number, n: number, p: number): number {
  return bisectFirstTrueInteger(-1, n, (k) => regularizedBeta(1 - p, n - k, k + 1) >= probability);
}
