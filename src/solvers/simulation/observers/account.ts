import type { Interval } from "../../../kernel/statistics/interval.js";

/**
 * Follows each replication for what is no average of a level: work that is saved, work that waits. It writes sums, a few columns
 * at the end of a replication's row. What only follows from the levels over time is kept here, and handlers know nothing of it.
 */
export interface Account {
  /** How many columns it has. */
  readonly width: number;
  /** True while something that counts goes on: the replication is followed past its end until it is over. */
  readonly open: boolean;
  /** A replication begins, all sums 0; its own are row[at] … row[at + width − 1], for the long run from `from` to `end`. */
  begin(row: Float64Array, at: number, from: number, end: number): void;
  /** From `from` to `to`, in seconds since the start and perhaps past the end, the world is worth `levels`. */
  pass(levels: Float64Array, from: number, to: number): void;
  /** What all replications come to, by name; what follows without any stands there itself. */
  readonly figures: Readonly<Record<string, Interval | ((sums: Sums) => Interval)>>;
  /** Those of the others that follow from a solved chain. */
  solved?(chain: Solved): Readonly<Record<string, Interval>>;
}

/** The long run of a chain. */
export interface Solved {
  /** The share of time that is up, and the outages a second. */
  readonly up: number;
  readonly outages: number;
  /** The mean over time of what a moment is worth, by its levels. */
  mean(worth: (levels: Float64Array) => number): number;
}

/** The sums of all replications. */
export interface Sums {
  /** Seconds of the long run, of each. */
  readonly horizon: number;
  /** Confidence of the intervals. */
  readonly level: number;
  /** One column of the account. */
  column(index: number): Float64Array;
}
