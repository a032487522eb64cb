import type { LoadSpec } from "../../cluster/spec.js";
import { DAY } from "../../input/units/time.js";
import { busiest, type DemandCurve, demandAfter, reachedAfter } from "../../scenario/prices/demand.js";

/** From when on so many nodes must serve. */
export interface NeedFrom {
  /** Seconds from now. */
  readonly after: number;
  /** What is asked then at the busiest time, a second. */
  readonly demand: number;
  readonly need: number;
}

/** What is asked is a whole number of nodes more often than rounding would have it. */
const ROUNDING = 1e-9;

/** More steps than anybody reads, or waits for. */
export const MOST_STEPS = 1000;

/** Every node more that must serve as the demand grows, up to the load at the end, one by one; no more than one beyond the most steps. */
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
