import { formatInteger } from "../../input/format/numbers.js";
import { formatDuration } from "../../input/units/duration.js";
import { formatPercent } from "../../input/units/fraction.js";
import type { ChaosExperimentResult } from "../../results/drillResult.js";
import type { MeasuredComparison, MeasuredDrill } from "../../results/measuredDrillSchema.js";
import { type Block, headline, paragraph, type Section, table } from "../format/document.js";
import { buildWarningsSection } from "../format/verdictBlocks.js";
import { buildThresholdTable, summarizeThresholds } from "./thresholdsText.js";

const LABELS: Readonly<Record<MeasuredComparison["metric"], string>> = {
  errorRate: "Failed requests",
  errorsStopAfter: "Time until errors stop",
  latencyMean: "Mean latency",
  latencyP99: "p99 latency",
};
const SOURCES: Readonly<Record<MeasuredDrill["format"], string>> = { k6: " (k6)", vegeta: " (vegeta)", table: "" };
const VERDICTS = { met: "passes", missed: "fails", inconclusive: "is inconclusive" } as const;

const formatValue = (metric: MeasuredComparison["metric"], value: number): string =>
  metric === "errorRate" ? formatPercent(value) : formatDuration(value);

/** Says how many requests failed, and whether the simulation predicted that. */
export function describeMeasuredErrors({ comparisons }: MeasuredDrill): string {
  const { measured, predicted } = comparisons[0]!;
  const side = predicted!.containsMeasurement ? "within" : measured > predicted!.high ? "above" : "below";
  return `${formatPercent(measured)} of the measured requests failed, which is ${side} the predicted range`;
}

export function buildComparisonTable({ comparisons }: MeasuredDrill): Block {
  const rows = comparisons.map(({ metric, measured: value, predicted }) => {
    const format = (figure: number) => formatValue(metric, figure);
    if (!predicted) return [LABELS[metric], format(value), "not simulated", "", ""];
    const { low, median, high, containsMeasurement } = predicted;
    const range = format(low) === format(high) ? format(low) : `${format(low)} to ${format(high)}`;
    return [LABELS[metric], format(value), format(median), range, containsMeasurement ? "yes" : "no"];
  });
  return table(rows, { header: ["", "Measured", "Predicted", "95% of trials", "In range"] });
}

/** Says how the measured errors compare with the prediction, and what the simulation alone would conclude. */
export function describeMeasuredVerdict({ verdict }: ChaosExperimentResult, measured: MeasuredDrill): string {
  const { predictedVerdict } = measured;
  const alone = predictedVerdict === verdict ? "" : ` The simulation alone ${VERDICTS[predictedVerdict]}.`;
  return `${describeMeasuredErrors(measured)}.${alone}`;
}

/** Says what was read from the log, and how it was aligned with the experiment. */
export function describeMeasuredLog({ file, format, requests, alignment, notes }: MeasuredDrill): string {
  const offset = formatDuration(alignment.faultOffset);
  const aligned =
    alignment.by === "fault"
      ? `As --fault-at says, the fault is ${offset} into the log.`
      : `The log is taken to start with the experiment, so the fault is ${offset} into it (see --fault-at).`;
  return [`${file}${SOURCES[format]}: ${formatInteger(requests)} requests.`, aligned, ...notes].join(" ");
}

/** Builds the sections on a real drill: its verdict, its thresholds, and its figures beside the predicted ones. */
export const buildMeasuredDrillSections = (result: ChaosExperimentResult, measured: MeasuredDrill): Section[] => [
  [headline(`${result.scenario}, measured`, summarizeThresholds(result))],
  [paragraph(describeMeasuredVerdict(result, measured))],
  [buildThresholdTable(result)],
  [buildComparisonTable(measured)],
  [paragraph(describeMeasuredLog(measured))],
  buildWarningsSection(result.warnings ?? []),
];
