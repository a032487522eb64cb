import { groupThousands } from "../../input/format/significantDigits.js";
import { formatDuration, serializeDuration } from "../../input/units/duration.js";
import { formatAdjustedSetting } from "../../platforms/shared/settings/validation.js";
import type { PlatformDrillResult } from "../../results/drillResult.js";
import type { DurationQuantiles } from "../../results/runResult.js";
import {
  formatCaveats,
  formatDrillProvenance,
  formatDrillReproductionHint,
} from "../format/assumptionsAndProvenance.js";
import { createSummaryFormatter, truncateLine } from "../format/summaryLayout.js";
import {
  alignColumns,
  createSectionedFormatter,
  formatBullets,
  formatTextHistogram,
  prependHeading,
  type TerminalColors,
  wrapText,
} from "../format/textLayout.js";
import { buildQuantileRows } from "../run/outageDurationsText.js";
import { formatDrillThresholdResults, formatDrillThresholdSummary } from "./thresholdsText.js";

/** Rows of the quantile table that the summary omits. */
const DETAIL_ONLY_ROWS = ["5 % within", "seen"];
/** The maximum number of summary lines for settings that the platform does not use as given. */
const MAX_SETTING_LINES = 6;
/**
 * The maximum number of event lines in the summary. They are shown when other members are down too, because the order
 * of events then matters.
 */
const MAX_EVENT_LINES = 7;

/**
 * Formats the one-screen summary of a drill on a platform: the injected fault, the thresholds and the recovery times.
 */
export const formatPlatformDrillSummary = createSummaryFormatter<PlatformDrillResult>((result, paint, width) => {
  const { scenario, platform, fault, thresholds } = result;
  const changed = formatSettingChanges(result, paint, width);
  const head = [
    ...(scenario === `${platform}, ${fault}` ? [] : [truncateLine(scenario, width)]),
    ...wrapText(describePlatformDrill(result), width, 2).map(paint.bold),
  ];
  const body = [
    ...changed.slice(0, MAX_SETTING_LINES),
    ...(changed.length > MAX_SETTING_LINES ? ["    …"] : []),
    ...(changed.length > 0 ? [""] : []),
    ...formatDrillThresholdSummary(thresholds, paint, width),
    ...alignColumns(buildDrillRecoveryTimeRows(result).filter(([name]) => !DETAIL_ONLY_ROWS.includes(name!))),
    ...formatOutcome(result, width),
    ...describeTrialsMissingMilestones(result).map((text) => paint.yellow(`  ${text}`)),
    ...(result.warnings?.length ? ["", ...formatWarnings(result, paint, width)] : []),
    ...formatEventSummary(result, paint, width),
    "",
    formatDrillReproductionHint(result),
  ];
  return { head, body };
}, "a typical trial, all quantiles, the settings and their sources");

function formatEventSummary(result: PlatformDrillResult, paint: TerminalColors, width: number): string[] {
  if (result.absences.length === 0) return [];
  const lines = formatTimeline(result).map((line) => truncateLine(line, width));
  const more = lines.length - MAX_EVENT_LINES;
  const shown = more > 0 ? [...lines.slice(0, MAX_EVENT_LINES - 2), `  … ${more + 1} more`, ...lines.slice(-1)] : lines;
  return ["", paint.bold(`Trial ${result.typical}, of median recovery`), ...shown];
}

/**
 * Formats the detailed output of a drill on a platform: thresholds, a typical trial, the distribution over all trials,
 * and assumptions.
 */
export const formatPlatformDrillDetails = createSectionedFormatter<PlatformDrillResult>(
  (result, paint) => [result.scenario, paint.bold(describePlatformDrill(result))],
  formatSettingChanges,
  formatWarnings,
  ({ thresholds }, paint) => formatDrillThresholdResults("Thresholds", thresholds, paint),
  formatTypicalTrial,
  formatDistribution,
  ({ histogram }, paint) =>
    histogram.length === 0 ? [] : [paint.bold("Trials by time to recover"), ...formatTextHistogram(histogram)],
  formatCaveats,
  formatDrillProvenance,
);

/** Describes a platform drill: the platform, the fault and its duration, and the number of trials. */
export function describePlatformDrill({ platform, fault, lasts, absences, trials }: PlatformDrillResult): string {
  const duration = lasts === null ? "" : ` for ${serializeDuration(lasts)}`;
  const otherFaults = absences.map(describeAbsence).join("");
  return `${platform}: ${FAULT_DESCRIPTIONS[fault] ?? fault}${duration}${otherFaults}, ${groupThousands(String(trials.count))} trials`;
}

