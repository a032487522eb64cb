import type { z } from "zod";
import type { Traits } from "../cluster/traits.js";
import { immediate } from "../kernel/distributions/immediate.js";
import type { World } from "../kernel/world.js";
import type { FaultKind, Protocol } from "./protocol.js";
import { type DelayedWorld, delayed } from "./shared/incident/delayed.js";
import { DISK_FAULTS, type DiskReactions, isOfDisk } from "./shared/incident/disk.js";
import { endingAfter, inTime, type Returns } from "./shared/incident/endingAfter.js";
import { inSteps } from "./shared/incident/steps.js";
import type { SettingRule } from "./shared/settings/settingRule.js";

/**
 * Definition of a platform. Scenario keys, `--set`, the schema, `hasim models`, the docs and the planner are derived
 * from it. The defaults of its settings are in `models/platforms/`, with their sources.
 */
export interface ClusterSoftware<Name extends string, Written extends z.ZodObject, Settings = z.output<Written>>
  extends Protocol<Settings> {
  /** The name used with `--platform`, such as "etcd", "sentinel" or "keepalived". */
  readonly name: Name;
  /** The platform runs architectures that have one of these traits. Empty if it only tracks membership. */
  readonly runs: readonly (keyof Traits)[];
  /** Aliases of the name, in any letter case. */
  readonly otherNames?: readonly string[];
  /** True for a managed service that only a cloud provider runs. */
  readonly isProvided?: true;
  /** True for a multi-primary database, in which every node accepts writes. */
  readonly writtenEverywhere?: true;
  /**
   * Schema and descriptions of the settings, with times in seconds. `{default}` is replaced with the preset's value. An
   * optional setting may stay unset.
   */
  readonly settings: Written;
  /**
   * How the platform adjusts or rejects its settings before using them, applied in order. Empty if it accepts any
   * value.
   */
  readonly rules: readonly SettingRule<Settings>[];
  /**
   * How a node recovers from a transient fault. By default it resumes at once if it returns before the cluster has
   * decided.
   */
  returns?(settings: Settings, fault: FaultKind): Returns<World>;
  /**
   * The event marks after which a returning node is too late, if detection alone does not decide that. Step models
   * specify this in their steps.
   */
  readonly decidedAt?: readonly number[];
  /**
   * How the platform reacts to a full, slow or lost disk. Defining this adds those three faults, and `incident` never
   * receives them.
   */
  disk?(settings: Settings): DiskReactions<FaultKind>;
  /** Returns the descriptions that a drill prints next to its timings. */
  told?(settings: Settings, fault: FaultKind): Told;
}

interface Told {
  /** Who has no service during the incident, such as "all who write". */
  readonly affected: string;
  /** What the failed node does when it returns after being replaced, such as "sees the newer term and follows". */
  readonly oldLeader: string;
}

/** Faults that leave their target intact, so that it resumes when they end. A killed process stays dead. */
const MAY_END: readonly FaultKind[] = ["partition", "freeze", "linkDown", "databaseFreeze"];

/**
 * Defines a platform and infers the type of its settings from their schema. The platform's `incident` models a
 * permanent fault. This function adds disk faults and faults that end after a while, which work the same on all
 * platforms except for `returns`.
 */
export function platform<const Name extends string, Written extends z.ZodObject>(
  declared: ClusterSoftware<Name, Written>,
): ClusterSoftware<Name, Written> {
  type Settings = z.output<Written>;
  const ofDisk = declared.disk ? DISK_FAULTS : [];
  const ending = [...(declared.ending ?? declared.faults.filter((fault) => MAY_END.includes(fault))), ...ofDisk];

  const returnsAfter = (settings: Settings, fault: FaultKind): Returns<World> =>
    ending.includes(fault) ? (declared.returns?.(settings, fault) ?? inTime) : () => undefined;

  return {
    ...declared,
    faults: [...declared.faults, ...ofDisk],
    ending,
    incident(settings, fault, lasts, absences) {
      const {
        as,
        after,
        steps = [],
      } = isOfDisk(fault) && declared.disk ? declared.disk(settings)[fault] : { as: fault };
      const met = as ? declared.incident(settings, as, lasts, absences) : inSteps(steps);
      const incident = after ? delayed(after, met) : met;
      if (lasts === undefined || !ending.includes(fault)) return incident;
      const returns = as ? returnsAfter(settings, as) : inTime;
      return endingAfter(lasts, incident, after ? onceBegun(returns) : returns, declared.decidedAt);
    },
  };
}

/** Wraps a return policy so that a node still tolerating its fault resumes as soon as the fault ends. */
const onceBegun =
  (returns: Returns<World>): Returns<World> =>
  (noticed, world) =>
    (world as DelayedWorld).begun[0] === 1 ? returns(noticed, world) : immediate();
