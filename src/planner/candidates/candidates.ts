import type { Architecture, Design } from "../../architectures/architecture.js";
import { ARCHITECTURES, architectureNamed } from "../../architectures/registry.js";
import { neededAtMost } from "../../cluster/demands/loadPeriods.js";
import { isClusterModel } from "../../cluster/model.js";
import { sitesWithNodes } from "../../cluster/site/sitesSpec.js";
import { doesOneJob, spansSites } from "../../cluster/traits.js";
import { periodOf } from "../../objectives/moneyPer.js";
import type { Purchase } from "../../objectives/objective.js";
import type { CandidateName, UnderLoad } from "../../results/plan.js";
import type { Safeguards } from "../../results/safeguards.js";
import { contractsOf, listOf, priceListName } from "../../scenario/prices/prices.js";
import type { Safeguard } from "../../scenario/prices/safeguardsSchema.js";
import type { Scenario } from "../../scenario/scenario.js";
import { designOf } from "../../study/answer.js";
import { infrastructureLines } from "../../study/cost.js";
import { block, type Document } from "../document.js";
import { findSpreadKind } from "../environment/assumeEnvironment.js";
import { describeExposure } from "../environment/describeExposure.js";
import type { Exposure } from "../environment/exposure.js";
import type { PracticeName } from "../environment/practices.js";
import { addUpkeep, describeZonesOfSites } from "../environment/surroundings.js";
import { underLoadOf } from "../evaluation/underLoad.js";
import { type Asked, scenarioWith } from "../question.js";
import { addSafeguards } from "../safeguards/addSafeguards.js";
import { listSafeguards } from "../safeguards/listSafeguards.js";
import { findRequiredSafeguards } from "../safeguards/policy.js";
import { explainUnsafe, isUnsafe } from "../safeguards/unsafe.js";
import { barredBy, isAskedFor, leftOut, tornBy } from "./barred.js";
import { dashed } from "./names.js";
import { afterALoss, sizesOf, workersOf } from "./sizes.js";
import { hostsSeveral, sharesOneService } from "./usualServices.js";
import { arbiters } from "./variants/arbiters.js";
import { checkpoints } from "./variants/checkpoints.js";
import { copies } from "./variants/copies.js";
import { FAR, placements, placesOf, spreadOut } from "./variants/places.js";
import { platforms } from "./variants/platforms.js";
import { restarts } from "./variants/restarts.js";
import { AS_IT_IS, both, crossed, type Way } from "./variants/way.js";

/**
 * One purchase that a plan could recommend: a design with a repair contract, in as many copies as the services require.
 */
export interface Candidate extends CandidateName {
  readonly strategy: Architecture["strategy"];
  /** The scenario of one copy. */
  readonly scenario: Scenario;
  /** The fields in which `scenario` differs from the request. */
  readonly changes: Document;
  readonly design: Design;
  /** Annual infrastructure cost of all copies. */
  readonly infrastructure: number;
  readonly askedBy: Purchase["askedBy"];
  /** The round trip to another failure domain that each write waits for, in seconds. */
  readonly roundTrip: number;
  /** Null if no demand is specified. */
  readonly underLoad: UnderLoad | null;
  readonly safeguards: Safeguards;
  /** The candidate before `tuning` was applied. Both are absent if it is not tuned. */
  readonly plain?: Candidate;
  readonly set?: Way;
  /** The outages from outside its cluster; absent if the plan counts none. `scenario` and `design` exclude them. */
  readonly exposure?: Exposure;
  readonly practices?: readonly PracticeName[];
  /** True if the plan has spread its nodes over the zones or racks of the environment. */
  readonly isSpread?: boolean;
  /** Once practices are chosen, the same candidate without them. */
  readonly cluster?: Candidate;
}

/** An architecture, or some of its design choices, that a plan does not consider, with the reason. */
export interface Unfit {
  readonly architecture: string;
  readonly why: string;
}

/** Tolerance, so that rounding error in a demand that exactly fills its nodes does not add a node. */
const ROUNDING = 1e-9;

/**
 * Generates every candidate worth assessing (architecture × size × repair contract × design choices), in registry
 * order.
 */