/** Describes an additional member's absence, such as "; sentinel-3 is killed with it, for 90s". */
function describeAbsence({ target, kind, at, lasts }: PlatformDrillResult["absences"][number]): string {
  const what = kind === "freeze" ? "freezes" : kind === "hostLoss" ? "loses its host" : "is killed";
  const when = at === 0 ? "with it" : `after ${serializeDuration(at)}`;
  return `; ${target} ${what} ${when}${lasts === null ? "" : `, for ${serializeDuration(lasts)}`}`;
}

const FAULT_DESCRIPTIONS: Readonly<Record<string, string>> = {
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
function formatSettingChanges({ settingChanges }: PlatformDrillResult, paint: TerminalColors, width: number): string[] {
  const lines = settingChanges.flatMap((change) => formatBullets([formatAdjustedSetting(change)], width));
  return prependHeading(paint.bold("Settings not used as given"), lines.map(paint.yellow));
}

function formatWarnings({ warnings = [] }: PlatformDrillResult, paint: TerminalColors, width: number): string[] {
  const texts = warnings.map(({ text }) => text);
  return prependHeading(paint.bold("Note"), formatBullets(texts, width).map(paint.yellow));
}

function formatTypicalTrial(result: PlatformDrillResult, paint: TerminalColors): string[] {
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
    ...(absences.length > 0 ? formatTimeline(result) : alignColumns(rows)),
  ];
}

/** Formats the events of the typical trial in order. */
const formatTimeline = ({ timeline }: PlatformDrillResult): string[] =>
  alignColumns(timeline.map(({ at, subject, detail }) => [`${at.toFixed(3)} s`, subject, detail]));

function formatDistribution(result: PlatformDrillResult, paint: TerminalColors, width: number): string[] {
  const missing = describeTrialsMissingMilestones(result);
  return [
    paint.bold("From the fault"),
    ...alignColumns(buildDrillRecoveryTimeRows(result)),
    ...formatOutcome(result, width),
    ...(missing.length > 0 ? wrapText(`  ${missing.join("; ")}`, width, 2).map(paint.yellow) : []),
  ];
}

/**
 * Builds the quantile table of the times from the fault to detection, recovery and client recovery. It adds the
 * service's downtime if that differs from the time to recover.
 */
export function buildDrillRecoveryTimeRows({
  timeToDetect,
  timeToRecover,
  timeToClients,
  serviceDown,
}: PlatformDrillResult): string[][] {
  const differs = serviceDown.mean.mean !== timeToRecover.mean.mean || serviceDown.max !== timeToRecover.max;
  const down: [string, DurationQuantiles][] = differs ? [["service down", serviceDown]] : [];
  return buildQuantileRows([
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
export function buildTransientOrDiskFaultRows(result: PlatformDrillResult): [about: string, text: string][] {
  const { lasts, reaction, affected, oldLeader, timeToClients, clientsNotBack, unharmed, trials } = result;
  const splitBrain: [string, string][] = result.twoWriters
    ? [["two writers", "yes, because nothing fences the old primary"]]
    : [];
  if (lasts === null && !reaction) return splitBrain;
  const howLong =
    clientsNotBack > 0 ? "until a person helps" : `back within ${formatDuration(timeToClients.max)} of the fault`;
  const rows: [string, string | null | false][] = [
    ["what happens", reaction],
    [FAILOVER_ROW, describeFailovers(result)],
    ["without service", unharmed < trials.count && affected && `${affected} (${howLong})`],
    ["the node, back too late", oldLeader],
    ...splitBrain,
  ];
  return rows.filter((row): row is [string, string] => Boolean(row[1]));
}

const FAILOVER_ROW = "failover";

function describeFailovers({ failovers, riddenOut, notRecovered, trials: { count } }: PlatformDrillResult): string {
  const howOften = (n: number) => (n === count ? "each time" : `in ${n} of ${count} trials`);
  if (failovers > 0) return `a failover ${howOften(failovers)}`;
  const restarts = count - riddenOut - notRecovered;
  return restarts > 0
    ? `no failover, but a new start ${howOften(restarts)}`
    : "no failover: the service stayed where it was";
}

const formatOutcome = (result: PlatformDrillResult, width: number): string[] =>
  buildTransientOrDiskFaultRows(result).flatMap(([about, text]) =>
    wrapText(about === FAILOVER_ROW ? `  ${text}` : `  ${about}: ${text}`, width, 4),
  );

/** Describes how many trials had no outage, no detection, no recovery or no client recovery. */
export function describeTrialsMissingMilestones({
  notDetected,
  notRecovered,
  clientsNotBack,
  unharmed,
  trials,
}: PlatformDrillResult): string[] {
  const counts: [trials: number, text: string][] = [
    [unharmed, "the service was never down"],
    [notDetected, "never detected"],
    [notRecovered, "never restored"],
    [clientsNotBack > notRecovered ? clientsNotBack : 0, "clients never back"],
  ];
  return counts.flatMap(([n, text]) => (n > 0 ? [`${text} in ${n} of ${trials.count} trials`] : []));
}
