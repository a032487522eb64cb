import { say, type TypedText, toTypedText } from "../../input/format/messages/message.js";
import { flattenAndDropFalsy, formatCountWithNoun, joinWithAnd } from "../../input/format/wordingHelpers.js";
import { formatRoughDuration } from "../../input/units/duration.js";
import { formatPercent } from "../../input/units/fraction.js";
import { sumBy, unique } from "../../kernel/collections.js";
import type { ModelMetrics } from "../../metrics/solverMetricsResult.js";
import { usesSimulation } from "../../metrics/solverMetricsResult.js";
import { formatPlatformName } from "../../platforms/productNames.js";
import type { Estimate, ReportedAssumption, RunResult } from "../../results/runResult.js";
import { isSplitBrainCode } from "../../results/safeguardWarningCodes.js";
import type { StackResult } from "../../results/serviceStackResult.js";
import { ENVIRONMENT_SERVICE_DESCRIPTION } from "../../results/serviceStackResult.js";
import type { Scenario, StackServiceSpec } from "../../scenario/resolvedScenarioTypes.js";
import { listDefaultPrices } from "../cost/defaultPrices.js";
import { listDefaultsUsedByDesign } from "../design/usedDefaults.js";
import { isEnvironmentService, listTargetsWithoutEnvironment } from "../forecast/stackForecast.js";
import { listInputNotices } from "../warnings/inputWarnings.js";
import { listScenarioSectionWarnings, OVERRIDDEN_SETTING_WARNING_CODE } from "../warnings/resultWarnings.js";
import { warnOfSplitBrain } from "../warnings/safeguardWarnings.js";
import type { StackReliabilityDiagram } from "./bddAvailabilityEvaluator.js";
import {
  findClusterInEnvironment,
  listCrossServiceFailureDomains,
  type ServiceStackWithDesigns,
} from "./clusterDesignsAndDomains.js";
import { hasClustersInSharedSites, type StackDecompositionResult } from "./endToEndMetrics.js";
import type { IsolatedServiceResult } from "./isolatedServiceResult.js";
import {
  describeDefaultRegion,
  describeManagedService,
  describeZonalException,
  getManagedFacts,
  listManagedServiceWarnings,
  listUnmodeledManagedEffects,
} from "./managedServiceNotes.js";
import {
  describeWorkload,
  listPoolAssumptions,
  listPoolNotes,
  listPoolWarnings,
  listUnmodeledPoolEffects,
} from "./pools/poolNotes.js";
import { listStackCosts, type StackCost } from "./stackCost.js";

const isClusterOnPool = ({ own }: StackServiceSpec): boolean => own?.kind === "cluster" && own.pool !== undefined;

/** Counts the machines of the clusters that have their own. */
export const countStackNodes = ({ stack, clusters }: ServiceStackWithDesigns): number =>
  sumBy(stack.members, (member, s) => (isClusterOnPool(member) ? 0 : (clusters[s]?.scenario.spec.nodes ?? 0)));

export const countPoolHosts = ({ stack }: ServiceStackWithDesigns): number =>
  sumBy(stack.pools ?? [], ({ pool }) => pool.hosts);

/** Describes a stack in one line: its services, clusters and nodes. */
export function formatStackSizeSummary(query: ServiceStackWithDesigns): string {
  const members = query.stack.members.filter((member) => !isEnvironmentService(member));
  const ofKind = (kind: string) => members.filter(({ own }) => own?.kind === kind).length;
  const managed = members.filter(getManagedFacts).length;
  const guests = members.filter(isClusterOnPool).length;
  const clusters = ofKind("cluster") - guests;
  const external = ofKind("external") - managed;
  if (managed === members.length)
    return `${formatCountWithNoun(managed, "managed service")}${managed > 1 ? describeDefaultRegion(query.stack) : ""}`;
  const nodes = countStackNodes(query);
  const pooled = ofKind("pooled") + guests;
  const hosts = formatCountWithNoun(countPoolHosts(query), "shared host");
  if (pooled === members.length) return `${formatCountWithNoun(pooled, "service")} on ${hosts}`;
  const parts = [
    clusters > 0
      ? `${formatCountWithNoun(clusters, "cluster")} with ${formatCountWithNoun(nodes, "node")}${clusters > 1 ? " in total" : ""}`
      : "",
    managed > 0 ? formatCountWithNoun(managed, "managed service") : "",
    external > 0 ? formatCountWithNoun(external, "external service") : "",
    pooled > 0 ? `${pooled} on ${hosts}` : "",
  ];
  return `${formatCountWithNoun(members.length, "service")}, including ${joinWithAnd(parts.filter((part) => part !== ""))}${describeDefaultRegion(query.stack)}`;
}

