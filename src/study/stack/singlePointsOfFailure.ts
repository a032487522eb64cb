import { isDomainWithin } from "../../cluster/failureDomains/failureDomainSpec.js";
import { listFailingHostDomains } from "../../cluster/stack/externalService.js";
import { advice, flag, say, toTypedText } from "../../input/format/messages/message.js";
import { memoize } from "../../kernel/memoize.js";
import { listNamedCutSets } from "../../metrics/markovSensitivityAnalysis.js";
import type { PoolHeadroom } from "../../results/poolResultSchema.js";
import type { MarkovSensitivityAnalysis, RunResult } from "../../results/runResult.js";
import type { SinglePointOfFailure } from "../../results/serviceStackResult.js";
import type { ExternalService, PooledService, Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { listPoolMembers } from "../../scenario/stack/resolvePools.js";
import { generateMarkovChain, nullIfTooManyStates } from "../../solvers/markov/stateSpace/generateChain.js";
import type { ScenarioWithDesign } from "../design/scenarioWithDesign.js";
import { isOutOfTime, type WallClockLimit } from "../method/solverRunOptions.js";
import type { StackReliabilityDiagram } from "./bddAvailabilityEvaluator.js";
import {
  getExternalHosting,
  getStackFailureDomains,
  type ServiceStackWithDesigns,
  withFailuresDisabledInDomains,
} from "./clusterDesignsAndDomains.js";
import { isHeldOnLostHost, listPoolSiteLosses } from "./pools/poolCauses.js";

/**
 * The node faults and the stack's sites that each take a service down alone; null if the service is too large to
 * analyze.
 */
type SingleFaults = { readonly faults: readonly string[]; readonly sites: readonly string[] } | null;

/** This many distinct clusters are searched even after the time limit is reached. */
const ALWAYS_SEARCHED = 10;

/** Whether the provider of a managed service runs it on several instances and in several zones. */
const isRedundant = ({ managed }: ExternalService): boolean =>
  managed !== undefined && managed.scope !== "zonal" && managed.instances !== 1;

/**
 * Finds the single points of failure of the user-facing services: external services without redundancy, single
 * faults of clusters without an alternative, and sites that take down external services or several mutually redundant
 * services at once. An entry with `count` is listed once. `unchecked` lists the clusters too large to analyze.
 * @param pools by name. A service on a pool depends on a single host if there may be no room to restart it,
 * or if it is not restarted as soon as the loss is detected.
 */
export function findSinglePointsOfFailure(
  query: ServiceStackWithDesigns,
  diagram: StackReliabilityDiagram,
  pools: Readonly<Record<string, PoolHeadroom>> = {},
  limit: WallClockLimit = {},
): { readonly points: SinglePointOfFailure[]; readonly unchecked: string[]; readonly warnings: RunResult["warnings"] } {
  const { members } = query.stack;
  let searched = 0;
  let skipped = 0;
  const search = (cluster: ScenarioWithDesign, sharesSites: boolean): SingleFaults => {
    if (searched++ < ALWAYS_SEARCHED || !isOutOfTime(limit)) return findSingleFaults(cluster, sharesSites);
    skipped++;
    return { faults: [], sites: [] };
  };
  const inSharedSites = memoize((cluster: ScenarioWithDesign) => search(cluster, true), new Map());
  const standalone = memoize((cluster: ScenarioWithDesign) => search(cluster, false), new Map());
  const listSitesKeepingDown = memoize(({ pool, workload }: PooledService) => {
    const { workloads } = query.stack.pools![pool]!.pool;
    return listPoolSiteLosses(query.stack, pool)
      .filter(({ keepsDown }) => keepsDown.some((waits, w) => waits && workloads[w] === workload))
      .map(({ domain }) => query.stack.sites[domain.index]!.name);
  });
  const unchecked = new Set<string>();
  const getSingleFaults = (service: number): SingleFaults => {
    const { name, own } = members[service]!;
    const cluster = query.clusters[service];
    if (own?.kind === "pooled") {
      const { toleratedFailures, firstToWait = [] } = pools[query.stack.pools![own.pool]!.name] ?? {};
      const lacksRoom = toleratedFailures === 0 && firstToWait.includes(name);
      const faults = lacksRoom || isHeldOnLostHost(query.stack, own) ? ["host"] : [];
      return { faults, sites: listSitesKeepingDown(own) };
    }
    if (!cluster) return { faults: [], sites: listSitesHostingAll(query, service) };
    const found = (own?.kind === "cluster" && own.sharesSites ? inSharedSites : standalone)(cluster);
    if (!found) unchecked.add(name);
    return found;
  };
  const takesStackDown = (services: readonly number[]) => diagram.holdsIfDown(diagram.whole.down, services);
  const points: SinglePointOfFailure[] = [];
  const critical = new Set<string>();
  for (const [service, { name, own }] of members.entries()) {
    if (members[service - 1]?.name === name || !takesStackDown([service])) continue;
    critical.add(name);
    const faults = query.clusters[service]
      ? Object.values(getSingleFaults(service) ?? {}).flat()
      : [...getSingleFaults(service)!.faults];
    if (faults.length > 0 || (own?.kind === "external" && own.unavailability > 0 && !isRedundant(own)))
      points.push({ service: name, faults });
  }
  for (const [site, inside] of getStackFailureDomains(query)) {
    const residents = inside.flatMap(({ service }) => {
      const { own } = members[service]!;
      return own?.kind === "pooled" ? listPoolMembers(query.stack, own.pool) : [service];
    });
    if (!takesStackDown(residents)) continue;
    const taken = residents.filter((service) => getSingleFaults(service)?.sites.includes(site));
    const names = [...new Set(taken.map((service) => members[service]!.name))];
    // A cluster without an alternative already lists the site among its faults.
    const isListed = taken.every((service) => query.clusters[service]) && names.some((name) => critical.has(name));
    if (!isListed && takesStackDown(taken)) points.push({ site, services: names });
  }
  const text = say`the time limit was reached before ${skipped} of ${searched} different clusters were searched for single points of failure${advice`. Raise ${flag("--max-time")}`}`;
  return {
    points,
    unchecked: [...unchecked],
    warnings: skipped > 0 ? [{ code: "time-limit", ...toTypedText(text) }] : [],
  };
}

/** Lists the sites whose failure takes an external service down: those that contain all of its hosts. */
function listSitesHostingAll({ stack }: ServiceStackWithDesigns, service: number): string[] {
  const hosting = getExternalHosting(stack, service);
  return (hosting ? listFailingHostDomains(hosting) : [])
    .filter((domain) => hosting!.hosts.every((host) => isDomainWithin(stack.sites, host, domain)))
    .map((domain) => stack.sites[domain]!.name);
}

function findSingleFaults(cluster: ScenarioWithDesign, sharesSites: boolean): SingleFaults {
  const shared = (sharesSites && cluster.scenario.spec.sites) || [];
  const sites = shared.flatMap(({ name, fails }, domain) => (fails ? [{ name, domain }] : []));
  /** Lists the faults that take the cluster down if only the `failing` site can fail, or none. */
  const faultsWith = (failing?: number) => {
    const others = sites.map(({ domain }) => domain).filter((domain) => domain !== failing);
    return findLastingFaults(others.length > 0 ? withFailuresDisabledInDomains(cluster, others) : cluster);
  };
  const faults = faultsWith();
  if (!faults) return null;
  const taking = sites.filter(({ domain }) => (faultsWith(domain)?.length ?? 0) > faults.length);
  return { faults, sites: taking.map(({ name }) => name) };
}

/**
 * Lists the faults from which a node recovers by itself in place. A process that restarts is not a single point of
 * failure.
 */
function listRestartedModes({ spec }: Scenario): string[] {
  const modes = spec.classes.flatMap((kind) => kind.modes);
  return modes.filter(({ recovery, needsCrew }) => recovery === "in-place" && !needsCrew).map(({ name }) => name);
}

/** The maximum number of states reachable by one fault. */
const MAX_STATES = 20_000;

/**
 * Finds the single faults that take a cluster down until a repair or an operator's action; null if it is too large to
 * analyze.
 */
function findLastingFaults({ scenario, design: { model } }: ScenarioWithDesign): string[] | null {
  const isLasting = ({ faults, outage }: MarkovSensitivityAnalysis["cutSets"][number]) =>
    faults.length === 1 && outage === "lasting";
  // The model merges the other storage groups into one fault. The first group shows whether one fault is enough.
  const ignored = [...listRestartedModes(scenario), "storage group"];
  return nullIfTooManyStates(() => {
    const sets = listNamedCutSets(model, generateMarkovChain(model, { maxStates: MAX_STATES, oneFault: true }));
    return sets.filter(isLasting).flatMap(({ faults }) => faults.filter((fault) => !ignored.includes(fault)));
  });
}
