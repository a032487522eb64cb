import { range, sum, sumBy } from "../../../kernel/collections.js";
import { averageShortage, listWorkloadClasses } from "./capacityShortage.js";
import { groupHostFailures } from "./hostsDown.js";
import { listBinomialProbabilities } from "./machineRepair.js";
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

/**
 * Computes, for each class of workloads, how often more replicas are out at once than it can spare. Replicas restart
 * independently, so their number is binomial, given how many others are waiting for a host.
 * @param bySites the restarts of one replica after the loss of its site.
 */
export function computeReplicaOverlaps(
  { pool, failures, hostsDown, shortages }: PoolAnalysis,
  bySites: Interruption,
): ReplicaOverlaps[] {
  const groups = groupHostFailures(failures);
  const ofHosts = {
    rate: bySites.rate + sumBy(groups, ({ rate }) => rate),
    load: bySites.load + sumBy(groups, ({ rate, restart }) => rate * restart.mean),
  };
  const { rate: crashRate = 0, outage: crash } = failures.crashes ?? {};
  const crashLoad = crashRate * (crash?.mean ?? 0);
  const ofAll = { rate: ofHosts.rate + crashRate, load: ofHosts.load + crashLoad + ofHosts.load * crashLoad };
  return listWorkloadClasses(pool).map(({ workload: { replicas, need } }, c) => {
    const spare = replicas - need;
    const some = range(spare, 1).map((n) => averageShortage(shortages, hostsDown.all, (s) => s[c]!.waiting[n]!));
    const hasRoom = 1 - averageShortage(shortages, hostsDown.all, (s) => s[c]!.down);
    const waiting = [Math.max(0, hasRoom - sum(some)), ...some].map((share) => (hasRoom > 0 ? share / hasRoom : 0));
    const exceed = ({ rate, load }: Interruption): Downtime & { readonly degraded: number } => {
      const out = waiting.map((_, n) => listBinomialProbabilities(replicas - n, load / (1 + load)));
      return {
        share: sumBy(waiting, (share, n) => share * sum(out[n]!.slice(spare - n + 1))),
        rate: sumBy(waiting, (share, n) => share * (out[n]![spare - n] ?? 0) * need * rate),
        degraded: sumBy(waiting, (share, n) => share * sum(out[n]!.slice(n > 0 ? 0 : 1, spare - n + 1))),
      };
    };
    const [byHosts, all] = [exceed(ofHosts), exceed(ofAll)];
    const share = crashLoad > 0 ? Math.max(0, all.share - byHosts.share) / (1 - byHosts.share) : 0;
    return { byHosts, byCrashes: { share, rate: Math.max(0, all.rate - byHosts.rate) }, degraded: all.degraded };
  });
}
