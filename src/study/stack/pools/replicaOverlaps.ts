import { countReplicasByHost, getPoolScheduler } from "../../../cluster/stack/pools/homePlacement.js";
import { groupBy, range, sum, sumBy } from "../../../kernel/collections.js";
import { listBinomialProbabilities } from "../../../kernel/math/machineRepair.js";
import { averageShortage, listWorkloadClasses } from "./capacityShortage.js";
import { groupHostFailures } from "./hostsDown.js";
import type { PoolAnalysis } from "./poolAnalysis.js";

/** A share of time, and how often per second it begins. */
export interface Downtime {
  readonly share: number;
  readonly rate: number;
}

/** When a workload has too few replicas because they are restarting, apart from the time that it has no room. */
export interface ReplicaOverlaps {
  /** Through the restarts after host failures alone. Workloads on the same hosts share this downtime. */
  readonly byHosts: Downtime;
  /** The part of that in which several hosts have failed, none of which takes it down alone. */
  readonly bySeveralHosts: Downtime;
  /** The rest, which involves a crash of one of its replicas. */
  readonly byCrashes: Downtime;
  /** The share of time in which it is up with fewer than all replicas. */
  readonly degraded: number;
}

/** Something that takes one replica out: how often per second, and the ratio of its time out to its time in service. */
interface Interruption {
  readonly rate: number;
  readonly load: number;
}

const NO_INTERRUPTION: Interruption = { rate: 0, load: 0 };

/**
 * Returns the probabilities that 0, 1, 2… replicas are out. Hosts fail independently, and so do the replicas on those
 * that are up.
 * @param groups the number of replicas on each host.
 */
function listOutProbabilities(groups: readonly number[], hosts: Interruption, crashes: Interruption): number[] {
  const listBinomial = (count: number, { load }: Interruption) => listBinomialProbabilities(count, load / (1 + load));
  const add = (counts: readonly number[], getMore: (count: number) => readonly number[], size: number): number[] => {
    const result: number[] = [];
    for (const [count, probability] of counts.entries())
      for (const [more, share] of getMore(count).entries())
        result[count + more * size] = (result[count + more * size] ?? 0) + probability * share;
    return Array.from(result, (probability = 0) => probability);
  };
  let out = [1];
  for (const [size, { length }] of groupBy(groups, (size) => size))
    out = add(out, () => listBinomial(length, hosts), size);
  return add(out, (count) => listBinomial(sum(groups) - count, crashes), 1);
}

/** Computes how long and how often more than `spare` of the replicas in these groups are out. */
function exceed(groups: readonly number[], spare: number, hosts: Interruption, crashes: Interruption) {
  const out = listOutProbabilities(groups, hosts, crashes);
  const isUp = 1 / ((1 + hosts.load) * (1 + crashes.load));
  const byHosts = sumBy([...groupBy(groups, (size) => size)], ([size, { length }]) => {
    const others = listOutProbabilities(groups.toSpliced(groups.indexOf(size), 1), hosts, crashes);
    return length * isUp * hosts.rate * sum(others.slice(Math.max(0, spare - size + 1), spare + 1));
  });
  const rate = byHosts + (out[spare] ?? 0) * (sum(groups) - spare) * crashes.rate;
  return { share: sum(out.slice(spare + 1)), rate, allUp: out[0]!, degraded: sum(out.slice(1, spare + 1)) };
}

/** Returns the groups without their last `count` replicas. */
function removeReplicas(groups: readonly number[], count: number): number[] {
  let left = sum(groups) - count;
  return groups.flatMap((size) => {
    const kept = Math.min(size, left);
    left -= kept;
    return kept > 0 ? [kept] : [];
  });
}

/**
 * Computes, for each class of workloads, how often more replicas are out at once than it can spare, given how many
 * others are waiting for a host.
 * @param bySites returns the restarts of one replica of a workload after the loss of its site.
 */
export function computeReplicaOverlaps(
  { pool, byWorkload, hostsDown, shortages }: PoolAnalysis,
  bySites: (workload: number) => Interruption,
): ReplicaOverlaps[] {
  const scheduler = getPoolScheduler(pool);
  return listWorkloadClasses(pool).map(({ workload: { replicas, need }, copies }, c) => {
    const first = copies[0]!;
    const failures = byWorkload[first]!;
    const ofSites = bySites(first);
    const modes = groupHostFailures(failures);
    const hosts = {
      rate: ofSites.rate + sumBy(modes, ({ rate }) => rate),
      load: ofSites.load + sumBy(modes, ({ rate, restart }) => rate * restart.mean),
    };
    const { rate: crashRate = 0, outage: crash } = failures.crashes ?? {};
    const crashes = { rate: crashRate, load: crashRate * (crash?.mean ?? 0) };
    const spare = replicas - need;
    const some = range(spare, 1).map((n) => averageShortage(shortages, hostsDown.all, (s) => s[c]!.waiting[n]!));
    const hasRoom = 1 - averageShortage(shortages, hostsDown.all, (s) => s[c]!.down);
    const waiting = [Math.max(0, hasRoom - sum(some)), ...some].map((share) => (hasRoom > 0 ? share / hasRoom : 0));
    const average = (groups: readonly number[], ofReplicas: Interruption): Downtime & { readonly degraded: number } => {
      const total = { share: 0, rate: 0, degraded: 0 };
      for (const [n, weight] of waiting.entries()) {
        if (weight === 0) continue;
        const { share, rate, allUp, degraded } = exceed(removeReplicas(groups, n), spare - n, hosts, ofReplicas);
        total.share += weight * share;
        total.rate += weight * rate;
        total.degraded += weight * (degraded + (n > 0 ? allUp : 0));
      }
      return total;
    };
    const groups = countReplicasByHost(scheduler, first).map(([, count]) => count);
    const byHosts = average(groups, NO_INTERRUPTION);
    const all = average(groups, crashes);
    const dispensable = groups.filter((size) => size <= spare);
    const share = crashes.load > 0 ? Math.max(0, all.share - byHosts.share) / (1 - byHosts.share) : 0;
    return {
      byHosts,
      bySeveralHosts: dispensable.length === groups.length ? byHosts : average(dispensable, NO_INTERRUPTION),
      byCrashes: { share, rate: Math.max(0, all.rate - byHosts.rate) },
      degraded: all.degraded,
    };
  });
}
