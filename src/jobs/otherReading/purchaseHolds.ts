import type { HostDesign } from "../../results/hostDesignSchema.js";
import { listHostPurchases } from "../../results/hostPurchases.js";
import type { InventoryCapacityResult } from "../../results/inventoryCapacityResultSchema.js";
import type { PurchasePlan } from "../../results/purchaseSchema.js";

type Hosts = Pick<InventoryCapacityResult, "purchase" | "clusters">;

/** Finds the design that another purchase offers in place of the chosen one: the same hosts, with the same storage. */
export function findSameDesign({ designs }: PurchasePlan, other: PurchasePlan | undefined): HostDesign | undefined {
  const { kind, model, zones } = designs![0]!;
  return other?.designs?.find((design) => design.kind === kind && design.model === model && design.zones === zones);
}

function isEnough(purchase: PurchasePlan, other: PurchasePlan): boolean {
  const chosen = purchase.designs![0]!;
  const needed = findSameDesign(purchase, other);
  if (!needed || needed.hosts > chosen.hosts || (chosen.verdict === "met" && needed.verdict !== "met")) return false;
  // An assumed host grows with the VMs.
  const sizes = [
    "cores",
    "memoryBytes",
    "gpus",
    ...(chosen.kind === "array" ? [] : ["storageBytes" as const]),
  ] as const;
  return !purchase.isHostAssumed || sizes.every((size) => other.host![size] <= purchase.host![size]);
}

/** Whether the recommended hosts, and the clusters that were found to be N+1, suffice for what another result was sized for. */
export function doHostsHold(result: Hosts, other: Hosts): boolean {
  const purchases = listHostPurchases(result);
  const needed = listHostPurchases(other);
  if (purchases[0]) return needed.length === purchases.length && purchases.every((one, i) => isEnough(one, needed[i]!));
  const wasTight = (name: string): boolean =>
    result.clusters.some((cluster) => cluster.name === name && cluster.today?.hasSpare === false);
  return other.clusters.every(({ name, today }) => today?.hasSpare !== false || wasTight(name));
}
