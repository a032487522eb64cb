import { getPoolScheduler, listHomeHosts } from "../../../cluster/stack/pools/homePlacement.js";
import type { PoolFailures } from "../../../cluster/stack/pools/poolFailures.js";
import type { PoolDomain } from "../../../cluster/stack/pools/poolSites.js";
import { sumBy } from "../../../kernel/collections.js";
import { memoize } from "../../../kernel/memoize.js";
import type { CauseResponse } from "../faultTree/outageSources.js";
import { listWorkloadClasses, sampleSiteShortage } from "./capacityShortage.js";
import { restartAfter } from "./hostFailureCauses.js";
import type { PoolAnalysis } from "./poolAnalysis.js";
import { delayBy, listRestartTimes, mixRestartTimes } from "./restartTimes.js";

/** What the loss of one failure domain does to the workloads of a pool. */
export interface SiteLoss {
  readonly domain: PoolDomain;
  /** By workload: the mean seconds until a replica from that domain runs again, if there is room. */
  readonly restartSeconds: readonly number[];
  /** By workload: whether the loss alone leaves it without room, whether it is down throughout, and how it responds. */
  readonly leavesWaiting: readonly boolean[];
  readonly keepsDown: readonly boolean[];
  readonly responses: readonly (readonly CauseResponse[])[];
}

/** Copies whose downtimes differ by less than this share differ only by rounding. */
const ROUNDING = 1e-9;

/**
 * Finds which workloads restart and which have to wait after the loss of each domain. If identical workloads would fare
 * differently only because of where they happen to run, each gets their average.
 */
export function listSiteLosses(
  { pool, byWorkload, hostsDown }: PoolAnalysis,
  domains: readonly PoolDomain[],
): SiteLoss[] {
  const scheduler = getPoolScheduler(pool);
  const losses = domains.map((domain) => {
    const lost = new Set(domain.hosts);
    const { repair, restart } = domain.fails;
    const isHit = pool.workloads.map(({ replicas, need }, workload) =>
      listHomeHosts(scheduler, workload).filter((host) => lost.has(host)).length > replicas - need ? 1 : 0,
    );
    const outage = delayBy(repair, restart.mean);
    const getRestart = memoize((own: PoolFailures) => mixRestartTimes(listRestartTimes(own.siteTimings, outage)).mean);
    const { alone, withOthers } = sampleSiteShortage(pool, domain.hosts, hostsDown.all);
    return {
      domain,
      restartSeconds: byWorkload.map((own) => getRestart(own)),
      responses: [] as CauseResponse[][],
      isHit,
      leavesWaiting: alone.map((share) => share > 0),
      alone: alone.map((share, w) => (pool.workloads[w]!.pinnedTo && isHit[w] ? 1 - withOthers[w]! : share)),
      withOthers,
    };
  });
  for (const { copies } of listWorkloadClasses(pool)) {
    const exposure = copies.map((w) =>
      sumBy(losses, ({ domain: { fails }, restartSeconds, isHit, alone }) => {
        return (isHit[w]! * restartSeconds[w]! + alone[w]! * fails.repair.mean) / fails.life.mean;
      }),
    );
    const areAlike = exposure.every((share) => Math.abs(share - exposure[0]!) <= ROUNDING * share);
    for (const { domain, restartSeconds, responses, isHit, alone, withOthers } of losses) {
      const average = (figure: (w: number) => number) => sumBy(copies, figure) / copies.length;
      const restarts = (w: number) => isHit[w]! * Math.max(0, 1 - alone[w]! - withOthers[w]!);
      const mean = {
        alone: average((w) => alone[w]!),
        withOthers: average((w) => withOthers[w]!),
        restarts: average(restarts),
      };
      const restart = domain.fails.restart.mean + byWorkload[copies[0]!]!.resume.mean;
      for (const w of copies) {
        const waits = Math.min(1, (areAlike ? alone[w]! : mean.alone) + mean.withOthers);
        responses[w] = [
          ...(waits > 0 ? [{ probability: waits, restart, limit: Number.POSITIVE_INFINITY }] : []),
          ...restartAfter(restartSeconds[w]!, areAlike ? isHit[w]! * (1 - waits) : mean.restarts),
        ];
      }
    }
  }
  return losses.map(({ domain, restartSeconds, responses, leavesWaiting, alone }) => {
    return { domain, restartSeconds, responses, leavesWaiting, keepsDown: alone.map((share) => share > 0) };
  });
}
