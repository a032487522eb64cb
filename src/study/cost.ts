import type { Design } from "../architectures/architecture.js";
import { designsFor } from "../architectures/registry.js";
import { type DomainKind, holdsData, sitesWithNodes } from "../cluster/site/sitesSpec.js";
import { YEAR } from "../input/units/time.js";
import { sumBy } from "../kernel/collections.js";
import { plus } from "../kernel/statistics/estimates.js";
import type { Figures } from "../metrics/figures.js";
import type { Cost } from "../results/result.js";
import type { Price, Scenario } from "../scenario/scenario.js";
import { BAD_YEAR, estimateLostWork, estimatePaidShare, expectedShortfall, outageCosts } from "./outageCost.js";
import { countSafeguardItems } from "./safeguardItems.js";

const TERABYTE = 1e12;
/** The default amount of data on backup storage, in terabytes. */
const TERABYTES = 1;

type Line = Cost["lines"][number];

/**
 * Computes the annual cost of a design's infrastructure and outages. The downtime rate applies when all services are
 * down; one of five costs a fifth. `total95` is the 95th percentile of a year's cost, and `shortfall95` the mean of the
 * worse years (expected shortfall).
 */
export function costOf(scenario: Scenario, design: Bought, figures: Figures, level: number): Cost {
  const lines = infrastructureLines(scenario, design);
  const infrastructure = lines.reduce((sum, line) => sum + line.perYear, 0);
  const { downtimeCost } = scenario;
  const { outage, credits, both } = outageCosts(scenario, estimatePaidShare(scenario, figures), figures);
  // Single years count downtime only. A job's lost work is the sum of many small losses, and is added at its mean.
  const everyYear = infrastructure + estimateLostWork(figures) * YEAR * (downtimeCost?.perSecond ?? 0);
  const years = figures.yearlyCost !== null && figures.yearlyCost.count > 0 ? figures.yearlyCost : null;
  return {
    infrastructure,
    outage,
    credits,
    total: both && plus(both, infrastructure),
    total95: years && plus(years.quantileInterval(BAD_YEAR, level), everyYear),
    shortfall95: years && plus(expectedShortfall(years, level), everyYear),
    perMinuteDown: downtimeCost ? 60 * downtimeCost.perSecond : null,
    laterPerMinute: (downtimeCost?.later ?? []).map(({ after, perSecond }) => ({ after, costs: 60 * perSecond })),
    currency: scenario.prices.currency,
    lines,
  };
}

/** Something that a design must buy, with its quantity and price. */
export interface Item {
  readonly name: string;
  readonly quantity: number;
  readonly price: Price;
  /** Seconds until it must be replaced; absent for a recurring cost. */
  readonly lasts?: number | undefined;
  /** True if its price scales with the price of a machine. */
  readonly risesWithMachine: boolean;
}

/** The fields of a design that determine its cost. */
type Bought = Pick<Design, "buys" | "recoveryPoint">;

/** Checks whether any failure in the model ends with a restore from backup, regardless of other copies of the data. */
export function restoresBackup({ spec, state }: Scenario, { recoveryPoint }: Pick<Design, "recoveryPoint">): boolean {
  if (spec.corruption !== undefined) return true;
  if (state !== "stateful") return false;
  if (recoveryPoint === "none") return spec.backup.isKept === true;
  const isDestroyed = spec.sites?.some(({ fails }, domain) => fails?.destroys && holdsData(spec, spec.nodes, domain));
  return spec.storage !== undefined || isDestroyed === true;
}

