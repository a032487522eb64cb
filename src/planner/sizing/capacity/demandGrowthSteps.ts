import type { ClusterSpec, DemandAndCapacitySpec } from "../../../cluster/clusterSpec.js";
import { DAY } from "../../../input/units/timeConstants.js";
import {
  type DemandGrowthCurve,
  findPeakDemand,
  findTimeUntilDemandReaches,
  projectDemand,
} from "../../../scenario/prices/demandGrowth.js";
import { countSafeNodes, type PlannedFailure } from "../../../study/workload/loadHeadroom.js";

/** The number of nodes that must serve from a given time on. */
export interface DemandGrowthStep {
  /** Seconds from now. */
  readonly after: number;
  /** Peak demand at that time, per second. */
  readonly demand: number;
  readonly need: number;
}

/** More steps than this would be too slow to compute and too long to read. */
export const MAX_DEMAND_GROWTH_STEPS = 1000;

/** Returns the load of a cluster with the capacity that each surviving node may use, now and at the final load. */
export function derateLoad(
  curve: DemandGrowthCurve,
  spec: ClusterSpec,
  failure?: PlannedFailure,
): DemandAndCapacitySpec {
  const loads = [findCurrentLoad(curve, spec.load!), spec.load!].map((load) => countSafeNodes(spec, load, failure));
  return { ...spec.load!, capacityPerNode: Math.min(...loads.map(({ derated }) => derated.capacityPerNode)) };
}

/** Returns the load to size for now. A node that is needed tomorrow is needed now. */
export const findCurrentLoad = (curve: DemandGrowthCurve, load: DemandAndCapacitySpec): DemandAndCapacitySpec => ({
  ...load,
  demand: findPeakDemand(curve, DAY),
});

/**
 * Lists when each additional serving node is needed as demand grows to a cluster's final load, with the headroom that a
 * failure requires. Returns at most `MAX_DEMAND_GROWTH_STEPS` + 1 steps.
 */
export function listDemandGrowthSteps(
  curve: DemandGrowthCurve,
  spec: ClusterSpec,
  failure?: PlannedFailure,
): DemandGrowthStep[] {
  const { minimum, capacityPerNode } = derateLoad(curve, spec, failure);
  const first = countSafeNodes(spec, findCurrentLoad(curve, spec.load!), failure).survivors;
  const last = Math.max(first, countSafeNodes(spec, spec.load!, failure).survivors);
  return Array.from({ length: Math.min(last - first, MAX_DEMAND_GROWTH_STEPS) + 1 }, (_, i) => {
    const need = first + i;
    const after = i === 0 ? 0 : findTimeUntilDemandReaches(curve, ((need - 1) * capacityPerNode) / minimum);
    return { after, demand: projectDemand(curve, after), need };
  });
}
