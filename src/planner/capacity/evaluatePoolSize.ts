import { countHostsNeeded } from "../../cluster/stack/pools/homePlacement.js";
import { YEAR } from "../../input/units/timeConstants.js";
import type { PoolSize } from "../../results/poolCapacityResultSchema.js";
import type { ServiceStackSpec } from "../../scenario/resolvedScenarioTypes.js";
import { listPoolMembers } from "../../scenario/stack/resolvePools.js";
import type { ServiceStackWithDesigns } from "../../study/stack/clusterDesignsAndDomains.js";
import { createStackEstimator } from "../../study/stack/estimateStack.js";
import { computePoolHeadroom } from "../../study/stack/pools/poolResult.js";
import { groupAlikeServices } from "../../study/stack/serviceResult.js";
import { getPoolCost } from "../../study/stack/stackCost.js";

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
  return {
    targets: targets.length,
    size: {
      spares: hosts - countHostsNeeded(today.stack.pools![index]!.pool),
      ...computePoolHeadroom(stack, index),
      downtimePerYear: estimate.whole.unavailability * YEAR,
      services: Object.fromEntries(services),
      missed: targets.filter(({ isMet }) => !isMet).map(({ service, objective }) => ({ service, objective })),
      cost: { hosts: perYear, downtime, total: perYear + (downtime ?? 0) },
    },
  };
}
