import type { PresetDefaultsTracker } from "../../input/presets/defaultsTracker.js";
import type { Distribution } from "../../kernel/distributions/distribution.js";
import type { ArchitectureTraits } from "../architectureTraits.js";
import type { SiteRecoverySpec, SiteRecoveryStepName, SiteRecoveryStepSpec } from "./recoverySpec.js";
import type { ReplicaKind } from "./replicaKind.js";

/** The ways to recover a cluster whose site is lost, slowest first. With `none`, no copy of the data is elsewhere. */
export const RECOVERY_STRATEGIES = ["none", "restore", "pilot-light", "warm-standby", "hot-standby"] as const;
export type RecoveryStrategy = (typeof RECOVERY_STRATEGIES)[number];

/** Where a cluster is recovered. With `new-hardware`, nothing is prepared, and servers are bought or rented after the loss. */
export const RECOVERY_PLACES = ["new-hardware", "cloud", "second-site"] as const;
export type RecoveryPlace = (typeof RECOVERY_PLACES)[number];

/** Where servers come from if no place is prepared: a cloud, another region of their cloud, or a purchase of hardware. */
export const SERVER_SOURCES = ["cloud", "region", "hardware"] as const;
export type ServerSource = (typeof SERVER_SOURCES)[number];

/** The wait for servers after a loss for which no place is prepared. */
export interface NewServers {
  /** Absent if the scenario states only how long it takes. */
  readonly from?: ServerSource;
  /** The time from the decision until they are ready. */
  readonly leadTime: Distribution;
  /** True if that time is a default. */
  readonly isAssumed?: boolean;
}

/** The kinds of place whose loss a design can be required to survive. */
export const LOST_PLACES = ["site", "region", "zone"] as const;
export type LostPlace = (typeof LOST_PLACES)[number];

/** The strategy of each architecture that has a standby site of its own. */
export const STRATEGY_BY_SECOND_SITE = {
  off: "pilot-light",
  small: "warm-standby",
  full: "hot-standby",
} as const satisfies Record<NonNullable<ArchitectureTraits["secondSite"]>, RecoveryStrategy>;

/** How a cluster is brought back at another place after its site is gone for good, with its data. */
export interface RecoveryStrategySpec
  extends Pick<SiteRecoverySpec, "detect" | "declare" | "automatic" | "steps" | "manual" | "failback"> {
  readonly strategy: RecoveryStrategy;
  readonly place: RecoveryPlace;
  /** False if the scenario names neither, so that it has only its backup. */
  readonly isStated: boolean;
  /** False if `steps` are the strategy's usual ones. */
  readonly hasOwnSteps: boolean;
  /** The fastest way to get servers. Absent if the place is prepared. */
  readonly newServers?: NewServers | undefined;
  /** The same if no copy of the data survives, so that there is nothing to move to a cloud. */
  readonly newServersWithoutCopy?: NewServers | undefined;
  /** The kind of replica that it has as a pilot light. */
  readonly replica: ReplicaKind;
  /** True if a second site is a room that the user has. */
  readonly ownsSpace: boolean;
  /** The lag of the replica. Absent if the strategy has none. */
  readonly lag?: Distribution | undefined;
}

/** A recovery strategy as part of a cluster's model, in which its place takes over from a dead server. */
export interface RecoveryPlaceSpec extends SiteRecoverySpec {
  readonly strategy: RecoveryStrategy;
}

/** Whether a strategy keeps a replica of the data at the place of recovery. */
export const keepsReplica = (strategy: RecoveryStrategy): boolean => strategy !== "none" && strategy !== "restore";

/** Whether a strategy has servers that run at the place of recovery. */
export const isStandby = (strategy: RecoveryStrategy | undefined): boolean =>
  strategy === "warm-standby" || strategy === "hot-standby";

/** Whether a place of recovery is paid for before the loss. */
export const isPlacePrepared = ({ strategy, place }: Pick<RecoveryStrategySpec, "strategy" | "place">): boolean =>
  strategy !== "none" && place !== "new-hardware";

/** What the usual steps of a strategy depend on. */
interface UsualStepTerms {
  readonly isAutomatic: boolean;
  /** True for a managed database. */
  readonly isManaged?: boolean | undefined;
}

/** The presets of a verification. A scenario that states one of them has that step. */
const VERIFY_PRESETS = ["recovery.steps.verify.takes", "recovery.steps.verify.success"];

/**
 * Lists the steps of a strategy if a scenario lists none. Responders verify the service only if they have decided on the
 * failover. The replica of a managed database is promoted instead, and serves as soon as clients are sent to it.
 * Sources: Amazon Aurora user guide, on the failover of a global database; Amazon RDS user guide, Promoting a read replica.
 */
export function listUsualSteps(
  strategy: RecoveryStrategy,
  { isAutomatic, isManaged = false }: UsualStepTerms,
  defaults: Pick<PresetDefaultsTracker, "isGiven">,
): SiteRecoveryStepName[] {
  const isPromoted = isManaged && keepsReplica(strategy);
  const isVerified = !isAutomatic && (!isPromoted || VERIFY_PRESETS.some(defaults.isGiven));
  return [
    ...(strategy === "hot-standby" ? [] : (["scaleUp"] as const)),
    ...(isPromoted ? (["promote"] as const) : []),
    "redirect",
    ...(isVerified ? (["verify"] as const) : []),
  ];
}

/** Returns the last step of a recovery, which starts the service as a failover within the cluster does. */
export const buildStartStep = (takes: Distribution): SiteRecoveryStepSpec => ({ name: "failover", takes, success: 1 });

/** What the steps of a recovery depend on, besides its strategy. */
export interface RecoveredWorkload {
  /** The time to restore the data from its backup; undefined if there is no data. */
  readonly restore: Distribution | undefined;
  /** The number of nodes that must run to carry the load. */
  readonly servingNodes: number;
}

/**
 * Lists what has to be done, in order, once the loss of a site is declared. A step that fails is finished by an
 * operator. While the site is down, `rush` is a step's success rate, if it has one.
 */
export function listRecoverySteps(
  {
    strategy,
    steps,
    hasOwnSteps,
    newServers,
  }: Pick<RecoveryStrategySpec, "strategy" | "steps" | "hasOwnSteps" | "newServers">,
  { restore, servingNodes }: RecoveredWorkload,
): SiteRecoveryStepSpec[] {
  // A warm standby runs one node, which may be all that the load needs.
  const isScaledUp = strategy === "warm-standby" && servingNodes <= 1 && !hasOwnSteps;
  const listed = steps.filter(({ name }) => !(isScaledUp && name === "scaleUp"));
  if (restore && !keepsReplica(strategy) && !listed.some(({ name }) => name === "restore")) {
    const afterLaunch = listed.findIndex(({ name }) => name === "scaleUp") + 1;
    listed.splice(afterLaunch, 0, { name: "restore", takes: restore, success: 1 });
  }
  return newServers ? [{ name: "scaleUp", takes: newServers.leadTime, success: 1 }, ...listed] : listed;
}
