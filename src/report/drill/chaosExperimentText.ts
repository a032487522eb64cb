import { formatDurationEstimate, formatPercentEstimate, formatPointEstimate } from "../../input/format/estimates.js";
import { formatInteger } from "../../input/format/numbers.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { formatDuration } from "../../input/units/duration.js";
import { formatAvailability, formatPercent } from "../../input/units/fraction.js";
import type { ChaosExperimentResult } from "../../results/drillResult.js";
import type { DurationQuantiles, Estimate } from "../../results/runResult.js";
import { buildCaveatSections } from "../format/assumptionsAndProvenance.js";
import { type Block, code, headline, list, paragraph, type Section, table, titledSection } from "../format/document.js";
import { createDocumentFormatter } from "../format/renderDocument.js";
import { buildWarningsSection } from "../format/verdictBlocks.js";
import { describeDrillConclusion } from "./drillConclusion.js";
import { buildDrillReproduction } from "./drillFooter.js";
import { formatFaultKind, formatFaultTarget } from "./drillLabels.js";
import { buildEventLog, buildNodeStateTable } from "./eventLog.js";
import { buildMeasuredDrillSections } from "./measuredDrillText.js";
import { buildOverloadRows, buildPolicySection, buildRemedySection } from "./overloadText.js";
import { buildThresholdTable, summarizeThresholds } from "./thresholdsText.js";
import {
  buildHeadedTable,
  buildTimeIntervalSection,
  buildTimeRows,
  getFiniteSeconds,
  type TimeSeries,
} from "./timeTables.js";

/** The maximum number of events, and of injections, in the detailed output. */
const MAX_ROWS = 60;

/** Formats the `--details` output of a chaos experiment. */
export const formatExperimentDetails = createDocumentFormatter<ChaosExperimentResult>((result) => [
  ...(result.measured
    ? [...buildMeasuredDrillSections(result, result.measured), [paragraph("The rest describes the simulation.")]]
    : [...buildOpening(result), [buildThresholdTable(result)]]),
  buildSetupSection(result),
  [table(buildSummaryRows(result))],
  buildRemedySection(result),
  buildPolicySection(result),
  result.measured ? [] : buildWarningsSection(result.warnings ?? []),
  ...buildExperimentDetailSections(result),
  buildDrillReproduction(result),
]);

const buildOpening = (result: ChaosExperimentResult): Section[] => [
  [headline(result.scenario, summarizeThresholds(result))],
  [paragraph(describeDrillConclusion(result))],
];

/** Builds the sections of `--details`: the first trial in full, the statistics of all trials, and the defaults. */
export function buildExperimentDetailSections(result: ChaosExperimentResult): Section[] {
  const { status, timeline, faults, trials } = result;
  const scope = trials ? " (first trial)" : "";
  const series = listTimeSeries(result);
  return [
    titledSection("Nodes before", buildNodeStateTable(status.before)),
    titledSection(`Event log${scope}`, ...buildEventLog(timeline, { max: MAX_ROWS, flag: "--json" })),
    titledSection(`Nodes after${scope}`, buildNodeStateTable(status.after)),
    titledSection(
      `Detection and recovery${scope}`,
      buildHeadedTable(buildInjectedFaultRows(faults)),
      ...noteOmitted(faults.length - MAX_ROWS, "--json"),
    ),
    titledSection(`Requests by phase${scope}`, buildHeadedTable(buildRequestStatsByPhaseRows(result))),
    titledSection(
      trials || result.overload
        ? `Impact over all ${trials ? "trials" : "runs"}, with 95% confidence intervals`
        : "Impact",
      table(buildExperimentImpactRows(result)),
      ...listUnresolvedFaults(result).map((text) => paragraph(text, { indent: 2 })),
    ),
    titledSection("Times over all trials", buildHeadedTable(buildTimeRows("", series))),
    buildTimeIntervalSection(series),
    ...buildCaveatSections(result),
  ];
}

const noteOmitted = (count: number, flag: string): Block[] =>
  count > 0 ? [paragraph([`and ${formatInteger(count)} more (see `, code(flag), ")"], { indent: 2 })] : [];

/** Describes a fault that a scenario schedules: "at 1m: crash affecting node 1". */
export const describeScheduledFault = ({
  at,
  kind,
  target,
  told,
}: ChaosExperimentResult["experiment"]["faults"][number]): string =>
  `at ${formatDuration(at)}: ${formatFaultKind(kind)} affecting ${formatFaultTarget(target)}${told === "" ? "" : `, ${told}`}`;

/** Describes the cluster and lists up to `max` of the faults that the scenario schedules. */
export function buildSetupSection({ experiment }: ChaosExperimentResult, max = Number.POSITIVE_INFINITY): Section {
  const { architecture, understood, lasts, faults } = experiment;
  const items = faults.map(describeScheduledFault);
  return [
    paragraph(`${formatDuration(lasts)} experiment on ${architecture} (${understood}):`),
    list(items.slice(0, max)),
    ...noteOmitted(items.length - max, "--details"),
  ];
}

/** Builds a table of the injected faults: time, kind, nodes, time to detect and time to recover. */
function buildInjectedFaultRows(faults: ChaosExperimentResult["faults"]): string[][] {
  const after = (time: number | null, none: string) => (time === null ? none : formatDuration(time));
  const rows = faults
    .slice(0, MAX_ROWS)
    .map(({ at, kind, target, detectedAfter, recoveredAfter }) => [
      formatDuration(at),
      formatFaultKind(kind),
      target === "" ? "none" : target,
      after(detectedAfter, "not detected"),
      recoveredAfter === 0 ? NO_OUTAGE : after(recoveredAfter, "never"),
    ]);
  return [["At", "Fault", "Nodes", "Time to detect", "Time to recover"], ...rows];
}

