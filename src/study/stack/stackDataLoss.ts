import { groupBy, sumBy } from "../../kernel/collections.js";
import type { DataThreatsResult } from "../../results/dataThreatSchemas.js";
import { summarizeDataThreats } from "../dataThreats/summarizeDataThreats.js";
import type { ServiceStackWithDesigns } from "./clusterDesignsAndDomains.js";
import type { IsolatedServiceResult } from "./isolatedServiceResult.js";
import { estimateServiceDataLoss, findServiceDataPrices } from "./stackDataPrices.js";

/** What the services of a stack stand to lose. */
interface StackDataLoss {
  /**
   * Returns the keys that a service's result gains if it faces ransomware or silent corruption. Each cluster is
   * attacked independently. One attack on all would lose as much data, but cause less downtime, since outages overlap.
   */
  ofService(name: string): { readonly dataThreats?: DataThreatsResult };
  /** The expected annual cost of lost data over all services and their copies, if any has a price for it. */
  readonly cost: { readonly dataLoss?: number; readonly isDataPriceAssumed?: true };
}

/** Collects the data threats and the cost of lost data from the results of a stack's clusters. */
export function collectStackDataLoss(
  query: ServiceStackWithDesigns,
  isolated: readonly (IsolatedServiceResult | null)[],
): StackDataLoss {
  const { stack, clusters } = query;
  const { horizon } = query.scenario;
  const byName = groupBy(stack.members.keys(), (member) => stack.members[member]!.name);
  // A cluster's own result has only the prices that are stated for its data.
  const priced = stack.members.flatMap((_, member) => {
    const prices = findServiceDataPrices(query, member);
    if (!prices) return [];
    const stated = prices.isAssumed ? undefined : isolated[member]?.result?.cost.dataLoss;
    return { amount: stated ?? estimateServiceDataLoss(query, member), isAssumed: prices.isAssumed };
  });
  return {
    ofService(name) {
      const cluster = clusters[byName.get(name)?.[0] ?? -1];
      const dataThreats = cluster && summarizeDataThreats({ ...cluster.scenario, horizon });
      return dataThreats ? { dataThreats } : {};
    },
    cost: {
      ...(priced.length > 0 && { dataLoss: sumBy(priced, ({ amount }) => amount) }),
      ...(priced.some(({ isAssumed }) => isAssumed) && { isDataPriceAssumed: true }),
    },
  };
}
