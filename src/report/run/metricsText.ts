import { formatDuration } from "../../input/units/duration.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { OPTIONAL_METRIC_DEFINITIONS } from "../../metrics/designSpecificMetrics.js";
import type { AllMetricValues } from "../../metrics/metricRegistry.js";
import { summarizeApproximations } from "../../metrics/phaseTypeApproximationNotes.js";
import type { RunResult } from "../../results/runResult.js";
import {
  ALL_METRIC_KEYS,
  buildMetricRows,
  formatDesignSpecificMetric,
  splitPerServiceAndTotalMetrics,
} from "../format/metricRows.js";
import { alignColumns, type TerminalColors } from "../format/textLayout.js";

/**
 * Formats the steady-state metrics and those of the simulated period, with confidence intervals. If there are several
 * services, it shows them per service and combined.
 */
export function formatMetricsSection(result: RunResult, paint: TerminalColors): string[] {
  return [
    paint.bold("Figures") + paint.dim(describeConfidence(result)),
    ...alignColumns(buildAllMetricRows(result)),
    ...uncertaintyLines(result),
  ];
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
export function buildAllMetricRows(result: RunResult): string[][] {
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
export function buildPerServiceAndTotalRows(keys: readonly (keyof AllMetricValues)[], result: RunResult): string[][] {
  const { perService } = result;
  if (perService.services === 1) return dropEmptyRows(buildMetricRows(keys, [result]));
  return [
    ["", "each service", combinedHeading(perService)],
    ...dropEmptyRows(buildMetricRows(keys, splitPerServiceAndTotalMetrics(result))),
  ];
}

/** Drops rows that have neither a label nor a value. */
const dropEmptyRows = (rows: string[][]): string[][] => rows.filter((row) => row.some((cell) => cell !== ""));

function describeConfidence({ unavailability: { level }, notes }: RunResult): string {
  if (level < 1) return `  with ${Number((level * 100).toPrecision(4))} % intervals`;
  const approximations = summarizeApproximations(notes);
  return approximations === undefined ? "  exact" : `  exact for ${approximations} (Notes)`;
}

/** Returns the heading of the combined column, which states how many services must be up. */
const combinedHeading = ({ services, needed }: RunResult["perService"]): string =>
  needed < services ? `${needed} of ${services} up` : `all ${services} up`;

function uncertaintyLines(result: RunResult): string[] {
  const range = formatDowntimeRangeOverPresets(result);
  const scope = result.perService.services > 1 ? " of each service" : "";
  return range ? [`  what the presets do not know makes the downtime${scope} anything from ${range}`] : [];
}

/**
 * Formats the range of annual downtime with the presets at either extreme. Returns undefined if both ends format the
 * same.
 */
export function formatDowntimeRangeOverPresets({ inputUncertainty }: RunResult): string | undefined {
  if (!inputUncertainty) return undefined;
  const { low, high } = inputUncertainty;
  const [min, max] = [formatDuration(low * YEAR), formatDuration(high * YEAR)];
  return min === max ? undefined : `${low > 0 ? min : "too little to be seen"} to ${max} a year`;
}