export function candidatesFor(asked: Asked): { readonly candidates: Candidate[]; readonly unfit: Unfit[] } {
  const candidates: Candidate[] = [];
  const unfit: Unfit[] = [];
  const contracts = contractsFor(asked);
  for (const architecture of ARCHITECTURES) {
    const barred = barredBy(asked, architecture) ?? tornBy(asked, architecture);
    const tried = barred === undefined ? purchases(asked, architecture, contracts) : [];
    const found = tried.filter((one): one is Candidate => typeof one !== "string");
    const whys = tried.filter((one): one is string => typeof one === "string");
    candidates.push(...found);
    const unsafe = [...new Set(whys.filter(isUnsafe))];
    const missing =
      found.length > 0
        ? [...leftOut(asked, architecture), ...unsafe]
        : [barred ?? unsafe[0] ?? whys[0] ?? "no number of nodes fits"];
    unfit.push(...missing.map((why) => ({ architecture: architecture.name, why })));
  }
  return { candidates, unfit };
}

/**
 * Finds the rejected design that came closest: one excluded only for having multiple writers, else one that was tried,
 * else one that the request allows.
 */
export function nearestOf(asked: Asked, unfit: readonly Unfit[]): Unfit | undefined {
  const first = (is: (architecture: Architecture) => boolean) =>
    unfit.find(({ architecture }) => is(architectureNamed(architecture)!));
  const isOpen = (one: Architecture) => barredBy(asked, one) === undefined;
  return (
    first((one) => isOpen(one) && tornBy(asked, one) !== undefined) ??
    first(isOpen) ??
    first(({ name }) => isAskedFor(asked, name))
  );
}

/**
 * Builds an architecture's candidates for every size, design choice and contract. A string explains why one does not
 * fit.
 */
function purchases(asked: Asked, architecture: Architecture, contracts: readonly Way[]): (Candidate | string)[] {
  // Slower repairs require more spares.
  const sized = contracts.flatMap((contract) => {
    const read = scenarioWith(asked, contract.changes);
    return sizesOf(asked, architecture, "problems" in read ? asked.base : read).map((size) => ({ ...size, contract }));
  });
  const sizes = new Map(sized.map(({ nodes, places }) => [`${nodes} ${places}`, { nodes, places }]));
  return [...sizes.values()].flatMap(({ nodes, places }) => {
    const having = sized.filter((one) => one.nodes === nodes && one.places === places).map(({ contract }) => contract);
    return purchasesOf(asked, architecture, nodes, having, places);
  });
}

/**
 * Builds an architecture's candidates of one size, spread over at least `domainCount` failure domains. A string
 * explains why one does not fit.
 */
export function purchasesOf(
  asked: Asked,
  architecture: Architecture,
  nodes: number,
  contracts = contractsFor(asked),
  places = 0,
): (Candidate | string)[] {
  const ways = waysFor(asked, architecture, nodes, places);
  if (ways.length === 0) return ["nodes so far apart share no storage, and it keeps no copy"];
  return ways.flatMap((way) => contracts.map((contract) => candidateOf(asked, architecture, nodes, way, contract)));
}

/** Returns the candidate with changed settings; undefined if the result is invalid. */
export function withWay(asked: Asked, plain: Candidate, set: Way): Candidate | undefined {
  const { architecture, nodes, settings: words, changes, roundTrip, repairContract } = plain;
  const way = both({ words, changes, roundTrip }, set);
  const contract = { words: repairContract, changes: {} };
  const added = plain.safeguards.included.filter((one) => one.added).map(({ name }) => name);
  const found = candidateOf(asked, architectureNamed(architecture)!, nodes, way, contract, added);
  return typeof found === "string" ? undefined : { ...found, plain, set };
}

/**
 * Returns the candidate with a different node count, for a demand that requires `need` serving nodes; null if that is
 * not possible.
 */
export function resized(asked: Asked, candidate: Candidate, need: number, nodes: number): Candidate | null {
  const { plain, set } = candidate;
  if (plain && set) {
    const other = resized(asked, plain, need, nodes);
    return (other && withWay(carrying(asked, need), other, set)) ?? null;
  }
  const less = carrying(asked, need);
  const architecture = architectureNamed(candidate.architecture)!;
  const way = waysFor(less, architecture, nodes).find(({ words }) => words === candidate.settings);
  const contract = contractsFor(asked).find(({ words }) => words === candidate.repairContract);
  const found = way && contract ? candidateOf(less, architecture, nodes, way, contract) : "";
  // Candidates of the same size may carry different demands, so the id includes the need.
  return typeof found === "string" ? null : { ...found, id: `${found.id}, ${need} serving` };
}

/** Returns the context with the demand that exactly fills `need` nodes. */
function carrying(asked: Asked, need: number): Asked {
  const { capacityPerNode, minimum } = asked.base.spec.load!;
  const demand = ((1 - ROUNDING) * need * capacityPerNode) / minimum;
  const one = { demand, capacityPerNode, growth: undefined, season: undefined, peak: undefined };
  const services = (asked.needs.services ?? [{}]).map((service) => ({ ...service, ...one }));
  return { ...asked, needs: { ...asked.needs, services }, nodesPerService: need };
}

