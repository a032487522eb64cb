import { formatDuration } from "../../input/units/duration.js";
import { DAY } from "../../input/units/time.js";
import type { Result } from "../../results/result.js";
import { ownText } from "../format/figureRows.js";

/**
 * Builds the rows for metrics specific to the workload, such as service hours, deadlines, latency or training time.
 * Returns none for a service that only has to be up.
 */
export function workRows(result: Result): string[][] {
  const { figures } = result;
  if ("effectiveTime" in figures) return trainingRows(result);
  const told = (name: string) => ownText(name, figures[name]!);
  const rows: string[][] = [];
  if ("availabilityInHours" in figures)
    rows.push(["service hours", `${told("availabilityInHours")} up, ${told("downtimeInHours")} down a year`]);
  if ("behind" in figures)
    rows.push(["caught up", `after ${told("caughtUpAfter")}, 95 % within ${told("caughtUpAfterP95")}`]);
  if ("deadlineYears" in figures)
    rows.push(["deadlines", `${told("deadlinesMissedPerYear")} missed; years without: ${told("deadlineYears")}`]);
  if ("latencyP99" in figures) {
    const [one, two] = ["latencyP99OneLost", "latencyP99TwoLost"].filter((name) => name in figures).map(told);
    const oneLost = one === undefined ? "" : `; with one node lost ${one}`;
    const twoLost = two === undefined || two === one ? "" : `, with two ${two}`;
    rows.push(["p99 latency", `${told("latencyP99")}${oneLost}${twoLost}`]);
    if ("timeAboveLatency" in figures) rows.push(["above asked", `${told("timeAboveLatency")} of the time`]);
  }
  if ("enoughFor" in figures) {
    const one = "enoughForOneLost" in figures ? `; with one lost ${told("enoughForOneLost")}` : "";
    rows.push(["enough nodes", `for ${told("enoughFor")}${one}`]);
  }
  return rows;
}

function trainingRows({ figures, unavailability, outageDuration }: Result): string[][] {
  const told = (name: string) => {
    const figure = figures[name];
    return figure ? ownText(name, figure) : undefined;
  };
  const mean = (name: string) => figures[name]?.mean ?? 0;
  const stands = outageDuration ? ` and ${about(outageDuration.mean.mean ?? 0)} of standing still` : "";
  const best = mean("optimalEvery") > 0 ? about(mean("optimalEvery")) : undefined;
  const saves = mean("ofOptimum") < CLOSE ? `, which would save ${more(1 / mean("ofOptimum"))}` : "";
  const every = "checkpointEvery" in figures ? `every ${about(mean("checkpointEvery"))}` : "never";
  const slow = mean("slowTime") > 0 ? `, ${percent(mean("slowTime"))} slow nodes` : "";
  const whole = told("jobTakes");
  const isKnown = figures.effectiveTime?.mean !== null;
  if (figures.lostTime?.mean === null) return isKnown ? [["effective time", told("effectiveTime")!]] : [];
  return [
    ["effective time", told("effectiveTime")!],
    [
      "the rest",
      `${percent(mean("lostTime"))} lost work, ${percent(unavailability.mean ?? 0)} standing still, ${percent(mean("checkpointTime"))} checkpoints${slow}`,
    ],
    [
      "interrupted",
      `${often(mean("interruptionsPerDay"))}; each costs ${about(mean("lostPerInterruption"))} of work${stands}`,
    ],
    ...(best === undefined ? [] : [["a checkpoint", `${every}; best is every ${best}${saves}`]]),
    ...(whole === undefined ? [] : [["the whole job", `takes ${whole}`]]),
  ];
}

const often = (perDay: number): string =>
  perDay < 1 ? `once in ${about(DAY / perDay)}` : `${Number(perDay.toPrecision(3))} times a day`;

/** Formats a ratio as "20 % more" or "3 times as much". */
const more = (times: number): string =>
  times < 2 ? `${percent(times - 1)} more` : `${Number(times.toPrecision(2))} times as much`;

/** Formats a duration with three significant digits. */
const about = (seconds: number): string => formatDuration(Number(seconds.toPrecision(3)));

/** A checkpoint interval that achieves this fraction of the optimum counts as optimal. */
const CLOSE = 0.995;

const percent = (x: number): string => `${x > 0 && x < 0.0005 ? "<0.1" : Number((100 * x).toPrecision(2))} %`;
