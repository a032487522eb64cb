import { formatCountWithNoun } from "../../input/format/wordingHelpers.js";
import { formatRoughDuration } from "../../input/units/duration.js";
import { formatPercent } from "../../input/units/fraction.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { OPTIONAL_METRIC_DEFINITIONS } from "../../metrics/designSpecificMetrics.js";
import type { AllMetricValues } from "../../metrics/metricRegistry.js";
import type { RunResult } from "../../results/runResult.js";
import { withScope } from "../forecast/terminalText.js";
import { muted, paragraph, type Section, table, titledSection } from "../format/document.js";
import {
  ALL_METRIC_KEYS,
  buildMetricRows,
  formatDesignSpecificMetric,
  splitPerServiceAndTotalMetrics,
} from "../format/metricRows.js";

/**
 * Builds the steady-state metrics and those of the simulated period, with confidence intervals. If there are several
 * services, it shows them per service and combined.
 */
export function buildMetricsSection(result: RunResult): Section {
  const rows = buildAllMetricRows(result);
  const { services, needed } = result.perService;
  const condition =
    needed === services
      ? "any service is down"
      : needed === 1
        ? "all services are down"
        : `fewer than ${needed} services are up`;
  return titledSection(
    withScope("Metrics", result),
    services > 1 ? table(rows.slice(1), { header: rows[0]! }) : table(rows),
    paragraph(
      muted(describeConfidence(result) + (services > 1 ? ` The whole cluster counts as down when ${condition}.` : "")),
      {
        indent: 2,
      },
    ),
  );
}

/** The metrics that are shown first, in order. */
const LEADING_KEYS = [
  "availability",
  "nines",
  "downtimePerYear",
  "planned",
  "unplanned",
  "downtimePerMonth",
  "outagesPerYear",
] as const;
const OTHER_KEYS = ALL_METRIC_KEYS.filter((key) => !LEADING_KEYS.some((leading) => leading === key));

/**
 * Builds one row per metric, with its label, value and confidence interval. If there are several services, each row has
 * a per-service and a combined value.
 */
function buildAllMetricRows(result: RunResult): string[][] {
  const hasSeveral = result.perService.services > 1;
  const specific = Object.entries(result.figures).map(([name, value]) => [
    OPTIONAL_METRIC_DEFINITIONS[name]?.label ?? name,
    ...(hasSeveral ? [""] : []),
    formatDesignSpecificMetric(name, value),
  ]);
  return [...buildPerServiceAndTotalRows([...LEADING_KEYS, ...OTHER_KEYS], result), ...specific];
}

/**
 * Builds the rows for the metrics `keys`. If there are several services, it adds a header and has a per-service and a
 * combined column.
 */
function buildPerServiceAndTotalRows(keys: readonly (keyof AllMetricValues)[], result: RunResult): string[][] {
  const { perService } = result;
  if (perService.services === 1) return dropEmptyRows(buildMetricRows(keys, [result]));
  return [
    ["", "Per service", "Whole cluster"],
    ...dropEmptyRows(buildMetricRows(keys, splitPerServiceAndTotalMetrics(result))),
  ];
}

/** Drops rows that have neither a label nor a value. */
const dropEmptyRows = (rows: string[][]): string[][] => rows.filter((row) => row.some((cell) => cell !== ""));

function describeConfidence({ unavailability: { level }, solver, isClosedForm, approximation }: RunResult): string {
  if (solver === "episodes" || isClosedForm) return "Ranges in parentheses estimate the error of the solver.";
  if (level < 1) return `Ranges in parentheses are ${formatPercent(level)} confidence intervals.`;
  if (!approximation) return "These values are exact.";
  const { distributions, areExponential } = approximation;
  return `These values are exact, with ${formatCountWithNoun(distributions, "distribution")} approximated${areExponential ? " as exponential" : ""} (see Notes).`;
}

/**
 * Formats the range of annual downtime with the presets at either extreme. Returns undefined if both ends format the
 * same.
 */
export function formatDowntimeRangeOverPresets({ inputUncertainty }: RunResult): string | undefined {
  if (!inputUncertainty) return undefined;
  const { low, high } = inputUncertainty;
  const min = formatRoughDuration(low * YEAR);
  const max = formatRoughDuration(high * YEAR);
  return min === max ? undefined : `${low > 0 ? min : "nearly zero"} to ${max} per year`;
}
