import { countHostsNeeded } from "../../cluster/stack/pools/homePlacement.js";
import { countHostsForQuorum, type HostPool } from "../../cluster/stack/pools/hostPool.js";
import type { ServiceStackSpec } from "../../scenario/resolvedScenarioTypes.js";

/** Returns the fewest hosts on which every replica runs, with a quorum, after the loss of some. */
export function countSafeHosts(pool: HostPool, spares = 1): number {
  let hosts = Math.max(countHostsNeeded(pool) + spares, pool.sites.length, pool.minHosts ?? 1);
  while (hosts - spares < countHostsForQuorum({ ...pool, hosts })) hosts++;
  return hosts;
}

/** A cluster on a pool only takes room, so its downtime does not show what a spare host is worth. */
export const holdsClusters = ({ members }: ServiceStackSpec, pool: number): boolean =>
  members.some(({ own }) => own?.kind === "cluster" && own.pool === pool);
