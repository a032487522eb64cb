import { sum } from "../../kernel/collections.js";
import { findToleratedErrorRate, listFailingBins, type RequestBin } from "./requestBins.js";
import type { RequestLog } from "./requestLog.js";
import type { RequestLoad } from "./requestSimulator.js";
import type { Backend, ServingPeriod, ServingTimeline } from "./servingTimeline.js";

/** A log is judged by the second, but batches and long runs need longer periods. */
const REQUESTS_TO_JUDGE = 100;
const MAX_PERIODS = 2000;
/** The standard deviations by which the requests that a node drops may exceed their mean. */
const MAX_DEVIATIONS = 5;

/** A request that is in progress when its node fails was sent at most this many service times before. */
const MAX_SERVICE_TIMES = 10;

/** Returns the mean of a value over the backends that are in rotation. */
function averageInRotation({ backends }: ServingPeriod, get: (backend: Backend, index: number) => number): number {
  const values = backends.flatMap((backend, i) => (backend.stream >= 0 ? get(backend, i) : []));
  return values.length > 0 ? sum(values) / values.length : 0;
}

/** Lists when a share of the requests is lost with a node: sent to it while it is down, or in progress when it stops. */
function listDirectLosses({ periods }: ServingTimeline, { policy, capacityPerNode }: RequestLoad) {
  const reach = (MAX_SERVICE_TIMES * policy.concurrency) / capacityPerNode;
  return periods
    .flatMap((period, i) => {
      const next = periods[i + 1];
      const to = next?.from ?? Number.POSITIVE_INFINITY;
      const misrouted = policy.proxy ? 0 : averageInRotation(period, ({ delivery }) => 1 - delivery);
      const stopped = averageInRotation(period, ({ isRunning }, b) =>
        Number(isRunning && next?.backends[b]?.isRunning === false),
      );
      return [
        { from: period.from, to, share: misrouted },
        { from: to - reach, to, share: Math.min(1, misrouted + stopped) },
      ];
    })
    .filter(({ share }) => share > 0);
}

/**
 * Creates the function that lists the periods of a run in which too many requests fail for the service to count as up.
 * As without a load, requests that are lost with a node do not count, unless passive checks keep sending them there.
 * @param minimum the share of the demand that must be served.
 */
export function createOverloadFinder(
  timeline: ServingTimeline,
  load: RequestLoad,
  batchSize: number,
  minimum: number,
): (log: RequestLog) => RequestBin[] {
  const { periods, end } = timeline;
  const { demand } = load;
  const width = Math.max(1, end / MAX_PERIODS, Math.floor((batchSize * Math.min(demand, REQUESTS_TO_JUDGE)) / demand));
  const losses = listDirectLosses(timeline, load);
  const omitDirectLosses = (bin: RequestBin): RequestBin => {
    const share = losses.reduce(
      (most, one) => (one.from < bin.to && one.to > bin.from ? Math.max(most, one.share) : most),
      0,
    );
    const mean = share * bin.requests;
    return { ...bin, failed: bin.failed - mean - MAX_DEVIATIONS * Math.sqrt(mean * (1 - share)) };
  };
  return (log) => {
    const bins = log.bin(width, end);
    const tolerated = findToleratedErrorRate(bins, periods[1]?.from ?? 0);
    return listFailingBins(listFailingBins(bins, tolerated, minimum).map(omitDirectLosses), tolerated, minimum);
  };
}
