import { sumResources } from "../../importers/inventory/inventoryTotals.js";
import type { Inventory } from "../../importers/inventory/inventoryTypes.js";
import { sumBy } from "../../kernel/collections.js";
import type { ReadingFigures, VmTotals } from "../../report/capacity/otherReadingText.js";
import type { HostDesign } from "../../results/hostDesignSchema.js";
import { listHostPurchases } from "../../results/hostPurchases.js";
import type { InventoryCapacityResult } from "../../results/inventoryCapacityResultSchema.js";
import type { SiteRecovery } from "../../results/recoveryPlanResultSchema.js";
import { findSameDesign } from "./purchaseHolds.js";
import { pairTiers } from "./recoveryHolds.js";
import { type SiteResult, splitSiteResult } from "./siteResult.js";

function comparePurchases(
  hosts: InventoryCapacityResult | undefined,
  other: InventoryCapacityResult | undefined,
): Pick<ReadingFigures, "hosts" | "prices"> {
  const [purchases = [], others = []] = [hosts, other].map((one) => one && listHostPurchases(one));
  if (!purchases[0] || !others[0]) return { hosts: undefined, prices: undefined };
  const chosen = purchases.map(({ designs }) => designs![0]!);
  const needed = others.map((one, i) => (purchases[i] && findSameDesign(purchases[i], one)) ?? one.designs![0]!);
  const { currency } = purchases[0];
  const count = (designs: readonly HostDesign[]): number => sumBy(designs, (design) => design.hosts);
  const price = (designs: readonly HostDesign[]) => ({ amount: sumBy(designs, (design) => design.price), currency });
  return { hosts: [count(chosen), count(needed)], prices: [price(chosen), price(needed)] };
}

function findMovedSystem(plan: SiteRecovery, other: SiteRecovery): ReadingFigures["moved"] {
  const pair = pairTiers(plan, other).find(
    ({ planned, needed }) => planned && (planned.rto !== needed.rto || planned.rpo !== needed.rpo),
  );
  return pair && { system: pair.system, tiers: [pair.planned!, pair.needed] };
}

/** Adds up the VMs that a result covers, which may be those of one cluster. */
function sumCovered(result: SiteResult): VmTotals {
  const { hosts, recovery } = splitSiteResult(result);
  const parts: readonly VmTotals[] = hosts
    ? hosts.clusters.map(({ workloads }) => workloads)
    : recovery!.tiers.map(({ systems, bytes }) => ({ count: systems, storageBytes: bytes }));
  return { count: sumBy(parts, ({ count }) => count), storageBytes: sumBy(parts, ({ storageBytes }) => storageBytes) };
}

/**
 * Collects the figures of a result, beside those for the other reading of its tables.
 * @param other undefined if that reading has no answer. Only the totals of its inventory are known then.
 */
export function compareFigures(
  result: SiteResult,
  other: SiteResult | undefined,
  inventories: readonly [read: Inventory | undefined, other: Inventory | undefined],
): ReadingFigures {
  const read = splitSiteResult(result);
  const needed = other && splitSiteResult(other);
  const [listed, otherListed] = inventories.map(
    (one) => one && sumResources(one.clusters.flatMap(({ workloads }) => workloads)),
  );
  const recoveries = read.recovery && needed?.recovery && ([read.recovery, needed.recovery] as const);
  return {
    totals: other ? [sumCovered(result), sumCovered(other)] : listed && otherListed && [listed, otherListed],
    ...comparePurchases(read.hosts, needed?.hosts),
    recoveries,
    moved: recoveries && findMovedSystem(...recoveries),
  };
}