/** Describes one service of a stack in one line. */
export function describeStackService({ stack, clusters }: ServiceStackWithDesigns, service: number): string {
  const { own } = stack.members[service]!;
  if (!own) return "dependencies only";
  if (isEnvironmentService(stack.members[service]!)) return ENVIRONMENT_SERVICE_DESCRIPTION;
  if (own.kind === "external" && own.managed) return describeManagedService(own.managed, own.unavailability);
  if (own.kind === "external") return `external, ${formatPercent(1 - own.unavailability)} available`;
  if (own.kind === "pooled") return describeWorkload(stack, own);
  const { scenario, design } = clusters[service]!;
  return `${scenario.architecture}: ${design.understood}${scenario.platform ? `, on ${formatPlatformName(scenario.platform.name)}` : ""}`;
}

export function getStackSolver(
  query: ServiceStackWithDesigns,
  { alone: isolated, longRun: steady }: StackDecompositionResult,
  whole: ModelMetrics,
): StackResult["solver"] {
  if (steady === null) return whole.solver;
  const isSolved = isolated.every((isolated) => !isolated?.result || !usesSimulation(isolated.result.solver));
  const isSimulated = hasClustersInSharedSites(query);
  return isSolved && !query.stack.pools && !isSimulated ? "markov" : "combined";
}

/** With more than `max` services only the first `few` are named, so that the message stays readable. */
const NAME_LIMITS = { max: 30, few: 3 } as const;

function formatNames(copies: readonly string[]): string {
  const names = unique(copies);
  return names.length > NAME_LIMITS.max
    ? `${names.slice(0, NAME_LIMITS.few).join(", ")} and ${names.length - NAME_LIMITS.few} more`
    : names.join(", ");
}

/** Groups the services' messages by text, prefixing each with the services it applies to. */
function groupByText<T extends TypedText>(
  { stack }: ServiceStackWithDesigns,
  isolated: readonly (IsolatedServiceResult | null)[],
  getItems: (result: RunResult, member: number) => readonly T[],
): T[] {
  const groups = new Map<string, { item: T; names: string[] }>();
  for (const [s, { name }] of stack.members.entries()) {
    const { result } = isolated[s] ?? { result: null };
    for (const item of result ? getItems(result, s) : []) {
      const names = groups.get(item.text)?.names ?? [];
      names.push(name);
      groups.set(item.text, { item, names });
    }
  }
  return [...groups.values()].map(({ item, names }) => ({
    ...item,
    ...toTypedText(say`${formatNames(names)}: ${item}`),
  }));
}

/** Lists what is not modeled, with the services that each item applies to. */
export const listUnmodeledStackEffects = (
  query: ServiceStackWithDesigns,
  isolated: readonly (IsolatedServiceResult | null)[],
): string[] => [
  ...groupByText(query, isolated, ({ notModelled }) => notModelled.map((text) => ({ text }))).map(({ text }) => text),
  ...listUnmodeledPoolEffects(query.stack),
  ...listUnmodeledManagedEffects(query.stack),
];

/**
 * The switchover time that the warning uses as its unit. It is given if that adds at least `MIN_DOWNTIME_SHARE` of the
 * downtime.
 */
const SWITCHOVER_SECONDS = 60;
const MIN_DOWNTIME_SHARE = 0.05;

