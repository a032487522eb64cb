import type { Law } from "../kernel/distributions/law.js";
import type { DisruptionSpec } from "./disruption/disruptionSpec.js";
import type { Experiment } from "./faultInjection/strike.js";
import type { NodeWork } from "./maintenance/maintenanceSpec.js";
import type { MembershipPlan } from "./membership/membershipPlan.js";
import type { ClusterSpec } from "./spec.js";

/** What every architecture takes from a specification as it is. */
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

/** What handlers go by as the specification has it: that, and what some architectures take. */
type AsSaid = (typeof AS_SAID)[number] | "classes" | "load" | "takeover" | "recovery" | "stragglers" | "byPlatform";

export const asSaid = (spec: ClusterSpec): Pick<ClusterSpec, (typeof AS_SAID)[number]> =>
  Object.fromEntries(AS_SAID.map((name) => [name, spec[name]])) as ReturnType<typeof asSaid>;

/**
 * A cluster as its handlers see it: who is there, who serves at the start, and under which laws. An architecture
 * builds one from what the person said.
 */
export interface Plant extends Pick<ClusterSpec, AsSaid> {
  /** Work slots; the first `slots` nodes hold one each at the start, the others are idle spares. */
  readonly slots: number;
  /** Slots that each node has room for, wherever they were at the start; absent = one, which is its own. */
  readonly room?: number | undefined;
  /** Planned work moves slots off such a node only while so many are served; absent = all at once. */
  readonly minAvailable?: number | undefined;
  /** How slots that share nodes are spread over zones; absent = they are not. */
  readonly spread?: "preferred" | "required" | undefined;
  /** Slots that must be served for the service not to be down. */
  readonly need: number;
  /** `each`: every slot is a service of its own; `shared`: all slots together carry one service. */
  readonly hosting: "each" | "shared";
  /** Slots that must be served however little is asked; absent = one. */
  readonly needAlways?: number | undefined;
  /** What a service does once more when it starts again where it was; absent = nothing. */
  readonly replay?: Law | undefined;
  /** How nodes that may not all reach one another decide who serves; absent = the cluster acts as one. */
  readonly membership?: MembershipPlan | undefined;
  /** What stops the whole service at once, or spoils its data everywhere; absent = nothing does. */
  readonly disruptions?: readonly DisruptionSpec[] | undefined;
  /** Planned work on one node after another; absent = nobody touches them. */
  readonly maintenance?: readonly NodeWork[] | undefined;
  /** The failure domain that the backup stands in, by number; absent = none. */
  readonly backupIn?: number | undefined;
  /** All slots do one job together, which takes so long to begin again; absent = each goes on without the others. */
  readonly restart?: Law | undefined;
  /** A lost server is rebuilt from its backup instead of being repaired. */
  readonly rebuild?: RebuildLaws | undefined;
  /** What a drill does to it; absent in every other reading. */
  readonly experiment?: Experiment | undefined;
}

interface RebuildLaws {
  readonly declare: Law;
  readonly provision: Law;
  readonly restore: Law;
}
