import { getPoolScheduler, listHomeHosts } from "../../../cluster/stack/pools/homePlacement.js";
import type { PoolDomain } from "../../../cluster/stack/pools/poolSites.js";
import { sumBy } from "../../../kernel/collections.js";
import type { CauseResponse } from "../faultTree/outageSources.js";
import { listWorkloadClasses, sampleSiteShortage } from "./capacityShortage.js";
import { restartAfter } from "./hostFailureCauses.js";
import type { PoolAnalysis } from "./poolAnalysis.js";
import { delayBy, listRestartTimes, mixRestartTimes } from "./restartTimes.js";

/** What the loss of one failure domain does to the workloads of a pool. */
export interface SiteLoss {
  readonly domain: PoolDomain;
  /** The mean seconds that a replica needs to restart in another site. */
  readonly restartSeconds: number;
  /** By workload: whether the loss alone leaves it without room, and how it responds. */
  readonly leavesWaiting: readonly boolean[];
  readonly responses: readonly (readonly CauseResponse[])[];
}

/** Copies whose downtimes differ by less than this share differ only by rounding. */
const ROUNDING = 1e-9;

/**
 * Finds which workloads restart and which have to wait after the loss of each domain. If identical workloads would fare
 * differently only because of where they happen to run, each gets their average.
 */
export function listSiteLosses(
  { pool, failures, hostsDown }: PoolAnalysis,
  domains: readonly PoolDomain[],
): SiteLoss[] {
  const scheduler = getPoolScheduler(pool);
  const losses = domains.map((domain) => {
    const lost = new Set(domain.hosts);
    const { repair, restart } = domain.fails;
    const isHit = pool.workloads.map(({ replicas, need }, workload) =>
      listHomeHosts(scheduler, workload).filter((host) => lost.has(host)).length > replicas - need ? 1 : 0,
    );
    return {
      domain,
      restartSeconds: mixRestartTimes(listRestartTimes(failures.siteTimings, delayBy(repair, restart.mean))).mean,
      responses: [] as CauseResponse[][],
      isHit,
      ...sampleSiteShortage(pool, domain.hosts, hostsDown.all),
    };
  });
  for (const { copies } of listWorkloadClasses(pool)) {
    const exposure = copies.map((w) =>
      sumBy(losses, ({ domain: { fails }, restartSeconds, isHit, alone }) => {
        return (isHit[w]! * restartSeconds + alone[w]! * fails.repair.mean) / fails.life.mean;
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
      const restart = domain.fails.restart.mean + failures.resume.mean;
      for (const w of copies) {
        const waits = Math.min(1, (areAlike ? alone[w]! : mean.alone) + mean.withOthers);
        responses[w] = [
          ...(waits > 0 ? [{ probability: waits, restart, limit: Number.POSITIVE_INFINITY }] : []),
          ...restartAfter(restartSeconds, areAlike ? isHit[w]! * (1 - waits) : mean.restarts),
        ];
      }
    }
  }
  return losses.map(({ domain, restartSeconds, responses, alone }) => {
    return { domain, restartSeconds, responses, leavesWaiting: alone.map((share) => share > 0) };
  });
}
