import { range } from "../../../kernel/collections.js";
import { getOrCompute } from "../../../kernel/memoize.js";
import { majoritySize } from "../../quorum/majority.js";

/** An amount of computing resources. */
export interface Resources {
  readonly cores?: number | undefined;
  /** In bytes. */
  readonly memory?: number | undefined;
}

/** A service that runs on a pool, as one or more replicas of the given size. */
export interface PoolWorkload extends Resources {
  /** Workloads with a higher priority get free capacity first. */
  readonly priority: number;
  readonly replicas: number;
  /** How many replicas run on the fullest host. If absent, no two of them ever share a host. */
  readonly perHost?: number | undefined;
  /** The names of its anti-affinity groups. No two replicas of a group ever share a host, whichever workloads they belong to. */
  readonly antiAffinity?: readonly string[] | undefined;
  /** The number of replicas that must run for the service to be up. */
  readonly need: number;
  /** What its replicas cannot leave, as with a local or a zonal disk. They wait for it to come back. */
  readonly pinnedTo?: "host" | "site" | undefined;
  /** Identifies its own restart settings. Absent if it restarts as the pool says. */
  readonly recovery?: string | undefined;
  /** Identifies the deploys that stop it. Absent if it keeps serving during a deploy. */
  readonly deploys?: string | undefined;
  /** True if users do not depend on it. It is placed last, so that it does not move the others. */
  readonly isPlacedLast?: boolean | undefined;
}

/** Hosts and the workloads that share them. */
export interface HostPool {
  readonly hosts: number;
  /** The fewest hosts that a sizing may choose, for needs that are not modeled. */
  readonly minHosts?: number | undefined;
  /** What one host offers to workloads. A resource that is absent is not limited. */
  readonly capacity: Resources;
  /** If the hosts differ: what the first ones offer instead, from the smallest up. */
  readonly sizes?: readonly Resources[] | undefined;
  /** The indices of the stack's failure domains that hold the hosts, in turn: host h is in `sites[h % sites.length]`. */
  readonly sites: readonly number[];
  /** True if a replica that finds no room evicts replicas of lower priority. */
  readonly preemption: boolean;
  /** One entry per service, followed by the room that clusters reserve. Identical workloads share one object. */
  readonly workloads: readonly PoolWorkload[];
  /** Set if the hosts vote, so that nothing runs without a majority. `votes` counts those outside the hosts too. */
  readonly quorum?: { readonly votes?: number | undefined } | undefined;
}

/** Whether a witness votes beside a pool's hosts. */
export const hasOutsideVote = ({ hosts, quorum }: HostPool): boolean => (quorum?.votes ?? 0) > hosts;

/** Returns the number of hosts that must be up for any of them to run workloads. */
export function countHostsForQuorum({ hosts, quorum }: Pick<HostPool, "hosts" | "quorum">): number {
  if (!quorum) return 1;
  const votes = Math.max(hosts, quorum.votes ?? 0);
  return Math.max(1, majoritySize(votes) - (votes - hosts));
}

/** A pool with its replicas numbered and its sizes in whole units (millicores and mebibytes), for placement. */
export interface CompiledPool {
  readonly pool: HostPool;
  readonly hostCores: number;
  readonly hostMemory: number;
  /** Return the capacity of one host, which differs from those above only if the hosts are unequal. */
  getCores(host: number): number;
  getMemory(host: number): number;
  /** Workload w has the replicas from `firstReplica[w]` up to but excluding `firstReplica[w + 1]`. */
  readonly firstReplica: Int32Array;
  /** For each workload, the replicas of each of its anti-affinity groups. */
  readonly keptApart: readonly (readonly (readonly number[])[])[];
  /** The following arrays are indexed by replica. */
  readonly workloadOf: Int32Array;
  readonly cores: Int32Array;
  readonly memory: Int32Array;
  readonly priority: Float64Array;
  /** The replicas in the order in which they get free capacity: by priority, the required ones first, then by size. */
  readonly restartOrder: Int32Array;
  /** The replicas from the largest to the smallest. */
  readonly sizeOrder: Int32Array;
}

const MILLICORES_PER_CORE = 1000;
const MEBIBYTES_PER_BYTE = 1 / (1024 * 1024);
/** The capacity of a resource that is not limited. Each replica uses one unit, so that replicas still spread evenly. */
const UNLIMITED = 1 << 30;
/** Hosts are rounded up and replicas down, beyond this rounding error, so that whatever fits exactly still fits. */
const ROUNDING_ERROR = 1e-6;

const toHostUnits = (limit: number | undefined, scale: number): number =>
  limit === undefined ? UNLIMITED : Math.max(1, Math.ceil(limit * scale - ROUNDING_ERROR));

export function compilePool(pool: HostPool): CompiledPool {
  const { capacity, workloads } = pool;
  const workloadOf = Int32Array.from(workloads.flatMap(({ replicas }, w) => range(replicas).fill(w)));
  const firstReplica = new Int32Array(workloads.length + 1);
  for (const [w, { replicas }] of workloads.entries()) firstReplica[w + 1] = firstReplica[w]! + replicas;
  const toUnits = (resource: keyof Resources, scale: number): [number, Int32Array] => {
    const limit = capacity[resource];
    if (limit === undefined) return [UNLIMITED, workloadOf.map(() => 1)];
    const sizes = workloadOf.map((w) => Math.floor((workloads[w]![resource] ?? 0) * scale + ROUNDING_ERROR));
    return [toHostUnits(limit, scale), sizes];
  };
  const [hostCores, cores] = toUnits("cores", MILLICORES_PER_CORE);
  const [hostMemory, memory] = toUnits("memory", MEBIBYTES_PER_BYTE);
  const byHost = (resource: keyof Resources, scale: number, usual: number) => {
    const own = Int32Array.from(pool.sizes ?? [], (size) => toHostUnits(size[resource], scale));
    return (host: number): number => (host < own.length ? own[host]! : usual);
  };
  const getCores = byHost("cores", MILLICORES_PER_CORE, hostCores);
  const getMemory = byHost("memory", MEBIBYTES_PER_BYTE, hostMemory);
  const priority = Float64Array.from(workloadOf, (w) => workloads[w]!.priority);
  const share = Float64Array.from(cores, (used, replica) => used / hostCores + memory[replica]! / hostMemory);
  const isExtra = workloadOf.map((w, replica) => (replica - firstReplica[w]! < workloads[w]!.need ? 0 : 1));
  const bySize = (a: number, b: number) => share[b]! - share[a]! || priority[b]! - priority[a]! || a - b;
  const byUrgency = (a: number, b: number) => priority[b]! - priority[a]! || isExtra[a]! - isExtra[b]! || bySize(a, b);
  const replicas = Int32Array.from(workloadOf.keys());
  const members = new Map<string, number[]>();
  const keptApart = workloads.map(({ antiAffinity = [] }) =>
    antiAffinity.map((name) => getOrCompute(members, name, () => [])),
  );
  for (const replica of replicas) for (const group of keptApart[workloadOf[replica]!]!) group.push(replica);
  return {
    keptApart,
    ...{ pool, hostCores, hostMemory, getCores, getMemory, firstReplica, workloadOf, cores, memory, priority },
    restartOrder: replicas.toSorted(byUrgency),
    sizeOrder: replicas.toSorted(bySize),
  };
}
