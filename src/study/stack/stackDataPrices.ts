// What the lost data of a stack's clusters costs, apart from the loss of the site.

import { memoize } from "../../kernel/memoize.js";
import { type DataPrices, findDataPrices } from "../../scenario/prices/dataPrices.js";
import { toOutagePrice } from "../../scenario/prices/outagePrice.js";
import { estimateYearlyDataLossCost } from "../dataThreats/dataLossCost.js";
import type { ServiceStackWithDesigns } from "./clusterDesignsAndDomains.js";
import { estimateClusterMetrics, findBaseline, separateDisruptions } from "./clusterEstimate.js";

/** Lists what a second of each service's downtime costs: its own price or, without one, the prices of all that need it. */
const listDowntimePrices = memoize(({ scenario, stack }: ServiceStackWithDesigns): number[] => {
  const own = stack.members.map(({ downtimeCost }) => toOutagePrice(downtimeCost).downtimeCost);
  const inherited = own.map(() => 0);
  const passOn = (price: number, services: readonly number[]): void => {
    const needed = new Set(price > 0 ? services : []);
    for (const service of needed) {
      inherited[service]! += price;
      for (const { of, hard } of stack.services[service]!) for (const other of hard ? of : []) needed.add(other);
    }
  };
  passOn(toOutagePrice(scenario.downtimeCost).downtimeCost, stack.seen);
  for (const [service, price] of own.entries()) passOn(price, [service]);
  return own.map((price, service) => price || inherited[service]!);
}, new WeakMap());

/** Returns the prices of a service's data; undefined if it has none, or is no cluster. */
export function findServiceDataPrices(query: ServiceStackWithDesigns, member: number): DataPrices | undefined {
  const { scenario } = query.clusters[member] ?? {};
  const downtimeCost = listDowntimePrices(query)[member]!;
  return scenario && findDataPrices(scenario, { downtimeCost, dataLossCost: scenario.dataLossCost });
}

/** Estimates the annual cost of the data that one copy of a service loses. */
export function estimateServiceDataLoss(query: ServiceStackWithDesigns, member: number): number {
  const prices = findServiceDataPrices(query, member);
  if (!prices) return 0;
  const { scenario, design } = query.clusters[member]!;
  const { core } = separateDisruptions(findBaseline(query, member)!);
  const { dataLosses } = estimateClusterMetrics(core, Number.POSITIVE_INFINITY);
  return estimateYearlyDataLossCost(scenario, prices, { recoveryPoint: design.recoveryPoint, dataLosses });
}
