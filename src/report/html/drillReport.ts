import type {
  ChaosExperimentResult,
  DrillThresholdCheck,
  DrillTimelineEvent,
  PlatformDrillResult,
} from "../../results/drillResult.js";
import { formatThresholdValue } from "../../scenario/drill/passThresholds.js";
import { listDrillThresholds } from "../drill/auditHistoryAndJunitRecords.js";
import {
  buildExperimentImpactRows,
  buildInjectedFaultRows,
  buildRequestStatsByPhaseRows,
} from "../drill/chaosExperimentText.js";
import {
  buildDrillRecoveryTimeRows,
  buildTransientOrDiskFaultRows,
  describePlatformDrill,
  describeTrialsMissingMilestones,
} from "../drill/platformDrillText.js";
import {
  buildReportCaveatSections,
  createReportTableBlock,
  type ReportBlock,
  type ReportDocument,
} from "./reportDocument.js";

/** The maximum number of events in a report. `--json` has all of them. */
const MAX_ROWS = 60;

/** Builds the report document for a drill on a cluster or on a platform. */
export function buildDrillReport(result: ChaosExperimentResult | PlatformDrillResult): ReportDocument {
  const thresholds = listDrillThresholds(result);
  const { sections, ...content } = "lanes" in result ? buildClusterContent(result) : buildPlatformContent(result);
  return {
    title: result.scenario,
    verdict: judgeThresholds(thresholds),
    ...content,
    sections: {
      objectives: thresholdTable(thresholds),
      ...sections,
      ...buildReportCaveatSections([result]),
    },
  };
}

type DrillContent = Pick<ReportDocument, "facts" | "warnings" | "sections">;

function buildClusterContent(result: ChaosExperimentResult): DrillContent {
  const { experiment, timeline, faults, splitBrainSeconds, dataLossSeconds } = result;
  const losesData = splitBrainSeconds + dataLossSeconds > 0;
  return {
    facts: buildExperimentImpactRows(result),
    warnings: [
      ...(splitBrainSeconds > 0 ? ["two nodes wrote at the same time: what they wrote apart cannot both be kept"] : []),
      ...(result.warnings ?? []).map(({ text }) => text),
    ],
    sections: {
      architecture: [`${experiment.architecture}: ${experiment.understood}.`, { chart: "timeline" }],
      state: [losesData ? "Data was lost, or written twice: see the figures above." : "No data was lost."],
      automation: [
        ...createReportTableBlock(buildInjectedFaultRows(faults), true),
        ...createReportTableBlock(buildRequestStatsByPhaseRows(result), true),
      ],
      testing: ["What happened, moment by moment:", ...eventTable(timeline, 1)],
    },
  };
}

function buildPlatformContent(result: PlatformDrillResult): DrillContent {
  const { timeline, platform, settings } = result;
  const settingRows = Object.entries(settings).flatMap(([name, value]) =>
    typeof value === "object" ? [] : [[name, String(value)]],
  );
  return {
    facts: [
      ["what was done", describePlatformDrill(result)],
      ...buildTransientOrDiskFaultRows(result),
      ...describeTrialsMissingMilestones(result).map((text) => ["not always", text]),
    ],
    warnings: (result.warnings ?? []).map(({ text }) => text),
    sections: {
      architecture: [`${platform}, with these settings (seconds and counts):`, ...createReportTableBlock(settingRows)],
      automation: [{ chart: "recovery" }, ...createReportTableBlock(buildDrillRecoveryTimeRows(result), true)],
      testing: ["A typical trial:", ...eventTable(timeline, 3)],
    },
  };
}

function eventTable(timeline: readonly DrillTimelineEvent[], digits: number): ReportBlock[] {
  const shown = timeline.slice(0, MAX_ROWS);
  return createReportTableBlock(
    [["at", "", ""], ...shown.map((event) => [`${event.at.toFixed(digits)} s`, event.subject, event.detail])],
    true,
  );
}

function judgeThresholds(thresholds: readonly DrillThresholdCheck[]): ReportDocument["verdict"] {
  const missed = thresholds.filter(({ passed }) => !passed);
  if (thresholds.length === 0) return { status: "open", text: "No threshold was stated, so that there is no verdict." };
  if (missed.length === 0)
    return { status: "good", text: `Passed: ${thresholds.map(({ expression }) => expression).join(", ")}.` };
  const failures = missed.map(
    ({ expression, metric, value }) => `${expression} (got ${formatThresholdValue(metric, value)})`,
  );
  return { status: "bad", text: `Failed: ${failures.join(", ")}.` };
}

function thresholdTable(thresholds: readonly DrillThresholdCheck[]): ReportBlock[] {
  const rows = thresholds.map(({ expression, metric, value, passed }) => [
    expression,
    formatThresholdValue(metric, value),
    passed ? "met" : "missed",
  ]);
  return createReportTableBlock([["threshold", "found", "verdict"], ...rows], true);
}
