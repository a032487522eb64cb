import type { Durations } from "../kernel/statistics/durations/durations.js";
import type { WeightedDurations } from "../kernel/statistics/durations/weightedDurations.js";
import type { Estimate } from "../kernel/statistics/estimates.js";
import type { Events } from "../kernel/statistics/events.js";
import { clopperPearson } from "../kernel/statistics/shares/clopperPearson.js";
import { compensatedSum } from "../kernel/statistics/sum.js";
import type { Terms } from "../solvers/rareEvent/accelerate.js";
import { Column, type Observation } from "../solvers/simulation/observers/observation.js";
import { estimateCompliance, type OnTime } from "./compliance.js";

/** The output of a set of replications: one row of sums for each, in order. */
export interface Table {
  readonly replications: number;
  readonly observation: Observation;
  readonly levelNames: readonly string[];
  readonly events: number;
  /** True if the requested precision was not reached. */
  readonly cut: boolean;
  /** Returns one column, with a value per replication. */
  column(index: number): Float64Array;
}

/** Plain Monte Carlo replications, with duration histograms over all of them. */
export interface Sample extends Table {
  readonly durations: {
    readonly detection: Durations;
    readonly recovery: Durations;
    readonly outage: Durations;
    /** By incident kind (`impactAndDisruptionIndex`). */
    readonly recoveries: readonly Durations[];
    readonly yearly: Durations;
    readonly yearlyCost: Durations;
  };
}

/**
 * Replications of rare-event simulation. Rows are weighted, so outage counts are fractional and only sums over
 * replications are meaningful.
 */
export interface AcceleratedSample extends Table {
  readonly terms: Terms;
  readonly durations: {
    readonly detection: WeightedDurations;
    readonly recovery: WeightedDurations;
    readonly outage: WeightedDurations;
  };
  /**
   * Per replication: the excursions with an outage, and the seconds from the outage's start until the system is healthy
   * again.
   */
  readonly failed: Float64Array;
  readonly failedSeconds: Float64Array;
  /** Events that plain simulation needs per simulated second. */
  readonly eventsPerSecond: number;
  /**
   * True if all lifetimes are memoryless and the nodes identical, so that every healthy state is a regeneration point.
   */
  readonly renews: boolean;
  /** Reasons not to trust the confidence intervals; empty if all checks passed. */
  readonly doubts: readonly string[];
}

export type Counted = Omit<Table, "cut">;

/**
 * Returns each replication's time integral of a reward, or of the sum of several. A reward that the model lacks counts
 * as 0.
 */
export function secondsAt(sample: Table, ...levels: readonly string[]): Float64Array {
  const known = levels.map((name) => sample.levelNames.indexOf(name)).filter((at) => at >= 0);
  return addedUp(sample, Column.LEVELS, known);
}

/** Returns each replication's unplanned downtime in seconds. */
export function unplannedSeconds(sample: Table): Float64Array {
  const planned = secondsAt(sample, "phase:planned");
  return secondsAt(sample, "down").map((seconds, r) => Math.max(0, seconds - planned[r]!));
}

/** Returns each replication's unserved demand, in seconds of full demand. */
export const unservedSeconds = (sample: Table): Float64Array =>
  sample.levelNames.includes("served")
    ? secondsAt(sample, "served").map((seconds) => Math.max(0, sample.observation.horizon - seconds))
    : secondsAt(sample, "down");

/** Returns each replication's number of data-loss incidents of the given kinds (`listDataLossKindIndices`). */
export const lossCounts = (sample: Table, kinds: readonly number[]): Float64Array =>
  addedUp(sample, Column.DATA_LOSSES, kinds);

/** Returns the per-replication sum of several columns, given as offsets from `first`. */
export function addedUp(sample: Counted, first: number, columns: readonly number[]): Float64Array {
  if (columns.length === 1) return sample.column(first + columns[0]!);
  const total = new Float64Array(sample.replications);
  for (const at of columns) {
    const column = sample.column(first + at);
    for (let r = 0; r < total.length; r++) total[r]! += column[r]!;
  }
  return total;
}

/** Returns the count and duration sums of the outages of the whole system. */
export function outageEvents(sample: Counted): Events {
  return eventsOf(sample, Column.OUTAGES, Column.OUTAGE_SECONDS, Column.OUTAGE_SQUARES);
}

/** Returns the count and duration sums of the outages of individual services. */
export function serviceOutageEvents(sample: Sample): Events {
  return eventsOf(sample, Column.SERVICE_OUTAGES, Column.SERVICE_SECONDS, Column.SERVICE_SQUARES);
}

function eventsOf(sample: Counted, count: number, sum: number, squares: number): Events {
  const total = (column: number) => compensatedSum(sample.column(column));
  return { count: total(count), sum: total(sum), sumOfSquares: total(squares) };
}

/** How many times a service was hit, and at how many distinct moments. */
export interface Struck {
  readonly incidents: number;
  readonly strikes: number;
}

/** Counts the incidents of the given kinds (`impactAndDisruptionIndex`). */
export function struckBy({ column }: Pick<Table, "column">, kinds: readonly number[]): Struck {
  const count = (first: number) => kinds.reduce((sum, of) => sum + compensatedSum(column(first + of)), 0);
  return { incidents: count(Column.INCIDENTS_OF), strikes: count(Column.STRIKES_OF) };
}

/**
 * Estimates the fraction of incidents after which the service was back in time, given how many were late; null without
 * incidents. Services hit at the same moment share their fate, so they count as one trial.
 */
export function keptAfter({ incidents, strikes }: Struck, late: number, level: number): Estimate | null {
  if (incidents === 0) return null;
  const kept = ((incidents - late) * strikes) / incidents;
  const { low, mean } = clopperPearson(Math.floor(kept), strikes, level);
  const { high } = clopperPearson(Math.ceil(kept), strikes, level);
  return { mean: mean === null ? null : 1 - late / incidents, low, high, level };
}

/** Estimates the share of incidents that were on time, given how many were late; null without incidents. */
export function estimateOnTime(struck: Struck, late: number, level: number): OnTime | null {
  const share = keptAfter(struck, late, level);
  return share && { share, observed: 1 - late / struck.incidents };
}

/** Estimates RTO compliance for the given disruption classes from unweighted runs; null if no incident tested the RTO. */
export function estimateSampleCompliance(sample: Counted, classes: readonly number[], level: number): Estimate | null {
  return estimateCompliance(classes, (kinds) =>
    estimateOnTime(struckBy(sample, kinds), compensatedSum(addedUp(sample, Column.LATE_OF, kinds)), level),
  );
}
