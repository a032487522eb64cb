import { findArchitecture } from "../../architectures/registry.js";
import { createInputError } from "../../input/diagnostics/inputError.js";
import { quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { formatForInput } from "../../input/units/parseNumber.js";
import { parseThroughput } from "../../input/units/throughput.js";
import type { ScenarioOverrides } from "../../scenario/commandLineOverrides.js";
import { filterOverrides } from "../../scenario/commandLineOverrides.js";
import { REMOVED } from "../../scenario/overrides/flaggedFields.js";
import { readBlock, toScenarioFields } from "../../scenario/scenarioFields.js";
import type { ClusterCountForWorkload } from "../../study/compare/clusterCountForWorkload.js";
import { type ComparedScenario, isCluster } from "../../study/compare/comparedScenario.js";
import type { ComparisonExtent } from "../../study/compare/comparisonExtent.js";
import { createRequestForUsualDesigns } from "../compare/usualDesigns.js";
import type { CompareRequest } from "../compare.js";
import { createRequestForArchitectures, createRequestForDesigns, MAX_COMPARED_SERVICES } from "../compare.js";
import { resolveClusterOrStackOrThrow } from "../requests/resolveScenarioDesigns.js";
import {
  type ChoosePlatformFn,
  createRequestForVariants,
  rejectVariantsOfSeveralScenarios,
  resolveVariant,
} from "./compareVariants.js";
import { parseIntegerFlag } from "./flagValues.js";
import type { StatedScenario } from "./statedScenario.js";
import { parseStatedDesign, peekStatedDesign, peekStatedScenario, resolveStatedCluster } from "./statedScenario.js";

/** What is stated for a comparison. */
interface CompareQuestion {
  readonly scenarios: readonly [StatedScenario, ...StatedScenario[]];
  /** The architecture, the platform, the nodes, the spares and the places may be lists. */
  readonly overrides: ScenarioOverrides;
  /** The value of `--services`. */
  readonly services: unknown;
  /** The value of `--peak`. */
  readonly peak: unknown;
  readonly extent: ComparisonExtent;
  readonly choosePlatform: ChoosePlatformFn;
}

/**
 * Builds the designs to compare, and their common workload. They are the variants that lists ask for, several scenarios,
 * the usual alternatives to one design, or a list of architectures.
 * @throws InputError
 */
export function createCompareRequest(question: CompareQuestion): CompareRequest {
  const services = parseServiceCount(question.services);
  const overrides = applyPeak(question);
  const request = chooseDesigns({ ...question, overrides }, services);
  return services === undefined ? mergeStatelessServices(request, overrides) : request;
}

function chooseDesigns(question: CompareQuestion, services: number | undefined): CompareRequest {
  const { scenarios, overrides, extent } = question;
  const [scenario] = scenarios;
  const files = scenarios.flatMap(({ file }) => file ?? []);
  const names = overrides.architecture?.split(",").map((name) => name.trim());
  if (files.length > 1) {
    rejectVariantsOfSeveralScenarios(overrides);
    return createRequestForDesigns(resolveEach(scenarios, names, overrides), files, services);
  }
  const variants = createRequestForVariants(scenario, overrides, services, question.choosePlatform);
  if (variants) return variants;
  if (names === undefined || names.length === 1)
    return createRequestForUsualDesigns(
      { ...scenario.read("the scenario", overrides), hasFile: scenario.file !== undefined, services },
      extent,
    );
  const { nodes, architecture: _, ...others } = overrides;
  const stated = peekStatedDesign(scenario);
  const workload = { services, nodes: nodes ?? stated.nodes?.toString(), architecture: stated.architecture };
  const ofOneNode = filterOverrides(
    others,
    (path) => path !== "service.spares" && !OF_PEERS.includes(path.split(".")[0]!),
  );
  const statedOfPeers = OF_PEERS.filter((key) => key in peekStatedScenario(scenario));
  const build = (sizing: ScenarioOverrides) =>
    resolveVariant(scenario, {
      ...(findArchitecture(sizing.architecture!)?.defaultNodes === 1
        ? { ...ofOneNode, ...Object.fromEntries(statedOfPeers.map((key) => [key, REMOVED])) }
        : others),
      ...sizing,
    });
  return createRequestForArchitectures(names, workload, build, extent);
}

/** The sections that only a design with several nodes can have. */
const OF_PEERS = ["network", "quorum", "fencing"];

/**
 * Returns the overrides with the load of the busiest hour.
 * @throws InputError
 */
function applyPeak({ scenarios, overrides, peak }: CompareQuestion): ScenarioOverrides {
  if (peak === undefined) return overrides;
  const factor = Number(String(peak).replace(/x$/i, ""));
  if (!(factor >= 1 && factor <= MAX_PEAK))
    throw createInputError(
      "--peak",
      `${quoteValueForMessage(peak)} is not a multiple of --demand from 1 to ${MAX_PEAK}`,
      "2",
    );
  const ofFile = scenarios[1]
    ? undefined
    : readBlock(toScenarioFields(peekStatedScenario(scenarios[0])).service).demand;
  const stated = overrides["service.demand"] ?? ofFile;
  if (stated === undefined)
    throw createInputError(
      "--peak",
      "is a multiple of a load; give that too",
      // One node carries this load at its peak, so that it fits every design.
      `--demand 1000/s --capacity-per-node ${Math.ceil(2000 * factor)}/s`,
    );
  const demand = parseThroughput(String(stated));
  // The parser of the scenario reports a faulty load.
  return "value" in demand
    ? { ...overrides, "service.demand": `${formatForInput(factor * demand.value)}/s` }
    : overrides;
}

const MAX_PEAK = 1000;

/** Takes the work as one service if it only follows from the number of stateless nodes that share it. */
function mergeStatelessServices(request: CompareRequest, overrides: ScenarioOverrides): CompareRequest {
  const { contenders, work } = request;
  const { services } = work.unit;
  const isPool = ({ design, copies, suggested }: ClusterCountForWorkload): boolean => {
    const query = contenders[design]!;
    return isCluster(query) && copies === 1 && !suggested && !query.design.model.services.marked;
  };
  const isStateless = contenders.every((one) => isCluster(one) && one.scenario.state === "stateless");
  const isOfNodes = overrides.nodes !== undefined || work.bought.some(({ suggested }) => suggested);
  if (services === 1 || !isStateless || !isOfNodes || !work.bought.some(isPool)) return request;
  const bought = work.bought
    .filter(({ alternative }) => !alternative)
    .map((count) => ({ ...count, servicesPerCopy: count.servicesPerCopy / services }));
  const unit = { ...work.unit, services: 1, state: "stateless", nodesPerService: services } as const;
  return { contenders, work: { unit, bought, ...(work.leftOut && { leftOut: work.leftOut }) } };
}

function parseServiceCount(text: unknown): number | undefined {
  if (text === undefined) return undefined;
  const services = parseIntegerFlag("--services", text, 1);
  if (services > MAX_COMPARED_SERVICES)
    throw createInputError(
      "--services",
      `${services} is more than the limit of ${MAX_COMPARED_SERVICES}`,
      `${MAX_COMPARED_SERVICES}`,
    );
  return services;
}

/** Builds each scenario, once for each of the architectures if there are any. */
const resolveEach = (
  scenarios: readonly StatedScenario[],
  names: readonly string[] | undefined,
  overrides: ScenarioOverrides,
): readonly ComparedScenario[] =>
  names
    ? names.flatMap((architecture) => scenarios.map((one) => resolveStatedCluster(one, { ...overrides, architecture })))
    : scenarios.map((one) => resolveClusterOrStackOrThrow(parseStatedDesign(one, overrides)));
