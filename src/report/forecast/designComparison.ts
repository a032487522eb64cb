// Compares the production forecasts of several designs.

import { collectDistinctTexts, getServiceDowntime, type NamedRunResult } from "../../results/namedRunResults.js";
import type { ProductionDowntimeForecast } from "../../results/productionForecastSchema.js";
import type { RunResult } from "../../results/runResult.js";
import type { TableColumn } from "../format/tableColumns.js";
import {
  describeForecastEnvironment,
  describeLargestCauses,
  formatClusterOnlyDowntime,
  formatForecastRange,
  formatProductionDowntime,
} from "./phrases.js";

/** Creates a table column that shows a dash for results without a forecast. */
const createColumn = (
  heading: string,
  format: (forecast: ProductionDowntimeForecast, result: RunResult) => string,
): TableColumn<RunResult> => [heading, (result) => (result.forecast ? format(result.forecast, result) : "–")];

const CLUSTER_COLUMN = createColumn("cluster alone", (forecast, { perService }) =>
  formatClusterOnlyDowntime(forecast, perService.downtimePerYear),
);
const PRODUCTION_COLUMN = createColumn("in production", formatProductionDowntime);

/**
 * Lists the columns to add to a table of modeled downtime so that it shows each result's downtime both for the cluster
 * alone and in production.
 */
export const listExtraForecastColumns = (results: readonly RunResult[]): TableColumn<RunResult>[] => [
  ...(results.some(({ forecast }) => forecast?.isModeled) ? [CLUSTER_COLUMN] : []),
  ...(results.some(({ forecast }) => forecast?.isModeled === false) ? [PRODUCTION_COLUMN] : []),
];

/** Table columns for the downtime of the cluster alone, the downtime in production, and its 90% range. */
export const DOWNTIME_FORECAST_COLUMNS: readonly TableColumn<RunResult>[] = [
  CLUSTER_COLUMN,
  PRODUCTION_COLUMN,
  createColumn("90% range", formatForecastRange),
];

export const LARGEST_CAUSES_COLUMN: TableColumn<RunResult> = createColumn("largest causes", (forecast) =>
  describeLargestCauses(forecast),
);

type Design = NamedRunResult & { readonly forecast: ProductionDowntimeForecast };

/** Returns the designs that have a forecast, in order of increasing downtime in production. */
export function rankDesignsByForecast(rows: readonly NamedRunResult[]): Design[] {
  const designs = rows.filter((row): row is Design => Boolean(row.forecast));
  return designs.sort((a, b) => getDowntime(a) - getDowntime(b));
}

const getDowntime = ({ forecast }: Design): number => forecast.perService.downtimePerYear.mean;

/**
 * Ratios of production downtime below which a difference between designs is invisible at two digits, or matters little.
 */
const NEGLIGIBLE_RATIO = 1.01;
const SMALL_RATIO = 1.25;

/**
 * Describes in one sentence how much the choice of design matters in production. Returns undefined unless at least two
 * designs have a forecast.
 */
export function describeDowntimeGapAmongDesigns(rows: readonly NamedRunResult[]): string | undefined {
  const [best, ...others] = rankDesignsByForecast(rows);
  const worst = others.at(-1);
  if (!best || !worst) return undefined;
  const [min, max] = [formatProductionDowntime(best.forecast), formatProductionDowntime(worst.forecast)];
  const ratio = getDowntime(worst) / getDowntime(best);
  if (!(ratio >= NEGLIGIBLE_RATIO)) return `In production the choice hardly matters: each is down about ${min}/year.`;
  const isModeled = best.forecast.isModeled && worst.forecast.isModeled;
  if (isModeled && ratio < SMALL_RATIO && getServiceDowntime(worst).low <= getServiceDowntime(best).high)
    return `In production the designs show no significant difference: ${min} to ${max} of downtime a year.`;
  const extent = ratio < SMALL_RATIO ? "matters little" : "matters";
  const more = ratio < 2 ? `${Math.round(100 * (ratio - 1))}% more than` : `${formatRatio(ratio)} times as long as`;
  return `In production the choice ${extent}: ${worst.name} is down ${max}/year, ${more} ${best.name} (${min}).`;
}

const formatRatio = (ratio: number): string => String(Number(ratio.toPrecision(2)));

/**
 * Lists the range and largest causes for the design that does best in production, followed by the environments of all
 * designs.
 */
export function describeBestDesignForecast(rows: readonly NamedRunResult[]): string[] {
  const designs = rankDesignsByForecast(rows);
  const [best] = designs;
  if (!best) return [];
  return [
    `${best.name}: 90% range ${formatForecastRange(best.forecast)}; ${describeLargestCauses(best.forecast)}`,
    describeForecastEnvironments(rows)!,
  ];
}

/** Names the environments of `results`. Returns undefined if none has a forecast. */
export function describeForecastEnvironments(results: readonly RunResult[]): string | undefined {
  const environments = collectDistinctTexts(results, ({ forecast }) =>
    forecast ? describeForecastEnvironment(forecast) : [],
  );
  return environments.length === 0 ? undefined : `Environment: ${environments.join(" / ")}`;
}

/** Lists the names of a result's targets that are at risk in production. */
export const listAtRiskTargetNames = ({ forecast }: Pick<RunResult, "forecast">): string[] =>
  (forecast?.atRisk ?? []).map(({ name }) => name);
