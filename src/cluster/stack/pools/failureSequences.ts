import { range } from "../../../kernel/collections.js";
import { BoundedCache, getOrCompute } from "../../../kernel/memoize.js";
import { murmurMix32 } from "../../../kernel/random/indexedStreams.js";
import type { CompiledPool } from "./hostPool.js";
import { type PlacementState, type ReplicaScheduler, WAITING } from "./replicaPlacement.js";

/** The number of sequences is limited so that sequences × failures × replicas stays near `work`. */
const SEQUENCE_LIMITS = { min: 8, max: 1000, work: 2e6 } as const;

type Sequences = readonly (readonly number[])[];

const knownSequences = new BoundedCache<Sequences>(32);

/**
 * Lists orders in which `length` different hosts of a pool can fail, all equally likely. The list covers every choice
 * of the first hosts equally often, for as many of them as is affordable; the later ones are drawn by a fixed hash.
 */
export function listFailureSequences({ pool: { hosts }, workloadOf }: CompiledPool, length: number): Sequences {
  const affordable = Math.floor(SEQUENCE_LIMITS.work / (length * workloadOf.length));
  const limit = Math.max(SEQUENCE_LIMITS.min, Math.min(SEQUENCE_LIMITS.max, affordable));
  return getOrCompute(knownSequences, `${hosts} ${length} ${limit}`, () => generateSequences(hosts, length, limit));
}

function generateSequences(hosts: number, length: number, limit: number): Sequences {
  const all = range(hosts);
  let enumerated = 0;
  let orders = 1;
  while (enumerated < length && orders * (hosts - enumerated) <= limit) orders *= hosts - enumerated++;
  const count = enumerated === length ? orders : limit - (limit % orders);
  return range(count).map((index) => {
    const remaining = all.slice();
    let digits = index;
    return range(length).map((step) => {
      const choices = hosts - step;
      const hashed = (murmurMix32(murmurMix32(index + 1) + step) >>> 0) % choices;
      const choice = step < enumerated ? digits % choices : step === 0 ? Math.floor((index * hosts) / count) : hashed;
      digits = Math.floor(digits / choices);
      return remaining.splice(choice, 1)[0]!;
    });
  });
}

/** Returns to the state in which all hosts are up. */
export function resetPlacement(scheduler: ReplicaScheduler, state: PlacementState): void {
  state.failures.fill(0);
  scheduler.moveAllHome(state);
}

/** Fails hosts at the same moment, and restarts their replicas wherever there is room. */
export function failHosts(scheduler: ReplicaScheduler, state: PlacementState, hosts: readonly number[]): void {
  const { hostOf, failures } = state;
  for (const host of hosts) failures[host]!++;
  for (let replica = 0; replica < hostOf.length; replica++)
    if (hostOf[replica] !== WAITING && failures[hostOf[replica]!]! > 0) scheduler.release(state, replica);
  scheduler.placeWaiting(state);
}

/** Counts the replicas of a workload that have no host. */
export function countWaitingReplicas({ firstReplica }: CompiledPool, { hostOf }: PlacementState, workload: number) {
  let waiting = 0;
  for (let replica = firstReplica[workload]!; replica < firstReplica[workload + 1]!; replica++)
    if (hostOf[replica] === WAITING) waiting++;
  return waiting;
}

/** Checks whether so many replicas of a workload have no host that it is down. */
export function isShortOfHosts(compiled: CompiledPool, state: PlacementState, workload: number): boolean {
  const { replicas, need } = compiled.pool.workloads[workload]!;
  return replicas - countWaitingReplicas(compiled, state, workload) < need;
}

/** How many hosts a pool can lose, and what happens when it loses one more. */
export interface FailureTolerance {
  /** The number of hosts that can fail one after another, in each sequence tried, without leaving a service down. */
  readonly failures: number;
  /** The workloads that the next failure can leave down. */
  readonly firstToWait: ReadonlySet<number>;
}

/** Finds how many host failures a pool tolerates, up to `limit`. */
export function findFailureTolerance(scheduler: ReplicaScheduler, limit: number): FailureTolerance {
  const { compiled } = scheduler;
  const state = scheduler.createState();
  const firstToWait = new Set<number>();
  let failures = limit;
  for (const sequence of listFailureSequences(compiled, limit)) {
    resetPlacement(scheduler, state);
    for (let step = 0; step < limit && step <= failures; step++) {
      failHosts(scheduler, state, [sequence[step]!]);
      if (!state.hostOf.includes(WAITING)) continue;
      const down = range(compiled.pool.workloads.length).filter((w) => isShortOfHosts(compiled, state, w));
      if (down.length === 0) continue;
      if (step < failures) firstToWait.clear();
      failures = step;
      for (const workload of down) firstToWait.add(workload);
    }
  }
  return { failures, firstToWait };
}
