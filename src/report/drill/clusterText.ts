import { grouped } from "../../input/format/digits.js";
import { duration, share } from "../../input/format/numbers.js";
import { formatDuration } from "../../input/units/duration.js";
import { formatShare } from "../../input/units/share.js";
import type { ExperimentResult } from "../../results/drill.js";
import type { Quantiles } from "../../results/result.js";
import { groundsText, playedAgain, playedBy } from "../format/groundsText.js";
import { columns, inSections, type Paint, wrapped } from "../format/layout.js";
import { cut, inBrief } from "../format/tenSeconds.js";
import { quantileRows } from "../run/durationsText.js";
import { warningsText } from "../run/verdictText.js";
import { standingLines, storyLines } from "./storyText.js";
import { briefThresholds, thresholdsText } from "./thresholdsText.js";

/** The event kinds shown in the summary. Other events appear only with `--details`. */
const TURNS = ["fault", "partition", "declared", "suspected", "takeover", "restored", "split-brain", "service", "over"];
const MOST_TURNS = 7;
const FAULTS = 3;
/** A width large enough that no line wraps. */
const ENDLESS = 10_000;
/** The maximum number of events, and of faults, in the detailed output. */
const MOST_LINES = 60;

/**
 * Formats the one-screen summary of an experiment on a cluster: the injected faults, the thresholds, the key events and
 * the effect on users.
 */
export const briefExperiment = inBrief<ExperimentResult>((result, paint, width) => {
  const faults = faultTexts(result);
  const head = [
    cut(result.scenario, width),
    paint.bold(cut(playedText(result), width)),
    ...faults.slice(0, FAULTS).map((line) => cut(line, width)),
    ...(faults.length > FAULTS ? [`  and ${faults.length - FAULTS} more`] : []),
  ];
  const body = [
    ...briefThresholds([...result.steadyState, ...result.thresholds], paint, width),
    ...turns(result, width),
    ...columns(figureRows(result)).map((line) => cut(line, width)),
    ...neverTexts(result).map((text) => paint.yellow(`  ${text}`)),
    "",
    playedAgain(result),
  ];
  return { head, warnings: result.warnings ?? [], body };
}, "the whole story, requests phase by phase, all quantiles, assumptions");

/**
 * Formats the detailed output of an experiment on a cluster: thresholds, the first trial's event log, faults, requests,
 * distributions and assumptions.
 */
export const experimentText = inSections<ExperimentResult>(
  (result, paint, width) => [...wrapped(result.scenario, width), paint.bold(playedText(result)), ...faultTexts(result)],
  ({ warnings = [] }, paint, width) => warningsText({ warnings }, paint, width),
  ({ thresholds, steadyState }, paint) => [
    ...(steadyState.length > 0 ? thresholdsText("Steady state, before the first fault", steadyState, paint) : []),
    ...thresholdsText("Thresholds", thresholds, paint),
  ],
  timeline,
  ({ faults, trials }, paint) =>
    faults.length === 0 ? [] : [paint.bold(`Faults${trials ? ", the first time" : ""}`), ...columns(faultRows(faults))],
  (result, paint) => [paint.bold("Requests"), ...columns(phaseRows(result)), "", ...columns(requestRows(result))],
  distributions,
  groundsText,
  playedBy,
);

function playedText({ experiment: { architecture, understood, lasts }, trials }: ExperimentResult): string {
  const times = trials ? `, played ${grouped(String(trials.count))} times` : "";
  return `${architecture}: ${understood}; ${formatDuration(lasts)}${times}`;
}

const faultTexts = ({ experiment }: ExperimentResult): string[] =>
  experiment.faults.map(
    ({ at, kind, target, told }) => `  at ${formatDuration(at)}: ${kind} ${target}${told === "" ? "" : `, ${told}`}`,
  );

/** Formats the key events of the first trial, one per line. */
function turns({ timeline }: ExperimentResult, width: number): string[] {
  const told = timeline.filter(({ what }) => TURNS.includes(what));
  const lines = storyLines(told.slice(0, MOST_TURNS), ENDLESS).map((line) => cut(line, width));
  return [...lines, ...(told.length > MOST_TURNS ? [`  … and ${told.length - MOST_TURNS} turns more`] : []), ""];
}

function timeline({ status, timeline, trials }: ExperimentResult, paint: Paint, width: number): string[] {
  const more = timeline.length - MOST_LINES;
  return [
    paint.bold("Before"),
    ...standingLines(status.before),
    paint.bold(trials ? "What happened, the first time" : "What happened"),
    ...storyLines(timeline.slice(0, MOST_LINES), width),
    ...(more > 0 ? [`  … and ${more} lines more: --json has all of them`] : []),
    paint.bold("After"),
    ...standingLines(status.after),
  ];
}

