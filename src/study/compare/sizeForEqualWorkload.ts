import { findArchitecture } from "../../architectures/registry.js";
import {
  type ArchitectureTraits,
  isMultiSiteArchitecture,
  servesFromAllSites,
} from "../../cluster/architectureTraits.js";
import type { DemandAndCapacitySpec } from "../../cluster/clusterSpec.js";
import { countNodesForLoad } from "../../cluster/workload/loadPeriods.js";
import type { Problem } from "../../input/diagnostics/inputProblem.js";
import { formatForInput } from "../../input/units/parseNumber.js";
import type { ScenarioOverrides } from "../../scenario/commandLineOverrides.js";
import { REMOVED } from "../../scenario/overrides/flaggedFields.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import type { ScenarioWithDesign } from "../design/scenarioWithDesign.js";
import { countSafeNodes } from "../workload/loadHeadroom.js";
import {
  type ClusterCountForWorkload,
  countClustersForWorkload,
  countNeededNodes,
  type EqualWorkloadSizing,
} from "./clusterCountForWorkload.js";
import type { SweepPointDesignOrProblems } from "./designOrProblems.js";

/** Resolves a design from the given scenario and flags, with these overrides on top. */
export type DesignFromOverridesFn = (overrides: ScenarioOverrides) => SweepPointDesignOrProblems;

/** What the user has said about the size of the work. */
export interface WorkloadRequest {
  readonly services?: number | undefined;
  /** The node count, in the file's notation. */
  readonly nodes?: string | undefined;
  /** The architecture of the scenario file, if it names one. */
  readonly architecture?: string | undefined;
  /** The number of services if nothing describes the work. Default: 1. */
  readonly usualServices?: number | undefined;
}

/** The designs to compare, and the number of copies of each. */
export interface SizedDesigns {
  readonly contenders: readonly ScenarioWithDesign[];
  readonly work: EqualWorkloadSizing;
}

/** The work that every architecture must do. */
interface Workload {
  readonly services: number;
  readonly because: string;
  /** The size of each cluster that can have it. If undefined, each gets the nodes that the work takes. */
  readonly nodes?: string | undefined;
  /** The scenario file's own design, which keeps its size. */
  readonly own?: ScenarioWithDesign;
}

type SizedDesign = Pick<ClusterCountForWorkload, "copies" | "servicesPerCopy"> & { readonly query: ScenarioWithDesign };

/**
 * Sizes several architectures for the same work. Given the work, each gets the same size in any company.
 * @param names the architectures; at least one.
 */
export function sizeForEqualWorkload(
  names: readonly string[],
  request: WorkloadRequest,
  resolve: DesignFromOverridesFn,
): SizedDesigns | { problems: readonly Problem[] } {
  const attempts = names.map((architecture) => withNodes(architecture, request.nodes, resolve));
  const problems = attempts.flatMap((query) => ("problems" in query ? query.problems : []));
  if (problems.length > 0) return { problems };
  const given = attempts as ScenarioWithDesign[];
  const { spec, state } = given[0]!.scenario;
  const work = defineWorkload(request, given, resolve);
  const sized = given.map((query) => sizeDesign(query, work, resolve));
  const main = sized.map(({ copies, servicesPerCopy }, design) => ({
    design,
    copies,
    servicesPerCopy,
    alternative: false,
  }));
  const contenders = sized.map(({ query }) => query);
  const budget = work.services > 1 && !work.nodes ? Number(request.nodes) : Number.NaN;
  return {
    contenders,
    work: {
      unit: {
        services: work.services,
        because: work.because,
        state,
        nodesPerService: spec.load ? countNodesForAllDemand(spec.load) : 1,
        ...(spec.load && { demand: spec.load.demand, maxUtilization: spec.utilizationLimit?.max ?? 1 }),
      },
      bought: [...main, ...(Number.isNaN(budget) ? [] : listAffordableCopies(contenders, main, budget))],
    },
  };
}

