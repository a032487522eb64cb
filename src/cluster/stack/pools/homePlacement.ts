import { groupBy, range, sum } from "../../../kernel/collections.js";
import { bisectFirstTrueInteger } from "../../../kernel/math/bisection.js";
import { BoundedCache, getOrCompute, memoize } from "../../../kernel/memoize.js";
import { findFailureTolerance } from "./failureSequences.js";
import { type CompiledPool, compilePool, type HostPool, type PoolWorkload } from "./hostPool.js";
import { packFullestHostsFirst } from "./minimumSlackPacking.js";
import { ReplicaScheduler, WAITING } from "./replicaPlacement.js";
import { packGroups } from "./vectorPacking.js";

/** The fewest hosts on which a pool's replicas were found to fit, and the host of each replica then. */
interface TightestPacking {
  readonly hosts: number;
  readonly home: Int32Array;
}

const packings = new BoundedCache<TightestPacking>(32);

/** Returns the tightest packing, which does not depend on the pool's own number of hosts. */
const getTightestPacking: (pool: HostPool) => TightestPacking = memoize(
  (pool) =>
    getOrCompute(packings, JSON.stringify([pool.capacity, pool.sizes, pool.sites.length, pool.workloads]), () =>
      packTightly(compilePool(pool)),
    ),
  new WeakMap(),
);

/** Returns the number of hosts that the workloads need while none is down. Each replica must fit on an empty host. */
export const countHostsNeeded = (pool: HostPool): number => getTightestPacking(pool).hosts;

/** Counts the replicas in the largest anti-affinity group; 0 if there is none. */
export const countMostApart = ({ keptApart }: CompiledPool): number =>
  keptApart.flat().reduce((most, { length }) => Math.max(most, length), 0);

/** Tries several bin-packing heuristics. Their result is optimal whenever it equals the lower bound. */
function packTightly(compiled: CompiledPool): TightestPacking {
  const { cores, memory, getCores, getMemory, pool } = compiled;
  const mostApart = countMostApart(compiled);
  const countToHold = (total: number, getRoom: (host: number) => number): number => {
    let hosts = 0;
    for (let left = total; left > 0; hosts++) left -= getRoom(hosts);
    return hosts;
  };
  const lowerBound = Math.max(
    countToHold(sum(cores), getCores),
    countToHold(sum(memory), getMemory),
    mostApart,
    ...pool.workloads.map(({ replicas, perHost = 1 }) => Math.ceil(replicas / perHost)),
  );
  const pack = memoize(
    (hosts: number) =>
      packDecreasing(compiled, hosts, "emptiest") ??
      packDecreasing(compiled, hosts, "first") ??
      packSingles(compiled, hosts),
  );
  let failed = lowerBound - 1;
  let hosts = lowerBound;
  for (let step = 1; !pack(hosts); step *= 2) [failed, hosts] = [hosts, hosts + step];
  hosts = bisectFirstTrueInteger(failed, hosts, (count) => pack(count) !== undefined);
  const mayBeTighter = hosts > lowerBound && !pool.sizes && mostApart === 0;
  const tighter = mayBeTighter ? packFullestHostsFirst(compiled, hosts - 1) : undefined;
  return tighter ? { hosts: Math.max(...tighter) + 1, home: tighter } : { hosts, home: pack(hosts)! };
}

/** Packs as the sizing of an inventory does, if each workload has one replica. */
function packSingles(compiled: CompiledPool, hosts: number): Int32Array | undefined {
  const { cores, memory, getCores, getMemory, sizeOrder, pool } = compiled;
  if (sizeOrder.length > pool.workloads.length) return undefined;
  const getGroups = (replica: number) => pool.workloads[replica]!.antiAffinity;
  const alike = [...groupBy(sizeOrder, (one) => `${cores[one]} ${memory[one]} ${getGroups(one)}`).values()];
  const groups = alike.map((replicas) => ({
    size: [cores[replicas[0]]!, memory[replicas[0]]!],
    count: replicas.length,
    antiAffinity: getGroups(replicas[0]),
  }));
  const placements = packGroups(
    groups,
    range(hosts).map((host) => [getCores(host), getMemory(host)]),
  );
  const home = new Int32Array(sizeOrder.length);
  for (const [group, host, count] of placements ?? [])
    for (const replica of alike[group]!.splice(-count)) home[replica] = host;
  return placements && home;
}

/** Exceeds the load of any host, so that spreading a workload over sites comes before the choice of a host. */
const SITE_WEIGHT = 4;

/**
 * Places the replicas from the largest to the smallest, each on the emptiest or the first host with room (worst-fit or
 * first-fit decreasing), in the site with the fewest replicas of its workload. The first `perHost` replicas of a
 * workload stay together. Returns undefined if one does not fit.
 */
