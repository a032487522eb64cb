import type { Transitions } from "../stateSpace/chain.js";
import { ImplicitEuler } from "./implicitEuler.js";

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
export function isForgotten(chain: Transitions, limit: Float64Array, time: number): boolean {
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
