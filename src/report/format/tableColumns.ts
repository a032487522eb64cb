import { formatDurationEstimate } from "../../input/format/estimates.js";
import type { AllMetricValues } from "../../metrics/metricRegistry.js";
import type { RunResult } from "../../results/runResult.js";
import { COMPARED_METRIC_KEYS, formatServiceMetric, getMetricLabel } from "./metricRows.js";

/** A table column: its heading, and a function that formats its cell for one row's item. */
export type TableColumn<T> = readonly [head: string, cell: (item: T) => string];

/** Builds a table with a header row and one row per item. */
export const tabulate = <T>(items: readonly T[], ...columns: readonly TableColumn<T>[]): string[][] => [
  columns.map(([head]) => head),
  ...items.map((item) => columns.map(([, cell]) => cell(item))),
];

/** Creates the column that shows each item's name. */
export const createNameColumn = (head = ""): TableColumn<{ readonly name: string }> => [head, ({ name }) => name];

/** Creates the column for a per-service metric, with its standard label and unit. */
export const createServiceMetricColumn = (key: keyof AllMetricValues): TableColumn<RunResult> => [
  getMetricLabel(key),
  (result) => formatServiceMetric(key, result),
];

/** The column for the p95 outage duration. */
export const P95_OUTAGE_COLUMN: TableColumn<RunResult> = [
  "95 % back within",
  ({ outageDuration }) => (outageDuration ? formatDurationEstimate(outageDuration.p95) : ""),
];

/** The columns for the metrics that appear in every comparison and sweep. */
export const COMPARED_METRIC_COLUMNS = COMPARED_METRIC_KEYS.map(createServiceMetricColumn);

export const stripConfidenceInterval = (text: string): string => text.replace(/ \(.*/, "");

/** Returns a column whose cells omit their confidence intervals, for tables in which one per row is enough. */
export const stripColumnConfidenceIntervals = <T>([head, cell]: TableColumn<T>): TableColumn<T> => [
  head,
  (item) => stripConfidenceInterval(cell(item)),
];

/** Joins items with commas. More than 20 are shortened to the first three, the last and the count. */
export const formatAbridgedList = (items: readonly string[]): string =>
  items.length <= 20
    ? items.join(", ")
    : `${items.slice(0, 3).join(", ")}, …, ${items.at(-1)} (${items.length} in all)`;

/** Returns the clause, for a sentence about the best option, that names those not significantly different from it. */
export const describeStatisticalTies = (names: readonly string[]): string =>
  names.length === 0 ? "" : `; ${formatAbridgedList(names)} cannot be told from it`;
