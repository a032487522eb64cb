import { reversed, type Transitions } from "../stateSpace/chain.js";
import { Shrinking, sweep } from "../steadyState/sweeps.js";

const MOST_SWEEPS = 2_000;
/** If the decay rate is any closer to a state's exit rate, their difference loses too many digits. */
const NEARLY = 0.999;

/**
 * The quasi-stationary distribution of an absorbing chain: its distribution given that it has not been absorbed for a
 * long time.
 */
export interface Lasting {
  readonly shares: Float64Array;
  /** The absorption rate per second under that distribution. */
  readonly ending: number;
}

/**
 * Solves x Q = −γx for the quasi-stationary distribution x and the decay rate γ. Q holds the transitions among the
 * states, with −`leaving` (which includes absorption) on the diagonal. Iterates like `solveByGaussSeidel`, updating γ =
 * Σ xₛ · outₛ after each sweep. Returns null if it does not converge, or if some state's exit rate is barely above γ.
 */
export function lastingShares(chain: Transitions, leaving: Float64Array, out: Float64Array): Lasting | null {
  const into = reversed(chain);
  const shares = new Float64Array(chain.states);
  shares[0] = 1;
  const shrinking = new Shrinking();
  // The decay rate is at most the smallest exit rate, but early iterates may exceed it. It comes close when most faults
  // lead to absorption.
  const most = NEARLY * leaving.reduce((least, rate) => Math.min(least, rate), Number.POSITIVE_INFINITY);
  let ending = 0;
  for (let sweeps = 0; sweeps < MOST_SWEEPS; sweeps++) {
    const change = sweep(into, leaving, shares, ending);
    const now = shares.reduce((sum, share, s) => sum + share * out[s]!, 0);
    if (shrinking.isOverAfter(change) && now < most) return { shares, ending: now };
    ending = Math.min(now, most);
  }
  return null;
}
