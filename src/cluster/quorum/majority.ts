import { regularizedBeta } from "../../kernel/math/special/cdfsAndQuantiles.js";

/** Returns the smallest majority of n equal votes, ⌊n/2⌋ + 1. */
export function majoritySize(votes: number): number {
  return Math.floor(votes / 2) + 1;
}

/**
 * Returns the probability that a majority-quorum protocol is safe and live: at most ⌈n/2⌉ − 1 of n nodes have failed,
 * each independently with probability p. It computes Σ_{j ≥ majority} C(n, j) (1 − p)^j p^{n − j} as a regularized
 * incomplete beta function. Source: "Real Life Is Uncertain. Consensus Should Be Too!", HotOS 2025, table 2.
 * @throws RangeError unless n is an integer ≥ 1 and 0 ≤ p ≤ 1.
 */
export function majorityAliveProbability(nodes: number, failed: number): number {
  if (!Number.isInteger(nodes) || nodes < 1) throw new RangeError(`a cluster has at least one node, not ${nodes}`);
  if (!(failed >= 0 && failed <= 1)) throw new RangeError(`a probability lies between 0 and 1, not ${failed}`);
  const quorum = majoritySize(nodes);
  return regularizedBeta(1 - failed, quorum, nodes - quorum + 1);
}
