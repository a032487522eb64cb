import { ARCHITECTURES, findArchitecture } from "../../architectures/registry.js";
import type { DemandAndCapacitySpec } from "../../cluster/clusterSpec.js";
import { countNodesForLoad } from "../../cluster/workload/loadPeriods.js";
import { flagAside, type Message, say } from "../../input/format/messages/message.js";
import { formatPercent } from "../../input/units/fraction.js";
import type { LoadSharingMode } from "../../results/capacityResultSchema.js";
import type { ScenarioWithDesign } from "../../study/design/scenarioWithDesign.js";
import {
  computeLoadAfterFailure,
  computeLoadOnSurvivors,
  countSafeNodes,
  describeLoadAfterFailure,
  explainOverload,
} from "../../study/workload/loadHeadroom.js";
import type { ParsedPlanRequest } from "../request/planRequest.js";
import { explainArchitectureExclusion, explainMultiWriterExclusion } from "./designExclusionRules.js";
import { minNodesToSurviveZoneLoss } from "./kOutOfN.js";
import { countNodesForLatency } from "./peakLoadLatency.js";

/**
 * Counts the nodes of one service that must survive the loss of a node, or of one of several `zones`. Returns 0 if the
 * request has no load, or no limit on utilization.
 */
export const countSurvivorsToPlanFor = ({ base: { spec } }: ParsedPlanRequest, zones?: number): number =>
  spec.load && spec.utilizationLimit ? countSafeNodes(spec, spec.load, { zones }).survivors : 0;

/**
 * Explains why a plan must not recommend a design that a failure would overload. Returns undefined if it may. If no
 * allowed design can spread the load over more nodes, the default limit only causes a warning.
 */
export function explainOverloadExclusion(
  context: ParsedPlanRequest,
  { scenario, design }: ScenarioWithDesign,
): Message | undefined {
  const limit = scenario.spec.utilizationLimit;
  const after = limit && computeLoadAfterFailure(scenario, design);
  if (!after) return undefined;
  const isBinding = limit.isStated || after.collapsesAbove !== undefined || canSpreadLoad(context);
  return isBinding ? explainOverload(scenario.spec, after) : undefined;
}

const canSpreadLoad = (context: ParsedPlanRequest): boolean =>
  ARCHITECTURES.some(
    (architecture) =>
      (architecture.sharesLoad || (architecture.placesPods && context.base.spec.pods)) &&
      !(explainArchitectureExclusion(context, architecture) ?? explainMultiWriterExclusion(context, architecture)),
  );

/** States the headroom that a recommendation keeps. Returns nothing if it has no load, or no limit on utilization. */
export function describeHeadroom({ scenario, design }: ScenarioWithDesign): Message[] {
  const limit = scenario.spec.utilizationLimit;
  const after = limit && computeLoadAfterFailure(scenario, design);
  if (!after || after.isAboveLimit) return [];
  const rule =
    limit.max < 1
      ? say`Nodes may be at most ${formatPercent(limit.max)} busy${flagAside("--max-utilization")}`
      : "A failure must not cause a collapse under the settings in requests";
  return [say`${rule}: ${describeLoadAfterFailure(after)}.`];
}

/** Explains why a recommended cluster cannot have a node less, if that is for lack of headroom. */
export function explainSmallestSafeSize({ scenario: { spec, architecture } }: ScenarioWithDesign): Message | undefined {
  const { load, nodes, utilizationLimit } = spec;
  if (!load || !utilizationLimit || nodes < 3 || !findArchitecture(architecture)?.sharesLoad) return undefined;
  const overload = explainOverload(spec, computeLoadOnSurvivors(spec, load, "node", nodes - 2, 1));
  return overload && say`Why not ${nodes - 1} nodes? They cost less, but ${overload}.`;
}

/** What a load requires of a cluster, whatever its availability target. */
export interface SizeForLoad {
  /** The nodes without which the service is down. */
  readonly serving: number;
  /** The fewest nodes that have their spares, survive the loss of a zone and meet the p99 target. */
  readonly minNodes: number;
}

/** @param survivors the nodes that must remain after a failure; see `countSafeNodes`. */
export function sizeForLoad(
  context: ParsedPlanRequest,
  spread: LoadSharingMode,
  load: DemandAndCapacitySpec,
  survivors: number,
  { spares, zones }: { readonly spares: number; readonly zones?: number | undefined },
): SizeForLoad {
  const { need = 1, autoscaling } = context.base.spec;
  // The headroom of a shard is on its own node, and its design decides whether it has a standby.
  if (spread !== "shared") return { serving: survivors, minNodes: spread === "pooled" ? survivors + spares : 0 };
  const serving = Math.max(need, countNodesForLoad(load));
  const forZone = zones && spares > 0 && !autoscaling ? minNodesToSurviveZoneLoss(survivors, zones) : 0;
  return { serving, minNodes: Math.max(survivors + spares, forZone, countNodesForLatency(context, load, serving)) };
}
