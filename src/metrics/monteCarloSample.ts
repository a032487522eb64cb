import { compensatedSum } from "../kernel/statistics/compensatedSum.js";
import type { DurationHistogram } from "../kernel/statistics/durations/durationHistogram.js";
import type { WeightedHistogram } from "../kernel/statistics/durations/weightedHistogram.js";
import type { EventMagnitudeSums } from "../kernel/statistics/effectiveSampleSize.js";
import type { Estimate } from "../kernel/statistics/estimateArithmetic.js";
import { clopperPearsonInterval } from "../kernel/statistics/proportions/clopperPearson.js";
import type { DowntimeContributionStats } from "../solvers/rareEvent/rareEventSimulator.js";
import {
  ReplicationResultColumn,
  type SimulationMeasurementSpec,
} from "../solvers/simulation/observers/measurementSpec.js";
import { estimateRtoCompliance, type OnTimeRecoveryShare } from "./rtoCompliance.js";

/** The output of a set of replications: one row of sums for each, in order. */
export interface MonteCarloSampleTable {
  readonly replications: number;
  readonly observation: SimulationMeasurementSpec;
  readonly rewardNames: readonly string[];
  readonly events: number;
  /** True if the requested precision was not reached. */
  readonly isTruncated: boolean;
  /** Returns one column, with a value per replication. */
  column(index: number): Float64Array;
}

/** Plain Monte Carlo replications, with duration histograms over all of them. */
export interface MonteCarloSample extends MonteCarloSampleTable {
  readonly durations: {
    readonly detection: DurationHistogram;
    readonly recovery: DurationHistogram;
    readonly outage: DurationHistogram;
    /** By incident kind (`incidentKindIndex`). */
    readonly recoveries: readonly DurationHistogram[];
    readonly yearly: DurationHistogram;
    readonly yearlyCost: DurationHistogram;
  };
}

/**
 * Replications of rare-event simulation. Rows are weighted, so outage counts are fractional and only sums over
 * replications are meaningful.
 */
