import {
  formatAvailabilityEstimate,
  formatCountEstimate,
  formatDurationEstimate,
  formatNinesEstimate,
  formatPercentEstimate,
  formatProbabilityEstimate,
  formatRateAsOnceInYears,
  formatUnitlessEstimate,
  formatYearlyRateEstimate,
} from "../../input/format/estimates.js";
import { scaleEstimate } from "../../kernel/statistics/estimateArithmetic.js";
import { OPTIONAL_METRIC_DEFINITIONS } from "../../metrics/designSpecificMetrics.js";
import type { MetricDisplayFormat, MetricDisplaySpec, MetricTableRow } from "../../metrics/metricDefinition.js";
import { type AllMetricValues, derivePerServiceMetrics, METRIC_DEFINITIONS } from "../../metrics/metricRegistry.js";
import type { Estimate } from "../../results/runResult.js";

const DAYS_PER_YEAR = 365.25;

/** The formatter for each metric unit. */
const UNIT_FORMATTERS: Readonly<Record<MetricDisplayFormat, (estimate: Estimate) => string>> = {
  upTime: formatAvailabilityEstimate,
  nines: formatNinesEstimate,
  share: formatPercentEstimate,
  chance: formatProbabilityEstimate,
  seconds: (estimate) => formatDurationEstimate(estimate),
  secondsPerYear: (estimate) => formatDurationEstimate(estimate, "/year"),
  rate: formatYearlyRateEstimate,
  onceIn: formatRateAsOnceInYears,
  perDay: (estimate) =>
    (estimate.mean ?? estimate.high) < 1
      ? formatYearlyRateEstimate(scaleEstimate(estimate, DAYS_PER_YEAR))
      : `${formatUnitlessEstimate(estimate)} a day`,
  // An unstable queue has no finite waiting time.
  wait: (estimate) =>
    estimate.mean === Number.POSITIVE_INFINITY ? "the queue only grows" : formatDurationEstimate(estimate),
  count: formatCountEstimate,
  number: formatUnitlessEstimate,
};

/** The metrics of a result, or of one of its services. */
type PartialMetrics = Partial<AllMetricValues> & Pick<AllMetricValues, "unavailability" | "outagesPerYear">;

/** The keys of all metrics, in display order. */
export const ALL_METRIC_KEYS = Object.keys(METRIC_DEFINITIONS) as (keyof AllMetricValues)[];

function listRows(key: keyof AllMetricValues, metrics: PartialMetrics): readonly MetricTableRow[] {
  const value = metrics[key];
  if (value === undefined || value === null) return [];
  const { rows, label, unit }: MetricDisplaySpec = METRIC_DEFINITIONS[key];
  if (rows) return rows(value as never, metrics);
  if (label === undefined || unit === undefined) return [];
  // An availability is formatted from the unavailability, which has more significant digits.
  const estimate = unit === "upTime" ? metrics.unavailability : (value as Estimate);
  return [unit].flat().map((unit, i): MetricTableRow => [i === 0 ? label : "", estimate, unit]);
}

/**
 * Builds table rows for the metrics `keys`: a label, then one cell per entry of `sources`. A row without a value is a
 * heading.
 */
export function buildMetricRows(
  keys: readonly (keyof AllMetricValues)[],
  sources: readonly PartialMetrics[],
): string[][] {
  const cell = ([, value, unit]: MetricTableRow) => (value && unit ? UNIT_FORMATTERS[unit](value) : "");
  return keys.flatMap((key) => {
    const columns = sources.map((metrics) => listRows(key, metrics));
    const labeled = columns.find((rows) => rows.length > 0) ?? [];
    return labeled.map(([label], i) => [label, ...columns.map((rows) => (rows[i] ? cell(rows[i]) : ""))]);
  });
}

const PER_SERVICE_KEYS = ALL_METRIC_KEYS.filter((key) => (METRIC_DEFINITIONS[key] as MetricDisplaySpec).isPerService);

/** Splits a result's metrics into those of a single service and those of all services combined. */
export function splitPerServiceAndTotalMetrics(result: AllMetricValues): [each: PartialMetrics, all: PartialMetrics] {
  const { perService } = result;
  const moved = Object.fromEntries(PER_SERVICE_KEYS.map((key) => [key, result[key]]));
  const cleared = Object.fromEntries(PER_SERVICE_KEYS.map((key) => [key, undefined]));
  return [
    { ...perService, ...derivePerServiceMetrics(perService), ...moved },
    { ...result, ...cleared },
  ];
}

/** The keys of the metrics that also appear in comparisons and sweeps. */
export const COMPARED_METRIC_KEYS = ALL_METRIC_KEYS.filter(
  (key) => (METRIC_DEFINITIONS[key] as MetricDisplaySpec).isCompared,
);
export const getMetricLabel = (key: keyof AllMetricValues): string =>
  (METRIC_DEFINITIONS[key] as MetricDisplaySpec).label ?? key;
/** Formats a per-service metric of a result in its first unit. Returns an empty string if the result lacks it. */
export const formatServiceMetric = (key: keyof AllMetricValues, result: AllMetricValues): string =>
  buildMetricRows([key], [splitPerServiceAndTotalMetrics(result)[0]])[0]?.[1] ?? "";

/** Formats a design-specific metric in its unit, or as a plain number if it has no definition. */
export const formatDesignSpecificMetric = (name: string, value: Estimate): string =>
  UNIT_FORMATTERS[OPTIONAL_METRIC_DEFINITIONS[name]?.unit ?? "number"](value);
