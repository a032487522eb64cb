import type { int } from "../../kernel/portable.js";

/**
 * Returns the index of the branch selected by a uniform random number, in proportion to the weights, which must sum to
 * 1.
 */
export function pickWeightedBranch(uniform: number, weights: readonly number[]): int {
  const last = weights.length - 1;
  let rest = uniform;
  for (let i = 0; i < last; i++) {
    rest -= weights[i]!;
    if (rest < 0) return i;
  }
  return last;
}
