import { type Model, SERVICE_DOWN } from "../../kernel/model.js";
import { type Chain, levelVector } from "../../solvers/markov/stateSpace/chain.js";
import { enumerate, orTooLarge } from "../../solvers/markov/stateSpace/enumerate.js";
import { steadyState } from "../../solvers/markov/steadyState/steadyState.js";
import { occupation } from "../../solvers/markov/transient/occupation.js";
import { worthTrying } from "../method/wide.js";

/** A Markov chain with its steady state. */
export interface SolvedChain {
  readonly chain: Chain;
  readonly pi: Float64Array;
}

/**
 * Solves the chain of a single-service model. Returns null if it exceeds `maxStates`, or for several services, which a
 * chain does not tell apart.
 */
export function solveSmallChain(model: Model, maxStates: number): SolvedChain | null {
  if (model.services.count > 1) return null;
  return orTooLarge(() => {
    const chain = enumerate(model, { maxStates: worthTrying(model, maxStates) });
    return { chain, pi: steadyState(chain) };
  });
}

/** The largest chain for an exact SLO solution. The work grows with the cube of the states. */
export const MAX_EXACT_STATES = 24;
/**
 * The most outages per window for an exact SLO solution. The Laplace inversion needs a smooth distribution: not the
 * narrow one of many outages, nor its jump at a whole window.
 */
export const MAX_EXACT_OUTAGES = 30;
const MAX_SHARE_OF_WINDOW = 0.1;

/**
 * Returns the probability of more than `seconds` of downtime in a window, to about 1e-7; null if the inversion is not
 * reliable.
 */
export function solveExceedance({ chain, pi }: SolvedChain, window: number, seconds: number): number | null {
  if (!(seconds > 0 && seconds <= MAX_SHARE_OF_WINDOW * window)) return null;
  const found = occupation(chain, pi, levelVector(chain, SERVICE_DOWN), window, [seconds]);
  return found && Number((1 - found.within[0]!.mean).toFixed(7));
}

/**
 * Finds the downtime that a window exceeds with probability `tail`, by the secant method from an initial estimate; null
 * if that fails.
 */
export function solveQuantile(solved: SolvedChain, window: number, tail: number, estimate: number): number | null {
  let [before, seconds] = [1.01 * estimate, estimate];
  let atBefore = solveExceedance(solved, window, before);
  for (let step = 0; step < 8 && atBefore !== null; step++) {
    const at = solveExceedance(solved, window, seconds);
    if (at === null || at === atBefore) return null;
    if (Math.abs(at - tail) < 5e-8) return seconds;
    [before, seconds, atBefore] = [seconds, seconds - ((at - tail) * (seconds - before)) / (at - atBefore), at];
  }
  return null;
}
