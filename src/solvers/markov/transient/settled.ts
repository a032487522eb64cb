import { expm1, log1p } from "../../../kernel/math/maths.js";
import { leavingRates, only, rateOut, type Transitions, within } from "../stateSpace/chain.js";
import { components } from "../steadyState/recurrent.js";
import { longRunMean } from "../steadyState/steadyState.js";
import { untilReturn } from "../steadyState/untilReturn.js";
import { ImplicitEuler } from "./implicitEuler.js";
import { lastingShares } from "./lasting.js";

/**
 * Returns each reward accumulated from state 0 over a time far longer than the chain's mixing time: the steady-state
 * mean times the time, plus the relative value of state 0 against the average state. The neglected transient is below
 * nine digits. Returns null if the time is too short or some state is transient.
 */
export function gainsOnceSettled(
  chain: Transitions,
  pi: Float64Array,
  time: number,
  rewards: readonly Float64Array[],
): number[] | null {
  if (!pi.every((share) => share > 0) || !isForgotten(chain, pi, time)) return null;
  const lasted = untilReturn(chain, new Float64Array(chain.states).fill(1));
  const earned = rewards.map((reward) => untilReturn(chain, reward));
  if (!lasted || earned.includes(null)) return null;
  return rewards.map((reward, r) => {
    const mean = longRunMean(pi, reward);
    return mean * (time + longRunMean(pi, lasted)) - longRunMean(pi, earned[r]!);
  });
}

/** After this many mean hitting times, the hitting probability is 1 to machine precision. */
const CERTAIN = 60;

/**
 * Returns the probability that a chain starting in state 0 reaches a state with nonzero reward, within a time far
 * longer than its mixing time. Until then it follows the quasi-stationary distribution x and is absorbed at a rate γ.
 * The survival probability is thus φe^−γt, where 1/φ = 1 − Σ xₛdₛ, dₛ is the mean of 1 − e^γτ (or of 1 if it is
 * absorbed first), and τ is the time to return to state 0. The correction is a difference of two sums of positive
 * numbers and is small compared with γt. Returns null if the time is too short or an iteration does not converge.
 */
export function chanceOnceSettled(chain: Transitions, level: Float64Array, time: number): number | null {
  const stopped = only(chain, (from) => level[from] === 0);
  const reached = components(stopped);
  const kept = [...level.keys()].filter((s) => reached[s]! >= 0 && level[s] === 0);
  const among = within(stopped, kept);
  const all = leavingRates(chain);
  const leaving = Float64Array.from(kept, (s) => all[s]!);
  const out = rateOut(stopped, kept, level);
  const lasting = lastingShares(among, leaving, out);
  if (!lasting) return null;
  const { shares, ending } = lasting;
  if (ending * time > CERTAIN) return 1;
  const limit = new Float64Array(chain.states);
  for (const [i, s] of kept.entries()) limit[s] = shares[i]!;
  if (!isForgotten(stopped, limit, time)) return null;
  const slower = leaving.map((rate) => rate - ending);
  const met = untilReturn(among, out, slower);
  const lasted = untilReturn(among, new Float64Array(kept.length).fill(1), slower);
  if (!met || !lasted) return null;
  return -expm1(-ending * time - log1p(ending * longRunMean(shares, lasted) - longRunMean(shares, met)));
}

/** The time is divided into this many steps, of which only the first `STEPS` are taken. */
const PARTS = 8;
const STEPS = 3;
/** After this many time constants, the influence of the initial state is far below nine digits. */
const FORGOTTEN = 40;
/** Deviations below this are rounding error. */
const ROUNDING = 1e-11;

/**
 * Returns whether a chain that starts in state 0 has converged to `limit` after `time` seconds in every state, however
 * rare. It takes long implicit steps: a deviation that decays as e^−λt shrinks by 1 + λh in a step of h seconds. The
 * slowest state gives the rate, and a weighted mean over all states tells decay from oscillation, which occurs with
 * equal phases in series.
 */
function isForgotten(chain: Transitions, limit: Float64Array, time: number): boolean {
  const euler = new ImplicitEuler(chain);
  const chances = new Float64Array(chain.states);
  chances[0] = 1;
  let before = differences(chances, limit);
  for (let step = 1; step <= STEPS; step++) {
    if (!euler.advance(chances, time / PARTS)) return false;
    const now = differences(chances, limit);
    const [was, is] = [largest(before), largest(now)];
    if (is < ROUNDING) return true;
    const shrinks = Math.min(was / is, product(limit, before, now) / product(limit, now, now));
    if (step > 1 && PARTS * (shrinks - 1) > FORGOTTEN) return true;
    before = now;
  }
  return false;
}

/** Returns each probability's relative deviation from the limit, after renormalizing for absorbed mass. */
function differences(chances: Float64Array, limit: Float64Array): Float64Array {
  let left = 0;
  for (let s = 0; s < limit.length; s++) if (limit[s]! > 0) left += chances[s]!;
  return limit.map((share, s) => (share > 0 ? chances[s]! / (left * share) - 1 : 0));
}

const largest = (values: Float64Array): number => values.reduce((most, x) => Math.max(most, Math.abs(x)), 0);

function product(weights: Float64Array, a: Float64Array, b: Float64Array): number {
  let sum = 0;
  for (let s = 0; s < weights.length; s++) sum += weights[s]! * a[s]! * b[s]!;
  return sum;
}
