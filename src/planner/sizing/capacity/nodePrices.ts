import type { HostQuote } from "../../../importers/inventory/inventoryTypes.js";
import { camelCaseToWords } from "../../../input/format/wordingHelpers.js";
import type { PresetDefaultsTracker } from "../../../input/presets/defaultsTracker.js";
import { YEAR } from "../../../input/units/timeConstants.js";
import { unique } from "../../../kernel/collections.js";
import type { Scenario } from "../../../scenario/resolvedScenarioTypes.js";
import { annualize, listInfrastructureItems } from "../../../study/cost/annualCost.js";
import { countPayingClusters } from "../../../study/cost/siteCosts.js";
import type { ScenarioWithDesign } from "../../../study/design/scenarioWithDesign.js";
import type { SizedModel } from "../purchase/buildPurchase.js";
import { listCostItems } from "../purchase/hostCosts.js";
import { resolveHostPricing } from "../purchase/purchaseDefaults.js";
import type { PurchaseRequest } from "../purchase/purchaseRequest.js";
import type { CostItem } from "../purchase/scheduleOrders.js";
import type { SizedDesign } from "./unavailabilityByNodeCount.js";

/** What the nodes of a cluster cost. */
export type NodePrices = Pick<SizedModel, "name" | "currency" | "lifetime" | "items" | "ownedHosts" | "ownedItems"> & {
  /** The other costs of the price list, if a quote replaces it. */
  readonly omitted?: readonly string[];
};

const KINDS: Readonly<Record<string, CostItem["kind"]>> = { server: "hardware", instance: "hardware", power: "power" };
const classifyItem = (name: string): CostItem["kind"] =>
  KINDS[name] ?? (name.endsWith("Licence") ? "licenses" : /^(repair|support)/.test(name) ? "support" : "other");

const COST_NAMES: Readonly<Record<string, string>> = {
  colocation: "rack space",
  loadBalancer: "the load balancer",
  rack: "switches",
};
const nameCost = (item: string): string =>
  COST_NAMES[item] ?? (item.startsWith("staffHour") ? "staff time" : camelCaseToWords(item));

const getLifetime = ({ prices }: Scenario): number => prices.items.writtenOff?.amount ?? YEAR * 5;

const listItems = ({ scenario, design, copies }: Omit<SizedDesign, "changes">): CostItem[] =>
  listInfrastructureItems(scenario, design).map((item) => ({
    item: item.name,
    kind: classifyItem(item.name),
    quantity: countPayingClusters(item, copies) * item.quantity,
    unitPrice: item.name === "server" ? item.price.amount : annualize({ ...item, quantity: 1 }),
    isYearly: item.name !== "server",
    isRent: item.name === "instance",
  }));

/** Prices a cluster whose size is settled, by the scenario's price list. Only its servers are counted one by one. */
export function priceFixedCluster(cluster: ScenarioWithDesign): Omit<NodePrices, "name"> {
  const { scenario } = cluster;
  const all = listItems({ ...cluster, copies: 1 }).filter(({ quantity, unitPrice }) => quantity * unitPrice > 0);
  const servers = all.filter(({ kind }) => kind === "hardware");
  return {
    currency: scenario.prices.currency,
    lifetime: getLifetime(scenario),
    items: servers.map((item) => ({ ...item, quantity: item.quantity / scenario.spec.nodes })),
    ownedHosts: 0,
    ownedItems: all.filter((item) => !servers.includes(item)),
  };
}

/**
 * Prices the nodes of a cluster by the user's quote, or else by the scenario's price list. What a further node adds to
 * that list is the cost of one node, and the rest is paid however many there are.
 * @param larger the same design with more nodes.
 */
export function priceNodes(
  size: SizedDesign,
  larger: SizedDesign,
  request: PurchaseRequest,
  defaults: PresetDefaultsTracker,
): NodePrices {
  const { prices } = size.scenario;
  const ownedHosts = typeof request.owned === "object" ? request.owned.count : 0;
  const withOwned = (items: readonly CostItem[], fixed: readonly CostItem[]) => ({
    lifetime: getLifetime(size.scenario),
    items: items.filter(({ quantity }) => quantity > 0),
    ownedHosts,
    ownedItems: [...fixed, ...items.map((item) => ({ ...item, quantity: item.quantity * ownedHosts }))].filter(
      ({ quantity, isYearly }) => isYearly && quantity > 0,
    ),
  });
  const [quote] = request.models;
  if (quote?.price) {
    const { currency } = quote.price;
    const pricing = resolveHostPricing(request, currency, undefined, defaults);
    return {
      name: quote.name,
      omitted: unique(listItems(size).flatMap(({ item, kind }) => (kind === "other" ? nameCost(item) : []))),
      currency,
      ...withOwned(listCostItems({ cores: 0, ...quote } as HostQuote, pricing), []),
    };
  }
  const [nodes, more] = [size, larger].map(({ copies, scenario }) => copies * scenario.spec.nodes) as [number, number];
  const now = listItems(size);
  const then = listItems(larger);
  const each = now.map((item) => {
    const quantity = then.find((other) => other.item === item.item)?.quantity ?? item.quantity;
    return { ...item, quantity: Math.max(0, quantity - item.quantity) / (more - nodes) };
  });
  const fixed = now.map((item, i) => ({ ...item, quantity: item.quantity - nodes * each[i]!.quantity }));
  return { name: "host", currency: prices.currency, ...withOwned(each, fixed) };
}
