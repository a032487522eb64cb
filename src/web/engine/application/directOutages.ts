import {
  isDomainWithin,
  isNodeInDomain,
  listEnclosingDomains,
} from "../../../cluster/failureDomains/failureDomainSpec.js";
import { failHosts, isShortOfHosts, resetPlacement } from "../../../cluster/stack/pools/failureSequences.js";
import { getPoolScheduler, listHomeHosts } from "../../../cluster/stack/pools/homePlacement.js";
import type { PoolFailures, RestartTiming } from "../../../cluster/stack/pools/poolFailures.js";
import { formatNodeName } from "../../../cluster/trace/traceEvent.js";
import { maxBy, range } from "../../../kernel/collections.js";
import { deterministic } from "../../../kernel/distributions/deterministic.js";
import { getOrCompute } from "../../../kernel/memoize.js";
import type { ExternalService } from "../../../scenario/resolvedScenarioTypes.js";
import { listPoolMembers } from "../../../scenario/stack/resolvePools.js";
import type { ScenarioWithDesign } from "../../../study/design/scenarioWithDesign.js";
import type { ServiceStackWithDesigns } from "../../../study/stack/clusterDesignsAndDomains.js";
import { getDomainLossResponses } from "../../../study/stack/faultTree/domainLossResponses.js";
import { probabilityOfWaiting } from "../../../study/stack/faultTree/singleFailureOutages.js";
import { listWorkloadFailures } from "../../../study/stack/pools/poolAnalysis.js";
import { listRestartTimes } from "../../../study/stack/pools/restartTimes.js";
import type { ScheduledFault } from "../../shareLink.js";
import { TARGET_IDS } from "./infrastructure.js";
import { findWeightedMedian } from "./weightedMedian.js";

/** Failures that begin together in a healthy application. */
interface InjectedOutage {
  /** The ids of what has failed, including everything within a failed site. */
  readonly lost: ReadonlySet<string>;
  /** The time until all of it is repaired. */
  readonly seconds: number;
}

/** What an outage does to a service that it hits, apart from its dependencies. */
export interface DirectOutage {
  /** How long the service is down; 0 if it survives the hit. */
  readonly seconds: number;
  /** How long some of its requests fail or are queued, even if it counts as up. */
  readonly impairedSeconds?: number;
  /** For a cluster, the fault that shows this in its own diagram. */
  readonly fault?: ScheduledFault;
}

/** Injects a fault into the cluster of a service. A time is +Infinity if the cluster does not recover. */
export type ClusterDrill = (service: string, fault: ScheduledFault) => DirectOutage;

/** Finds the services that an outage hits, by index. Replicas and active nodes are where they start. */
export function findDirectOutages(
  query: ServiceStackWithDesigns,
  outage: InjectedOutage,
  drill: ClusterDrill,
): Map<number, DirectOutage> {
  const { members, pools = [] } = query.stack;
  const outages = new Map(pools.flatMap((_, pool) => listWorkloadOutages(query, pool, outage)));
  const drilled = new Map<string, DirectOutage>();
  const drillOnce: ClusterDrill = (name, fault) =>
    getOrCompute(drilled, `${name} ${fault.target}`, () => drill(name, fault));
  for (const [member, { name, own }] of members.entries()) {
    const direct = outage.lost.has(TARGET_IDS.service(name))
      ? { seconds: outage.seconds }
      : own?.kind === "external"
        ? findExternalOutage(query, own, outage)
        : own?.kind === "cluster" && findClusterOutage(query, member, outage, drillOnce);
    if (direct) outages.set(member, direct);
  }
  return outages;
}

function findExternalOutage(
  { stack }: ServiceStackWithDesigns,
  { sites = [], siteFailover }: ExternalService,
  { lost, seconds }: InjectedOutage,
): DirectOutage | undefined {
  const areLost = sites.map((site) =>
    listEnclosingDomains(stack.sites, site).some(({ name }) => lost.has(TARGET_IDS.site(name))),
  );
  if (!areLost.includes(true)) return undefined;
  if (!areLost.includes(false)) return { seconds };
  return { seconds: areLost[0] && siteFailover ? Math.min(seconds, siteFailover.mean) : 0 };
}

