import { groupBy, sumBy } from "../../kernel/collections.js";
import type { DataThreatsResult } from "../../results/dataThreatSchemas.js";
import { summarizeDataThreats } from "../dataThreats/summarizeDataThreats.js";
import type { ServiceStackWithDesigns } from "./clusterDesignsAndDomains.js";
import type { IsolatedServiceResult } from "./isolatedServiceResult.js";

/** What the services of a stack stand to lose. */
interface StackDataLoss {
  /**
   * Returns the keys that a service's result gains if it faces ransomware or silent corruption. Each cluster is
   * attacked independently. One attack on all would lose as much data, but cause less downtime, since outages overlap.
   */
  ofService(name: string): { readonly dataThreats?: DataThreatsResult };
  /** The expected annual cost of lost data over all services and their copies, if any has a price for it. */
  readonly cost: { readonly dataLoss?: number };
}

/** Collects the data threats and the cost of lost data from the results of a stack's clusters. */
export function collectStackDataLoss(
  { stack, clusters, scenario: { horizon } }: ServiceStackWithDesigns,
  isolated: readonly (IsolatedServiceResult | null)[],
): StackDataLoss {
  const members = stack.members.map(({ name }, member) => ({
    name,
    cluster: clusters[member],
    result: isolated[member]?.result,
  }));
  const byName = groupBy(members, ({ name }) => name);
  const priced = members.flatMap(({ result }) => result?.cost.dataLoss ?? []);
  return {
    ofService(name) {
      const cluster = byName.get(name)?.[0]?.cluster;
      const dataThreats = cluster && summarizeDataThreats({ ...cluster.scenario, horizon });
      return dataThreats ? { dataThreats } : {};
    },
    cost: priced.length > 0 ? { dataLoss: sumBy(priced, (amount) => amount) } : {},
  };
}
