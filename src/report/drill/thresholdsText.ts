import type { DrillThresholdCheck } from "../../results/drillResult.js";
import { formatThresholdValue } from "../../scenario/drill/passThresholds.js";
import { truncateLine } from "../format/summaryLayout.js";
import { alignColumns, type TerminalColors } from "../format/textLayout.js";

/** The maximum number of thresholds listed individually in a summary. */
const MAX_SUMMARY_THRESHOLDS = 6;

/** Formats each threshold with its measured value and whether it passed. */
export const formatDrillThresholdResults = (
  title: string,
  thresholds: readonly DrillThresholdCheck[],
  paint: TerminalColors,
): string[] =>
  thresholds.length === 0
    ? [paint.bold(title), "  none given"]
    : [paint.bold(title), ...thresholdLines(thresholds, paint, Number.POSITIVE_INFINITY)];

function thresholdLines(thresholds: readonly DrillThresholdCheck[], paint: TerminalColors, width: number): string[] {
  const rows = thresholds.map(({ expression, metric, value, passed }) => [
    passed ? "✓" : "✗",
    expression,
    `got ${formatThresholdValue(metric, value)}`,
  ]);
  return alignColumns(rows).map((line, i) =>
    (thresholds[i]!.passed ? paint.green : paint.red)(truncateLine(line, width)),
  );
}

/** Formats thresholds for a summary, one line each, with the failed ones first. */
export function formatDrillThresholdSummary(
  thresholds: readonly DrillThresholdCheck[],
  paint: TerminalColors,
  width: number,
): string[] {
  if (thresholds.length === 0) return [];
  const sorted = [...thresholds].sort((a, b) => Number(a.passed) - Number(b.passed));
  const rest = sorted.slice(MAX_SUMMARY_THRESHOLDS);
  const missed = rest.filter(({ passed }) => !passed).length;
  const more =
    rest.length === 0 ? [] : [`  and ${rest.length} more, ${missed === 0 ? "all kept" : `${missed} missed`}`];
  return [...thresholdLines(sorted.slice(0, MAX_SUMMARY_THRESHOLDS), paint, width), ...more, ""];
}
