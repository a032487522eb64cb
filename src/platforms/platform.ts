import type { z } from "zod";
import type { ArchitectureTraits } from "../cluster/architectureTraits.js";
import { immediate } from "../kernel/distributions/immediate.js";
import type { WorldState } from "../kernel/worldStateLayout.js";
import type { FaultKind, PlatformFailoverModel } from "./platformFailoverModel.js";
import { type InitialDelayModelState, withDelayedFailoverStart } from "./shared/incident/delayedFailoverStart.js";
import { DISK_FAULTS, isDiskFault, type ReactionsByDiskFault } from "./shared/incident/diskFaults.js";
import { createSequentialFailoverModel } from "./shared/incident/sequentialFailoverModel.js";
import {
  type MidFailoverNodeReturnPolicy,
  resumeNodeIfFaultUndetected,
  withTransientFault,
} from "./shared/incident/transientFault.js";
import type { PlatformSettingConstraint } from "./shared/settings/settingConstraintRules.js";
import type { SiteAbilities } from "./siteAbilities.js";

/**
 * Definition of a platform. Scenario keys, `--set`, the schema, `hasim models`, the docs and the planner are derived
 * from it. The defaults of its settings are in `models/platforms/`, with their sources.
 */
export interface PlatformDefinition<Name extends string, Schema extends z.ZodObject, Settings = z.output<Schema>>
  extends PlatformFailoverModel<Settings> {
  /** The name used with `--platform`, such as "etcd", "sentinel" or "keepalived". */
  readonly name: Name;
  /** The platform runs architectures that have one of these traits. Empty if it only tracks membership. */
  readonly runs: readonly (keyof ArchitectureTraits)[];
  /** What it can do across zones, sites and regions. A plan offers nothing else. */
  readonly acrossSites: SiteAbilities;
  /** Aliases of the name, in any letter case. */
  readonly otherNames?: readonly string[];
  /** True for a managed service that only a cloud provider runs. */
  readonly isProvided?: true;
  /** True for a multi-primary database, in which every node accepts writes. */
  readonly writtenEverywhere?: true;
  /** True if clients know all members, and so follow the service to another site without a redirect. */
  readonly routesClients?: true;
  /** True if each standby keeps its own copy of the data, so that failover needs no shared storage. */
  readonly replicatesData?: true;
  /** True if production use needs a paid license. Other platforms pay no `clusterLicence` by default. */
  readonly needsLicense?: true;
  /**
   * Schema and descriptions of the settings, with times in seconds. `{default}` is replaced with the preset's value. An
   * optional setting may stay unset.
   */
  readonly settings: Schema;
  /**
   * How the platform adjusts or rejects its settings before using them, applied in order. Empty if it accepts any
   * value.
   */
  readonly rules: readonly PlatformSettingConstraint<Settings>[];
  /**
   * How a node recovers from a transient fault. By default it resumes at once if it returns before the cluster has
   * decided.
   */
  returns?(settings: Settings, fault: FaultKind): MidFailoverNodeReturnPolicy<WorldState>;
  /**
   * The event marks after which a returning node is too late, if detection alone does not decide that. Step models
   * specify this in their steps.
   */
  readonly decidedAt?: readonly number[];
  /**
   * How the platform reacts to a full, slow or lost disk. Defining this adds those three faults, and `incident` never
   * receives them.
   */
  disk?(settings: Settings): ReactionsByDiskFault<FaultKind>;
  /** Returns the descriptions that a drill prints next to its timings. */
  told?(settings: Settings, fault: FaultKind): DrillDescription;
}

interface DrillDescription {
  /** Who has no service during the incident, such as "all who write". */
  readonly affected: string;
  /** What the failed node does when it returns after being replaced, such as "sees the newer term and follows". */
  readonly oldLeader: string;
}

/** Faults that leave their target intact, so that it resumes when they end. A killed process stays dead. */
const TRANSIENT_FAULTS: readonly FaultKind[] = ["partition", "freeze", "linkDown", "databaseFreeze"];

/**
 * Defines a platform and infers the type of its settings from their schema. The platform's `incident` models a
 * permanent fault. This function adds disk faults and faults that end after a while, which work the same on all
 * platforms except for `returns`.
 */
export function definePlatform<const Name extends string, Schema extends z.ZodObject>(
  definition: PlatformDefinition<Name, Schema>,
): PlatformDefinition<Name, Schema> {
  type Settings = z.output<Schema>;
  const diskFaults = definition.disk ? DISK_FAULTS : [];
  const ending = [
    ...(definition.ending ?? definition.faults.filter((fault) => TRANSIENT_FAULTS.includes(fault))),
    ...diskFaults,
  ];

  const returnPolicy = (settings: Settings, fault: FaultKind): MidFailoverNodeReturnPolicy<WorldState> =>
    ending.includes(fault) ? (definition.returns?.(settings, fault) ?? resumeNodeIfFaultUndetected) : () => undefined;

  return {
    ...definition,
    faults: [...definition.faults, ...diskFaults],
    ending,
    incident(settings, fault, faultDuration, memberOutages) {
      const {
        as,
        after,
        steps = [],
      } = isDiskFault(fault) && definition.disk ? definition.disk(settings)[fault] : { as: fault };
      const response = as
        ? definition.incident(settings, as, faultDuration, memberOutages)
        : createSequentialFailoverModel(steps);
      const incident = after ? withDelayedFailoverStart(after, response) : response;
      if (faultDuration === undefined || !ending.includes(fault)) return incident;
      const returns = as ? returnPolicy(settings, as) : resumeNodeIfFaultUndetected;
      return withTransientFault(faultDuration, incident, after ? afterDelay(returns) : returns, definition.decidedAt);
    },
  };
}

/** Wraps a return policy so that a node still tolerating its fault resumes as soon as the fault ends. */
const afterDelay =
  (returns: MidFailoverNodeReturnPolicy<WorldState>): MidFailoverNodeReturnPolicy<WorldState> =>
  (detected, world) =>
    (world as InitialDelayModelState).begun[0] === 1 ? returns(detected, world) : immediate();
