import type { ClusterDesign } from "../../architectures/architecture.js";
import { isClusterModel } from "../../cluster/clusterModel.js";
import type { ClusterSpec, DemandAndCapacitySpec } from "../../cluster/clusterSpec.js";
import { type FailureDomainKind, listSitesWithNodes } from "../../cluster/failureDomains/failureDomainSpec.js";
import type { ScenarioWarning } from "../../cluster/scenarioSection.js";
import { countNodesForLoad } from "../../cluster/workload/loadPeriods.js";
import { flagAside, type Message, say, toTypedText } from "../../input/format/messages/message.js";
import { formatNumber } from "../../input/format/numbers.js";
import { formatPercent } from "../../input/units/fraction.js";
import type { ObjectiveRow } from "../../objectives/objectiveResultSchemas.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { computeSafeLoad } from "../requests/safeLoad.js";

/** Tolerance, because a demand often fills its nodes exactly to the limit. */
const ROUNDING = 1 + 1e-9;

/**
 * Returns the highest demand that the surviving nodes carry without a collapse; unlimited if none can occur.
 * @param lost 0 if the nodes that fail are replaced by standbys.
 */
function findCollapseDemand(
  { requestsWithTimeout: policy }: ClusterSpec,
  { capacityPerNode }: DemandAndCapacitySpec,
  survivors: number,
  lost: number,
): number {
  if (!policy) return Number.POSITIVE_INFINITY;
  // Pods may fill only part of a node.
  const up = Math.ceil(survivors);
  const down = Math.ceil(lost);
  const utilization = computeSafeLoad(policy, capacityPerNode, up + down, down || up)! / (up * capacityPerNode);
  const shedsLoad = (policy.queueLimit ?? policy.queueTimeout) !== undefined || policy.dropExpired;
  return shedsLoad && utilization * ROUNDING >= 1
    ? Number.POSITIVE_INFINITY
    : utilization * survivors * capacityPerNode;
}

/** Returns the highest demand that keeps the surviving nodes within the utilization limit. */
const findDemandAtLimit = ({ utilizationLimit }: ClusterSpec, load: DemandAndCapacitySpec, survivors: number): number =>
  ((utilizationLimit?.max ?? 1) * survivors * load.capacityPerNode) / load.minimum;

/** The nodes that must remain after a failure, and the load that each may then be given. */
export interface SafeNodeCount {
  readonly survivors: number;
  /** The load, with the capacity that may be used in place of a node's full capacity. */
  readonly derated: DemandAndCapacitySpec;
}

/** The failure that a size is planned for; by default, the loss of one of the nodes that share the load. */
export interface PlannedFailure {
  /** The loss of one of this many equal zones. */
  readonly zones?: number | undefined;
  /** Each node serves a shard of its own, which a standby takes over. */
  readonly isSharded?: boolean;
}

/** If this many times the nodes that carry a load still collapse, the cause is not their number. */
const MAX_OVERPROVISIONING = 4;

/**
 * Counts the nodes that must survive a failure to carry a load safely: within the utilization limit, and without a
 * collapse. All advice on the size of a cluster starts from this count.
 */
export function countSafeNodes(
  spec: ClusterSpec,
  load: DemandAndCapacitySpec,
  { zones, isSharded }: PlannedFailure = {},
): SafeNodeCount {
  const derated = { ...load, capacityPerNode: (spec.utilizationLimit?.max ?? 1) * load.capacityPerNode };
  const least = Math.max(spec.need ?? 1, countNodesForLoad(derated));
  if (!spec.utilizationLimit) return { survivors: least, derated };
  for (let survivors = least; survivors <= MAX_OVERPROVISIONING * least; ) {
    const lost = zones ? Math.ceil(survivors / (zones - 1)) : 1;
    const safe = isSharded
      ? survivors * findCollapseDemand(spec, load, 1, 0)
      : findCollapseDemand(spec, load, survivors, lost);
    const capacityPerNode = Math.min(derated.capacityPerNode, (safe * load.minimum) / survivors);
    if (load.demand <= safe) return { survivors, derated: { ...load, capacityPerNode } };
    survivors = Math.max(survivors + 1, Math.floor(survivors * Math.min(2, load.demand / safe)));
  }
  return { survivors: least, derated };
}

/** The load on the nodes that serve after one failure. */
export interface LoadAfterFailure {
  /** What has failed; null for a single node, which nothing survives. */
  readonly lost: "node" | FailureDomainKind | null;
  /** The share of the surviving capacity that the demand takes. */
  readonly utilization: number;
  /** The share of the demand that must be served. The limit on utilization applies to that part. */
  readonly minimum: number;
  readonly isAboveLimit: boolean;
  /** If the service collapses, the highest demand at which it would not. */
  readonly collapsesAbove?: number;
}

/**
 * Computes the load after the worst single failure: that of a node, or of the largest failure domain that the model
 * counts as survived. Returns undefined if there is no load to carry.
 */
