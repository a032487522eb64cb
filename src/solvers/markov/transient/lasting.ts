import { reversed, type Transitions } from "../stateSpace/chain.js";
import { Shrinking, sweep } from "../steadyState/sweeps.js";

const MOST_SWEEPS = 2_000;
/** Closer to the rate at which a state is left, the difference has lost too many digits. */
const NEARLY = 0.999;

/** How a chain that may be left for good is spread over its states if it has not been for long. */
export interface Lasting {
  readonly shares: Float64Array;
  /** The rate per second at which it is left then. */
  readonly ending: number;
}

/**
 * Shares x and rate γ with x Q = −γx, Q being the transitions among the states less `leaving`, which counts those out of the chain
 * too. By sweeps as for the long run (`bySweeps`), with γ = Σ xₛ · out of the chain, from the newest shares. Null where they do not settle, or a state is hardly left sooner than the whole.
 */
export function lastingShares(chain: Transitions, leaving: Float64Array, out: Float64Array): Lasting | null {
  const into = reversed(chain);
  const shares = new Float64Array(chain.states);
  shares[0] = 1;
  const shrinking = new Shrinking();
  // The whole lasts at least as long as any state of it, which early guesses may deny. Where most faults meet the level, hardly longer.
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
