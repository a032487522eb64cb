import type { DrillResult, ExperimentResult, Happening, ThresholdResult } from "../../results/drill.js";
import { metricText } from "../../scenario/drill/threshold.js";
import { faultRows, phaseRows, requestRows } from "../drill/clusterText.js";
import { allThresholds } from "../drill/evidence.js";
import { askedText, neverTexts, outcomeRows, timesTable } from "../drill/platformText.js";
import { grounds, type Part, type Report, table } from "./report.js";

/** The maximum number of events in a report. `--json` has all of them. */
const MOST_ROWS = 60;

/** Builds the report document for a drill on a cluster or on a platform. */
export function drillReport(result: ExperimentResult | DrillResult): Report {
  const thresholds = allThresholds(result);
  const { sections, ...own } = "lanes" in result ? ofCluster(result) : ofPlatform(result);
  return {
    title: result.scenario,
    verdict: verdictOf(thresholds),
    ...own,
    sections: {
      objectives: thresholdParts(thresholds),
      ...sections,
      ...grounds([result]),
    },
  };
}

type Own = Pick<Report, "facts" | "warnings" | "sections">;

function ofCluster(result: ExperimentResult): Own {
  const { experiment, timeline, faults, splitBrainSeconds, dataLossSeconds } = result;
  const loses = splitBrainSeconds + dataLossSeconds > 0;
  return {
    facts: requestRows(result),
    warnings: [
      ...(splitBrainSeconds > 0 ? ["two nodes wrote at the same time: what they wrote apart cannot both be kept"] : []),
      ...(result.warnings ?? []).map(({ text }) => text),
    ],
    sections: {
      architecture: [`${experiment.architecture}: ${experiment.understood}.`, { chart: "timeline" }],
      state: [loses ? "Data was lost, or written twice: see the figures above." : "No data was lost."],
      automation: [...table(faultRows(faults), true), ...table(phaseRows(result), true)],
      testing: ["What happened, moment by moment:", ...happened(timeline, 1)],
    },
  };
}

function ofPlatform(result: DrillResult): Own {
  const { timeline, platform, settings } = result;
  const set = Object.entries(settings).flatMap(([name, value]) =>
    typeof value === "object" ? [] : [[name, String(value)]],
  );
  return {
    facts: [
      ["what was done", askedText(result)],
      ...outcomeRows(result),
      ...neverTexts(result).map((text) => ["not always", text]),
    ],
    warnings: (result.warnings ?? []).map(({ text }) => text),
    sections: {
      architecture: [`${platform}, with these settings (seconds and counts):`, ...table(set)],
      automation: [{ chart: "recovery" }, ...table(timesTable(result), true)],
      testing: ["A typical trial:", ...happened(timeline, 3)],
    },
  };
}

function happened(timeline: readonly Happening[], digits: number): Part[] {
  const told = timeline.slice(0, MOST_ROWS);
  return table([["at", "", ""], ...told.map((one) => [`${one.at.toFixed(digits)} s`, one.subject, one.detail])], true);
}

function verdictOf(thresholds: readonly ThresholdResult[]): Report["verdict"] {
  const missed = thresholds.filter(({ passed }) => !passed);
  if (thresholds.length === 0)
    return { standing: "open", text: "No threshold was stated, so that there is no verdict." };
  if (missed.length === 0)
    return { standing: "good", text: `Passed: ${thresholds.map(({ expression }) => expression).join(", ")}.` };
  const told = missed.map(({ expression, metric, value }) => `${expression} (got ${metricText(metric, value)})`);
  return { standing: "bad", text: `Failed: ${told.join(", ")}.` };
}

function thresholdParts(thresholds: readonly ThresholdResult[]): Part[] {
  const rows = thresholds.map(({ expression, metric, value, passed }) => [
    expression,
    metricText(metric, value),
    passed ? "met" : "missed",
  ]);
  return table([["threshold", "found", "verdict"], ...rows], true);
}