export interface RareEventSample extends MonteCarloSampleTable {
  readonly terms: DowntimeContributionStats;
  readonly durations: {
    readonly detection: WeightedHistogram;
    readonly recovery: WeightedHistogram;
    readonly outage: WeightedHistogram;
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
  readonly diagnostics: readonly string[];
}

export type MonteCarloSampleRows = Omit<MonteCarloSampleTable, "isTruncated">;

/**
 * Returns each replication's time integral of a reward, or of the sum of several. A reward that the model lacks counts
 * as 0.
 */
export function getRewardSecondsPerReplication(
  sample: MonteCarloSampleTable,
  ...rewards: readonly string[]
): Float64Array {
  const indices = rewards.map((name) => sample.rewardNames.indexOf(name)).filter((at) => at >= 0);
  return sumColumnsPerReplication(sample, ReplicationResultColumn.REWARDS, indices);
}

/** Returns each replication's unplanned downtime in seconds. */
export function getUnplannedDowntimeSeconds(sample: MonteCarloSampleTable): Float64Array {
  const planned = getRewardSecondsPerReplication(sample, "phase:planned");
  return getRewardSecondsPerReplication(sample, "down").map((seconds, r) => Math.max(0, seconds - planned[r]!));
}

/** Returns each replication's unserved demand, in seconds of full demand. */
export const getUnservedDemandSeconds = (sample: MonteCarloSampleTable): Float64Array =>
  sample.rewardNames.includes("served")
    ? getRewardSecondsPerReplication(sample, "served").map((seconds) =>
        Math.max(0, sample.observation.horizon - seconds),
      )
    : getRewardSecondsPerReplication(sample, "down");

/** Returns each replication's number of data-loss incidents of the given kinds (`listDataLossKindIndices`). */
export const getDataLossCounts = (sample: MonteCarloSampleTable, kinds: readonly number[]): Float64Array =>
  sumColumnsPerReplication(sample, ReplicationResultColumn.DATA_LOSSES, kinds);

/** Returns the per-replication sum of several columns, given as offsets from `first`. */
export function sumColumnsPerReplication(
  sample: MonteCarloSampleRows,
  first: number,
  columns: readonly number[],
): Float64Array {
  if (columns.length === 1) return sample.column(first + columns[0]!);
  const total = new Float64Array(sample.replications);
  for (const at of columns) {
    const column = sample.column(first + at);
    for (let r = 0; r < total.length; r++) total[r]! += column[r]!;
  }
  return total;
}

/** Returns the count and duration sums of the outages of the whole system. */
export function getSystemOutageStats(sample: MonteCarloSampleRows): EventMagnitudeSums {
  return readEventStats(
    sample,
    ReplicationResultColumn.OUTAGES,
    ReplicationResultColumn.OUTAGE_SECONDS,
    ReplicationResultColumn.OUTAGE_SQUARES,
  );
}

/** Returns the count and duration sums of the outages of individual services. */
export function getServiceOutageStats(sample: MonteCarloSample): EventMagnitudeSums {
  return readEventStats(
    sample,
    ReplicationResultColumn.SERVICE_OUTAGES,
    ReplicationResultColumn.SERVICE_SECONDS,
    ReplicationResultColumn.SERVICE_SQUARES,
  );
}

function readEventStats(sample: MonteCarloSampleRows, count: number, sum: number, squares: number): EventMagnitudeSums {
  const total = (column: number) => compensatedSum(sample.column(column));
  return { count: total(count), sum: total(sum), sumOfSquares: total(squares) };
}

/** How many times a service was hit, and at how many distinct moments. */
export interface IncidentAndFaultCounts {
  readonly incidents: number;
  readonly faults: number;
}

/** Counts the incidents of the given kinds (`incidentKindIndex`). */
export function countIncidentsOfKinds(
  { column }: Pick<MonteCarloSampleTable, "column">,
  kinds: readonly number[],
): IncidentAndFaultCounts {
  const count = (first: number) => kinds.reduce((sum, kind) => sum + compensatedSum(column(first + kind)), 0);
  return {
    incidents: count(ReplicationResultColumn.INCIDENTS_BY_KIND),
    faults: count(ReplicationResultColumn.FAULTS_BY_KIND),
  };
}

/** Returns the function that counts the incidents of one kind. */
export const createIncidentCounter =
  ({ column }: Pick<MonteCarloSampleTable, "column">) =>
  (kind: number): number =>
    compensatedSum(column(ReplicationResultColumn.INCIDENTS_BY_KIND + kind));

/**
 * Estimates the fraction of incidents after which the service was back in time, given how many were late; null without
 * incidents. Services hit at the same moment share their fate, so they count as one trial.
 */
export function onTimeRecoveryInterval(
  { incidents, faults }: IncidentAndFaultCounts,
  late: number,
  level: number,
): Estimate | null {
  if (incidents === 0) return null;
  const onTime = ((incidents - late) * faults) / incidents;
  const { low, mean } = clopperPearsonInterval(Math.floor(onTime), faults, level);
  const { high } = clopperPearsonInterval(Math.ceil(onTime), faults, level);
  return { mean: mean === null ? null : 1 - late / incidents, low, high, level };
}

/** Estimates the share of incidents that were on time, given how many were late; null without incidents. */
export function estimateOnTimeRecoveryShare(
  counts: IncidentAndFaultCounts,
  late: number,
  level: number,
): OnTimeRecoveryShare | null {
  const share = onTimeRecoveryInterval(counts, late, level);
  return share && { share, observed: 1 - late / counts.incidents };
}

/**
 * Estimates RTO compliance for the given failure causes from unweighted runs; null if no incident tested the RTO.
 */
export function estimateSampleRtoCompliance(
  sample: MonteCarloSampleRows,
  causes: readonly number[],
  level: number,
): Estimate | null {
  return estimateRtoCompliance(causes, createIncidentCounter(sample), (kinds) =>
    estimateOnTimeRecoveryShare(
      countIncidentsOfKinds(sample, kinds),
      compensatedSum(sumColumnsPerReplication(sample, ReplicationResultColumn.LATE_BY_KIND, kinds)),
      level,
    ),
  );
}
