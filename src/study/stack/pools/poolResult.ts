import { findFailureTolerance } from "../../../cluster/stack/pools/failureSequences.js";
import { countHostsNeeded, getPoolScheduler } from "../../../cluster/stack/pools/homePlacement.js";
import type { HostPool, Resources } from "../../../cluster/stack/pools/hostPool.js";
import { formatCountWithNoun } from "../../../input/format/wordingHelpers.js";
import { YEAR } from "../../../input/units/timeConstants.js";
import { range, sum, sumBy, unique } from "../../../kernel/collections.js";
import { formatPlatformName } from "../../../platforms/productNames.js";
import type { PoolHeadroom, PoolResult } from "../../../results/poolResultSchema.js";
import type { ServiceStackSpec, StackPoolSpec } from "../../../scenario/resolvedScenarioTypes.js";
import { listPoolResidents } from "../../../scenario/stack/resolvePools.js";
import { annualizeItems } from "../../cost/annualCost.js";
import { getPoolCost } from "../stackCost.js";
import { groupHostFailures } from "./hostsDown.js";
import { analyzePool } from "./poolAnalysis.js";
import { listPoolSiteLosses } from "./poolCauses.js";
import { describeHostSize } from "./poolNotes.js";

function computeUtilization({ hosts, capacity, sizes, workloads }: HostPool, resource: keyof Resources): number | null {
  const limit = capacity[resource];
  if (limit === undefined) return null;
  const total = sizes ? sumBy(range(hosts), (host) => sizes[host]?.[resource] ?? limit) : hosts * limit;
  return sumBy(workloads, (workload) => workload.replicas * (workload[resource] ?? 0)) / total;
}

/** Computes how full a pool is, how many host failures it tolerates, and who waits after one more. */
export function computePoolHeadroom(stack: ServiceStackSpec, index: number): PoolHeadroom {
  const { pool } = stack.pools![index]!;
  const members = listPoolResidents(stack, index);
  const { failures, firstToWait } = findFailureTolerance(getPoolScheduler(pool), pool.hosts);
  const isAffected = new Set([...firstToWait].map((workload) => pool.workloads[workload]));
  // Identical workloads share their chances, whichever of them the scheduler happened to leave out.
  const alike = [...pool.workloads.keys()].filter((workload) => isAffected.has(pool.workloads[workload]));
  const byPriority = alike.sort((a, b) => pool.workloads[a]!.priority - pool.workloads[b]!.priority);
  return {
    hosts: pool.hosts,
    utilization: { cores: computeUtilization(pool, "cores"), memory: computeUtilization(pool, "memory") },
    toleratedFailures: failures,
    firstToWait: unique(byPriority.map((workload) => stack.members[members[workload]!]!.name)),
    sitesNotTolerated: listPoolSiteLosses(stack, index)
      .filter(({ leavesWaiting }) => leavesWaiting.includes(true))
      .map(({ domain }) => stack.sites[domain.index]!.name),
  };
}

/** Describes a pool's hosts in one line. */
function describePoolHosts({ pools }: ServiceStackSpec, index: number): string {
  const { pool, scenario } = pools![index]!;
  const platform = scenario.platform ? `, on ${formatPlatformName(scenario.platform.name)}` : "";
  return `${formatCountWithNoun(pool.hosts, "host")}${describeHostSize(pools![index]!)}${platform}`;
}

/** Returns how often the hosts of a pool fail, and how long their services then take to restart. */
export function summarizeHostFailures(spec: StackPoolSpec): Pick<PoolResult, "hostFailuresPerYear" | "meanRestart"> {
  const { pool, failures, hostsDown } = analyzePool(spec);
  const groups = groupHostFailures(failures);
  const rate = sumBy(groups, (group) => group.rate);
  return {
    hostFailuresPerYear: pool.hosts * hostsDown.upShare * rate * YEAR,
    meanRestart: rate > 0 ? sumBy(groups, (group) => group.rate * group.restart.mean) / rate : 0,
  };
}

/** Builds the result of each pool of a stack, by name. */
export function buildPoolResults(stack: ServiceStackSpec): Record<string, PoolResult> {
  const entries = (stack.pools ?? []).map((spec, index): [string, PoolResult] => {
    const { pool, hostsDown } = analyzePool(spec);
    const headroom = computePoolHeadroom(stack, index);
    const { perYear, items } = getPoolCost(spec);
    return [
      spec.name,
      {
        understood: describePoolHosts(stack, index),
        minimumHosts: countHostsNeeded(pool),
        ...headroom,
        sites: pool.sites.map((site) => stack.sites[site]!.name),
        preemption: pool.preemption,
        ...summarizeHostFailures(spec),
        shortPerYear: YEAR * sum(hostsDown.all.slice(headroom.toleratedFailures + 1)),
        cost: { infrastructure: perYear, lines: annualizeItems(items) },
      },
    ];
  });
  return Object.fromEntries(entries);
}