/** Builds a table of the injected faults: time, kind, target, time to detect and time to recover. */
export function faultRows(faults: ExperimentResult["faults"]): string[][] {
  const after = (time: number | null, none: string) => (time === null ? none : formatDuration(time));
  const rows = faults
    .slice(0, MOST_LINES)
    .map(({ at, kind, target, detectedAfter, recoveredAfter }) => [
      formatDuration(at),
      kind,
      target === "" ? "nobody" : target,
      after(detectedAfter, "not detected"),
      recoveredAfter === 0 ? "lost nothing" : after(recoveredAfter, "never"),
    ]);
  return [["at", "", "struck", "detected after", "recovered after"], ...rows];
}

const PHASES = { before: "before", during: "until recovered", after: "after" } as const;
const LATENCIES = ["mean", "p50", "p95", "p99"] as const;

const seconds = (time: number): string => grouped(time.toFixed(1));
const percent = (share: number): string => (share === 0 ? "none" : formatShare(share).replace("%", " %"));

/**
 * Builds a table of error rate and latency in three phases: before the first fault, until the last recovery, and
 * afterward.
 */
export function phaseRows({ phases, latency }: ExperimentResult): string[][] {
  const rows = phases.map(({ phase, from, to, errorRate, latency }) => [
    PHASES[phase],
    `${seconds(from)} to ${seconds(to)} s`,
    percent(errorRate),
    ...(latency ? LATENCIES.map((name) => formatDuration(latency[name])) : []),
  ]);
  return [["", "", "failed", ...(latency ? ["mean", "half within", "95 %", "99 %"] : [])], ...rows];
}

/** Builds the rows for error rate, availability, latency, data loss and split brain over all trials. */
export function requestRows(result: ExperimentResult): string[][] {
  const { errorRate, latency, dataLossSeconds, splitBrainSeconds } = result;
  return [
    ["error rate", share(errorRate)],
    ["available", availableText(result)],
    ...(latency
      ? [
          ["latency, mean", duration(latency.mean)],
          ["latency, 99 % within", duration(latency.p99)],
        ]
      : []),
    ...(dataLossSeconds > 0 ? [["data lost", formatDuration(dataLossSeconds)]] : []),
    ...(splitBrainSeconds > 0 ? [["two writers", formatDuration(splitBrainSeconds)]] : []),
  ];
}

const availableText = ({ availability }: ExperimentResult): string =>
  availability.mean === 1 ? "all the time" : share(availability);

function figureRows(result: ExperimentResult): string[][] {
  const { errorRate, latency, timeToDetect, timeToRecover, dataLossSeconds, splitBrainSeconds } = result;
  return [
    ["requests failed", `${share(errorRate)}; available ${availableText(result)}`],
    ...timesRow("detected after", timeToDetect),
    ...timesRow("recovered after", timeToRecover),
    ...(latency ? [["latency", `${duration(latency.mean)}, 99 % within ${duration(latency.p99)}`]] : []),
    ...(splitBrainSeconds > 0 ? [["TWO WRITERS", formatDuration(splitBrainSeconds)]] : []),
    ...(dataLossSeconds > 0 ? [["data lost", formatDuration(dataLossSeconds)]] : []),
  ];
}

/** Builds the row for a duration: its value if it was observed once, otherwise its mean and p95. */
function timesRow(name: string, times: Quantiles | null): string[][] {
  if (!times) return [];
  if (times.count === 1) return [[name, times.mean.mean === null ? "never" : formatDuration(times.mean.mean)]];
  return [[name, `${duration(times.mean)}, 95 % within ${duration(times.p95)}`]];
}

const neverTexts = ({ notDetected, notRecovered }: ExperimentResult): string[] => [
  ...(notDetected > 0 ? [`${notDetected} faults were never detected`] : []),
  ...(notRecovered > 0 ? [`${notRecovered} were never recovered from`] : []),
];

function distributions(result: ExperimentResult, paint: Paint, width: number): string[] {
  const { trials } = result;
  if (!trials) return [];
  const { ttd, ttr, latencyP99 } = trials;
  const spread = { "to detect": ttd, "to recover": ttr, "99 % of requests": latencyP99 };
  const missing = neverTexts(result);
  return [
    paint.bold("Over all playings, from the fault"),
    ...columns(quantileRows(Object.entries(spread).filter((one): one is [string, Quantiles] => one[1] !== null))),
    ...(missing.length > 0 ? wrapped(`  ${missing.join("; ")}`, width, 2).map(paint.yellow) : []),
  ];
}
