import { grouped } from "../../input/format/digits.js";
import { formatDuration, writtenDuration } from "../../input/units/duration.js";
import { settingChangeText } from "../../platforms/shared/settings/findings.js";
import type { DrillResult } from "../../results/drill.js";
import type { Quantiles } from "../../results/result.js";
import { groundsText, playedAgain, playedBy } from "../format/groundsText.js";
import { columns, histogramText, inSections, listed, type Paint, titled, wrapped } from "../format/layout.js";
import { cut, inBrief } from "../format/tenSeconds.js";
import { quantileRows } from "../run/durationsText.js";
import { briefThresholds, thresholdsText } from "./thresholdsText.js";

/** Rows of the quantile table that the summary omits. */
const LEFT_OUT = ["5 % within", "seen"];
/** The maximum number of summary lines for settings that the platform does not use as given. */
const SETTINGS = 6;
/**
 * The maximum number of event lines in the summary. They are shown when other members are down too, because the order
 * of events then matters.
 */
const EVENTS = 7;

/**
 * Formats the one-screen summary of a drill on a platform: the injected fault, the thresholds and the recovery times.
 */
export const briefDrill = inBrief<DrillResult>((result, paint, width) => {
  const { scenario, platform, fault, thresholds } = result;
  const changed = settings(result, paint, width);
  const head = [
    ...(scenario === `${platform}, ${fault}` ? [] : [cut(scenario, width)]),
    ...wrapped(askedText(result), width, 2).map(paint.bold),
  ];
  const body = [
    ...changed.slice(0, SETTINGS),
    ...(changed.length > SETTINGS ? ["    …"] : []),
    ...(changed.length > 0 ? [""] : []),
    ...briefThresholds(thresholds, paint, width),
    ...columns(timesTable(result).filter(([name]) => !LEFT_OUT.includes(name!))),
    ...outcomeText(result, width),
    ...neverTexts(result).map((text) => paint.yellow(`  ${text}`)),
    ...(result.warnings?.length ? ["", ...warnings(result, paint, width)] : []),
    ...briefStory(result, paint, width),
    "",
    playedAgain(result),
  ];
  return { head, body };
}, "a typical trial, all quantiles, the settings and their sources");

function briefStory(result: DrillResult, paint: Paint, width: number): string[] {
  if (result.absences.length === 0) return [];
  const lines = timelineText(result).map((line) => cut(line, width));
  const more = lines.length - EVENTS;
  const kept = more > 0 ? [...lines.slice(0, EVENTS - 2), `  … ${more + 1} more`, ...lines.slice(-1)] : lines;
  return ["", paint.bold(`Trial ${result.typical}, of median recovery`), ...kept];
}

/**
 * Formats the detailed output of a drill on a platform: thresholds, a typical trial, the distribution over all trials,
 * and assumptions.
 */
export const drillText = inSections<DrillResult>(
  (result, paint) => [result.scenario, paint.bold(askedText(result))],
  settings,
  warnings,
  ({ thresholds }, paint) => thresholdsText("Thresholds", thresholds, paint),
  story,
  distribution,
  ({ histogram }, paint) =>
    histogram.length === 0 ? [] : [paint.bold("Trials by time to recover"), ...histogramText(histogram)],
  groundsText,
  playedBy,
);

/** Describes a platform drill: the platform, the fault and its duration, and the number of trials. */
export function askedText({ platform, fault, lasts, absences, trials }: DrillResult): string {
  const long = lasts === null ? "" : ` for ${writtenDuration(lasts)}`;
  const away = absences.map(absenceText).join("");
  return `${platform}: ${FAULTS[fault] ?? fault}${long}${away}, ${grouped(String(trials.count))} trials`;
}

/** Describes an additional member's absence, such as "; sentinel-3 is killed with it, for 90s". */
function absenceText({ target, kind, at, lasts }: DrillResult["absences"][number]): string {
  const what = kind === "freeze" ? "freezes" : kind === "hostLoss" ? "loses its host" : "is killed";
  const when = at === 0 ? "with it" : `after ${writtenDuration(at)}`;
  return `; ${target} ${what} ${when}${lasts === null ? "" : `, for ${writtenDuration(lasts)}`}`;
}

const FAULTS: Readonly<Record<string, string>> = {
  kill: "the process that leads or serves is killed, its host stays up",
  hostLoss: "the host of the process that leads or serves is lost, and answers nothing",
  partition: "the node that leads or serves is cut off from the others",
  stop: "the process that leads or serves is stopped in good order",
  freeze: "the process that leads or serves freezes",
  linkDown: "the node that leads or serves loses its link",
  agentKill: "the agent alone is killed, the database beside it lives",
  parentKill: "the process that leads or serves is killed after the parent that watches it",
  diskFull: "the disk of the node that leads or serves is full",
  diskSlow: "the disk of the node that leads or serves is so slow that no write returns",
  diskLoss: "the disk of the node that leads or serves is gone",
  dcsCut: "the link between a healthy primary and its DCS is cut",
  databaseFreeze: "the resource alone freezes, beside cluster software that lives",
  databaseKill: "the resource alone is killed, the cluster software beside it lives",
};