/**
 * Lists the repair contracts to consider: those that the needs allow, else the scenario's, else all that match the
 * price lists. A null label stands for the scenario's own repair times.
 */
export function contractsFor(asked: Asked): readonly Way[] {
  const names = asked.needs.constraints?.repairContracts ?? usualContracts(asked);
  return names.length === 0 ? [AS_IT_IS] : names.map((name) => contractNamed(asked, name));
}

function usualContracts({ needs, base: { contract, assumptions, prices }, question }: Asked): readonly string[] {
  if (!contract) return [];
  const isAssumed = assumptions.some(({ what }) => what === "repairContract");
  const lists = needs.prices?.map((list) => priceListName(list)!) ?? [prices.name];
  return lists.flatMap((list) =>
    isAssumed || list !== prices.name ? contractsOf(question.catalogue, list) : [contract.name],
  );
}

/** Returns the design choice for a repair contract, together with its price list. */
export function contractNamed(asked: Asked, name: string): Way {
  const { needs, base, document, question } = asked;
  const list = listOf(question.catalogue, name) ?? base.prices.name;
  const among = needs.prices?.findIndex((prices) => priceListName(prices) === list) ?? -1;
  const prices =
    among < 0 ? pricesNamed(list, base, document) : (document.needs as { prices: unknown[] }).prices[among];
  return { words: name, changes: { repairContract: name, ...(prices !== document.prices && { prices }) } };
}

/** Lists the price lists to choose from if the scenario has its own repair times, so that no contract selects one. */
function priceLists({ needs, base, document }: Asked): readonly Way[] {
  if (!needs.prices || base.contract || needs.constraints?.repairContracts) return [AS_IT_IS];
  return needs.prices.map((list, i, all) => ({
    words: all.length > 1 ? `${priceListName(list)} prices` : null,
    changes: { prices: (block(document.needs).prices as unknown[])[i] },
  }));
}

/**
 * Returns the scenario's own price list if it has this name, or else a reference to the named list in the scenario's
 * currency.
 */
function pricesNamed(list: string, base: Scenario, { prices }: Document): unknown {
  if (list === base.prices.name) return prices;
  const { exchange } = typeof prices === "object" ? (prices as { exchange?: unknown }) : {};
  return exchange === undefined ? list : { like: list, exchange };
}

/**
 * Lists all combinations of placement, replication, arbitration, in-place restart, platform and prices; for a job, of
 * checkpoint intervals and prices.
 */
function waysFor(asked: Asked, architecture: Architecture, nodes: number, least = 0): Way[] {
  if (doesOneJob(architecture)) {
    const spares = nodes - workersOf(asked.base);
    const service = { ...(asked.document.service as object), spares };
    const idle = { words: `${spares === 0 ? "no" : spares} spare${spares > 1 ? "s" : ""}`, changes: { service } };
    return crossed(
      crossed([idle], priceLists(asked)),
      checkpoints(asked, { architecture: architecture.name, nodes, service }),
    );
  }
  const spread = spreadOut(asked, architecture, nodes, asked.environment ? afterALoss(asked, architecture) : []);
  const open = [
    ...placements(asked, architecture, nodes, least).filter(({ places }) => places >= least),
    ...spread,
  ].map((place) => addUpkeep(asked, architecture, place));
  const settled = open.flatMap((place) => (copies(asked, architecture, place) ?? []).map((copy) => both(place, copy)));
  const hosted = settled.map((way) => both(hostServices(asked, architecture, nodes), way));
  const ways = crossed(crossed(hosted, arbiters(asked, architecture, nodes)), restarts(asked, architecture));
  return crossed(nodes === 1 ? ways : crossed(ways, platforms(asked, architecture)), priceLists(asked));
}

/** The default number of spares in a design that can have any number. */
const DEFAULT_SPARES = 2;

/** Puts all services on one cluster: as pods on its hosts, or on a node each, with the remaining nodes as spares. */
function hostServices({ base, document, services }: Asked, architecture: Architecture, nodes: number): Way {
  if (architecture.placesPods && base.spec.pods?.are === "services")
    return { words: null, changes: { pods: { ...block(document.pods), count: services } } };
  const spares = nodes - services;
  if (!architecture.namesWithSpares || spares <= DEFAULT_SPARES || base.spec.spares !== undefined) return AS_IT_IS;
  return { words: `${spares} spares`, changes: { service: { ...block(document.service), spares } } };
}

