import { DATA_LOSS_KIND_COUNT, listDataLossKindIndices } from "../../../cluster/disruption/dataLossCauses.js";
import { FAILURE_CAUSES, failureCauseIndex } from "../../../cluster/disruption/failureCause.js";
import { INCIDENT_EFFECT_BUCKET_COUNT } from "../../../cluster/disruption/incidentEffectKind.js";
import { getGoldenRatioPoint } from "../../../kernel/math/goldenRatio.js";
import type { WorkloadTracker } from "./workProgressTracker.js";

/** The duration in seconds assumed for an outage that was never observed, if nothing is known about repairs. */
export const ASSUMED_UNSEEN_OUTAGE_SECONDS = 3600;

/** What a replication should observe and measure. Times are in seconds. */
export interface SimulationMeasurementSpec {
  /** The time discarded before the steady-state observation period begins. */
  readonly warmup: number;
  /** The longest period of any recurring event (see `getMeasurementStartTime`); absent if there is none. */
  readonly cycle?: number;
  /**
   * True if components that start new together would age together for longer than any warm-up. The steady-state run
   * then starts with random ages, and the mission is simulated separately.
   */
  readonly randomAges?: boolean;
  /** Length of the observation period, and of the mission that starts with everything new. */
  readonly horizon: number;
  /**
   * The duration to assume for an outage that has not been observed: the mean of the longest repair. Defaults to
   * `ASSUMED_UNSEEN_OUTAGE_SECONDS`.
   */
  readonly unseenOutage?: number;
  /** True if such an outage affects one service, as a node failure does; otherwise it may affect all. */
  readonly unseenHitsOneService?: boolean;
  /** The recovery time objective, either one value or one per failure cause; +Infinity if there is none. */
  readonly rto: number | readonly number[];
  readonly rtoFrom: "disruption" | "declaration";
  /** The fraction of disruptions for which the RTO must be met; absent if there is no such target. */
  readonly rtoTargetShare?: number | undefined;
  /** Additional workload trackers to run; none by default. */
  readonly accounts?: readonly WorkloadTracker[];
  /** The cost of outages; absent if costs are not needed. */
  readonly charges?: OutageCostModel | undefined;
}

/**
 * Returns when a replication's observation period begins. An event that recurs every eight years occurs once or twice
 * in ten, and equally often in all replications if they start at the same phase. So each starts at a different phase of
 * the cycle, which gives the correct average of 1.25.
 */
export const getMeasurementStartTime = (
  { warmup, cycle = 0 }: SimulationMeasurementSpec,
  replication: number,
): number => warmup + cycle * getGoldenRatioPoint(replication);

/** The monetary cost of outages. One of five services being down costs a fifth of it. */
export interface OutageCostModel {
  readonly perSecond: number;
  /** Returns what an outage of this length costs on top of the per-second price (≥ 0). */
  surcharge(seconds: number): number;
  /**
   * Service credits: the amount paid per service for each period of `period` seconds, given its downtime in that
   * period; absent if there are none.
   */
  readonly credits?: { readonly period: number; amount(seconds: number): number } | undefined;
}

export const FAILURE_CAUSE_COUNT = FAILURE_CAUSES.length;
/** The number of incident kinds that are counted: each failure cause with each impact. */
const INCIDENT_KINDS = INCIDENT_EFFECT_BUCKET_COUNT * FAILURE_CAUSE_COUNT;
/** The failure cause assumed for a model that does not mark any. */
export const NODE_CAUSE = failureCauseIndex("node");
/** By kind of data loss: 1 if the data is lost together with its storage. */
export const STORAGE_LOSS_FLAG_BY_KIND = new Int32Array(DATA_LOSS_KIND_COUNT);
for (const kind of [...listDataLossKindIndices("storage"), ...listDataLossKindIndices("everything")])
  STORAGE_LOSS_FLAG_BY_KIND[kind] = 1;