function findClusterOutage(
  { stack, clusters }: ServiceStackWithDesigns,
  member: number,
  { lost, seconds }: InjectedOutage,
  drill: ClusterDrill,
): DirectOutage | undefined {
  const { name, own } = stack.members[member];
  const cluster = clusters[member]!;
  const { nodes, sites = [] } = cluster.scenario.spec;
  const sharesSites = own?.kind === "cluster" && own.sharesSites;
  const domains = range(sites.length).filter((domain) => sharesSites && lost.has(TARGET_IDS.site(sites[domain].name)));
  if (losesWitnessOrStorage(cluster, domains)) return { seconds };
  const isFirstCopy = stack.members[member - 1]?.name !== name;
  const isLost = (node: number): boolean =>
    isFirstCopy ? lost.has(TARGET_IDS.node(name, node)) : domains.some((domain) => isNodeInDomain(sites[domain], node));
  const target = range(nodes).filter(isLost).map(formatNodeName);
  const fault = { at: "2s", kind: "shutdown", target, for: `${seconds}s` };
  return target.length > 0 ? { ...drill(name, fault), fault } : undefined;
}

const LOSS_TRIALS = 30;

/** Checks whether a cluster waits for the repair because its witness or its storage is in one of these domains. */
function losesWitnessOrStorage(cluster: ScenarioWithDesign, domains: readonly number[]): boolean {
  const { sites = [], storage, quorum } = cluster.scenario.spec;
  const isLost = (inner?: number): boolean => domains.some((domain) => isDomainWithin(sites, inner, domain));
  // A drill fails only nodes, so the fault tree's simulation of the loss has to decide.
  if (!isLost(storage?.domain) && !isLost(quorum?.witness?.domain)) return false;
  const { single, cutSets } = getDomainLossResponses(cluster, domains, LOSS_TRIALS);
  return cutSets.length > 0 || [...single.values()].some((responses) => probabilityOfWaiting(responses) >= 0.5);
}

/** Runs the pool's scheduler to find which services restart on other hosts, and which have to wait for the repair. */
function listWorkloadOutages(
  { stack }: ServiceStackWithDesigns,
  index: number,
  { lost, seconds }: InjectedOutage,
): [number, DirectOutage][] {
  const spec = stack.pools![index];
  const { pool } = spec;
  const hosts = range(pool.hosts).filter((host) => lost.has(TARGET_IDS.host(spec.name, host)));
  if (hosts.length === 0) return [];
  const lostSites = pool.sites
    .flatMap((site) => listEnclosingDomains(stack.sites, site))
    .filter(({ name }) => lost.has(TARGET_IDS.site(name)));
  const untilBack = seconds + Math.max(0, ...lostSites.map(({ fails }) => fails!.restart.mean));
  const scheduler = getPoolScheduler(pool);
  const placement = scheduler.createState();
  resetPlacement(scheduler, placement);
  failHosts(scheduler, placement, hosts);
  const failures = listWorkloadFailures(spec);
  return listPoolMembers(stack, index).flatMap((member, workload): [number, DirectOutage][] => {
    const own = failures[workload];
    if (isShortOfHosts(scheduler.compiled, placement, workload))
      return [[member, { seconds: untilBack + own.resume.mean }]];
    const { replicas, need } = pool.workloads[workload];
    const hits = listHomeHosts(scheduler, workload).filter((host) => hosts.includes(host)).length;
    if (hits <= replicas - need) return hits > 0 ? [[member, { seconds: 0 }]] : [];
    const timing = findMedianRestart(lostSites.length > 0 ? own.siteTimings : listHostLossTimings(own));
    const repair = deterministic({ value: Math.max(1, untilBack - timing.detection.mean) });
    return [[member, { seconds: listRestartTimes([timing], repair)[0].outage.mean }]];
  });
}

/** Returns how a pool responds to the host failure that takes longest to repair. */
export const listHostLossTimings = ({ hostModes, siteTimings }: PoolFailures): readonly RestartTiming[] =>
  hostModes.length > 0 ? maxBy(hostModes, ({ repair }) => repair.mean).timings : siteTimings;

/** Returns the response in the middle, by the time that it takes. */
export function findMedianRestart(timings: readonly RestartTiming[]): RestartTiming {
  const measure = ({ detection, held, start }: RestartTiming): number =>
    detection.mean + (held?.mean ?? Number.MAX_VALUE) + start.mean;
  const fastestFirst = timings.toSorted((a, b) => measure(a) - measure(b));
  return findWeightedMedian(fastestFirst, ({ share }) => share)!;
}