/** Warns that redundant services replace each other instantly in the model, whereas real users need time to switch. */
function warnOfInstantSwitchover(
  { stack }: ServiceStackWithDesigns,
  services: StackResult["services"],
  down: Estimate,
): RunResult["warnings"] {
  const isCopy = (s: number): boolean => stack.members[s]!.name === stack.members[s - 1]?.name;
  return stack.services.flatMap((dependencies, s) =>
    dependencies.flatMap(({ of, need, hard, failover }) => {
      if (!hard || need === of.length || failover || isCopy(s)) return [];
      const copies = of.map((item) => stack.members[item]!.name);
      // Only the first services are in use.
      const rate = sumBy(copies.slice(0, need), (name) => services[name]!.outagesPerYear.mean ?? 0);
      const seconds = SWITCHOVER_SECONDS * rate;
      if (seconds < MIN_DOWNTIME_SHARE * (down.mean ?? 0)) return [];
      const names = unique(copies);
      const listed = names.length > NAME_LIMITS.max ? formatNames(names) : joinWithAnd(names);
      const text = `${stack.members[s]!.name}: failover between ${names.length === 1 ? "the copies of " : ""}${listed} is assumed to be instant. Each minute of real failover time adds ${formatRoughDuration(seconds)} of downtime per year. Set it on the dependency, such as failover: 5min`;
      return [{ code: "switched-at-once", text }];
    }),
  );
}

/** Warns of clusters that host several services, because a stack counts them otherwise than a cluster by itself. */
export function warnOfSeveralServices({ stack, clusters }: ServiceStackWithDesigns): RunResult["warnings"] {
  const counts = new Map(stack.members.map(({ name }, s) => [name, clusters[s]?.design.model.services]));
  return [...counts].flatMap(([name, services]) => {
    if (!services?.marked || services.count < 2) return [];
    const text = `${name} runs ${services.count} separate services, and a stack counts the time in which too few of them are up. As a scenario of its own, its downtime, targets and downtime cost are those of one service`;
    return { code: "several-services", text };
  });
}

/** Lists the warnings about a stack and about each of its clusters. */
export function listStackWarnings(
  query: ServiceStackWithDesigns,
  diagram: StackReliabilityDiagram,
  isolated: readonly (IsolatedServiceResult | null)[],
  { services, downtimePerYear }: Pick<StackResult, "services" | "downtimePerYear">,
): RunResult["warnings"] {
  const { scenario, stack } = query;
  const { availability } = scenario.objectives;
  const externalDown = diagram.shareIfPerfect(
    diagram.whole.down,
    (s) => (stack.members[s]?.own?.kind ?? "external") !== "external",
  );
  const external = stack.members
    .filter(
      (member) => member.own?.kind === "external" && member.own.unavailability > 0 && !isEnvironmentService(member),
    )
    .filter((member) => (getManagedFacts(member)?.basis ?? "given") === "given")
    .map(({ name }) => name);
  // A setting shared by all services is unused only if none of them uses it.
  const isUnused = isolated.every(
    (isolated) =>
      !isolated?.result || isolated.result.warnings.some(({ code }) => code === OVERRIDDEN_SETTING_WARNING_CODE),
  );
  const isOutOfReach = availability !== undefined && externalDown > 1 - availability;
  const cause = stack.members.some(isEnvironmentService)
    ? "the environment and the external services"
    : "the external services";
  const isDelayed = stack.services.some((list) => list.some(({ failover, recoveryTime }) => failover || recoveryTime));
  const delays = isDelayed ? " with the failover and recovery times given" : "";
  const partial = stack.members.some(isEnvironmentService)
    ? listTargetsWithoutEnvironment(stack).map((s) => stack.members[s]!.name)
    : [];
  return flattenAndDropFalsy(
    listInputNotices(scenario),
    isOutOfReach && {
      code: "out-of-reach",
      text: `more redundancy cannot get you to ${formatPercent(availability)}, because ${cause} limit availability to ${formatPercent(1 - externalDown)}${delays}${describeZonalException(stack)}`,
    },
    partial.length > 0 && {
      code: "target-without-environment",
      text: `${formatNames(partial)}: its own targets and downtime cost leave out the outages of the environment, because another service has a recovery time after it. To include them, set these on a service that users see`,
    },
    external.length > 0 && {
      code: "sla-as-availability",
      text: `${formatNames(external)}: hasim assumes that the availability you entered is achieved. If that figure comes from an SLA, it only says when the provider owes you a credit`,
    },
    warnOfSeveralServices(query),
    listManagedServiceWarnings(stack),
    warnOfInstantSwitchover(query, services, downtimePerYear),
    listPoolWarnings(stack),
    groupByText(query, isolated, (result, member) =>
      result.warnings.flatMap((warning) => {
        if (warning.code === OVERRIDDEN_SETTING_WARNING_CODE && !isUnused) return [];
        const partitioned = isSplitBrainCode(warning.code) && findClusterInEnvironment(query, member);
        if (!partitioned) return warning;
        const ofPair = listScenarioSectionWarnings(partitioned.scenario, result).filter(
          ({ code }) => code === "two-nodes-alone",
        );
        return [...ofPair, ...warnOfSplitBrain(partitioned.scenario, ofPair)];
      }),
    ),
  );
}

