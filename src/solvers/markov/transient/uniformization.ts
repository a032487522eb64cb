import { reversed, type Transitions } from "../stateSpace/chain.js";
import { weighted } from "../steadyState/steadyState.js";
import type { Elapsed } from "./elapsed.js";
import { jump, jumpsOf, normalised, poisson } from "./jumps.js";

/** Expected jumps per step. Longer steps waste fewer Poisson terms, and e⁻⁵¹² does not yet underflow. */
const JUMPS_A_STEP = 512;

/**
 * Solves a chain by uniformization (Jensen 1953). It adds only positive numbers; the cost is the number of edges times
 * the number of jumps.
 */
export function byUniformization(chain: Transitions, time: number, rewards: readonly Float64Array[]): Elapsed {
  const { rate, staying, taking } = jumpsOf(chain);
  const into = reversed({ ...chain, rate: taking });
  const gained = rewards.map((reward) => (rate === 0 ? reward[0]! * time : 0));
  let now: Float64Array = new Float64Array(chain.states);
  now[0] = 1;
  const steps = Math.ceil((rate * time) / JUMPS_A_STEP);
  const { at, above } = poisson(steps === 0 ? 0 : (rate * time) / steps);
  for (let step = 0; step < steps; step++) {
    const next = new Float64Array(chain.states);
    let jumped = now;
    for (const [k, share] of at.entries()) {
      if (k > 0) jumped = jump(into, staying, jumped);
      for (let s = 0; s < next.length; s++) next[s]! += share * jumped[s]!;
      for (const [r, reward] of rewards.entries()) gained[r]! += (above[k]! / rate) * weighted(jumped, reward);
    }
    now = normalised(next);
  }
  return { gained, chances: now };
}
