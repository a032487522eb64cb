import type { LoadSpec } from "../../cluster/spec.js";
import { DAY } from "../../input/units/time.js";
import { busiest, type DemandCurve, demandAfter, reachedAfter } from "../../scenario/prices/demand.js";

/** The number of nodes that must serve from a given time on. */
export interface NeedFrom {
  /** Seconds from now. */
  readonly after: number;
  /** Peak demand at that time, per second. */
  readonly demand: number;
  readonly need: number;
}

/** Tolerance, because demand is often an exact multiple of a node's capacity. */
const ROUNDING = 1e-9;

/** More steps than this would be too slow to compute and too long to read. */
export const MOST_STEPS = 1000;

/**
 * Lists when each additional serving node is needed as demand grows to the final load. Returns at most
 * `MAX_DEMAND_GROWTH_STEPS` + 1 steps.
 */
export function needsOver(curve: DemandCurve, load: LoadSpec): NeedFrom[] {
  const { minimum, capacityPerNode } = load;
  const needAt = (demand: number) => Math.max(1, Math.ceil((minimum * demand) / capacityPerNode - ROUNDING));
  // A node that is needed tomorrow is needed now.
  const first = needAt(busiest(curve, DAY));
  const last = Math.max(first, needAt(load.demand));
  return Array.from({ length: Math.min(last - first, MOST_STEPS) + 1 }, (_, i) => {
    const need = first + i;
    const after = i === 0 ? 0 : reachedAfter(curve, ((need - 1) * capacityPerNode) / minimum);
    return { after, demand: demandAfter(curve, after), need };
  });
}
