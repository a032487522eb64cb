import { unique } from "../../kernel/collections.js";
import { type ComparableResult, toComparableResult } from "../../results/comparableResult.js";
import { getOverallVerdict } from "../../results/namedRunResults.js";
import type { Estimate } from "../../results/runResult.js";
import type { SweepResult } from "../../results/sweepResultSchema.js";
import { type CsvCell, formatCsv } from "../csv.js";
import { COMPARED_METRIC_KEYS } from "../format/metricRows.js";
import { listSweepSloCsvColumns } from "../sloSections.js";

/**
 * The metrics that the CSV has for each sweep point. Units are those of `--json`: seconds, rates per year, fractions
 * and money.
 */
const CSV_METRICS: Readonly<Record<string, (result: ComparableResult) => Estimate | null>> = {
  unavailability: ({ perService }) => perService.unavailability,
  downtimePerYear: ({ perService }) => perService.downtimePerYear,
  outagesPerYear: ({ perService }) => perService.outagesPerYear,
  outageDurationP95: ({ outageDuration }) => outageDuration?.p95 ?? null,
  outageCost: ({ cost }) => cost.outage,
};

/**
 * Formats a sweep as CSV, with one row per point: the varied values, the design, and each per-service metric with its
 * confidence interval. Infeasible points have empty cells. A stack's metrics are end to end, and the last columns
 * have the impact of each of its services.
 */
export function formatSweepCsv({ vary, points }: SweepResult): string {
  const sloColumns = listSweepSloCsvColumns({ points });
  const names = Object.keys(CSV_METRICS);
  const results = points.map(({ at, result }) => ({ at, result: result && toComparableResult(result) }));
  const services = unique(results.flatMap(({ result }) => Object.keys(result?.services ?? {})));
  const head = [
    ...listFirstColumns(vary),
    ...names.flatMap(estimateColumns),
    "infrastructure",
    "objectives",
    ...COMPARED_METRIC_KEYS.flatMap(estimateColumns),
    ...estimateColumns("forecast.downtimePerYear"),
    ...sloColumns.map(([name]) => name),
    ...services.map((name) => `services.${name}.wouldSave`),
  ];
  const rows = results.map(({ at, result }): CsvCell[] => [
    ...vary.map(({ name }) => at[name]!),
    result?.architecture ?? null,
    ...names.flatMap((name) => estimateCells(result && CSV_METRICS[name]!(result))),
    result?.cost.infrastructure ?? null,
    result && getOverallVerdict(result),
    ...COMPARED_METRIC_KEYS.flatMap((key) =>
      estimateCells(result && (result[key as keyof ComparableResult] as Estimate | null)),
    ),
    ...estimateCells(result?.forecast?.perService.downtimePerYear ?? null),
    ...sloColumns.map(([, cell]) => cell(result)),
    ...services.map((name) => result?.services?.[name]?.wouldSave ?? null),
  ]);
  return formatCsv([head, ...rows]);
}

type Axes = readonly { readonly name: string }[];

const listFirstColumns = (vary: Axes): string[] => [...vary.map(({ name }) => name), "architecture"];

/** Formats the part of the header that is known before the sweep is computed. */
export const formatSweepCsvHeaderStart = (vary: Axes): string => formatCsv([listFirstColumns(vary)]).trimEnd();

const estimateColumns = (name: string): string[] => [name, `${name}.low`, `${name}.high`];

const estimateCells = (estimate: Omit<Estimate, "level"> | null): CsvCell[] =>
  estimate ? [estimate.mean, estimate.low, estimate.high] : [null, null, null];
