import type { Transitions } from "../stateSpace/chain.js";

/** The state of a chain that started in state 0, after a given time. */
export interface Elapsed {
  /** The expected accumulated value of each reward. */
  readonly gained: readonly number[];
  /** The probability of each state at that time, to nine decimal places. */
  readonly chances: Float64Array;
}

/**
 * A method for solving a chain over `time` seconds, with non-negative reward rates per state. Returns null if it cannot
 * give nine significant digits of every accumulated reward.
 */
export type Elapse = (chain: Transitions, time: number, rewards: readonly Float64Array[]) => Elapsed | null;