/** Lists everything that a design must pay for whether or not anything fails. */
export function itemsOf(scenario: Scenario, design: Bought): Item[] {
  const { prices, spec, contract, needs, state, staffHours = 0 } = scenario;
  const { buys } = design;
  const { writtenOff, ...items } = prices.items;
  const { size = TERABYTES * TERABYTE, writeRate = 0 } = needs?.data ?? {};
  const written = (writeRate * YEAR) / TERABYTE;
  const quantities: Readonly<Record<string, number>> = {
    clusterLicence: buys.clusteredNodes,
    servingLicence: buys.servingNodes ?? spec.nodes,
    instance: buys.runningNodes ?? spec.nodes,
    loadBalancer: buys.loadBalancers,
    dataStorage: state === "stateful" && needs?.data?.size ? (size / TERABYTE) * buys.dataCopies : 0,
    backupStorage: buys.backup || (state === "stateful" && restoresBackup(scenario, design)) ? size / TERABYTE : 0,
    witness: spec.quorum?.witness || spec.recovery?.automatic || takesVote(scenario) ? 1 : 0,
    rack: copiesBeyond("rack", spec),
    siteLine: Math.max(0, placesApart(spec) - 1),
    crossZoneTraffic: written * copiesBeyond("zone", spec),
    crossRegionTraffic: written * copiesBeyond("region", spec),
    staffHour: buys.staffHours + staffHours,
    logArchive: spec.backup.logs ? 1 : 0,
    snapshots: spec.backup.snapshots ? size / TERABYTE : 0,
    ...countSafeguardItems(scenario, design, size / TERABYTE),
  };
  const asSold = ({ per }: Price): number => (per === "node" ? spec.nodes : 1);
  const found = Object.entries(items).map(([name, price]): Item => {
    const quantity = quantities[name] ?? asSold(price);
    const lasts = price.unit === "money" && price.per === "node" ? writtenOff?.amount : undefined;
    return { name, quantity, price, lasts, risesWithMachine: name === machineOf(prices) };
  });
  if (contract) {
    const { name, price, risesWithServer } = contract;
    found.push({
      name: `repair contract ${name}`,
      quantity: asSold(price),
      price,
      risesWithMachine: risesWithServer,
    });
  }
  return found.filter(({ quantity, price }) => quantity * price.amount > 0);
}

/** The kinds of failure domain that need a leased WAN link between them. */
const APART: readonly DomainKind[] = ["region", "zone", "site"];

const placesApart = ({ sites = [] }: Scenario["spec"]): number =>
  sitesWithNodes(sites).filter(({ kind }) => APART.includes(kind)).length;

/**
 * Checks whether a design fails over automatically between two sites without specifying who decides in a partition. A
 * witness at a third site is then assumed; without it, each site would mistake a cut link for the loss of the other.
 */
export function takesVote({ spec, architecture, state }: Scenario): boolean {
  const isDecided = spec.quorum ?? spec.fencing ?? spec.network;
  return state === "stateful" && !isDecided && placesApart(spec) === 2 && !!designsFor(architecture).design.failsOver;
}

/** Counts the failure domains of a kind that receive a copy of everything written in the first one. */
const copiesBeyond = (wanted: DomainKind, { sites = [] }: Scenario["spec"]): number =>
  Math.max(0, sitesWithNodes(sites).filter(({ kind }) => kind === wanted).length - 1);

/** Returns the price list's item for a node: a purchased server or a rented instance. */
export const machineOf = ({ items }: Scenario["prices"]): "server" | "instance" =>
  items.server ? "server" : "instance";

/** Returns an item's annual cost, depreciating a purchase over its lifetime. */
const perYear = ({ quantity, price, lasts = YEAR }: Item): number => (price.amount * quantity) / (lasts / YEAR);

/** Lists the annual costs that are paid whether or not anything fails. */
export function infrastructureLines(scenario: Scenario, design: Bought): Line[] {
  return itemsOf(scenario, design).map((item) => ({
    what: item.quantity === 1 ? item.name : `${item.quantity} × ${item.name}`,
    perYear: perYear(item),
    source: item.price.source,
    grade: item.price.grade,
  }));
}

/**
 * Returns the annual cost of one more node: its machine, power, rack space and repair contract. Licenses and staff are
 * not included.
 */
export function priceNode(scenario: Scenario): number {
  const buys = { clusteredNodes: 0, servingNodes: 0, loadBalancers: 0, dataCopies: 0, backup: false, staffHours: 0 };
  const total = (nodes: number): number =>
    sumBy(itemsOf({ ...scenario, spec: { ...scenario.spec, nodes } }, { buys, recoveryPoint: "replicas" }), perYear);
  return total(scenario.spec.nodes + 1) - total(scenario.spec.nodes);
}

/** Returns the part of the annual infrastructure cost that is proportional to the price of a machine. */
export const paidForMachines = (scenario: Scenario, design: Bought): number =>
  itemsOf(scenario, design).reduce((sum, item) => sum + (item.risesWithMachine ? perYear(item) : 0), 0);