export function computeLoadAfterFailure({ spec }: Scenario, { model }: ClusterDesign): LoadAfterFailure | undefined {
  const { load, nodes, sites = [], autoscaling, pods } = spec;
  if (!load || pods?.are === "services" || !isClusterModel(model)) return undefined;
  const { slots, room = 1, hosting } = model.cluster.config;
  // The nodes of a standby site do not stand in for one of the primary site.
  const local = spec.recovery && slots > 1 ? listSitesWithNodes(sites)[0]!.end : nodes;
  const countServing = (down: number): number =>
    hosting === "each" ? 1 : Math.min(slots / room, down < local ? local - down : nodes - down);
  const domains = sites
    .map(({ kind, first, end, fails }) => ({ lost: kind, down: fails && !autoscaling ? end - first : 0 }))
    .filter(({ down }) => down > 1 && down < nodes && countServing(down) >= countNodesForLoad(load));
  const { lost, down } = domains.reduce<{ lost: LoadAfterFailure["lost"]; down: number }>(
    (worst, domain) => (countServing(domain.down) < countServing(worst.down) ? domain : worst),
    nodes > 1 ? { lost: "node", down: 1 } : { lost: null, down: 0 },
  );
  const survivors = countServing(down);
  return computeLoadOnSurvivors(spec, load, lost, survivors, countServing(0) - survivors);
}

/** Computes the load on the nodes that still serve after `down` others have stopped. */
export function computeLoadOnSurvivors(
  spec: ClusterSpec,
  load: DemandAndCapacitySpec,
  lost: LoadAfterFailure["lost"],
  survivors: number,
  down: number,
): LoadAfterFailure {
  const safe = findCollapseDemand(spec, load, survivors, down);
  return {
    lost,
    utilization: load.demand / (survivors * load.capacityPerNode),
    minimum: load.minimum,
    isAboveLimit:
      spec.utilizationLimit !== undefined && load.demand > findDemandAtLimit(spec, load, survivors) * ROUNDING,
    ...(load.demand > safe && { collapsesAbove: safe }),
  };
}

/** Describes the utilization after a failure: "with one node down, the load takes 90% of the remaining capacity". */
export function describeLoadAfterFailure({ lost, utilization, minimum }: LoadAfterFailure): string {
  const load = minimum < 1 ? `the ${formatPercent(minimum)} of the load that must be served` : "the load";
  const share = formatPercent(minimum * utilization, 3);
  return lost
    ? `with one ${lost} down, ${load} takes ${share} of the remaining capacity`
    : `${load} takes ${share} of the node's capacity`;
}

/** Explains why the load after a failure is unsafe. Returns undefined if it is safe. */
export function explainOverload({ utilizationLimit }: ClusterSpec, after: LoadAfterFailure): Message | undefined {
  // All requests arrive, however few of them must be served.
  const load = describeLoadAfterFailure(after.collapsesAbove === undefined ? after : { ...after, minimum: 1 });
  if (after.collapsesAbove !== undefined)
    return `${load} and the service collapses: queued and retried requests keep it failing after the fault is over. The highest safe load is ${formatRate(after.collapsesAbove)}`;
  if (!after.isAboveLimit) return undefined;
  return say`${load}, above the limit of ${formatPercent(utilizationLimit!.max)}${flagAside("--max-utilization")}`;
}

const formatRate = (perSecond: number): string => `${formatNumber(perSecond, 3)}/s`;

export const COLLAPSE_WARNING_CODE = "collapse";

/** Warns of a load that the nodes could not safely carry after a failure. */
export function warnOfUnsafeLoad(scenario: Scenario, design: ClusterDesign): ScenarioWarning[] {
  const after = computeLoadAfterFailure(scenario, design);
  const text = after && explainOverload(scenario.spec, after);
  if (!after || !text) return [];
  // Too little capacity has a warning of its own.
  const isShort = after.utilization > ROUNDING;
  if (after.collapsesAbove === undefined) return isShort ? [] : [{ code: "low-headroom", ...toTypedText(text) }];
  const remedy =
    "Add capacity, or set requests.queueLimit. The downtime and recovery times shown do not include collapses";
  return [{ code: COLLAPSE_WARNING_CODE, ...toTypedText(say`${text}. ${remedy}`) }];
}

/**
 * Lists an overload after a failure as a missed target: a stated utilization limit that is exceeded, or a collapse,
 * which would break the availability and latency targets that the model sees as met.
 */
export function listOverloadRows(scenario: Scenario, design: ClusterDesign): ObjectiveRow[] {
  const { utilizationLimit: limit, requests } = scenario.spec;
  const after = computeLoadAfterFailure(scenario, design);
  if (!limit || !after) return [];
  const failure = after.lost ? `with one ${after.lost} down` : "at peak load";
  const missed = (asked: string, got: string): ObjectiveRow[] => [{ name: "overload", asked, got, verdict: "missed" }];
  if (after.collapsesAbove !== undefined && (scenario.objectives.availability ?? requests?.p99) !== undefined)
    return missed(`no collapse ${failure}`, `collapses above ${formatRate(after.collapsesAbove)}`);
  if (!after.isAboveLimit || !limit.isStated) return [];
  return missed(
    `${formatPercent(limit.max)} utilization ${failure}`,
    formatPercent(after.minimum * after.utilization, 3),
  );
}