/** Formats the settings that are not used as given. They precede the metrics, which reflect the effective values. */
function settings({ settingChanges }: DrillResult, paint: Paint, width: number): string[] {
  const lines = settingChanges.flatMap((change) => listed([settingChangeText(change)], width));
  return titled(paint.bold("Settings not used as given"), lines.map(paint.yellow));
}

function warnings({ warnings = [] }: DrillResult, paint: Paint, width: number): string[] {
  const texts = warnings.map(({ text }) => text);
  return titled(paint.bold("Note"), listed(texts, width).map(paint.yellow));
}

function story(result: DrillResult, paint: Paint): string[] {
  const { typical, faults, trials, absences } = result;
  const seconds = (time: number | null) => (time === null ? "never" : `${time.toFixed(3)} s`);
  const rows = faults.flatMap(({ at, detectedAfter, recoveredAfter, clientsBackAfter = null }) => [
    [seconds(at), "fault"],
    [seconds(detectedAfter), "detected"],
    [seconds(recoveredAfter), "restored"],
    [seconds(clientsBackAfter), "clients are back"],
  ]);
  return [
    paint.bold(`A typical trial (number ${typical} of ${trials.count})`),
    ...(absences.length > 0 ? timelineText(result) : columns(rows)),
  ];
}

/** Formats the events of the typical trial in order. */
const timelineText = ({ timeline }: DrillResult): string[] =>
  columns(timeline.map(({ at, subject, detail }) => [`${at.toFixed(3)} s`, subject, detail]));

function distribution(result: DrillResult, paint: Paint, width: number): string[] {
  const missing = neverTexts(result);
  return [
    paint.bold("From the fault"),
    ...columns(timesTable(result)),
    ...outcomeText(result, width),
    ...(missing.length > 0 ? wrapped(`  ${missing.join("; ")}`, width, 2).map(paint.yellow) : []),
  ];
}

/**
 * Builds the quantile table of the times from the fault to detection, recovery and client recovery. It adds the
 * service's downtime if that differs from the time to recover.
 */
export function timesTable({ timeToDetect, timeToRecover, timeToClients, serviceDown }: DrillResult): string[][] {
  const goesOn = serviceDown.mean.mean !== timeToRecover.mean.mean || serviceDown.max !== timeToRecover.max;
  const down: [string, Quantiles][] = goesOn ? [["service down", serviceDown]] : [];
  return quantileRows([
    ["to detect", timeToDetect],
    ["to recover", timeToRecover],
    ...down,
    ["clients back", timeToClients],
  ]);
}

/**
 * Builds the rows for the outcome of a temporary or disk fault: whether it caused a failover, who lost service and for
 * how long, and what happens to the node.
 */
export function outcomeRows(result: DrillResult): [about: string, text: string][] {
  const { lasts, reaction, affected, oldLeader, timeToClients, clientsNotBack, unharmed, trials } = result;
  const splitBrain: [string, string][] = result.twoWriters
    ? [["two writers", "yes, because nothing fences the old primary"]]
    : [];
  if (lasts === null && !reaction) return splitBrain;
  const howLong =
    clientsNotBack > 0 ? "until a person helps" : `back within ${formatDuration(timeToClients.max)} of the fault`;
  const rows: [string, string | null | false][] = [
    ["what happens", reaction],
    [FAILOVER, failoverText(result)],
    ["without service", unharmed < trials.count && affected && `${affected} (${howLong})`],
    ["the node, back too late", oldLeader],
    ...splitBrain,
  ];
  return rows.filter((row): row is [string, string] => Boolean(row[1]));
}

const FAILOVER = "failover";

function failoverText({ failovers, riddenOut, notRecovered, trials: { count } }: DrillResult): string {
  const howOften = (some: number) => (some === count ? "each time" : `in ${some} of ${count} trials`);
  if (failovers > 0) return `a failover ${howOften(failovers)}`;
  const restarts = count - riddenOut - notRecovered;
  return restarts > 0
    ? `no failover, but a new start ${howOften(restarts)}`
    : "no failover: the service stayed where it was";
}

const outcomeText = (result: DrillResult, width: number): string[] =>
  outcomeRows(result).flatMap(([about, text]) =>
    wrapped(about === FAILOVER ? `  ${text}` : `  ${about}: ${text}`, width, 4),
  );

/** Describes how many trials had no outage, no detection, no recovery or no client recovery. */
export function neverTexts({ notDetected, notRecovered, clientsNotBack, unharmed, trials }: DrillResult): string[] {
  const told: [trials: number, text: string][] = [
    [unharmed, "the service was never down"],
    [notDetected, "never detected"],
    [notRecovered, "never restored"],
    [clientsNotBack > notRecovered ? clientsNotBack : 0, "clients never back"],
  ];
  return told.flatMap(([some, text]) => (some > 0 ? [`${text} in ${some} of ${trials.count} trials`] : []));
}