/** The indices of the duration histograms that are collected over replications. */
export const DurationHistogramKind = {
  DETECTION: 0,
  RECOVERY: 1,
  OUTAGE: 2,
  /** The first of the histograms, one per incident kind, of recovery time as the RTO counts it. */
  RECOVERY_BY_KIND: 3,
  /** Downtime in each whole year of the observation period, averaged over the services. */
  YEARLY: 3 + INCIDENT_KINDS,
  /** The cost of the outages in each whole year; empty if no costs are given. */
  YEARLY_COST: 4 + INCIDENT_KINDS,
} as const;

/** The first of the columns by failure cause. */
const BY_CAUSE = 24;
/** The first of the columns by incident kind, and the first column after them. */
const BY_KIND = BY_CAUSE + 4 * FAILURE_CAUSE_COUNT;
const AFTER_KINDS = BY_KIND + 3 * INCIDENT_KINDS;

/** The columns of a replication's row of sums. Values are in seconds unless they are counts. */
export const ReplicationResultColumn = {
  EVENTS: 0,
  /**
   * Outages of the whole system that began in the observation period: their count, total length and sum of squared
   * lengths.
   */
  OUTAGES: 1,
  OUTAGE_SECONDS: 2,
  OUTAGE_SQUARES: 3,
  /** Outages of individual services, over all services: their count, total length and sum of squared lengths. */
  SERVICE_OUTAGES: 4,
  SERVICE_SECONDS: 5,
  SERVICE_SQUARES: 6,
  DETECTIONS: 7,
  DETECTION_SECONDS: 8,
  RECOVERIES: 9,
  RECOVERY_SECONDS: 10,
  /** Service outages longer than the RTO, and whole service-years with at least one. */
  VIOLATIONS: 11,
  YEARS_VIOLATED: 12,
  /**
   * The measure, in years, of the moments from which a service violates the RTO within one year. The first violation
   * adds a year; each later one adds the time since the previous one, up to a year.
   */
  VIOLATION_AHEAD: 13,
  /** Number of split-brain events in the observation period: a second node began to write the same data as another. */
  SPLIT_BRAINS: 14,
  /** Downtime in the first half of the observation period. It is half of the total if the warm-up was long enough. */
  FIRST_HALF_DOWN: 15,
  MISSION_DOWN: 16,
  MISSION_OUTAGES: 17,
  MISSION_FAILED: 18,
  /** When the replication's first outage began; +Infinity if there was none. */
  FIRST_OUTAGE: 19,
  /** Site failovers in the observation period and in the mission, and 1 if the mission had any. */
  SITE_FAILOVERS: 20,
  MISSION_SITE_FAILOVERS: 21,
  MISSION_SITE_FAILED_OVER: 22,
  /** 1 if data was lost together with its storage during the mission. */
  MISSION_DATA_LOST: 23,
  /** The first of the columns, one per failure cause, that break down the outages and violations. */
  OUTAGES_BY_CAUSE: BY_CAUSE,
  VIOLATIONS_BY_CAUSE: BY_CAUSE + FAILURE_CAUSE_COUNT,
  YEARS_VIOLATED_BY_CAUSE: BY_CAUSE + 2 * FAILURE_CAUSE_COUNT,
  VIOLATION_AHEAD_BY_CAUSE: BY_CAUSE + 3 * FAILURE_CAUSE_COUNT,
  /** Incidents that hit a service, by incident kind (`incidentKindIndex`). */
  INCIDENTS_BY_KIND: BY_KIND,
  /** The distinct moments at which incidents occurred, by kind. One fault may hit several services at once. */
  FAULTS_BY_KIND: BY_KIND + INCIDENT_KINDS,
  /** Incidents after which the service was down for longer than the RTO, by incident kind. */
  LATE_BY_KIND: BY_KIND + 2 * INCIDENT_KINDS,
  /** The first of the columns, one per kind of loss, that count incidents with data loss. */
  DATA_LOSSES: AFTER_KINDS,
  /** The cost of service outages on top of the per-second price. */
  SURCHARGES: AFTER_KINDS + DATA_LOSS_KIND_COUNT,
  /** Service credits paid for whole periods, based on their downtime. */
  CREDITS: AFTER_KINDS + DATA_LOSS_KIND_COUNT + 1,
  /** The first of the columns with the time integral of each reward and cause over the observation period. */
  REWARDS: AFTER_KINDS + DATA_LOSS_KIND_COUNT + 2,
} as const;