const formatApproximationNote = (services: readonly string[]): string =>
  `Approximation: the distributions of ${services.join(", ")} were replaced by exponential or phase-type ones, as the exact solver requires.`;

export function listStackModelingCaveats(
  query: ServiceStackWithDesigns,
  isolated: readonly (IsolatedServiceResult | null)[],
  unchecked: readonly string[],
): string[] {
  const { stack } = query;
  const replaced = stack.members.filter((_, s) => isolated[s]?.result?.approximation);
  const isShared = listCrossServiceFailureDomains(query).length > 0;
  return flattenAndDropFalsy(
    stack.pools
      ? `Services share only their ${isShared ? "sites, " : ""}pools and dependencies. Each cluster and each pool has its own repair crews.`
      : `Services share only their ${isShared ? "sites and " : ""}dependencies. Each has its own repair crews and correlated failures.`,
    listPoolNotes(stack),
    query.scenario.downtimeCost?.profile &&
      query.clusters.some((item) => item?.scenario.spec.workingHours) &&
      "In a stack, downtime costs the average rate over all hours. If a service's repairs wait for working hours, run it alone to get its downtime cost.",
    replaced.length > 0 && formatApproximationNote(unique(replaced.map(({ name }) => name))),
    unchecked.length > 0 &&
      `These services are too large to search for single points of failure: ${unchecked.join(", ")}.`,
  );
}

/**
 * Lists the assumptions of a stack's scenario that concern its environment. The others are cluster defaults, which a
 * stack does not use.
 */
const listEnvironmentAssumptions = ({ assumptions, environment }: Scenario): Scenario["assumptions"] =>
  environment.modeledOutages.length === 0
    ? []
    : assumptions.filter(({ preset }) => /^(disruption|site|changes|rollout|practice)\./.test(preset));

/**
 * Lists each default once, with the services that use it.
 * @param costs what is bought, if that is not what the stack describes.
 */
export function listDefaultsUsedByStack(
  query: ServiceStackWithDesigns,
  costs: readonly Pick<StackCost, "name" | "items">[] = listStackCosts(query),
): StackResult["assumptions"] {
  const { scenario, stack, clusters } = query;
  const used = new Map<string, ReportedAssumption & { services: string[] }>();
  const add = (item: ReportedAssumption, service: string) => {
    const key = `${item.what} ${item.value}`;
    const known = used.get(key);
    if (!known) used.set(key, { ...item, services: [service] });
    else if (known.services.at(-1) !== service) known.services.push(service);
  };
  for (const [s, cluster] of clusters.entries()) {
    if (!cluster) continue;
    for (const item of listDefaultsUsedByDesign(cluster.scenario, cluster.design)) add(item, stack.members[s]!.name);
  }
  for (const pool of stack.pools ?? []) for (const item of listPoolAssumptions(pool)) add(item, pool.name);
  for (const { service, ...item } of stack.assumptions) add(item, service ?? item.what.split(".")[0]!);
  for (const item of listEnvironmentAssumptions(scenario)) add(item, stack.members.at(-1)!.name);
  for (const { name, items } of costs)
    for (const item of listDefaultPrices(items, scenario.prices.currency)) add(item, name);
  return [...used.values()];
}
