import type { ConfidenceInterval } from "../../../kernel/statistics/confidenceInterval.js";

/**
 * Tracks a quantity that is not a time average of a reward, such as saved or queued work, through each replication. It
 * writes sums to a few columns at the end of the replication's row. Its state follows from the rewards over time, so
 * handlers know nothing of it.
 */
export interface WorkloadTracker {
  /** Number of columns it writes. */
  readonly width: number;
  /** True while something that counts is in progress. The replication continues beyond its end until that is over. */
  readonly isOpen: boolean;
  /**
   * Starts a replication with all sums 0. The tracker's columns are `row[at]` … `row[at + width − 1]`, and the
   * observation period is `from` to `end`.
   */
  begin(row: Float64Array, at: number, from: number, end: number): void;
  /**
   * Reports that the world had these rewards from `from` to `to`, in seconds since the start and possibly beyond the
   * end.
   */
  advance(rewards: Float64Array, from: number, to: number): void;
  /** The tracker's metrics by name: a function of all replications' sums, or a value if it needs none. */
  readonly metrics: Readonly<
    Record<string, ConfidenceInterval | ((columns: WorkloadTrackerSums) => ConfidenceInterval)>
  >;
  /** Returns those of the simulated metrics that also follow from a solved Markov chain. */
  fromSteadyState?(chain: MarkovSteadyStateView): Readonly<Record<string, ConfidenceInterval>>;
}

/** A solved steady state, as a tracker sees it. */
export interface MarkovSteadyStateView {
  /** The fraction of time up, and the outages per second. */
  readonly up: number;
  readonly outages: number;
  /** The relative error of the time down and of the outages; absent if they are exact. */
  readonly error?: number;
  /** Returns the steady-state mean of a function of the rewards. */
  mean(evaluate: (rewards: Float64Array) => number): number;
}

/** A tracker's sums over all replications. */
export interface WorkloadTrackerSums {
  /** Length of each replication's observation period, in seconds. */
  readonly horizon: number;
  /** The confidence level for intervals. */
  readonly level: number;
  /** The unavailability of a service from outages that the sample may lack. Default: 0. */
  readonly unseenDowntime?: number;
  /** Returns one of the tracker's columns, with a value per replication. */
  column(index: number): Float64Array;
}
