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
 * A platform, as it declares itself: scenario, `--set`, schema, `hasim models`, docs and planner follow from this. What its settings
 * are when nobody says stands in `models/platforms/`, with its source.
 */
export interface ClusterSoftware<Name extends string, Written extends z.ZodObject, Settings = z.output<Written>>
  extends Protocol<Settings> {
  /** As in `--platform`: "etcd", "sentinel", "keepalived"… */
  readonly name: Name;
  /** It runs designs that have one of these traits; none where it only tells who is there. */
  readonly runs: readonly (keyof Traits)[];
  /** What else people call it, in whatever letters. */
  readonly otherNames?: readonly string[];
  /** True of one that only a cloud provider runs. */
  readonly isProvided?: true;
  /** True of a database of which every node takes writes. */
  readonly writtenEverywhere?: true;
  /** How each is written, times in seconds, and what it means; `{default}` is quoted from its preset. Optional: it may be unset. */
  readonly settings: Written;
  /** What the software makes of them before it works with them, in this order; none: it takes any. */
  readonly rules: readonly SettingRule<Settings>[];
  /** What a node does that is back soon, where that is more than to serve on if it is in time. */
  returns?(settings: Settings, fault: FaultKind): Returns<World>;
  /** The marks from which on that node is too late, where to be detected is not yet enough; steps say so themselves. */
  readonly decidedAt?: readonly number[];
  /** What it does when its disk is full, slow or gone. With this it has those three faults, and `incident` never sees them. */
  disk?(settings: Settings): DiskReactions<FaultKind>;
  /** What a drill says beside its times. */
  told?(settings: Settings, fault: FaultKind): Told;
}

interface Told {
  /** Who is without service meanwhile: "all who write". */
  readonly affected: string;
  /** What the node struck does when it is back and another has its place: "sees the newer term and follows". */
  readonly oldLeader: string;
}

/** What was struck by these is unharmed, and goes on when they are over; a process that was killed stays so. */
const MAY_END: readonly FaultKind[] = ["partition", "freeze", "linkDown", "databaseFreeze"];

/**
 * Declares a platform; TypeScript knows its settings from their block. How a fault strikes stands in its `incident`; what comes of it when
 * it is over after a while is the same for all but for what `returns` says.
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

/** A node that still bears its fault serves on as soon as that is over. */
const onceBegun =
  (returns: Returns<World>): Returns<World> =>
  (noticed, world) =>
    (world as DelayedWorld).begun[0] === 1 ? returns(noticed, world) : immediate();
