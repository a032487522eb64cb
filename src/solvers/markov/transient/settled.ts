import { expm1, log1p } from "../../../kernel/math/maths.js";
import { leavingRates, only, type Transitions, within } from "../stateSpace/chain.js";
import { components } from "../steadyState/recurrent.js";
import { longRunMean } from "../steadyState/steadyState.js";
import { untilReturn } from "../steadyState/untilReturn.js";
import { lastingShares } from "./lasting.js";
import { isForgotten } from "./memory.js";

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

/** From each of some states, the rate of meeting a level. */
function rateOut({ firstEdge, target, rate }: Transitions, from: readonly number[], level: Float64Array): Float64Array {
  return Float64Array.from(from, (s) => {
    let sum = 0;
    for (let e = firstEdge[s]!; e < firstEdge[s + 1]!; e++) if (level[target[e]!]! > 0) sum += rate[e]!;
    return sum;
  });
}
