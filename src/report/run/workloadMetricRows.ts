import { formatDuration } from "../../input/units/duration.js";
import { DAY } from "../../input/units/timeConstants.js";
import type { RunResult } from "../../results/runResult.js";
import { formatDesignSpecificMetric } from "../format/metricRows.js";

/**
 * Builds the rows for metrics specific to the workload, such as service hours, deadlines, latency or training time.
 * Returns none for a service that only has to be up.
 */
export function buildWorkloadMetricRows(result: RunResult): string[][] {
  const { figures } = result;
  if ("effectiveTime" in figures) return trainingRows(result);
  const format = (name: string) => formatDesignSpecificMetric(name, figures[name]!);
  const rows: string[][] = [];
  if ("availabilityInHours" in figures)
    rows.push(["service hours", `${format("availabilityInHours")} up, ${format("downtimeInHours")} down a year`]);
  if ("behind" in figures)
    rows.push(["caught up", `after ${format("caughtUpAfter")}, 95 % within ${format("caughtUpAfterP95")}`]);
  if ("deadlineYears" in figures)
    rows.push(["deadlines", `${format("deadlinesMissedPerYear")} missed; years without: ${format("deadlineYears")}`]);
  if ("latencyP99" in figures) {
    const [one, two] = ["latencyP99OneLost", "latencyP99TwoLost"].filter((name) => name in figures).map(format);
    const oneLost = one === undefined ? "" : `; with one node lost ${one}`;
    const twoLost = two === undefined || two === one ? "" : `, with two ${two}`;
    rows.push(["p99 latency", `${format("latencyP99")}${oneLost}${twoLost}`]);
    if ("timeAboveLatency" in figures) rows.push(["above asked", `${format("timeAboveLatency")} of the time`]);
  }
  if ("enoughFor" in figures) {
    const one = "enoughForOneLost" in figures ? `; with one lost ${format("enoughForOneLost")}` : "";
    rows.push(["enough nodes", `for ${format("enoughFor")}${one}`]);
  }
  return rows;
}

function trainingRows({ figures, unavailability, outageDuration }: RunResult): string[][] {
  const format = (name: string) => {
    const metric = figures[name];
    return metric ? formatDesignSpecificMetric(name, metric) : undefined;
  };
  const mean = (name: string) => figures[name]?.mean ?? 0;
  const stalled = outageDuration ? ` and ${formatRoughDuration(outageDuration.mean.mean ?? 0)} of standing still` : "";
  const best = mean("optimalEvery") > 0 ? formatRoughDuration(mean("optimalEvery")) : undefined;
  const saves = mean("ofOptimum") < NEAR_OPTIMUM ? `, which would save ${formatIncrease(1 / mean("ofOptimum"))}` : "";
  const every = "checkpointEvery" in figures ? `every ${formatRoughDuration(mean("checkpointEvery"))}` : "never";
  const slow = mean("slowTime") > 0 ? `, ${formatPercent(mean("slowTime"))} slow nodes` : "";
  const jobDuration = format("jobTakes");
  const isKnown = figures.effectiveTime?.mean !== null;
  if (figures.lostTime?.mean === null) return isKnown ? [["effective time", format("effectiveTime")!]] : [];
  return [
    ["effective time", format("effectiveTime")!],
    [
      "the rest",
      `${formatPercent(mean("lostTime"))} lost work, ${formatPercent(unavailability.mean ?? 0)} standing still, ${formatPercent(mean("checkpointTime"))} checkpoints${slow}`,
    ],
    [
      "interrupted",
      `${formatFrequency(mean("interruptionsPerDay"))}; each costs ${formatRoughDuration(mean("lostPerInterruption"))} of work${stalled}`,
    ],
    ...(best === undefined ? [] : [["a checkpoint", `${every}; best is every ${best}${saves}`]]),
    ...(jobDuration === undefined ? [] : [["the whole job", `takes ${jobDuration}`]]),
  ];
}

const formatFrequency = (perDay: number): string =>
  perDay < 1 ? `once in ${formatRoughDuration(DAY / perDay)}` : `${Number(perDay.toPrecision(3))} times a day`;

/** Formats a ratio as "20 % more" or "3 times as much". */
const formatIncrease = (times: number): string =>
  times < 2 ? `${formatPercent(times - 1)} more` : `${Number(times.toPrecision(2))} times as much`;

/** Formats a duration with three significant digits. */
const formatRoughDuration = (seconds: number): string => formatDuration(Number(seconds.toPrecision(3)));

/** A checkpoint interval that achieves this fraction of the optimum counts as optimal. */
const NEAR_OPTIMUM = 0.995;

const formatPercent = (x: number): string => `${x > 0 && x < 0.0005 ? "<0.1" : Number((100 * x).toPrecision(2))} %`;