function candidateOf(
  asked: Asked,
  architecture: Architecture,
  nodes: number,
  way: Way,
  contract: Way,
  alreadyAdded: readonly Safeguard[] = [],
): Candidate | string {
  const { name } = architecture;
  const zones = describeZonesOfSites(asked, architecture, nodes, way.changes);
  const chosen = { ...way.changes, ...zones, ...contract.changes, architecture: name, nodes };
  const { changes, added } = addSafeguards(asked, architecture, nodes, chosen);
  const parsed = scenarioWith(asked, changes);
  if ("problems" in parsed) return parsed.problems[0]?.message ?? "cannot be read";
  const read = { ...parsed, needs: { ...parsed.needs, safeguards: findRequiredSafeguards(asked) } };
  const fitted = designOf(sharesOneService(architecture, asked.base) ? withOneServing(read, asked) : read);
  if ("complaints" in fitted) return fitted.complaints.at(-1)?.message ?? "does not fit";
  const { scenario, design } = fitted;
  const times = asked.services / design.model.services.count;
  if (!Number.isInteger(times))
    return `${design.model.services.count} services on ${nodes} nodes, and ${asked.services} are asked for`;
  if (hostsSeveral(architecture, asked.base) && times > 1) return "several of it would share fewer spares than one";
  const most = asked.needs.constraints?.maxNodes ?? Number.POSITIVE_INFINITY;
  if (times * nodes > most) return `${times * nodes} nodes are more than the ${most} allowed`;
  const unsafe = explainUnsafe(scenario);
  if (unsafe) return unsafe;
  const exposure = describeExposure(asked, changes, scenario);
  const [domain] = placesOf(asked) === 0 && !spansSites(architecture) ? (scenario.spec.sites ?? []) : [];
  if (domain && exposure?.name && domain.kind !== findSpreadKind(exposure.name))
    return `a ${exposure.name} environment has no ${domain.kind}s to choose from`;
  const lines = infrastructureLines(scenario, design);
  const infrastructure = times * lines.reduce((sum, { perYear }) => sum + perYear, 0);
  const words = [contract.words, way.words].filter((text) => text !== null);
  return {
    id: dashed([times > 1 ? `${times}x-${name}` : name, nodes, ...words].join("/")),
    architecture: name,
    nodes,
    copies: times,
    repairContract: contract.words,
    settings: way.words,
    strategy: strategyOf(architecture, scenario, design),
    scenario,
    changes,
    design,
    infrastructure,
    askedBy: periodsIn(asked.document),
    roundTrip: way.roundTrip ?? roundTripOf(asked, architecture, scenario),
    underLoad: underLoadOf(scenario, design),
    safeguards: listSafeguards(scenario, design, [...added, ...alreadyAdded]),
    ...(exposure && { exposure, practices: [], isSpread: domain !== undefined }),
  };
}

function periodsIn(document: Document): Candidate["askedBy"] {
  const { budget, downtimeCost = document.downtimeCost } = block(document.needs);
  return { budget: periodOf(budget), downtimeCost: periodOf(block(downtimeCost).flat ?? downtimeCost) };
}

/**
 * Returns the strategy that a design has at this size. If all nodes are needed for the load, there is no redundancy.
 */
function strategyOf(
  { strategy, sharesLoad }: Architecture,
  scenario: Scenario,
  { model }: Design,
): Architecture["strategy"] {
  if (strategy !== "ha") return strategy;
  if (sharesLoad && isClusterModel(model) && neededAtMost(model.cluster.plant) >= scenario.spec.nodes) return "none";
  return outlivesPlaces(scenario) ? "ha+dr" : strategy;
}

/** A write waits for a synchronous replica or, in a quorum, for the nearest other failure domain. */
function roundTripOf({ base }: Asked, { majorityDecides }: Architecture, scenario: Scenario): number {
  const { replication } = majorityDecides && outlivesPlaces(scenario) ? base.spec : scenario.spec;
  return replication?.roundTrip ?? 0;
}

/** Whether the nodes are in two or more separate facilities (sites, zones or regions). */
function outlivesPlaces({ spec: { sites = [] } }: Scenario): boolean {
  return sitesWithNodes(sites).filter(({ kind }) => FAR.includes(kind)).length > 1;
}

/** If the scenario specifies no workload, assumes the minimum number of serving nodes. */
function withOneServing(scenario: Scenario, { nodesPerService }: Asked): Scenario {
  const { spec } = scenario;
  return spec.need !== undefined || spec.load || spec.checkpoints
    ? scenario
    : { ...scenario, spec: { ...spec, need: nodesPerService } };
}
