import { restrictChainToStates, type SparseRateMatrix } from "../stateSpace/markovChain.js";
import { solveByGaussSeidel } from "./gaussSeidel.js";
import { solveByGthElimination } from "./gthElimination.js";
import { findRecurrentStates } from "./recurrentStates.js";

/**
 * Up to this many states, GTH elimination is as fast as Gauss–Seidel. Up to `MAX_GTH_STATES` it is an affordable
 * fallback.
 */
const PREFER_GTH_STATES = 400;
export const MAX_GTH_STATES = 4_000;

/**
 * Returns the steady-state probability of each state, with full relative accuracy however small: by GTH elimination for
 * small chains, otherwise by Gauss–Seidel iteration. Transient states have probability 0.
 * @throws RangeError if the chain is large and the iteration does not converge, because the chain is nearly
 * decomposable.
 */
export function solveSteadyState(chain: SparseRateMatrix): Float64Array {
  const recurrent = findRecurrentStates(chain);
  const pi = solveIrreducible(restrictChainToStates(chain, recurrent));
  const all = new Float64Array(chain.states);
  for (const [i, state] of recurrent.entries()) all[state] = pi[i]!;
  return all;
}

function solveIrreducible(chain: SparseRateMatrix): Float64Array {
  const pi = (chain.states > PREFER_GTH_STATES && solveByGaussSeidel(chain)) || null;
  if (pi) return pi;
  if (chain.states <= MAX_GTH_STATES) return solveByGthElimination(chain);
  throw new RangeError(
    `the steady state of the Markov chain (${chain.states} states) did not converge; simulate instead (hasim run)`,
  );
}

/**
 * Returns the steady-state mean of a reward or rate, clamped to the range of its values because the rounded
 * probabilities do not sum to exactly 1.
 */
export function steadyStateMean(pi: Float64Array, values: Float64Array): number {
  let min = Number.POSITIVE_INFINITY;
  let max = Number.NEGATIVE_INFINITY;
  for (let s = 0; s < values.length; s++) {
    const value = values[s]!;
    if (value < min) min = value;
    if (value > max) max = value;
  }
  return Math.min(Math.max(weightedStateSum(pi, values), min), max);
}

/** Returns the sum of the states' values times their weights, which need not sum to 1. */
export function weightedStateSum(weights: Float64Array, values: Float64Array): number {
  let sum = 0;
  for (let s = 0; s < weights.length; s++) sum += weights[s]! * values[s]!;
  return sum;
}