/** @param given the designs with the requested nodes. All have the user's load and `need` in common. */
function defineWorkload(
  { services, nodes, architecture, usualServices }: WorkloadRequest,
  given: readonly ScenarioWithDesign[],
  resolve: DesignFromOverridesFn,
): Workload {
  const { need, load } = given[0]!.scenario.spec;
  if (services !== undefined) return { services, because: "as requested", nodes };
  if (load && countNodesForAllDemand(load) > 1) return { services: 1, because: "the given demand", nodes };
  if (need !== undefined) return { services: load ? 1 : need, because: "the number of nodes that must be up", nodes };
  const own = architecture !== undefined && withNodes(architecture, nodes, resolve);
  if (own && !("problems" in own)) {
    const carried = countNeededNodes(own.design.model);
    const because = `the capacity of ${own.scenario.spec.nodes}-node ${own.scenario.architecture}`;
    return { services: carried, because, nodes: carried === 1 ? nodes : undefined, own };
  }
  const count = Number.parseInt(nodes ?? "", 10);
  // Only a design with several active nodes turns a node count into a number of services.
  if (count > 2 && given.some(({ design }) => design.model.services.count > 1))
    return { services: count - 1, because: `the capacity of ${count} nodes with one spare` };
  if (usualServices && nodes === undefined && !load) return { services: usualServices, because: "the default" };
  return { services: 1, because: "each design runs one service", nodes };
}

const countNodesForAllDemand = (load: DemandAndCapacitySpec, services = 1): number =>
  countNodesForLoad({ ...load, demand: services * load.demand, minimum: 1 });

/** Resolves an architecture with the requested nodes, or with its default number if it cannot have that many. */
export function withNodes(
  architecture: string,
  nodes: string | undefined,
  resolve: DesignFromOverridesFn,
): SweepPointDesignOrProblems {
  const attempt = resolve({ architecture, ...(nodes !== undefined && { nodes }) });
  if ("problems" in attempt && nodes === undefined && attempt.problems.every(isAboutSize))
    return findSizeForLoad(architecture, resolve) ?? attempt;
  // A value that is not a node count is an error for every architecture.
  if (!("problems" in attempt) || nodes === undefined || !/^[1-9]\d*$/.test(nodes)) return attempt;
  if (!attempt.problems.every(isAboutNodes)) return attempt;
  const usual = resolve({ architecture });
  // The scenario may state those nodes itself.
  const own = "problems" in usual ? resolve({ architecture, nodes: REMOVED }) : usual;
  return "problems" in own ? attempt : own;
}

/** Resolves an architecture whose default size is too small for the load. It is given its proper size later. */
function findSizeForLoad(architecture: string, resolve: DesignFromOverridesFn): ScenarioWithDesign | undefined {
  for (let nodes = 8; nodes <= MAX_NODES_FOR_LOAD; nodes *= 2) {
    const query = resolve({ architecture, nodes: `${nodes}` });
    if (!("problems" in query)) return query.scenario.spec.load && query;
  }
  return undefined;
}

const MAX_NODES_FOR_LOAD = 4096;

const isAboutSize = (problem: Problem): boolean =>
  isAboutNodes(problem) || problem.file === "--capacity-per-node" || problem.path === "service.capacityPerNode";

const isAboutNodes = ({ file, path }: Problem): boolean => file === "--nodes" || path === "nodes";

/** @param given the design with the requested nodes, which stands in if the scenario allows no better size. */
function sizeDesign(given: ScenarioWithDesign, work: Workload, resolve: DesignFromOverridesFn): SizedDesign {
  const { architecture } = given.scenario;
  const withCopies = (query: ScenarioWithDesign) => ({ query, ...countClustersForWorkload(work.services, query) });
  if (work.own?.scenario.architecture === architecture) return withCopies(given);
  // A name such as "n+3" also gives the spares, which the resolved name does not.
  const { spares } = given.scenario.spec;
  const resize = (overrides: ScenarioOverrides): ScenarioWithDesign | undefined => {
    const query = resolve({
      architecture,
      ...(spares !== undefined && { "service.spares": `${spares}` }),
      ...overrides,
    });
    return "problems" in query ? undefined : query;
  };
  if (!given.design.model.services.marked) return sizeSharing(given, work, resize) ?? withCopies(given);
  // A design that cannot have the requested nodes stands in with its usual size, which may be for other work.
  const standsIn = Number.isInteger(Number(work.nodes)) && Number(work.nodes) !== given.scenario.spec.nodes;
  if (work.nodes !== undefined && !standsIn) return withCopies(given);
  const { defaultNodes, failsOver, standbysFollow, placesPods } = findArchitecture(architecture)!;
  if (placesPods) return withCopies(resize({ "pods.count": `${work.services}` }) ?? given);
  const spareNodes = given.scenario.spec.nodes - given.design.model.services.count;
  const lost = countNodesOverPlaces(work.services, countPlaces(given.scenario)) - work.services;
  // The name of a design with shared spares says how many it has.
  const spread =
    failsOver &&
    !standbysFollow &&
    lost > spareNodes &&
    resize({ architecture: `n+${lost}`, nodes: `${work.services + lost}`, "service.spares": `${lost}` });
  if (spread) return withCopies(spread);
  const nodes = failsOver && !standbysFollow ? work.services + spareNodes : defaultNodes;
  return withCopies(resize({ nodes: `${nodes}` }) ?? given);
}

