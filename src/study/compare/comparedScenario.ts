import { findArchitecture } from "../../architectures/registry.js";
import { isMultiSiteArchitecture } from "../../cluster/architectureTraits.js";
import { groupBy, sumBy } from "../../kernel/collections.js";
import { memoize } from "../../kernel/memoize.js";
import { deriveRngKeyFromSeed } from "../../kernel/random/namedStreams.js";
import { usesSimulation } from "../../metrics/solverMetricsResult.js";
import type { ClusterOrStackResult, ComparedStackResult } from "../../results/comparableResult.js";
import type { RunResult } from "../../results/runResult.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import type { ScenarioWithDesign } from "../design/scenarioWithDesign.js";
import { withoutEpisodeMethod } from "../method/episodeMethod.js";
import { type SolverRunOptions, withShareOfRemainingTime } from "../method/solverRunOptions.js";
import { addStackSloAssessment } from "../slo/addSloMetricsToResult.js";
import type { ServiceStackWithDesigns } from "../stack/clusterDesignsAndDomains.js";
import { sharesServiceResults } from "../stack/comparedServiceResults.js";
import { analyzeStackByDecomposition } from "../stack/endToEndMetrics.js";
import { evaluateStack } from "../stack/evaluateStack.js";
import { nameByDifferences } from "./nameByDifferences.js";

/** One row of a comparison or sweep before it is evaluated: a single cluster or a stack. */
export type ComparedScenario = ScenarioWithDesign | ServiceStackWithDesigns;

/** The type of the results of these scenarios. */
export type ResultOf<Query extends ComparedScenario> = [Query] extends [ScenarioWithDesign]
  ? RunResult
  : ClusterOrStackResult;

export const isCluster = (query: ComparedScenario): query is ScenarioWithDesign => "design" in query;

/** The share of a time limit for a stack's main result, if it also has an SLO. */
const MAIN_TIME_SHARE = 0.75;

/** Evaluates a stack as one of several, so that the services that they have in common get identical figures. */
export function evaluateComparedStack(query: ServiceStackWithDesigns, given: SolverRunOptions): ComparedStackResult {
  const main = query.scenario.slo ? withShareOfRemainingTime(given, MAIN_TIME_SHARE) : given;
  const options = withoutEpisodeMethod(given);
  const compared: ServiceStackWithDesigns = { ...query, isCompared: true };
  const result = addStackSloAssessment(evaluateStack(compared, main), query, options);
  const isCombined = result.solver === "combined" || result.solver === "markov";
  return {
    ...result,
    fingerprints: listFingerprints(query),
    ...(isCombined && sharesServiceResults(compared, options) && { importances: listImportances(compared, options) }),
  };
}

/** Groups the members of a stack by name. The copies of an entry with `count` have one name. */
const groupMembers = ({ stack }: ServiceStackWithDesigns) =>
  groupBy(stack.members.keys(), (member) => stack.members[member]!.name);

/** Computes the importance of each simulated cluster, which is how much of its sampling error reaches the stack. */
function listImportances(query: ServiceStackWithDesigns, options: SolverRunOptions): Record<string, number> {
  // The clusters' results are cached by now.
  const { alone, diagram } = analyzeStackByDecomposition(query, { ...options, progress: undefined });
  return Object.fromEntries(
    [...groupMembers(query)]
      .filter(([, [first]]) => query.clusters[first] && usesSimulation(alone[first]!.result?.solver ?? "monte-carlo"))
      .map(([name, members]) => [name, sumBy(members, (member) => diagram.getImportance(diagram.whole.down, member))]),
  );
}

