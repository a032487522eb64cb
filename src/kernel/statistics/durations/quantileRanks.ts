import { findFirstInteger } from "../../math/bisection.js";
import { betaI } from "../../math/special/distributions.js";
import { requireLevel } from "../interval.js";

/** Ranks among n sorted values, 1 the least. 0 and n + 1 mean that the sample has no such value. */
export interface QuantileRanks {
  readonly rank: number;
  readonly low: number;
  readonly high: number;
}

/**
 * Which of n independent sorted values estimate the q-quantile and bound it: rank ⌈nq⌉, and the order statistics at
 * the α/2 and 1 − α/2 quantiles of the binomial (n, q), the upper one plus one. Free of any assumption on the law; covers
 * at least `level` for continuous values. high = n + 1: the quantile may exceed every value seen.
 * Source: H. A. David & H. N. Nagaraja, Order Statistics, 2003, sec. 7.1.
 * @throws RangeError unless n ≥ 1 is whole and q and level are in (0, 1).
 */
export function quantileRanks(n: number, q: number, level: number): QuantileRanks {
  requireLevel(level);
  if (!(q > 0 && q < 1)) throw new RangeError(`a quantile lies between 0 and 1, not ${q}`);
  if (!Number.isInteger(n) || n < 1) throw new RangeError(`a quantile needs at least one value, not ${n}`);
  const tail = (1 - level) / 2;
  return {
    rank: quantileRank(n, q),
    low: binomialQuantile(tail, n, q),
    high: binomialQuantile(1 - tail, n, q) + 1,
  };
}

/** ⌈nq⌉, at least 1; the slack keeps 100 · 0.07 at 7. */
export function quantileRank(n: number, q: number): number {
  return Math.min(n, Math.max(1, Math.ceil(n * q * (1 - 1e-14))));
}

/** The least k with P(Binomial(n, p) ≤ k) ≥ probability. */
function binomialQuantile(probability: number, n: number, p: number): number {
  return findFirstInteger(-1, n, (k) => betaI(1 - p, n - k, k + 1) >= probability);
}
