import { listArchitectureNames } from "../../architectures/registry.js";
import type { FailureDomainList } from "../../cluster/failureDomains/failureDomainSpec.js";
import { countHostsNeeded } from "../../cluster/stack/pools/homePlacement.js";
import type { HostPool, PoolWorkload } from "../../cluster/stack/pools/hostPool.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { range } from "../../kernel/collections.js";
import { getOrCompute } from "../../kernel/memoize.js";
import type { ClusterService, PooledService, ServiceStackSpec, StackPoolSpec } from "../resolvedScenarioTypes.js";
import type { RawScenario } from "../schema.js";
import { NAMED_PRIORITIES, POOL_HOST_KEYS, type RawPool } from "./poolSchema.js";
import type { RawServiceStack, RawStackService } from "./stackSchema.js";
import { extractServiceScenario } from "./stackSpec.js";

/** Returns the number of hosts that a pool's workloads need while no host is down: the N of N+1. */
export const countMinimumHosts = ({ pools = [] }: ServiceStackSpec, pool: string): number =>
  countHostsNeeded(pools.find(({ name }) => name === pool)!.pool);

/** Returns the scenario of a cluster whose nodes fail, recover and are priced like a pool's hosts. */
export function extractHostScenario(raw: RawScenario, name: string, pool: RawPool): RawScenario {
  const given = POOL_HOST_KEYS.filter((key) => pool[key] !== undefined).map((key) => [key, pool[key]]);
  const [architecture] = listArchitectureNames(({ placesPods }) => placesPods);
  return extractServiceScenario(raw, name, { architecture, ...Object.fromEntries(given) });
}

const toWorkload = ({ cores, memory, priority = 0, replicas = 1, need = 1 }: RawStackService): PoolWorkload => ({
  ...{ cores, memory, replicas, need },
  priority: typeof priority === "number" ? priority : NAMED_PRIORITIES[priority],
});

/** Returns a pool with one workload for each copy of each service on it. Without `hosts`, it is sized to N+1. */
export function buildHostPool(
  stack: RawServiceStack,
  name: string,
  sites: readonly number[],
  hosts: number | undefined,
): HostPool {
  const { cores, memory, overcommit = 1, preemption = false } = stack.pools![name]!;
  const distinct = new Map<string, PoolWorkload>();
  const workloads = Object.values(stack.services).flatMap((service) => {
    if (service.pool !== name) return [];
    const workload = toWorkload(service);
    const shared = getOrCompute(distinct, JSON.stringify(workload), () => workload);
    return range(service.count ?? 1).map(() => shared);
  });
  const pool = {
    hosts: hosts ?? 0,
    capacity: { cores: cores && cores * overcommit, memory },
    sites,
    preemption,
    workloads,
  };
  if (hosts !== undefined || workloads.length === 0) return pool;
  return { ...pool, hosts: Math.max(countHostsNeeded(pool) + 1, sites.length) };
}

const UNMODELED_DEFAULT_KEYS = ["commonCause", "operator", "disruptions"] as const;

/** The pools of a stack, and the services on them by name. */
interface ResolvedPools {
  readonly pools: readonly StackPoolSpec[];
  readonly services: ReadonlyMap<string, PooledService>;
}

/**
 * Creates the resolver for the pools of a stack and of its variations. Equal pools share one `HostPool`, by which
 * their placement and analysis are cached.
 */
export function createPoolResolver(
  raw: RawScenario,
  build: (part: RawScenario) => Pick<ClusterService, "scenario">,
): (stack: RawServiceStack, sites: FailureDomainList) => ResolvedPools {
  const known = new Map<string, HostPool>();
  const ignoredKeys = UNMODELED_DEFAULT_KEYS.filter((key) => raw[key] !== undefined);
  return (stack, sites) => {
    const services = new Map<string, PooledService>();
    const pools = Object.entries(stack.pools ?? {}).map(([name, given], index): StackPoolSpec => {
      const entries = Object.entries(stack.services).filter(([, { pool }]) => pool === name);
      const placed = (given.in ?? []).map((site) => sites.findIndex((other) => other.name === site));
      const { hosts, cores, memory, overcommit, preemption } = given;
      const sizes = entries.map(([, service]) => [toWorkload(service), service.count]);
      const key = JSON.stringify([hosts, cores, memory, overcommit, preemption, placed, sizes]);
      const pool = getOrCompute(known, key, () => buildHostPool(stack, name, placed, hosts));
      const identical = new Map<PoolWorkload, PooledService>();
      let first = 0;
      for (const [service, { count = 1 }] of entries) {
        const workload = pool.workloads[first]!;
        services.set(
          service,
          getOrCompute(identical, workload, () => ({ kind: "pooled", pool: index, workload })),
        );
        first += count;
      }
      return {
        name,
        pool,
        isSized: hosts !== undefined,
        ignoredKeys,
        scenario: build(extractHostScenario(raw, name, given)).scenario,
        ...(given.price && { pricePerHost: given.price.perSecond * YEAR }),
      };
    });
    return { pools, services };
  };
}

/** Lists the indices of the services on a pool, in the order of its workloads. */
export const listPoolMembers = ({ members }: ServiceStackSpec, pool: number): number[] =>
  range(members.length).filter((member) => {
    const { own } = members[member]!;
    return own?.kind === "pooled" && own.pool === pool;
  });
