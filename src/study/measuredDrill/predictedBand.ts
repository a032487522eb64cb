import type { ScenarioWarning } from "../../cluster/scenarioSection.js";
import { formatDuration } from "../../input/units/duration.js";
import type { MeasuredDrill } from "../../results/measuredDrillSchema.js";
import type { ChaosExperimentSpec } from "../../scenario/drill/experimentSpec.js";
import type { RequestBin } from "../requests/requestBins.js";
import type { AlignedLog } from "./alignLog.js";
import { findStartOfErrors } from "./measureRequests.js";

/** The same bins, for each simulated run. */
type PredictedBins = readonly (readonly RequestBin[])[];

/** Returns the median, and the range between two order statistics in which 95% of further trials lie. */
export function findBand(trials: readonly number[]): { low: number; median: number; high: number } {
  const sorted = Float64Array.from(trials).sort();
  const outside = Math.max(0, Math.floor((sorted.length + 1) / 40) - 1);
  return { low: sorted[outside]!, median: sorted[sorted.length >> 1]!, high: sorted.at(-1 - outside)! };
}

/** Sums up the runs for each period in which they have requests. */
export const summarizePredictedBins = (runs: PredictedBins): NonNullable<MeasuredDrill["predictedTimeline"]> =>
  runs[0]!.flatMap(({ from, to }, i) => {
    const bins = runs.map((run) => run[i]!).filter(({ requests }) => requests > 0);
    const latencies = bins.map((bin) => bin.latency / (bin.requests - bin.failed)).filter(Number.isFinite);
    if (bins.length === 0) return [];
    const errorRate = findBand(bins.map(({ failed, requests }) => failed / requests));
    return [{ from, to, errorRate, latencyMean: latencies.length > 0 ? findBand(latencies) : null }];
  });

/** The seconds by which a log's errors may start before those of every run, since logs are timed by hand. */
const EARLY_MARGIN = 3;
/** The seconds by which they may start later. */
const LATE_MARGIN = 5;

/**
 * Warns if the errors of a log clearly start earlier or later than those of every simulated run. Queues take time to
 * fill, so they may start long after the fault. In a run without errors they could start at any time during the faults.
 * @param rate the log's requests per second.
 */
export function warnOfMisalignment(
  { faultAt, faultOffset }: AlignedLog,
  start: number | undefined,
  runs: PredictedBins,
  { faults }: ChaosExperimentSpec,
  rate: number,
): ScenarioWarning | undefined {
  if (start === undefined) return undefined;
  const scaleToLog = ({ from, to, requests, failed }: RequestBin): RequestBin => {
    const count = requests > 0 ? rate * (to - from) : 0;
    return { from, to, requests: count, failed: count && (count * failed) / requests, latency: 0 };
  };
  const starts = runs.map((bins) => findStartOfErrors(bins.map(scaleToLog)));
  const known = starts.filter((time) => time !== undefined);
  const faultsEnd = Math.max(...faults.map(({ at, lasts = Number.POSITIVE_INFINITY }) => at + lasts));
  const latest = starts.reduce<number>((last, time) => Math.max(last, time ?? faultsEnd), faultAt);
  const earliest = known.reduce((first, time) => Math.min(first, time), faultAt);
  const { from, to } = runs[0]![0]!;
  // A start that is predicted for later is also less certain.
  if (start > earliest - EARLY_MARGIN && start < latest + (latest - faultAt) / 2 + (to - from) + LATE_MARGIN)
    return undefined;
  const delay = known.length > 0 ? Math.max(0, findBand(known).median - faultAt) : 0;
  const distance = `${formatDuration(Math.round(Math.abs(start - faultAt)))} ${start < faultAt ? "before" : "after"}`;
  const flag = `--fault-at ${Math.max(0, Math.round(start - delay - faultAt + faultOffset))}s`;
  const expected = delay >= 1 ? `, and are predicted about ${formatDuration(Math.round(delay))} after it` : "";
  const text = `The log's errors start ${distance} the fault${expected}. If it happened at another time, say when, as in ${flag}.`;
  return { code: "log-misaligned", text };
}