function packDecreasing(
  compiled: CompiledPool,
  hosts: number,
  prefer: "emptiest" | "first",
  order = compiled.sizeOrder,
): Int32Array | undefined {
  const { cores, memory, getCores, getMemory, workloadOf, firstReplica, keptApart, pool } = compiled;
  const home = new Int32Array(order.length).fill(WAITING);
  const usedCores = new Int32Array(hosts);
  const usedMemory = new Int32Array(hosts);
  // A workload's replicas are adjacent in the order, so it is enough to remember the last workload on each host.
  const lastWorkload = new Int32Array(hosts).fill(-1);
  const siblings = new Int32Array(hosts);
  const inSite = new Int32Array(Math.max(1, pool.sites.length));
  for (const [i, replica] of order.entries()) {
    const workload = workloadOf[replica]!;
    const { perHost = 1 } = pool.workloads[workload]!;
    if (i > 0 && workloadOf[order[i - 1]!] !== workload) inSite.fill(0);
    const together = replica - firstReplica[workload]! < perHost ? home[firstReplica[workload]!]! : WAITING;
    const barred = new Set(keptApart[workload]!.flatMap((group) => group.map((member) => home[member])));
    let best = -1;
    let bestCost = Number.POSITIVE_INFINITY;
    for (let host = 0; host < hosts; host++) {
      const here = lastWorkload[host] === workload ? siblings[host]! : 0;
      if (here >= perHost || usedCores[host]! + cores[replica]! > getCores(host)) continue;
      if (usedMemory[host]! + memory[replica]! > getMemory(host) || barred.has(host)) continue;
      const load = prefer === "first" ? 0 : usedCores[host]! / getCores(host) + usedMemory[host]! / getMemory(host);
      const cost = host === together ? -1 : SITE_WEIGHT * (inSite[host % inSite.length]! + here) + load;
      if (cost >= bestCost) continue;
      best = host;
      bestCost = cost;
    }
    if (best < 0) return undefined;
    home[replica] = best;
    siblings[best] = lastWorkload[best] === workload ? siblings[best]! + 1 : 1;
    lastWorkload[best] = workload;
    usedCores[best]! += cores[replica]!;
    usedMemory[best]! += memory[replica]!;
    inSite[best % inSite.length]!++;
  }
  return home;
}

/** The number of host failures up to which an even spread must be as safe as keeping the spare hosts empty. */
const CHECKED_FAILURES = 3;

/**
 * Workloads that the loss of one host takes down are placed first. How many hosts they occupy decides the downtime of a
 * stack, which then does not change with the size of a workload that has a spare replica.
 */
const getPlacementTurn = ({ isPlacedLast, replicas, need, perHost = 1 }: PoolWorkload): number =>
  isPlacedLast ? 2 : Number(replicas - need >= perHost);

/**
 * Returns the scheduler of a pool that has enough hosts. Replicas are spread evenly over all hosts, unless the gaps
 * would then be too small to use: in that case the spare hosts stay empty, like dedicated failover hosts.
 */
export const getPoolScheduler: (pool: HostPool) => ReplicaScheduler = memoize((pool) => {
  const compiled = compilePool(pool);
  const tightest = getTightestPacking(pool);
  const spares = Math.min(CHECKED_FAILURES, pool.hosts - tightest.hosts);
  const getTurn = (replica: number) => getPlacementTurn(pool.workloads[compiled.workloadOf[replica]!]!);
  const { sizeOrder } = compiled;
  const inTurns = sizeOrder.toSorted((a, b) => getTurn(a) - getTurn(b));
  for (const order of inTurns.every((replica, i) => replica === sizeOrder[i]) ? [sizeOrder] : [inTurns, sizeOrder]) {
    const even = packDecreasing(compiled, pool.hosts, "emptiest", order);
    const scheduler = even && new ReplicaScheduler(compiled, even);
    if (scheduler && (spares === 0 || findFailureTolerance(scheduler, spares).failures === spares)) return scheduler;
  }
  return new ReplicaScheduler(compiled, tightest.home);
}, new WeakMap());

/** Lists the home hosts of a workload's replicas. */
export function listHomeHosts({ compiled, home }: ReplicaScheduler, workload: number): number[] {
  const { replicas } = compiled.pool.workloads[workload]!;
  return range(replicas, compiled.firstReplica[workload]).map((replica) => home[replica]!);
}

/** Counts the replicas of a workload on each of its home hosts. */
export const countReplicasByHost = (
  scheduler: ReplicaScheduler,
  workload: number,
): [host: number, replicas: number][] =>
  [...groupBy(listHomeHosts(scheduler, workload), (host) => host)].map(([host, { length }]) => [host, length]);

/** Lists the hosts whose loss alone leaves a workload with too few replicas. */
export function listVitalHosts(scheduler: ReplicaScheduler, workload: number): number[] {
  const { replicas, need } = scheduler.compiled.pool.workloads[workload]!;
  return countReplicasByHost(scheduler, workload).flatMap(([host, count]) => (count > replicas - need ? [host] : []));
}
