import { type Transitions, within } from "../stateSpace/chain.js";
import { byElimination } from "./elimination.js";
import { recurrentStates } from "./recurrent.js";
import { bySweeps } from "./sweeps.js";

/**
 * Up to this many states, GTH elimination is as fast as Gauss–Seidel. Up to `MAX_GTH_STATES` it is an affordable
 * fallback.
 */
const ELIMINATED = 400;
export const ELIMINATED_IF_NEED_BE = 4_000;

/**
 * Returns the steady-state probability of each state, with full relative accuracy however small: by GTH elimination for
 * small chains, otherwise by Gauss–Seidel iteration. Transient states have probability 0.
 * @throws RangeError if the chain is large and the iteration does not converge, because the chain is nearly
 * decomposable.
 */
export function steadyState(chain: Transitions): Float64Array {
  const kept = recurrentStates(chain);
  const pi = balanced(within(chain, kept));
  const all = new Float64Array(chain.states);
  for (const [i, state] of kept.entries()) all[state] = pi[i]!;
  return all;
}

function balanced(chain: Transitions): Float64Array {
  const pi = (chain.states > ELIMINATED && bySweeps(chain)) || null;
  if (pi) return pi;
  if (chain.states <= ELIMINATED_IF_NEED_BE) return byElimination(chain);
  throw new RangeError(`the long run of ${chain.states} states could not be found: they hardly mix; simulate instead`);
}

/**
 * Returns the steady-state mean of a reward or rate, clamped to the range of its values because the rounded
 * probabilities do not sum to exactly 1.
 */
export function longRunMean(pi: Float64Array, values: Float64Array): number {
  let [least, most] = [Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY];
  for (let s = 0; s < values.length; s++) {
    const value = values[s]!;
    if (value < least) least = value;
    if (value > most) most = value;
  }
  return Math.min(Math.max(weighted(pi, values), least), most);
}

/** Returns the sum of the states' values times their weights, which need not sum to 1. */
export function weighted(shares: Float64Array, values: Float64Array): number {
  let sum = 0;
  for (let s = 0; s < shares.length; s++) sum += shares[s]! * values[s]!;
  return sum;
}
