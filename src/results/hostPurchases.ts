import type { InventoryCapacityResult } from "./inventoryCapacityResultSchema.js";
import type { PurchasePlan } from "./purchaseSchema.js";

/** Lists the purchases of a result: one, or one for each cluster. */
export const listHostPurchases = ({
  purchase,
  clusters,
}: Pick<InventoryCapacityResult, "purchase" | "clusters">): PurchasePlan[] =>
  purchase ? [purchase] : clusters.flatMap((cluster) => cluster.purchase ?? []);
