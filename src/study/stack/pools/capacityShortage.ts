import {
  countWaitingReplicas,
  failHosts,
  isShortOfHosts,
  listFailureSequences,
  resetPlacement,
} from "../../../cluster/stack/pools/failureSequences.js";
import { getPoolScheduler } from "../../../cluster/stack/pools/homePlacement.js";
import type { HostPool, PoolWorkload } from "../../../cluster/stack/pools/hostPool.js";
import { type PlacementState, WAITING } from "../../../cluster/stack/pools/replicaPlacement.js";
import { groupBy, range, sum, sumBy } from "../../../kernel/collections.js";
import { memoize } from "../../../kernel/memoize.js";

/** The workloads of a pool that are identical, and therefore share their chances. */
export interface WorkloadClass {
  readonly workload: PoolWorkload;
  /** Their indices in the pool. */
  readonly copies: readonly number[];
}

export const listWorkloadClasses: (pool: HostPool) => readonly WorkloadClass[] = memoize(
  ({ workloads }): readonly WorkloadClass[] =>
    [...groupBy(workloads.keys(), (w) => workloads[w]!)].map(([workload, copies]) => ({ workload, copies })),
  new WeakMap(),
);

/** Who has no room while a given number of hosts is down. Each entry belongs to one class of workloads. */
export type Shortage = readonly {
  /** The probability that 1, 2… replicas of one workload wait, at the index of that number. */
  readonly waiting: Float64Array;
  /** The probability that one workload is down for that reason, and that any of the class is. */
  down: number;
  anyDown: number;
}[];

function copyState(from: PlacementState, to: PlacementState): void {
  for (const key of ["hostOf", "usedCores", "usedMemory", "failures"] as const) to[key].set(from[key]);
}

/**
 * Finds who waits for capacity while 0, 1, 2… `depth` hosts are down, by running the scheduler through sequences of
 * failures. A count is reached either by a failure or by a repair, after which the higher priorities go first.
 * @param broken the probability of each number of hosts being under repair, which weights the two.
 */
export function sampleShortages(pool: HostPool, depth: number, broken: readonly number[]): Shortage[] {
  const scheduler = getPoolScheduler(pool);
  const { compiled } = scheduler;
  const classes = listWorkloadClasses(pool);
  const length = Math.min(pool.hosts, depth + 1);
  const shortages: Shortage[] = range(length + 1).map(() =>
    classes.map(({ workload }) => ({ waiting: new Float64Array(workload.replicas + 1), down: 0, anyDown: 0 })),
  );
  if (depth === 0) return shortages;
  const record = (state: PlacementState, down: number, weight: number): void => {
    if (!state.hostOf.includes(WAITING)) return;
    for (const [c, { workload, copies }] of classes.entries()) {
      const entry = shortages[down]![c]!;
      let short = 0;
      for (const copy of copies) {
        const waiting = countWaitingReplicas(compiled, state, copy);
        if (waiting > 0) entry.waiting[waiting]! += weight / copies.length;
        if (waiting > workload.replicas - workload.need) short++;
      }
      entry.down += (weight * short) / copies.length;
      if (short > 0) entry.anyDown += weight;
    }
  };
  // In the long run, a count is left upward as often as it is entered from above.
  const flowUp = (down: number) => (broken[down] ?? 0) * (pool.hosts - down);
  const afterRepair = (down: number) =>
    down > 0 && down < length && flowUp(down) > 0 ? flowUp(down) / (flowUp(down) + flowUp(down - 1)) : 0;
  const sequences = listFailureSequences(compiled, length);
  const state = scheduler.createState();
  const repaired = scheduler.createState();
  for (const sequence of sequences) {
    resetPlacement(scheduler, state);
    for (const [before, host] of sequence.entries()) {
      failHosts(scheduler, state, [host]);
      record(state, before + 1, (1 - afterRepair(before + 1)) / sequences.length);
      if (afterRepair(before) === 0 || !state.hostOf.includes(WAITING)) continue;
      copyState(state, repaired);
      repaired.failures[sequence[0]!]!--;
      scheduler.placeWaiting(repaired);
      record(repaired, before, afterRepair(before) / sequences.length);
    }
  }
  return shortages;
}

/** Counts of other hosts down during a site's outage are followed while they are at least this likely. */
const MIN_COINCIDENCE = 1e-5;
/** The number of sequences is limited so that sequences × failures × replicas × hosts stays near `work`. */
const SITE_SAMPLE_LIMITS = { min: 4, work: 1e7 } as const;

/**
 * Finds, per workload, the probability that it has no room while these hosts are lost together.
 * @param hostsDown the probability of each number of hosts being down for their own reasons.
 * @returns that probability from the loss `alone`, and from the loss `withOthers`. The two add up.
 */
export function sampleSiteShortage(
  pool: HostPool,
  lost: readonly number[],
  hostsDown: readonly number[],
): { readonly alone: readonly number[]; readonly withOthers: readonly number[] } {
  const workloads = range(pool.workloads.length);
  const withOthers = workloads.map(() => 0);
  if (lost.length === pool.hosts) return { alone: workloads.map(() => 1), withOthers };
  const scheduler = getPoolScheduler(pool);
  const { compiled } = scheduler;
  const first = scheduler.createState();
  const state = scheduler.createState();
  resetPlacement(scheduler, first);
  failHosts(scheduler, first, lost);
  const isDown = workloads.map((w) => isShortOfHosts(compiled, first, w));
  const weights = hostsDown.slice(1, hostsDown.findLastIndex((probability) => probability > MIN_COINCIDENCE) + 1);
  const all = weights.length > 0 ? listFailureSequences(compiled, weights.length) : [];
  const affordable = SITE_SAMPLE_LIMITS.work / (weights.length * first.hostOf.length * pool.hosts);
  const count = Math.min(all.length, Math.max(SITE_SAMPLE_LIMITS.min, Math.floor(affordable)));
  for (const sequence of all.slice(0, count)) {
    copyState(first, state);
    for (const [step, host] of sequence.entries()) {
      failHosts(scheduler, state, [host]);
      for (const w of workloads) if (isShortOfHosts(compiled, state, w)) withOthers[w]! += weights[step]! / count;
    }
  }
  const share = 1 - sum(weights);
  return { alone: isDown.map((down) => (down ? share : 0)), withOthers };
}

/** Returns the long-run mean of a figure of the shortage. */
export const averageShortage = (
  shortages: readonly Shortage[],
  hostsDown: readonly number[],
  getFigure: (shortage: Shortage) => number,
): number => sumBy(hostsDown, (probability, down) => probability * getFigure(shortages[down]!));
