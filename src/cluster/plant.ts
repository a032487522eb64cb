import type { Law } from "../kernel/distributions/law.js";
import type { DisruptionSpec } from "./disruption/disruptionSpec.js";
import type { Experiment } from "./faultInjection/strike.js";
import type { NodeWork } from "./maintenance/maintenanceSpec.js";
import type { MembershipPlan } from "./membership/membershipPlan.js";
import type { ClusterSpec } from "./spec.js";

/** The fields that every architecture copies unchanged from the `ClusterSpec`. */
const AS_SAID = [
  ...([
    "crews",
    "standby",
    "commonCause",
    "survivorsFailWhileDown",
    "sites",
    "storage",
    "replication",
    "operator",
  ] as const),
  ...(["autoscaling", "cascade", "pattern", "workingHours", "spareParts", "evictions"] as const),
] as const;

/**
 * The `ClusterSpec` fields that handlers read as they are: the common ones, and those that only some architectures
 * copy.
 */
type AsSaid = (typeof AS_SAID)[number] | "classes" | "load" | "takeover" | "recovery" | "stragglers" | "byPlatform";

/** Returns the fields of a specification that every architecture copies unchanged into its `ClusterConfig`. */
export const asSaid = (spec: ClusterSpec): Pick<ClusterSpec, (typeof AS_SAID)[number]> =>
  Object.fromEntries(AS_SAID.map((name) => [name, spec[name]])) as ReturnType<typeof asSaid>;

/**
 * A cluster as its handlers see it: which nodes exist, which serve initially, and which distributions apply. An
 * architecture builds it from the user's `ClusterSpec`.
 */
export interface Plant extends Pick<ClusterSpec, AsSaid> {
  /** The number of work slots. Initially the first `slots` nodes hold one each and the rest are idle spares. */
  readonly slots: number;
  /**
   * How many slots each node has room for, regardless of initial placement. If absent, a node holds only its own slot.
   */
  readonly room?: number | undefined;
  /** Maintenance drains a node only while at least this many slots are served. If absent, all slots move at once. */
  readonly minAvailable?: number | undefined;
  /** Whether slots that share nodes are spread across zones. If absent, they are not. */
  readonly spread?: "preferred" | "required" | undefined;
  /** The number of slots that must be served for the service to be up. */
  readonly need: number;
  /** `each`: every slot is a separate service. `shared`: all slots together carry one service. */
  readonly hosting: "each" | "shared";
  /** The number of slots that must be served even at the lowest load. Defaults to 1. */
  readonly needAlways?: number | undefined;
  /** The time a service spends replaying work after a restart in place. Defaults to none. */
  readonly replay?: Law | undefined;
  /** How nodes decide who serves when they may be partitioned. If absent, failover is centralized. */
  readonly membership?: MembershipPlan | undefined;
  /** Events that stop the whole service at once or corrupt all copies of its data. Defaults to none. */
  readonly disruptions?: readonly DisruptionSpec[] | undefined;
  /** Rolling maintenance, one node after another. Defaults to none. */
  readonly maintenance?: readonly NodeWork[] | undefined;
  /** The index of the failure domain that holds the backup, if any. */
  readonly backupIn?: number | undefined;
  /** If set, all slots run one job, which takes this long to restart. If absent, slots are independent. */
  readonly restart?: Law | undefined;
  /** If set, a lost server is rebuilt from its backup instead of being repaired. */
  readonly rebuild?: RebuildLaws | undefined;
  /** The fault-injection experiment. Set only in drills. */
  readonly experiment?: Experiment | undefined;
}

interface RebuildLaws {
  readonly declare: Law;
  readonly provision: Law;
  readonly restore: Law;
}
