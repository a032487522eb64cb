import type { Durations } from "../kernel/statistics/durations/durations.js";
import type { WeightedDurations } from "../kernel/statistics/durations/weightedDurations.js";
import type { Estimate } from "../kernel/statistics/estimates.js";
import type { Events } from "../kernel/statistics/events.js";
import { clopperPearson } from "../kernel/statistics/shares/clopperPearson.js";
import { compensatedSum } from "../kernel/statistics/sum.js";
import type { Terms } from "../solvers/rareEvent/accelerate.js";
import { Column, type Observation } from "../solvers/simulation/observers/observation.js";
import { estimateCompliance, type OnTime } from "./compliance.js";

/** What replications gave: a row of sums for each, in order of their number. */
export interface Table {
  readonly replications: number;
  readonly observation: Observation;
  readonly levelNames: readonly string[];
  readonly events: number;
  /** True when the precision asked was not reached. */
  readonly cut: boolean;
  /** One column over the replications. */
  column(index: number): Float64Array;
}

/** Ordinary replications, and durations over all of them. */
export interface Sample extends Table {
  readonly durations: {
    readonly detection: Durations;
    readonly recovery: Durations;
    readonly outage: Durations;
    /** By incident kind (`numberIncidentKind`). */
    readonly recoveries: readonly Durations[];
    readonly yearly: Durations;
    readonly yearlyCost: Durations;
  };
}

/** A sample of weighted rows: outages are not whole numbers, and only sums over replications mean something. */
export interface AcceleratedSample extends Table {
  readonly terms: Terms;
  readonly durations: {
    readonly detection: WeightedDurations;
    readonly recovery: WeightedDurations;
    readonly outage: WeightedDurations;
  };
  /** Excursions from all well with an outage, and the seconds from its begin until all is well again. */
  readonly failed: Float64Array;
  readonly failedSeconds: Float64Array;
  /** Activities of an ordinary simulation for each second it simulates. */
  readonly eventsPerSecond: number;
  /** No life has a memory, and nodes are alike: all well is as good as new. */
  readonly renews: boolean;
  /** Why its intervals should not be trusted; empty when every guard held. */
  readonly doubts: readonly string[];
}

export type Counted = Omit<Table, "cut">;

/** Seconds at a level, or at several together, a replication; none at a level that the model does not have. */
export function secondsAt(sample: Table, ...levels: readonly string[]): Float64Array {
  const known = levels.map((name) => sample.levelNames.indexOf(name)).filter((at) => at >= 0);
  return addedUp(sample, Column.LEVELS, known);
}

/** Seconds of downtime that nobody planned, a replication. */
export function unplannedSeconds(sample: Table): Float64Array {
  const planned = secondsAt(sample, "phase:planned");
  return secondsAt(sample, "down").map((seconds, r) => Math.max(0, seconds - planned[r]!));
}

/** Seconds' worth of the demand that was not served, a replication. */
export const unservedSeconds = (sample: Table): Float64Array =>
  sample.levelNames.includes("served")
    ? secondsAt(sample, "served").map((seconds) => Math.max(0, sample.observation.horizon - seconds))
    : secondsAt(sample, "down");

/** How many incidents lost data in the given kinds of ways (`lossKinds`), a replication. */
export const lossCounts = (sample: Table, kinds: readonly number[]): Float64Array =>
  addedUp(sample, Column.DATA_LOSSES, kinds);

/** The sum of some columns, counted from the `first` of their kind. */
export function addedUp(sample: Counted, first: number, columns: readonly number[]): Float64Array {
  if (columns.length === 1) return sample.column(first + columns[0]!);
  const total = new Float64Array(sample.replications);
  for (const at of columns) {
    const column = sample.column(first + at);
    for (let r = 0; r < total.length; r++) total[r]! += column[r]!;
  }
  return total;
}

/** The outages of the whole, as sized events. */
export function outageEvents(sample: Counted): Events {
  return eventsOf(sample, Column.OUTAGES, Column.OUTAGE_SECONDS, Column.OUTAGE_SQUARES);
}

/** The outages of services, as sized events. */
export function serviceOutageEvents(sample: Sample): Events {
  return eventsOf(sample, Column.SERVICE_OUTAGES, Column.SERVICE_SECONDS, Column.SERVICE_SQUARES);
}

function eventsOf(sample: Counted, count: number, sum: number, squares: number): Events {
  const total = (column: number) => compensatedSum(sample.column(column));
  return { count: total(count), sum: total(sum), sumOfSquares: total(squares) };
}

/** Disruptions: how many services they struck, at how many moments. */
export interface Struck {
  readonly incidents: number;
  readonly strikes: number;
}

/** Counts the incidents of the given kinds (`numberIncidentKind`). */
export function struckBy({ column }: Pick<Table, "column">, kinds: readonly number[]): Struck {
  const count = (first: number) => kinds.reduce((sum, of) => sum + compensatedSum(column(first + of)), 0);
  return { incidents: count(Column.INCIDENTS_OF), strikes: count(Column.STRIKES_OF) };
}

/**
 * The share of disruptions after which services were back in time, all but `late` of them; null where there were none. Services that are
 * struck at one moment fare alike, so that they tell no more than one.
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
