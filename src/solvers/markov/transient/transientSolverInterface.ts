import type { SparseRateMatrix } from "../stateSpace/markovChain.js";

/** The state of a chain that started in state 0, after a given time. */
export interface TransientSolution {
  /** The expected accumulated value of each reward. */
  readonly accumulated: readonly number[];
  /** The probability of each state at that time, to nine decimal places. */
  readonly probabilities: Float64Array;
}

/**
 * A method for solving a chain over `time` seconds, with non-negative reward rates per state. Returns null if it cannot
 * give nine significant digits of every accumulated reward.
 */
export type TransientMarkovSolver = (
  chain: SparseRateMatrix,
  time: number,
  rewards: readonly Float64Array[],
) => TransientSolution | null;
