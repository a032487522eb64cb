import { countHostsNeeded } from "../../cluster/stack/pools/homePlacement.js";
import { YEAR } from "../../input/units/timeConstants.js";
import type { PoolSize } from "../../results/poolCapacityResultSchema.js";
import type { ServiceStackSpec } from "../../scenario/resolvedScenarioTypes.js";
import { listPoolMembers } from "../../scenario/stack/resolvePools.js";
import type { ServiceStackWithDesigns } from "../../study/stack/clusterDesignsAndDomains.js";
import { createStackEstimator } from "../../study/stack/estimateStack.js";
import { listWorkloadClasses } from "../../study/stack/pools/capacityShortage.js";
import { estimatePatchingLoss, type HostPatching } from "../../study/stack/pools/hostMaintenance.js";
import { analyzePool } from "../../study/stack/pools/poolAnalysis.js";
import { computePoolHeadroom } from "../../study/stack/pools/poolResult.js";
import { groupAlikeServices } from "../../study/stack/serviceResult.js";
import { getPoolCost } from "../../study/stack/stackCost.js";
import type { MeasuredTarget } from "../../study/stack/stackEstimate.js";

/** Returns a stack in which one pool has another number of hosts. */
export function withPoolHosts(stack: ServiceStackSpec, index: number, hosts: number): ServiceStackSpec {
  const spec = stack.pools![index]!;
  if (spec.pool.hosts === hosts) return stack;
  return { ...stack, pools: stack.pools!.with(index, { ...spec, pool: { ...spec.pool, hosts } }) };
}

/** Evaluates a stack with a given number of hosts in one pool, and counts the targets that it checked. */
export function evaluatePoolSize(
  today: ServiceStackWithDesigns,
  index: number,
  hosts: number,
  patching: HostPatching,
): { readonly size: PoolSize; readonly targets: number } {
  const stack = withPoolHosts(today.stack, index, hosts);
  const estimate = createStackEstimator()({ ...today, stack });
  const alike = groupAlikeServices(today);
  const targets = estimate.listTargets();
  const downtime = estimate.priceLosses().outage?.mean ?? null;
  const { perYear } = getPoolCost(stack.pools![index]!);
  const services = listPoolMembers(stack, index).map((member) => [
    stack.members[member]!.name,
    { downtimePerYear: estimate.getService(alike[member]![0]).unavailability * YEAR },
  ]);
  const maintenance = estimateMaintenance({ ...today, stack }, index, patching);
  const isMissed = ({ isMet, objective, service, result, required }: MeasuredTarget): boolean =>
    !isMet || (objective === "availability" && result - (maintenance.shares.get(service) ?? 0) < required);
  return {
    targets: targets.length,
    size: {
      spares: hosts - countHostsNeeded(today.stack.pools![index]!.pool),
      ...computePoolHeadroom(stack, index),
      downtimePerYear: estimate.whole.unavailability * YEAR,
      services: Object.fromEntries(services),
      maintenanceDowntimePerYear: maintenance.worst * YEAR,
      missed: targets.filter(isMissed).map(({ service, objective }) => ({ service, objective })),
      cost: { hosts: perYear, downtime, total: perYear + (downtime ?? 0) + maintenance.costPerYear },
    },
  };
}

/** Estimates the share of time that patching a pool's hosts stops each of its services, and any of them (null). */
function estimateMaintenance({ scenario, stack }: ServiceStackWithDesigns, index: number, patching: HostPatching) {
  const { pool, failures, shortages } = analyzePool(stack.pools![index]!);
  const members = listPoolMembers(stack, index);
  const shares = new Map<string | null, number>();
  let worst = 0;
  let any = 0;
  let costPerSecond = 0;
  for (const [c, { copies }] of listWorkloadClasses(pool).entries()) {
    const estimate = (key: "down" | "anyDown") =>
      estimatePatchingLoss(pool.hosts, failures, patching, (down) => shortages[down]?.[c]?.[key] ?? 0);
    const services = copies.filter((w) => w < members.length).map((w) => stack.members[members[w]!]!);
    if (services.length === 0) continue;
    const share = estimate("down");
    [worst, any] = [Math.max(worst, share), Math.max(any, estimate("anyDown"))];
    for (const { name, downtimeCost } of services) {
      shares.set(name, share);
      costPerSecond += share * (downtimeCost?.perSecond ?? 0);
    }
  }
  const costPerYear = YEAR * (costPerSecond + any * (scenario.downtimeCost?.perSecond ?? 0));
  return { shares: shares.set(null, any), worst, costPerYear };
}
