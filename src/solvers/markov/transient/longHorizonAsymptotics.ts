import { expm1, log1p } from "../../../kernel/math/deterministicMath.js";
import {
  absorptionRates,
  exitRates,
  filterTransitions,
  restrictChainToStates,
  type SparseRateMatrix,
} from "../stateSpace/markovChain.js";
import { labelStronglyConnectedComponents } from "../steadyState/recurrentStates.js";
import { expectedRewardUntilReturn } from "../steadyState/rewardUntilReturn.js";
import { steadyStateMean } from "../steadyState/steadyState.js";
import { ImplicitEulerStepper } from "./implicitEuler.js";
import { solveQuasiStationary } from "./quasiStationary.js";

/** After this many time constants, the influence of the initial state is below nine or five significant digits. */
export const TIME_CONSTANTS = { nineDigits: 40, fiveDigits: 12 } as const;

/**
 * Returns each reward accumulated from state 0 over a time far longer than the chain's mixing time: the steady-state
 * mean times the time, plus the relative value of state 0 against the average state. Returns null if some state is
 * transient, or if the time is shorter than `timeConstants` time constants of the neglected transient.
 */
export function asymptoticAccumulatedReward(
  chain: SparseRateMatrix,
  pi: Float64Array,
  time: number,
  rewards: readonly Float64Array[],
  timeConstants: number = TIME_CONSTANTS.nineDigits,
): number[] | null {
  if (!pi.every((share) => share > 0) || !reachesSteadyStateWithin(chain, pi, time, timeConstants)) return null;
  const elapsed = expectedRewardUntilReturn(chain, new Float64Array(chain.states).fill(1));
  const earned = rewards.map((reward) => expectedRewardUntilReturn(chain, reward));
  if (!elapsed || earned.includes(null)) return null;
  return rewards.map((reward, r) => {
    const mean = steadyStateMean(pi, reward);
    return mean * (time + steadyStateMean(pi, elapsed)) - steadyStateMean(pi, earned[r]!);
  });
}

/** After this many mean hitting times, the hitting probability is 1 to machine precision. */
const CERTAIN_MULTIPLE = 60;

/**
 * Returns the probability that a chain starting in state 0 reaches a state with nonzero reward, within a time far
 * longer than its mixing time. Until then it follows the quasi-stationary distribution x and is absorbed at a rate γ.
 * The survival probability is thus φe^−γt, where 1/φ = 1 − Σ xₛdₛ, dₛ is the mean of 1 − e^γτ (or of 1 if it is
 * absorbed first), and τ is the time to return to state 0. The correction is a difference of two sums of positive
 * numbers and is small compared with γt. Returns null if the time is too short or an iteration does not converge.
 */
export function asymptoticHitProbability(
  chain: SparseRateMatrix,
  reward: Float64Array,
  time: number,
  timeConstants: number = TIME_CONSTANTS.nineDigits,
): number | null {
  const absorbing = filterTransitions(chain, (from) => reward[from] === 0);
  const reached = labelStronglyConnectedComponents(absorbing);
  const kept = [...reward.keys()].filter((s) => reached[s]! >= 0 && reward[s] === 0);
  const subchain = restrictChainToStates(absorbing, kept);
  const exits = exitRates(chain);
  const leaving = Float64Array.from(kept, (s) => exits[s]!);
  const out = absorptionRates(absorbing, kept, reward);
  const quasi = solveQuasiStationary(subchain, leaving, out);
  if (!quasi) return null;
  const { shares, decayRate } = quasi;
  if (decayRate * time > CERTAIN_MULTIPLE) return 1;
  const limit = new Float64Array(chain.states);
  for (const [i, s] of kept.entries()) limit[s] = shares[i]!;
  if (!reachesSteadyStateWithin(absorbing, limit, time, timeConstants)) return null;
  const slower = leaving.map((rate) => rate - decayRate);
  const hit = expectedRewardUntilReturn(subchain, out, slower);
  const elapsed = expectedRewardUntilReturn(subchain, new Float64Array(kept.length).fill(1), slower);
  if (!hit || !elapsed) return null;
  return -expm1(-decayRate * time - log1p(decayRate * steadyStateMean(shares, elapsed) - steadyStateMean(shares, hit)));
}

/** The time is divided into this many steps, of which only the first `STEPS_TAKEN` are taken. */
const TIME_DIVISIONS = 8;
const STEPS_TAKEN = 3;
/** Deviations below this are rounding error. */
const ROUNDING_NOISE = 1e-11;

/**
 * Returns whether a chain that starts in state 0 has converged to `limit` after `time` seconds in every state, however
 * rare. It takes long implicit steps: a deviation that decays as e^−λt shrinks by 1 + λh in a step of h seconds. The
 * slowest state gives the rate, and a weighted mean over all states tells decay from oscillation, which occurs with
 * equal phases in series.
 */
function reachesSteadyStateWithin(
  chain: SparseRateMatrix,
  limit: Float64Array,
  time: number,
  timeConstants: number,
): boolean {
  const stepper = new ImplicitEulerStepper(chain);
  const probabilities = new Float64Array(chain.states);
  probabilities[0] = 1;
  let before = relativeDeviations(probabilities, limit);
  for (let step = 1; step <= STEPS_TAKEN; step++) {
    if (!stepper.advance(probabilities, time / TIME_DIVISIONS)) return false;
    const now = relativeDeviations(probabilities, limit);
    const oldMax = maxAbs(before);
    const newMax = maxAbs(now);
    if (newMax < ROUNDING_NOISE) return true;
    const contraction = Math.min(oldMax / newMax, weightedDot(limit, before, now) / weightedDot(limit, now, now));
    if (step > 1 && TIME_DIVISIONS * (contraction - 1) > timeConstants) return true;
    before = now;
  }
  return false;
}

/** Returns each probability's relative deviation from the limit, after renormalizing for absorbed mass. */
function relativeDeviations(probabilities: Float64Array, limit: Float64Array): Float64Array {
  let mass = 0;
  for (let s = 0; s < limit.length; s++) if (limit[s]! > 0) mass += probabilities[s]!;
  return limit.map((share, s) => (share > 0 ? probabilities[s]! / (mass * share) - 1 : 0));
}

const maxAbs = (values: Float64Array): number => values.reduce((max, x) => Math.max(max, Math.abs(x)), 0);

function weightedDot(weights: Float64Array, a: Float64Array, b: Float64Array): number {
  let sum = 0;
  for (let s = 0; s < weights.length; s++) sum += weights[s]! * a[s]! * b[s]!;
  return sum;
}