/** Hashes the definition and the dependencies of each service. Sampled figures could not tell which ones changed. */
function listFingerprints(query: ServiceStackWithDesigns): NonNullable<ComparedStackResult["fingerprints"]> {
  const { stack } = query;
  const hash = memoize((text: string) =>
    Array.from(deriveRngKeyFromSeed(text).subarray(0, 2), (word) => (word >>> 0).toString(16).padStart(8, "0")).join(
      "",
    ),
  );
  const getName = (member: number) => stack.members[member]!.name;
  // A service changes with the hosts that it runs on, but not with its neighbors there.
  const describePool = memoize((index: number): string => {
    const { name, pool, scenario } = stack.pools![index]!;
    return hash(JSON.stringify([name, { ...pool, workloads: undefined }, scenario.spec], withNames));
  });
  // Indexes change whenever another service or site is added.
  const withNames = (key: string, value: unknown): unknown => {
    if (key === "pool" && typeof value === "number") return describePool(value);
    if (key === "of" && Array.isArray(value)) return value.map(getName);
    return key === "sites" && Array.isArray(value) ? value.map((site) => stack.sites[site]?.name ?? site) : value;
  };
  return Object.fromEntries(
    [...groupMembers(query)].map(([name, members]) => {
      const { own } = stack.members[members[0]]!;
      const definition = own?.kind === "cluster" ? own.definition : JSON.stringify(own, withNames);
      const dependencies = JSON.stringify(stack.services[members[0]], withNames);
      return [name, { own: hash(`${members.length} ${definition}`), dependsOn: hash(dependencies) }];
    }),
  );
}

/**
 * Gives scenarios other titles if nothing else tells them apart. A stack has no architecture or size to be named by, and
 * a changed copy of a file usually keeps its title.
 * @param names one per scenario, such as its file name. If they do not tell clusters apart, the keys that differ do.
 */
export function withDistinctTitles(
  queries: readonly ComparedScenario[],
  names: readonly string[],
): readonly ComparedScenario[] {
  const areDistinct = (texts: readonly string[]) => new Set(texts).size === texts.length;
  const identify = (query: ComparedScenario): string =>
    queries.every(isCluster) && isCluster(query)
      ? JSON.stringify([query.scenario.title, query.scenario.architecture, query.scenario.spec.nodes])
      : query.scenario.title;
  const withTitles = (titles: readonly string[]) =>
    queries.map((query, i) => ({ ...query, scenario: { ...query.scenario, title: titles[i]! } }));
  const isAmbiguous = !areDistinct(queries.map(identify));
  const hasNames = names.length === queries.length;
  if (hasNames && areDistinct(names)) return isAmbiguous ? withTitles(names) : queries;
  if (!queries.every(isCluster))
    return hasNames && isAmbiguous ? withTitles(names.map((name, i) => `${name} (${i + 1})`)) : queries;
  const scenarios = queries.map(({ scenario }) => scenario);
  const areAlike = !areDistinct(scenarios.map(({ title, architecture }) => JSON.stringify([title, architecture])));
  return isAmbiguous || (hasNames && areAlike) ? withTitles(replaceSharedTitles(scenarios)) : queries;
}

function replaceSharedTitles(scenarios: readonly Scenario[]): string[] {
  const shared = scenarios.filter((one) => scenarios.filter(({ title }) => title === one.title).length > 1);
  const names = nameByDifferences(shared).values();
  return scenarios.map((one) => (shared.includes(one) ? names.next().value! : one.title));
}

/** Whether a cluster's sites are only the two that its architecture has by default. */
const hasDefaultSites = (query: ComparedScenario): boolean =>
  isCluster(query) &&
  isMultiSiteArchitecture(findArchitecture(query.scenario.architecture)!) &&
  ["sites", "siteCount", "zones", "regions"].every((key) => !query.scenario.statedInputs?.[key]);

/** Adds a warning to the results of designs that count no lost site, if other designs model the loss of one. */
export function warnOfUnmodeledSiteLoss<Result extends ClusterOrStackResult>(
  queries: readonly ComparedScenario[],
  results: readonly Result[],
): Result[] {
  const hasSites = queries.map(modelsSites);
  const text =
    "site failures are modeled for other designs but not here, so the comparison is unfair. Add a sites section";
  const warnings = queries.some((query, i) => hasSites[i] && !hasDefaultSites(query))
    ? [{ code: "spared-the-site", text }]
    : [];
  return results.map((result, i) =>
    hasSites[i] || queries[i]!.scenario.countsSiteLoss
      ? result
      : { ...result, warnings: [...result.warnings, ...warnings] },
  );
}

const modelsSites = (query: ComparedScenario): boolean =>
  isCluster(query)
    ? query.scenario.spec.sites !== undefined
    : query.stack.sites.length > 0 || query.clusters.some((cluster) => cluster && modelsSites(cluster));
