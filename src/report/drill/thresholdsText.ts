import type { ThresholdResult } from "../../results/drill.js";
import { metricText } from "../../scenario/drill/threshold.js";
import { columns, type Paint } from "../format/layout.js";
import { cut } from "../format/tenSeconds.js";

/** The maximum number of thresholds listed individually in a summary. */
const MOST = 6;

/** Formats each threshold with its measured value and whether it passed. */
export const thresholdsText = (title: string, thresholds: readonly ThresholdResult[], paint: Paint): string[] =>
  thresholds.length === 0
    ? [paint.bold(title), "  none given"]
    : [paint.bold(title), ...thresholdLines(thresholds, paint, Number.POSITIVE_INFINITY)];

function thresholdLines(thresholds: readonly ThresholdResult[], paint: Paint, width: number): string[] {
  const rows = thresholds.map(({ expression, metric, value, passed }) => [
    passed ? "✓" : "✗",
    expression,
    `got ${metricText(metric, value)}`,
  ]);
  return columns(rows).map((line, i) => (thresholds[i]!.passed ? paint.green : paint.red)(cut(line, width)));
}

/** Formats thresholds for a summary, one line each, with the failed ones first. */
export function briefThresholds(thresholds: readonly ThresholdResult[], paint: Paint, width: number): string[] {
  if (thresholds.length === 0) return [];
  const inOrder = [...thresholds].sort((a, b) => Number(a.passed) - Number(b.passed));
  const rest = inOrder.slice(MOST);
  const missed = rest.filter(({ passed }) => !passed).length;
  const more =
    rest.length === 0 ? [] : [`  and ${rest.length} more, ${missed === 0 ? "all kept" : `${missed} missed`}`];
  return [...thresholdLines(inOrder.slice(0, MOST), paint, width), ...more, ""];
}
