import { expm1, log1p } from "../../../kernel/math/maths.js";
import { leavingRates, only, rateOut, type Transitions, within } from "../stateSpace/chain.js";
import { components } from "../steadyState/recurrent.js";
import { longRunMean } from "../steadyState/steadyState.js";
import { untilReturn } from "../steadyState/untilReturn.js";
import { ImplicitEuler } from "./implicitEuler.js";
import { lastingShares } from "./lasting.js";

/**
 * What a chain that begins in state 0 gains of each reward in a time that is long beside its memory: the long-run mean for all of
 * it, and what state 0 is worth beside the mean state until the chain comes back to it. What following it step by step would
 * add is below nine digits. Null where the time is not that long, or some state is not come back to.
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

/** After so many times the mean time until a level is met, it has been, to all digits. */
const CERTAIN = 60;

/**
 * The chance that a chain that begins in state 0 meets a level within a time that is long beside its memory. While it has not, it is
 * spread over the states without the level in a way that lasts, and leaves them at a rate γ. So what is left without it is
 * φe^−γt, where 1/φ = 1 − Σ xₛdₛ: xₛ is the share of state s, and dₛ the mean of 1 − e^γτ, or of 1 when the level is met first, τ being
 * the time until the chain comes back to state 0. That is a difference of two sums of positive numbers, small beside γt. Null as above.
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

/** Steps in which a time is looked at, and how many of them are made. */
const PARTS = 8;
const STEPS = 3;
/** What is left of a beginning after so many times the time in which it shrinks by e is below nine digits, by far. */
const FORGOTTEN = 40;
/** Differences that roundings leave. */
const ROUNDING = 1e-11;

/**
 * Has a chain that begins in state 0 forgotten so after `time` seconds, every state, however rare, then having its share of the
 * `limit`? Long implicit steps tell: a difference that would shrink as e^−λt shrinks by 1 + λh in one of h seconds. The slowest state says
 * how fast, and the mean over all whether differences shrink or only go round, as where equal phases follow one another.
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

/** How far each chance is from its share of the limit, relative to that; what has been lost on the way is no difference. */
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
