import { type Model, SERVICE_DOWN_SHARE_REWARD_INDEX } from "../../kernel/stochasticModel.js";
import { generateMarkovChain, nullIfTooManyStates } from "../../solvers/markov/stateSpace/generateChain.js";
import { getRewardVector, type MarkovChain } from "../../solvers/markov/stateSpace/markovChain.js";
import { solveSteadyState } from "../../solvers/markov/steadyState/steadyState.js";
import { solveOccupationTime } from "../../solvers/markov/transient/occupationTime.js";
import { chooseMarkovStateLimit } from "../method/stateSpaceSize.js";

/** A Markov chain with its steady state. */
export interface MarkovChainWithSteadyState {
  readonly chain: MarkovChain;
  readonly pi: Float64Array;
}

/**
 * Solves the chain of a single-service model. Returns null if it exceeds `maxStates`, or for several services, which a
 * chain does not tell apart.
 */
export function solveModelIfChainFits(model: Model, maxStates: number): MarkovChainWithSteadyState | null {
  if (model.services.count > 1) return null;
  return nullIfTooManyStates(() => {
    const chain = generateMarkovChain(model, { maxStates: chooseMarkovStateLimit(model, maxStates) });
    return { chain, pi: solveSteadyState(chain) };
  });
}

/** The largest chain for an exact SLO solution. The work grows with the cube of the states. */
export const MAX_EXACT_SLO_STATES = 24;
/**
 * The most outages per window for an exact SLO solution. The Laplace inversion needs a smooth distribution: not the
 * narrow one of many outages, nor its jump at a whole window.
 */
export const MAX_EXACT_SLO_OUTAGES = 30;
const MAX_SHARE_OF_WINDOW = 0.1;

/**
 * Returns the probability of more than `seconds` of downtime in a window, to about 1e-7; null if the inversion is not
 * reliable.
 */
export function solveDowntimeExceedance(
  { chain, pi }: MarkovChainWithSteadyState,
  window: number,
  seconds: number,
): number | null {
  if (!(seconds > 0 && seconds <= MAX_SHARE_OF_WINDOW * window)) return null;
  const result = solveOccupationTime(chain, pi, getRewardVector(chain, SERVICE_DOWN_SHARE_REWARD_INDEX), window, [
    seconds,
  ]);
  return result && Number((1 - result.within[0]!.mean).toFixed(7));
}

/**
 * Finds the downtime that a window exceeds with probability `tail`, by the secant method from an initial estimate; null
 * if that fails.
 */
export function solveDowntimeQuantile(
  solved: MarkovChainWithSteadyState,
  window: number,
  tail: number,
  estimate: number,
): number | null {
  let before = 1.01 * estimate;
  let seconds = estimate;
  let atBefore = solveDowntimeExceedance(solved, window, before);
  for (let step = 0; step < 8 && atBefore !== null; step++) {
    const at = solveDowntimeExceedance(solved, window, seconds);
    if (at === null || at === atBefore) return null;
    if (Math.abs(at - tail) < 5e-8) return seconds;
    [before, seconds, atBefore] = [seconds, seconds - ((at - tail) * (seconds - before)) / (at - atBefore), at];
  }
  return null;
}
