// The writes that a primary acknowledges while it is cut off from its standbys, and that a failover therefore loses.
import { createArchitectureTraitsLookup } from "../../architectures/registry.js";
import type { PlatformPartitionBehavior } from "../../cluster/membership/platformPartitions/partitionBehavior.js";
import { mixture } from "../../kernel/distributions/composite/mixture.js";
import { shiftDistribution } from "../../kernel/distributions/composite/shifted.js";
import { deterministic } from "../../kernel/distributions/deterministic.js";
import type { Distribution } from "../../kernel/distributions/distribution.js";
import { immediate } from "../../kernel/distributions/immediate.js";
import { countCopiesToAcknowledge, getIsolatedWriteRule } from "../../platforms/clusterRules/isolatedWrites.js";
import { type DemotionRule, getDemotionRule } from "../../platforms/clusterRules/returningPrimary.js";
import { getPartitionServingRules } from "../../platforms/partitionServingRules.js";
import type { ResolvedPlatform, Scenario } from "../../scenario/resolvedScenarioTypes.js";

/** The seconds after a cut between which the primary acknowledges writes, unless it is stopped first. */
export interface IsolatedWriteWindow {
  readonly from: number;
  readonly to: number;
  /** With this many nodes on its side, counting itself, the primary acknowledges writes at any time. */
  readonly unlessCopies?: number;
}

const ALWAYS: IsolatedWriteWindow = { from: 0, to: Number.POSITIVE_INFINITY };

/**
 * Returns when a primary that is cut off acknowledges writes that only it has. Undefined if no copy of its own is known,
 * as with shared storage, so that only two writers at once lose data.
 */
export function findIsolatedWriteWindow({
  platform,
  spec,
  state,
  architecture,
}: Scenario): IsolatedWriteWindow | undefined {
  const { standbysFollow, majorityDecides } = createArchitectureTraitsLookup(architecture).design;
  if (state === "stateless" || spec.storage || !(standbysFollow || majorityDecides)) return undefined;
  const rule = platform && getIsolatedWriteRule(platform.name, platform.settings);
  if (rule !== undefined && rule !== "acknowledges") {
    const unlessCopies = countCopiesToAcknowledge(platform!.name, platform!.settings);
    return { from: 0, to: rule === "waits" ? 0 : rule, unlessCopies };
  }
  if (majorityDecides) return rule && ALWAYS;
  const oldPrimary = platform && getPartitionServingRules(platform.name, platform.settings, spec.nodes).oldPrimary;
  const stall = spec.replication?.stall;
  if (stall) return oldPrimary === "stops" || stall.mean === ALWAYS.to ? undefined : { ...ALWAYS, from: stall.mean };
  return rule || spec.replication || oldPrimary === "keepsWriting" ? ALWAYS : undefined;
}

/** Returns when a primary that nothing fences stops acknowledging writes for lack of copies. Undefined if it never does. */
export function findIsolatedWriteLimit({
  name,
  settings,
}: Pick<ResolvedPlatform, "name" | "settings">): PlatformPartitionBehavior["isolatedWriteLimit"] {
  const rule = getIsolatedWriteRule(name, settings) ?? "acknowledges";
  if (rule === "acknowledges") return undefined;
  const after = rule === "waits" ? immediate() : deterministic({ value: rule });
  return { copies: countCopiesToAcknowledge(name, settings), after };
}

/**
 * Returns what demotes a replaced primary that returns. Undefined if it acknowledges no writes then: it is fenced, or it needs
 * standbys, which by now follow the new primary.
 */
export function findDemotionRule(scenario: Scenario): DemotionRule | undefined {
  const { platform, spec } = scenario;
  const writesAlone = findIsolatedWriteWindow(scenario)?.to === ALWAYS.to && spec.nodes > 1 && !spec.fencing;
  return platform && writesAlone ? getDemotionRule(platform.name, platform.settings) : undefined;
}

/**
 * Returns the distribution of the seconds of writes that a failover after a partition loses, or undefined if it loses
 * none. The old primary writes until the platform stops it, or else until it is demoted after the repair.
 */
export function deriveIsolatedWriteLoss(
  scenario: Scenario,
  {
    oldPrimary,
    timelines,
    network,
    failsOver,
  }: Pick<PlatformPartitionBehavior, "oldPrimary" | "timelines" | "network" | "failsOver">,
): Distribution | undefined {
  const window = findIsolatedWriteWindow(scenario);
  const cuts = [...network.links, ...(network.partitions ?? [])];
  if (!window || window.to === 0 || !failsOver || cuts.length === 0) return undefined;
  if (window.to < ALWAYS.to) return deterministic({ value: window.to });
  const untilDecision = timelines[0]!.flatMap(({ share, first, second }) =>
    first ? [{ weight: share, distribution: shiftDistribution({ by: second?.mean ?? 0, distribution: first }) }] : [],
  );
  const demotion = findDemotionRule(scenario);
  const untilDemoted = (repair: Distribution): Distribution =>
    demotion?.by === "platform" ? shiftDistribution({ by: demotion.after.mean, distribution: repair }) : repair;
  const untilRepair = cuts.flatMap(({ life, repair, outcomes = [{ share: 1, repair, timelines: 0 }] }) =>
    outcomes
      .filter((outcome) => timelines[outcome.timelines]![0]!.outcome !== "brief")
      .map((outcome) => ({ weight: outcome.share / life.mean, distribution: untilDemoted(outcome.repair) })),
  );
  const isStopped = oldPrimary === "stops" || scenario.spec.fencing !== undefined;
  const parts = (isStopped ? untilDecision : untilRepair).filter(({ weight }) => weight > 0);
  return parts.length > 1 ? mixture({ parts }) : parts[0]?.distribution;
}
