import type { DemandAndCapacitySpec } from "../../cluster/clusterSpec.js";
import { DAY } from "../../input/units/timeConstants.js";
import {
  type DemandGrowthCurve,
  findPeakDemand,
  findTimeUntilDemandReaches,
  projectDemand,
} from "../../scenario/prices/demandGrowth.js";

/** The number of nodes that must serve from a given time on. */
export interface DemandGrowthStep {
  /** Seconds from now. */
  readonly after: number;
  /** Peak demand at that time, per second. */
  readonly demand: number;
  readonly need: number;
}

/** Tolerance, because demand is often an exact multiple of a node's capacity. */
const ROUNDING = 1e-9;

/** More steps than this would be too slow to compute and too long to read. */
export const MAX_DEMAND_GROWTH_STEPS = 1000;

/**
 * Lists when each additional serving node is needed as demand grows to the final load. Returns at most
 * `MAX_DEMAND_GROWTH_STEPS` + 1 steps.
 */
export function listDemandGrowthSteps(curve: DemandGrowthCurve, load: DemandAndCapacitySpec): DemandGrowthStep[] {
  const { minimum, capacityPerNode } = load;
  const needAt = (demand: number) => Math.max(1, Math.ceil((minimum * demand) / capacityPerNode - ROUNDING));
  // A node that is needed tomorrow is needed now.
  const first = needAt(findPeakDemand(curve, DAY));
  const last = Math.max(first, needAt(load.demand));
  return Array.from({ length: Math.min(last - first, MAX_DEMAND_GROWTH_STEPS) + 1 }, (_, i) => {
    const need = first + i;
    const after = i === 0 ? 0 : findTimeUntilDemandReaches(curve, ((need - 1) * capacityPerNode) / minimum);
    return { after, demand: projectDemand(curve, after), need };
  });
}
