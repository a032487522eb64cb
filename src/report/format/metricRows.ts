import {
  formatAvailabilityEstimate,
  formatCountEstimate,
  formatDurationEstimate,
  formatNinesEstimate,
  formatPercentEstimate,
  formatPointEstimate,
  formatProbabilityEstimate,
  formatRateAsOnceInYears,
  formatUnitlessEstimate,
  formatYearlyRateEstimate,
} from "../../input/format/estimates.js";
import { formatNumber, formatYearlyRate } from "../../input/format/numbers.js";
import { formatRoughDuration } from "../../input/units/duration.js";
import { formatPercent, formatPredictedAvailability } from "../../input/units/fraction.js";
import { complementEstimate, scaleEstimate } from "../../kernel/statistics/estimateArithmetic.js";
import { OPTIONAL_METRIC_DEFINITIONS } from "../../metrics/designSpecificMetrics.js";
import type { MetricDisplayFormat, MetricDisplaySpec, MetricTableRow } from "../../metrics/metricDefinition.js";
import { type AllMetricValues, derivePerServiceMetrics, METRIC_DEFINITIONS } from "../../metrics/metricRegistry.js";
import type { Estimate } from "../../results/runResult.js";

const DAYS_PER_YEAR = 365.25;

/** An unstable queue has no finite waiting time. */
const OVERLOADED_TEXT = "unbounded (overloaded)";

/** The formatter for each metric unit, with the confidence interval. */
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
      : `${formatUnitlessEstimate(estimate)}/day`,
  wait: (estimate) => (estimate.mean === Number.POSITIVE_INFINITY ? OVERLOADED_TEXT : formatDurationEstimate(estimate)),
  count: formatCountEstimate,
  number: formatUnitlessEstimate,
};

const formatWith = (format: (value: number) => string) => (estimate: Estimate) => formatPointEstimate(estimate, format);
const formatShare = (share: number): string => formatPercent(share, 2);

/** The formatter for each metric unit, without the confidence interval. */
export const POINT_FORMATTERS: typeof UNIT_FORMATTERS = {
  upTime: (unavailability) => formatPointEstimate(complementEstimate(unavailability), formatPredictedAvailability),
  nines: formatWith((nines) => (Number.isFinite(nines) ? formatNumber(nines, 2) : "no downtime")),
  share: formatWith(formatShare),
  chance: formatWith((chance) => (chance > 0.999999 ? ">99.9999%" : formatShare(chance))),
  seconds: formatWith(formatRoughDuration),
  secondsPerYear: formatWith((seconds) => `${formatRoughDuration(seconds)}/year`),
  rate: formatWith(formatYearlyRate),
  onceIn: formatRateAsOnceInYears,
  perDay: formatWith((rate) => (rate < 1 ? formatYearlyRate(rate * DAYS_PER_YEAR) : `${formatNumber(rate, 2)}/day`)),
  wait: formatWith((seconds) => (Number.isFinite(seconds) ? formatRoughDuration(seconds) : OVERLOADED_TEXT)),
  count: formatWith(formatNumber),
  number: formatWith(formatNumber),
};

/** The metrics of a result, or of one of its services. */
type PartialMetrics = Partial<AllMetricValues> & Pick<AllMetricValues, "unavailability" | "outagesPerYear">;

type MetricsWithPerService = PartialMetrics & Pick<AllMetricValues, "perService">;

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
  formatters = UNIT_FORMATTERS,
): string[][] {
  const cell = ([, value, unit]: MetricTableRow) => (value && unit ? formatters[unit](value) : "");
  return keys.flatMap((key) => {
    const columns = sources.map((metrics) => listRows(key, metrics));
    const labeled = columns.find((rows) => rows.length > 0) ?? [];
    return labeled.map(([label], i) => [label, ...columns.map((rows) => (rows[i] ? cell(rows[i]) : ""))]);
  });
}

const PER_SERVICE_KEYS = ALL_METRIC_KEYS.filter((key) => (METRIC_DEFINITIONS[key] as MetricDisplaySpec).isPerService);

/** Splits a result's metrics into those of a single service and those of all services combined. */
export function splitPerServiceAndTotalMetrics(
  result: MetricsWithPerService,
): [each: PartialMetrics, all: PartialMetrics] {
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
export const formatServiceMetric = (
  key: keyof AllMetricValues,
  result: MetricsWithPerService,
  formatters = UNIT_FORMATTERS,
): string => buildMetricRows([key], [splitPerServiceAndTotalMetrics(result)[0]], formatters)[0]?.[1] ?? "";

/** Formats a design-specific metric in its unit, or as a plain number if it has no definition. */
export const formatDesignSpecificMetric = (name: string, value: Estimate, formatters = UNIT_FORMATTERS): string =>
  formatters[OPTIONAL_METRIC_DEFINITIONS[name]?.unit ?? "number"](value);