const NO_OUTAGE = "no outage";
const PHASE_LABELS = { before: "before the fault", during: "until recovery", after: "afterward" } as const;
const LATENCIES = ["mean", "p50", "p95", "p99"] as const;

/**
 * Builds a table of error rate and latency in three phases: before the first fault, until the last recovery, and
 * afterward.
 */
function buildRequestStatsByPhaseRows({ phases, latency }: ChaosExperimentResult): string[][] {
  const rows = phases.map(({ phase, from, to, errorRate, latency }) => [
    PHASE_LABELS[phase],
    `${formatDuration(from)} to ${formatDuration(to)}`,
    formatPercent(errorRate),
    ...(latency ? LATENCIES.map((name) => formatDuration(latency[name])) : []),
  ]);
  return [["Phase", "Period", "Failed", ...(latency ? ["Mean latency", "p50", "p95", "p99"] : [])], ...rows];
}

const nameAllServices = (count: number): string =>
  count === 2 ? "both services" : `all ${formatInteger(count)} services`;

/** Builds the rows for error rate, availability, latency, split brain and data loss over all trials. */
function buildExperimentImpactRows(result: ChaosExperimentResult): string[][] {
  const { errorRate, availability, latency } = result;
  const { services } = result.experiment;
  const formatShare = (share: Estimate) =>
    share.mean !== null && share.low === share.high ? formatPercent(share.mean) : formatPercentEstimate(share);
  return [
    ["Failed requests", formatShare(errorRate)],
    [services ? `Availability of ${nameAllServices(services)} at once` : "Availability", formatShare(availability)],
    ...(latency
      ? [
          ["Mean latency", formatDurationEstimate(latency.mean)],
          ["p99 latency", formatDurationEstimate(latency.p99)],
        ]
      : []),
    ...(result.collapseProbability ? [["Collapse", formatPercentEstimate(result.collapseProbability)]] : []),
    ...buildOverloadRows(result),
    ...buildDataRows(result),
  ];
}

function buildDataRows({ splitBrainSeconds, dataLossSeconds, allDataLost, trials }: ChaosExperimentResult): string[][] {
  const scope = trials ? " in the worst trial" : "";
  return [
    ...(splitBrainSeconds > 0 ? [["Split brain", `${formatDuration(splitBrainSeconds)}${scope}`]] : []),
    ...(allDataLost ? [["Data loss", `all data${scope}`]] : []),
    ...(dataLossSeconds > 0 && !allDataLost
      ? [["Data loss", `up to ${formatDuration(dataLossSeconds)} of writes${scope}`]]
      : []),
  ];
}

export function buildSummaryRows(result: ChaosExperimentResult): string[][] {
  const { errorRate, availability, latency, timeToDetect, timeToRecover } = result;
  const formatTime = (time: Estimate) => formatPointEstimate(time, formatDuration);
  const requests = formatPointEstimate(errorRate, (share) => formatPercent(share, 2));
  // In an overload the nodes are up while requests fail, so their availability and recovery time would mislead.
  const isOverloaded = Boolean(result.overload?.remedies.length);
  const share = formatPointEstimate(availability, formatAvailability);
  const { services } = result.experiment;
  const uptime = services ? `${nameAllServices(services)} up ${share} of the time` : `availability ${share}`;
  return [
    ["Failed requests", isOverloaded ? requests : `${requests} (${uptime})`],
    ...(timeToDetect ? [["Time to detect", summarizeTimes(timeToDetect)]] : []),
    ...(timeToRecover ? [["Time to recover", describeRecovery(timeToRecover, isOverloaded)]] : []),
    ...(latency ? [["Latency", `mean ${formatTime(latency.mean)}, p99 ${formatTime(latency.p99)}`]] : []),
    ...buildOverloadRows(result),
    ...buildDataRows(result),
  ];
}

function describeRecovery(times: DurationQuantiles, isOverloaded: boolean): string {
  if (isOverloaded) return `${summarizeTimes(times)}, not counting the overload`;
  return times.max === 0 ? `0s (${NO_OUTAGE})` : summarizeTimes(times);
}

/** Formats a duration that was observed once, or else its mean and p95. The median replaces an infinite mean. */
function summarizeTimes({ count, mean, p50, p95, max }: DurationQuantiles): string {
  if (count === 1) return formatDuration(max);
  const format = (time: Estimate) => formatDuration(getFiniteSeconds(time) ?? Number.POSITIVE_INFINITY);
  return `${Number.isFinite(max) ? `mean ${format(mean)}` : `p50 ${format(p50)}`}, p95 ${format(p95)}`;
}

/** Says how many faults the cluster never detected, and from how many it never recovered. */
export function listUnresolvedFaults(result: ChaosExperimentResult): string[] {
  const { notDetected, notRecovered, timeToDetect, timeToRecover } = result;
  const countFaults = (count: number, times: DurationQuantiles | null) =>
    times?.count === 1 ? "the fault" : `${formatInteger(count)} of ${formatInteger(times?.count ?? count)} faults`;
  return flattenAndDropFalsy(
    notDetected > 0 && `The cluster never detected ${countFaults(notDetected, timeToDetect)}.`,
    notRecovered > 0 && `The cluster never recovered from ${countFaults(notRecovered, timeToRecover)}.`,
  );
}

function listTimeSeries({ trials }: ChaosExperimentResult): TimeSeries[] {
  const series = { "time to detect": trials?.ttd, "time to recover": trials?.ttr, "p99 latency": trials?.latencyP99 };
  return Object.entries(series).flatMap(([label, times]): TimeSeries[] => (times ? [[label, times]] : []));
}