/**
 * Sizes a design whose nodes share their load. Stateless services share one cluster, as do those that a scheduler
 * places. A stateful service has a cluster of its own, because each of its nodes keeps its data.
 */
function sizeSharing(
  { scenario }: ScenarioWithDesign,
  work: Workload,
  resize: (overrides: ScenarioOverrides) => ScenarioWithDesign | undefined,
): SizedDesign | undefined {
  const { architecture, spec, state } = scenario;
  const traits = findArchitecture(architecture)!;
  const places = countPlaces(scenario);
  const isPooled = state === "stateless" || traits.placesPods || traits.serves === false || spec.need !== undefined;
  const servicesPerCopy = isPooled ? work.services : 1;
  const loaded = spec.load ? countNodesForAllDemand(spec.load, servicesPerCopy) : servicesPerCopy;
  const needed = Math.max(loaded, spec.need ?? 0);
  // Replicas that all accept writes must agree on each, which takes a majority of at least three.
  const needsMajority = !isPooled && traits.sharesLoad && !spec.storage;
  const whole = spec.load && { ...spec.load, demand: servicesPerCopy * spec.load.demand, minimum: 1 };
  const survivors = whole
    ? countSafeNodes(spec, whole, { zones: servesFromAllSites(traits) ? 2 : places > 1 ? places : undefined }).survivors
    : needed;
  const smallest = Math.max(
    needsMajority ? Math.max(3, survivors + 1) : countNodesWithSpare(traits, survivors),
    traits.sharesLoad ? Math.max(places, countNodesOverPlaces(survivors, places)) : 0,
  );
  for (const nodes of [work.nodes ?? smallest, smallest, spec.nodes]) {
    const majority = needsMajority && Number(nodes) > 2 ? Math.floor(Number(nodes) / 2) + 1 : 0;
    // A load that takes a majority of the nodes anyway needs no rule for it.
    const need = spec.load ? Math.max(spec.need ?? 0, majority > loaded ? majority : 0) : Math.max(needed, majority);
    const query = resize({
      nodes: `${nodes}`,
      ...(need > 0 && { "service.need": `${need}` }),
      // With a need, but without a stated state, the design would count as a pool whose nodes share no writes.
      ...(!isPooled && traits.sharesLoad && { state }),
      // Data has one writer, so the other nodes of a site stand by.
      ...(traits.secondSite &&
        !isPooled &&
        needed === 1 &&
        Number(nodes) > 2 && { "service.spares": `${Number(nodes) - 1}` }),
      ...(spec.load &&
        servicesPerCopy > 1 && { "service.demand": `${formatForInput(spec.load.demand * servicesPerCopy)}/s` }),
    });
    if (query) return { query, servicesPerCopy, copies: work.services / servicesPerCopy };
  }
  return undefined;
}

/** Counts the outermost places that a design is spread over. One with two sites of its own is sized for those. */
function countPlaces({ architecture, statedInputs = {} }: Scenario): number {
  if (isMultiSiteArchitecture(findArchitecture(architecture)!)) return 1;
  const counts = ["regions", "siteCount", "zones"].map((key) => Number(statedInputs[key]?.value));
  return counts.find((count) => count > 1) ?? 1;
}

/** Returns the fewest nodes, evenly spread, of which enough are left after the loss of one place. */
const countNodesOverPlaces = (needed: number, places: number): number =>
  places > 1 ? needed + Math.ceil(needed / (places - 1)) : needed;

/** Returns the fewest nodes with which a design that needs some survives the loss that it is built for. */
function countNodesWithSpare(traits: ArchitectureTraits, needed: number): number {
  if (traits.serves === false) return needed;
  if (traits.secondSite) return 2 * (needed + 1);
  return servesFromAllSites(traits) ? 2 * needed : needed + 1;
}

/** For designs that take more nodes than were requested, lists as many copies as those nodes allow. */
function listAffordableCopies(
  designs: readonly ScenarioWithDesign[],
  main: readonly ClusterCountForWorkload[],
  budget: number,
): ClusterCountForWorkload[] {
  return main.flatMap(({ design, copies, servicesPerCopy }): ClusterCountForWorkload[] => {
    const { nodes } = designs[design]!.scenario.spec;
    const affordable = Math.floor(budget / nodes);
    if (copies * nodes <= budget || affordable === 0) return [];
    return [{ design, copies: affordable, servicesPerCopy, alternative: true }];
  });
}
