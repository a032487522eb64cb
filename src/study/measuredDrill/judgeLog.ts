import { flattenAndDropFalsy, formatCountWithNoun } from "../../input/format/wordingHelpers.js";
import { formatDuration } from "../../input/units/duration.js";
import { sumBy, unique } from "../../kernel/collections.js";
import type { DrillThresholdCheck, InjectedFaultOutcome } from "../../results/drillResult.js";
import { type DrillThreshold, meetsThreshold } from "../../scenario/drill/passThresholds.js";
import { isOnlyLull } from "../requests/collapse.js";
import type { RequestBin } from "../requests/requestBins.js";
import { computeErrorRate, countRequests, findToleratedErrorRate, listFailingBins } from "../requests/requestBins.js";
import type { AlignedLog } from "./alignLog.js";
import {
  binRequests,
  createFailureLookup,
  findEndOfErrors,
  findLongestGap,
  measureLatency,
} from "./measureRequests.js";

/** What a log shows for a period. A value that it does not show is NaN. */
export interface LogMetrics {
  readonly bins: readonly RequestBin[];
  readonly errorRate: number;
  readonly availability: number;
  readonly latency: ReturnType<typeof measureLatency>;
  /** For each fault, the seconds until errors stopped. */
  readonly recoveryTimes: readonly number[];
}

const FINEST_BIN = 0.05;
const MAX_BINS = 50_000;

/**
 * Measures the period from `from` to `to`.
 * @param minimum the share of the demand that must be served for the service to count as up.
 */
export function measureLog(
  log: AlignedLog,
  [from, to]: readonly [number, number],
  faults: readonly InjectedFaultOutcome[],
  minimum: number,
  timeout: number,
): LogMetrics {
  const bins = binRequests(log, from, to, Math.max(FINEST_BIN, (to - from) / MAX_BINS));
  const tolerated = findToleratedErrorRate(bins, log.faultAt);
  const starts = unique(faults.map(({ at }) => at)).sort((a, b) => a - b);
  const recoveryTimes = starts.map((at, i) => {
    const next = starts[i + 1] ?? to;
    const period = bins.filter((bin) => bin.to > at && bin.to <= next && bin.requests > 0);
    const end = findEndOfErrors(period, tolerated);
    if (end === undefined) return 0;
    // A few successes at the very end may be chance.
    const hasStopped = period.at(-1)!.to - end > Math.min(5, 0.1 * (end - at));
    return hasStopped && !isOnlyLull(createFailureLookup(period), at, end, period.at(-1)!.to)
      ? end - at
      : Number.POSITIVE_INFINITY;
  });
  const seconds = binRequests(log, from, to, Math.max(1, (to - from) / MAX_BINS)).filter((bin) => bin.requests > 0);
  const availability = 1 - listFailingBins(seconds, tolerated, minimum).length / seconds.length;
  // As in a simulation, a request that timed out counts with the time that it waited.
  const timedOut = Math.min(0.95 * timeout, measureLatency(log, from, to)?.max ?? timeout);
  const latency = measureLatency(log, from, to, timedOut);
  return { bins, errorRate: computeErrorRate(bins), availability, latency, recoveryTimes };
}

/**
 * Judges a threshold by a log. It is inconclusive if the log does not show its metric.
 * @param isComplete whether the log covers the experiment. If not, it can miss a threshold but not meet it.
 */
export function checkThresholdAgainstLog(
  threshold: DrillThreshold,
  { errorRate, availability, latency, recoveryTimes }: LogMetrics,
  isComplete: boolean,
): DrillThresholdCheck {
  const { expression, metric, statistic = "max" } = threshold;
  const sorted = recoveryTimes.toSorted((a, b) => a - b);
  const ttr =
    statistic === "mean"
      ? sumBy(sorted, (time) => time) / sorted.length
      : sorted[Math.ceil((sorted.length * (Number(statistic.slice(1)) || 100)) / 100) - 1];
  const shown: Partial<Record<DrillThreshold["metric"], number | undefined>> = {
    errorRate,
    availability,
    latency: latency?.[statistic],
    ttr,
    ttrClients: ttr,
  };
  const value = shown[metric] ?? Number.NaN;
  const isMet = meetsThreshold(value, threshold);
  const verdict = Number.isNaN(value) || (isMet && !isComplete) ? "inconclusive" : isMet ? "met" : "missed";
  return { expression, metric, value, passed: verdict === "met", verdict };
}

/** A gap in which this many requests were due is no chance. */
const MIN_REQUESTS_DUE = 20;

/** Lists the ways in which a log lacks requests, so that it may hide errors. */
export function listMissingRequests(log: AlignedLog, { bins }: LogMetrics, lasts: number, dropped: number): string[] {
  const from = bins[0]!.from;
  const to = bins.at(-1)!.to;
  const all = countRequests(bins);
  const before = countRequests(bins.filter((bin) => bin.to <= log.faultAt));
  const gap = findLongestGap(bins.filter((bin) => bin.to > log.faultAt));
  const hasGap = gap.to - gap.from > Math.max(2, (MIN_REQUESTS_DUE * (to - from)) / all);
  const rateChange = (all - before) / (to - log.faultAt) / (before / (log.faultAt - from));
  const advice = "Send requests at a constant arrival rate, with enough virtual users to wait for slow responses.";
  return flattenAndDropFalsy(
    to < lasts &&
      `The log ends after ${formatDuration(to)} of the ${formatDuration(lasts)} experiment, and the prediction is for that time. If the drill was meant to end there, set experiment.lasts to ${Math.floor(to)}s.`,
    hasGap &&
      `The log has no request for ${formatDuration(gap.to - gap.from)}, from ${formatDuration(gap.from)} into the experiment. ${advice}`,
    !hasGap &&
      before > 0 &&
      rateChange < 0.9 - 3 / Math.sqrt(before) &&
      `The load generator slowed down after the fault. ${advice}`,
    dropped > 0.01 * all && `k6 dropped ${formatCountWithNoun(dropped, "iteration")}. ${advice}`,
  );
}
