import { listEnclosingDomains } from "../../../cluster/failureDomains/failureDomainSpec.js";
import { failHosts, isShortOfHosts, resetPlacement } from "../../../cluster/stack/pools/failureSequences.js";
import { getPoolScheduler, listHomeHosts } from "../../../cluster/stack/pools/homePlacement.js";
import type { PoolFailures, RestartTiming } from "../../../cluster/stack/pools/poolFailures.js";
import { formatNodeName } from "../../../cluster/trace/traceEvent.js";
import { maxBy, range } from "../../../kernel/collections.js";
import { deterministic } from "../../../kernel/distributions/deterministic.js";
import { getOrCompute } from "../../../kernel/memoize.js";
import type { ExternalService } from "../../../scenario/resolvedScenarioTypes.js";
import { listPoolMembers } from "../../../scenario/stack/resolvePools.js";
import type { ServiceStackWithDesigns } from "../../../study/stack/clusterDesignsAndDomains.js";
import { listWorkloadFailures } from "../../../study/stack/pools/poolAnalysis.js";
import { listRestartTimes } from "../../../study/stack/pools/restartTimes.js";
import type { ScheduledFault } from "../../shareLink.js";
import { TARGET_IDS } from "./infrastructure.js";

/** Failures that begin together in a healthy application. */
export interface InjectedOutage {
  /** The ids of what has failed, including everything within a failed site. */
  readonly lost: ReadonlySet<string>;
  /** The time until all of it is repaired. */
  readonly seconds: number;
}

/** What an outage does to a service that it hits, apart from its dependencies. */
export interface DirectOutage {
  /** How long the service is down; 0 if it survives the hit. */
  readonly seconds: number;
  /** For a cluster, the fault that shows this in its own diagram. */
  readonly fault?: ScheduledFault;
}

/** Returns how long a service's cluster is down after a fault; +Infinity if it does not recover. */
export type ClusterDrill = (service: string, fault: ScheduledFault) => number;

/** Finds the services that an outage hits, by index. Replicas and active nodes are where they start. */
export function findDirectOutages(
  query: ServiceStackWithDesigns,
  outage: InjectedOutage,
  drill: ClusterDrill,
): Map<number, DirectOutage> {
  const { members, pools = [] } = query.stack;
  const outages = new Map(pools.flatMap((_, pool) => listWorkloadOutages(query, pool, outage)));
  const drilled = new Map<string, number>();
  for (const [member, { name, own }] of members.entries()) {
    const seconds = own?.kind === "external" ? measureExternalOutage(query, own, outage) : undefined;
    const fault = own?.kind === "cluster" && findClusterFault(query, member, outage);
    if (outage.lost.has(TARGET_IDS.service(name))) outages.set(member, { seconds: outage.seconds });
    else if (seconds !== undefined) outages.set(member, { seconds });
    else if (fault)
      outages.set(member, {
        seconds: getOrCompute(drilled, `${name} ${fault.target}`, () => drill(name, fault)),
        fault,
      });
  }
  return outages;
}

function measureExternalOutage(
  { stack }: ServiceStackWithDesigns,
  { sites = [], siteFailover }: ExternalService,
  { lost, seconds }: InjectedOutage,
): number | undefined {
  const areLost = sites.map((site) =>
    listEnclosingDomains(stack.sites, site).some(({ name }) => lost.has(TARGET_IDS.site(name))),
  );
  if (!areLost.includes(true)) return undefined;
  if (!areLost.includes(false)) return seconds;
  return areLost[0] && siteFailover ? Math.min(seconds, siteFailover.mean) : 0;
}

function findClusterFault(
  { stack, clusters }: ServiceStackWithDesigns,
  member: number,
  { lost, seconds }: InjectedOutage,
): ScheduledFault | undefined {
  const { name, own } = stack.members[member];
  const { nodes, sites = [] } = clusters[member]!.scenario.spec;
  const isFirstCopy = stack.members[member - 1]?.name !== name;
  const lostSites = sites.filter(
    (site) => own?.kind === "cluster" && own.sharesSites && lost.has(TARGET_IDS.site(site.name)),
  );
  const target = range(nodes)
    .filter((node) =>
      isFirstCopy
        ? lost.has(TARGET_IDS.node(name, node))
        : lostSites.some(({ first, end }) => first <= node && node < end),
    )
    .map(formatNodeName);
  return target.length > 0 ? { at: "2s", kind: "shutdown", target, for: `${seconds}s` } : undefined;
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
  let share = 0;
  return timings.toSorted((a, b) => measure(a) - measure(b)).find((timing) => (share += timing.share) >= 0.5)!;
}
