import { sumBy } from "../../kernel/collections.js";
import { getOrCompute } from "../../kernel/memoize.js";
import { STATED_STAFF_HOURS } from "../../scenario/managed/resolveManagedService.js";
import type { Purchase, Scenario, StackPoolSpec, StackServiceSpec } from "../../scenario/resolvedScenarioTypes.js";
import { annualize, listInfrastructureItems } from "../cost/annualCost.js";
import { identifySharedPurchase, SHARED_SITE_PURCHASES } from "../cost/siteCosts.js";
import type { ScenarioWithDesign } from "../design/scenarioWithDesign.js";
import type { ServiceStackWithDesigns } from "./clusterDesignsAndDomains.js";

/** The annual cost of one entry of `stack.services`, for all of its copies, or of a pool. */
export interface StackCost {
  readonly name: string;
  readonly isPool?: boolean;
  readonly perYear: number;
  readonly items: readonly Purchase[];
}

/** Lists what each entry of a stack costs per year whether or not anything fails, in the order they are written. */
export function listStackCosts({ stack, clusters }: ServiceStackWithDesigns): StackCost[] {
  const entries = new Map<string, { first: number; copies: number }>();
  for (const [member, { name, own }] of stack.members.entries()) {
    if (own?.kind === "external" && own.isEnvironment) continue;
    getOrCompute(entries, name, () => ({ first: member, copies: 0 })).copies++;
  }
  const purchases = [...entries].map(([name, { first, copies }]) => {
    const items = listServicePurchases(stack.members[first]!, clusters[first] ?? null);
    const forEachCopy = (item: Purchase) => (isForSites(item) ? item : { ...item, quantity: item.quantity * copies });
    return { name, items: copies === 1 ? items : items.map(forEachCopy) };
  });
  const pools = (stack.pools ?? []).map(getPoolCost);
  const chargeSitesOnce = createSiteCostSharer([...pools, ...purchases].flatMap(({ items }) => items));
  const pooled = pools.map((pool) => ({ ...pool, ...createStackCost(pool.name, chargeSitesOnce(pool.items)) }));
  const services = purchases.map(({ name, items }) => createStackCost(name, chargeSitesOnce(items)));
  const others = Object.entries(stack.otherCosts ?? {}).map(([name, amount]) => atStatedPrice(name, 1, amount));
  return [...services, ...pooled, ...(others.length > 0 ? [createStackCost("(other costs)", others)] : [])];
}

const isForSites = ({ name }: Purchase): boolean => SHARED_SITE_PURCHASES.includes(name);

/**
 * Returns a function that reduces an entry's purchases for the sites to its share. The stack buys the largest quantity that any entry needs, and
 * the entries share it in proportion to their needs.
 */
function createSiteCostSharer(all: readonly Purchase[]): (items: readonly Purchase[]) => readonly Purchase[] {
  const needs = new Map<string, { largest: number; sum: number }>();
  for (const item of all.filter(isForSites)) {
    const name = identifySharedPurchase(item);
    const quantity = item.quantity;
    const { largest = 0, sum = 0 } = needs.get(name) ?? {};
    needs.set(name, { largest: Math.max(largest, quantity), sum: sum + quantity });
  }
  return (items) =>
    items.map((item) => {
      const need = needs.get(identifySharedPurchase(item));
      return need?.sum ? { ...item, quantity: (item.quantity * need.largest) / need.sum } : item;
    });
}

const createStackCost = (name: string, items: readonly Purchase[]): StackCost => ({
  name,
  perYear: sumBy(items, annualize),
  items,
});

/** Creates the purchase of something whose annual price the scenario states. */
const atStatedPrice = (name: string, quantity: number, amount: number): Purchase => ({
  name,
  quantity,
  price: { amount, unit: "money/year", per: "cluster", source: "the scenario", grade: "given" },
});

/** Returns the annual cost of a pool's hosts. Its workloads cost nothing more, unless they state a price. */
export function getPoolCost(spec: StackPoolSpec): StackCost {
  const { name, scenario, pricePerHost, serverPriceFactor } = spec;
  const { hosts } = spec.pool;
  const scaleToSize = (item: Purchase): Purchase =>
    ["server", "instance"].includes(item.name) && item.price.grade !== "given"
      ? { ...item, price: { ...item.price, amount: item.price.amount * serverPriceFactor } }
      : item;
  const buys = { clusteredNodes: 0, servingNodes: 0, loadBalancers: 0, dataCopies: 0, backup: false };
  const items =
    pricePerHost === undefined
      ? listInfrastructureItems(
          { ...scenario, state: "stateless", spec: { ...scenario.spec, nodes: hosts } },
          { buys, recoveryPoint: "shared" },
        ).map(scaleToSize)
      : [atStatedPrice("host", hosts, pricePerHost)];
  return { ...createStackCost(name, items), isPool: true };
}

/** Lists what one copy of a service has to pay for. A stated price replaces the estimate, but not a managed service's `staffHours`. */
function listServicePurchases(
  { own, price }: StackServiceSpec,
  cluster: ScenarioWithDesign | null,
): readonly Purchase[] {
  const purchases = (own?.kind === "external" && own.purchases) || [];
  if (price !== undefined)
    return [atStatedPrice("price", 1, price), ...purchases.filter(({ name }) => name === STATED_STAFF_HOURS)];
  if (own?.kind === "external") return purchases;
  if (own?.kind !== "cluster" || !cluster) return [];
  const items = getOrCompute(clusterPurchases, own.scenario, () =>
    listInfrastructureItems(cluster.scenario, cluster.design),
  );
  return own.pool === undefined ? items : items.filter((item) => !isProvidedByPool(item));
}

/** Checks whether an item is a machine, its upkeep or its network. A cluster on a pool buys none of these. */
const isProvidedByPool = ({ name, price }: Purchase): boolean =>
  ["loadBalancer", "witness", "rack", ...SHARED_SITE_PURCHASES].includes(name) ||
  name.startsWith("repair contract") ||
  (price.per === "node" && !name.endsWith("Licence"));

const clusterPurchases = new WeakMap<Scenario, readonly Purchase[]>();

/** Returns what a stack costs per year whether or not anything fails. */
export const sumInfrastructure = (query: ServiceStackWithDesigns): number =>
  sumBy(listStackCosts(query), ({ perYear }) => perYear);
