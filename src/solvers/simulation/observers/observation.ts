import { LOSS_KINDS, lossKinds } from "../../../cluster/disruption/dataLoss.js";
import { classNumber, DISRUPTION_CLASSES } from "../../../cluster/disruption/disruptionClass.js";
import { COUNTED_IMPACTS } from "../../../cluster/disruption/impact.js";
import type { Account } from "./account.js";

/** How long an outage may last that was never seen, where nothing is known of repairs, in seconds. */
export const UNSEEN_OUTAGE = 3600;

/** What a replication is asked to see. Times in seconds. */
export interface Observation {
  /** Discarded before the long run begins. */
  readonly warmup: number;
  /** The longest interval at which something comes regularly: see `longRunFrom`; left out: nothing does. */
  readonly cycle?: number;
  /**
   * True where what was new together would be old together for longer than any warm-up: the long run then begins with things of all
   * ages, and the mission is simulated by itself.
   */
  readonly ofAllAges?: boolean;
  /** Length of the long run, and of the mission that starts with everything new. */
  readonly horizon: number;
  /** How long an outage may last of which none was seen yet: the mean of the longest repair; `UNSEEN_OUTAGE` unless told. */
  readonly unseenOutage?: number;
  /** True when such an outage takes one service, as a node does; else it may take all. */
  readonly unseenAlone?: boolean;
  /**
   * The recovery time that counts as a violation when exceeded, or that of each class of disruption, by its number; +Infinity
   * without an objective.
   */
  readonly rto: number | readonly number[];
  readonly rtoFrom: "disruption" | "declaration";
  /** Share of the disruptions after which it has to be kept; left out: nobody asks. */
  readonly rtoKept?: number | undefined;
  /** What is followed beside that; left out: nothing. */
  readonly accounts?: readonly Account[];
  /** What outages cost; left out: nobody asks. */
  readonly charges?: Charges | undefined;
}

/** The fractional parts of its multiples lie evenly between 0 and 1, however many there are: 1 / golden ratio. */
const EVENLY = 0.6180339887498949;

/**
 * When the long run of a replication begins. What comes every eight years comes once or twice in ten, and in all replications alike
 * if these begin alike: so each begins at another moment of that cycle, and on average it comes 1.25 times.
 */
export const longRunFrom = ({ warmup, cycle = 0 }: Observation, replication: number): number =>
  warmup + cycle * ((replication * EVENLY) % 1);

/** What the outages of a service cost, in money; one of five services down costs a fifth of it. */
export interface Charges {
  readonly perSecond: number;
  /** What an outage of so many seconds costs beyond that, ≥ 0. */
  dearerBy(seconds: number): number;
  /** What is paid for a service by the period, each of so many seconds, for the seconds that it was down in it; left out: nothing. */
  readonly credits?: { readonly period: number; priceOf(seconds: number): number } | undefined;
}

export const CLASSES = DISRUPTION_CLASSES.length;
/** The number of incident kinds that are counted: each disruption class with each impact. */
const INCIDENT_KINDS = COUNTED_IMPACTS * CLASSES;
/** The class of disruption to which a model loses that tells of none. */
export const NODE = classNumber("node");
/** By kind of loss: 1 where data is lost with what kept it. */
export const IS_WITH_WHAT_KEPT_IT = new Int32Array(LOSS_KINDS);
for (const kind of [...lossKinds("storage"), ...lossKinds("everything")]) IS_WITH_WHAT_KEPT_IT[kind] = 1;

/** Durations that are collected over replications, by their places in a list. */
export const Collected = {
  DETECTION: 0,
  RECOVERY: 1,
  OUTAGE: 2,
  /** How long a service took to be back, as the objective counts it: here, and on for each incident kind. */
  RECOVERY_OF: 3,
  /** Service-seconds down, over the number of services, in each whole year of the long run. */
  YEARLY: 3 + INCIDENT_KINDS,
  /** Money that the outages of each of these years cost; none where nobody says what they cost. */
  YEARLY_COST: 4 + INCIDENT_KINDS,
} as const;

/** The first column of those by class of disruption. */
const BY_CLASS = 24;
/** The first of the columns by incident kind, and the first column after them. */
const BY_KIND = BY_CLASS + 4 * CLASSES;
const AFTER_KINDS = BY_KIND + 3 * INCIDENT_KINDS;

/** Sums of one replication: each is one column of its row. Seconds unless it counts something. */
export const Column = {
  EVENTS: 0,
  /** Outages of the whole that began in the long run, their lengths, and the squares of these. */
  OUTAGES: 1,
  OUTAGE_SECONDS: 2,
  OUTAGE_SQUARES: 3,
  /** The same for outages of a service, over all services. */
  SERVICE_OUTAGES: 4,
  SERVICE_SECONDS: 5,
  SERVICE_SQUARES: 6,
  DETECTIONS: 7,
  DETECTION_SECONDS: 8,
  RECOVERIES: 9,
  RECOVERY_SECONDS: 10,
  /** Outages of a service longer than the recovery time objective, and whole years of a service with at least one. */
  VIOLATIONS: 11,
  YEARS_VIOLATED: 12,
  /**
   * Moments, in years, from which on a service has a violation within a year: the first of it comes after a year of such
   * moments, each further one after as much as lies between it and the one before.
   */
  VIOLATION_AHEAD: 13,
  /** Times in the long run that a second node began to write what another one writes. */
  SPLITS: 14,
  /** Downtime in the first half of the long run: half of it all when the warm-up was long enough. */
  FIRST_HALF_DOWN: 15,
  MISSION_DOWN: 16,
  MISSION_OUTAGES: 17,
  MISSION_FAILED: 18,
  /** When the first outage of the replication began; +Infinity when its end came first. */
  FIRST_OUTAGE: 19,
  /** Times in the long run that another site took over, the same in the mission, and 1 where it did. */
  SITE_FAILOVERS: 20,
  MISSION_SITE_FAILOVERS: 21,
  MISSION_SITE_FAILED_OVER: 22,
  /** 1 where data was lost with what kept it in the mission. */
  MISSION_DATA_LOST: 23,
  /** Of outages and violations those of each class of disruption: here, and on for the number of classes. */
  OUTAGES_OF: BY_CLASS,
  VIOLATIONS_OF: BY_CLASS + CLASSES,
  YEARS_VIOLATED_OF: BY_CLASS + 2 * CLASSES,
  VIOLATION_AHEAD_OF: BY_CLASS + 3 * CLASSES,
  /** Incidents that hit a service, by incident kind (`numberIncidentKind`). */
  INCIDENTS_OF: BY_KIND,
  /** The moments at which they did: several services may be struck at once. */
  STRIKES_OF: BY_KIND + INCIDENT_KINDS,
  /** Incidents after which the service was down for longer than the RTO, by incident kind. */
  LATE_OF: BY_KIND + 2 * INCIDENT_KINDS,
  /** Incidents that lose data, by kind of loss: here, and on for the number of kinds. */
  DATA_LOSSES: AFTER_KINDS,
  /** Money that outages of services cost beyond the price of their seconds. */
  DEARER: AFTER_KINDS + LOSS_KINDS,
  /** Money paid for whole periods of services, by their downtime. */
  CREDITS: AFTER_KINDS + LOSS_KINDS + 1,
  /** From here on: the time integral of each level and cause over the long run. */
  LEVELS: AFTER_KINDS + LOSS_KINDS + 2,
} as const;
