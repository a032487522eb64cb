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
/** Data kept on backup storage when nobody says how much, in terabytes. */
const TERABYTES = 1;

type Line = Cost["lines"][number];

/**
 * Money a year: what the design buys, and what its outages cost. The cost of downtime is that of all services being
 * down; one of five down costs a fifth of it. `total95` is a year of which one in twenty is worse, `shortfall95` the
 * mean of those worse ones.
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

/** Something a design takes: so many of it at this price. */
export interface Item {
  readonly name: string;
  readonly quantity: number;
  readonly price: Price;
  /** Seconds after which it is bought again; absent: it is paid for as it runs. */
  readonly lasts?: number | undefined;
  /** Does it cost more where a machine does? */
  readonly risesWithMachine: boolean;
}

/** What of a design says what it costs. */
type Bought = Pick<Design, "buys" | "recoveryPoint">;

/** Does something in the model end with a restore from a backup, whoever else has the data? */
export function restoresBackup({ spec, state }: Scenario, { recoveryPoint }: Pick<Design, "recoveryPoint">): boolean {
  if (spec.corruption !== undefined) return true;
  if (state !== "stateful") return false;
  if (recoveryPoint === "none") return spec.backup.isKept === true;
  const isDestroyed = spec.sites?.some(({ fails }, domain) => fails?.destroys && holdsData(spec, spec.nodes, domain));
  return spec.storage !== undefined || isDestroyed === true;
}

/** All that a design takes whether anything fails or not. */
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

/** Places between which one rents a line. */
const APART: readonly DomainKind[] = ["region", "zone", "site"];

const placesApart = ({ sites = [] }: Scenario["spec"]): number =>
  sitesWithNodes(sites).filter(({ kind }) => APART.includes(kind)).length;

/**
 * Does something fail over between two places by itself, and nothing is said of who decides when they do not hear each other? Then a vote
 * at a third one is taken for granted: without it each would take a cut line for the loss of the other.
 */
export function takesVote({ spec, architecture, state }: Scenario): boolean {
  const isDecided = spec.quorum ?? spec.fencing ?? spec.network;
  return state === "stateful" && !isDecided && placesApart(spec) === 2 && !!designsFor(architecture).design.failsOver;
}

/** Places of a kind to which everything is sent that is written in the first one. */
const copiesBeyond = (wanted: DomainKind, { sites = [] }: Scenario["spec"]): number =>
  Math.max(0, sitesWithNodes(sites).filter(({ kind }) => kind === wanted).length - 1);

/** What a node is in a price list: a server that one buys, or an instance that one rents. */
export const machineOf = ({ items }: Scenario["prices"]): "server" | "instance" =>
  items.server ? "server" : "instance";

/** Money a year for an item; what lasts is written off over its life. */
const perYear = ({ quantity, price, lasts = YEAR }: Item): number => (price.amount * quantity) / (lasts / YEAR);

/** What is paid every year whether anything fails or not, line by line. */
export function infrastructureLines(scenario: Scenario, design: Bought): Line[] {
  return itemsOf(scenario, design).map((item) => ({
    what: item.quantity === 1 ? item.name : `${item.quantity} × ${item.name}`,
    perYear: perYear(item),
    source: item.price.source,
    grade: item.price.grade,
  }));
}

/** Money a year that any further node costs: its machine, power, rack space and repair contract. Licenses and staff come on top. */
export function priceNode(scenario: Scenario): number {
  const buys = { clusteredNodes: 0, servingNodes: 0, loadBalancers: 0, dataCopies: 0, backup: false, staffHours: 0 };
  const total = (nodes: number): number =>
    sumBy(itemsOf({ ...scenario, spec: { ...scenario.spec, nodes } }, { buys, recoveryPoint: "replicas" }), perYear);
  return total(scenario.spec.nodes + 1) - total(scenario.spec.nodes);
}

/** How much of that goes up and down with the price of a machine: twice the price, and as much is paid once more. Money a year. */
export const paidForMachines = (scenario: Scenario, design: Bought): number =>
  itemsOf(scenario, design).reduce((sum, item) => sum + (item.risesWithMachine ? perYear(item) : 0), 0);
