import { YEAR } from "../../../input/units/timeConstants.js";
import type { CapacityPlanResult } from "../../../results/capacityResultSchema.js";
import type { PurchaseSize } from "../../../results/purchaseSchema.js";

const getUnplannedDowntime = (size: PurchaseSize): number =>
  size.downtimePerYear - (size.maintenanceDowntimePerYear ?? 0);

/**
 * Finds a cheaper number of nodes that only the rule of a spare, or the downtime for patching, excludes. `plan` has neither.
 * @param pricePerSecond that of downtime.
 */
export function findSizeWithoutSpare(result: CapacityPlanResult, pricePerSecond = 0): number | undefined {
  const { purchase, spread, headroom, availability, zoneLoss, growth, outOfReach } = result;
  if (!purchase || outOfReach || spread !== "shared" || zoneLoss || growth > 0) return undefined;
  const size = purchase.sizes.find(({ spares }) => spares === 0);
  if (size && size.hosts < (result.latency?.minimumNodes ?? 0)) return undefined;
  // Under a limit on utilization, a plan too keeps headroom wherever nodes share the load.
  if (!size || (size.hosts > 1 && headroom) || purchase.basis === "ceiling") return undefined;
  const chosen = purchase.sizes.find(({ hosts }) => hosts === purchase.hosts)!;
  const isEnough = getUnplannedDowntime(size) <= (1 - availability) * YEAR;
  const getTotalCost = ({ costPerYear, downtimeCostPerYear, maintenanceDowntimePerYear }: PurchaseSize): number =>
    costPerYear + (downtimeCostPerYear ?? 0) - maintenanceDowntimePerYear * pricePerSecond;
  return isEnough && getTotalCost(size) < getTotalCost(chosen) ? size.hosts : undefined;
}
