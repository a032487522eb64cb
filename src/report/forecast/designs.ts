// Compares the production forecasts of several designs.
import type { Forecast } from "../../results/forecast.js";
import type { Result } from "../../results/result.js";
import { downOf, ofAny, type Row } from "../../results/rows.js";
import type { Column } from "../format/sideBySide.js";
import {
  describeEnvironment,
  describeLargestCauses,
  formatClusterDowntime,
  formatProduction,
  formatRange,
} from "./words.js";

/** Creates a table column that shows a dash for results without a forecast. */
const createColumn = (heading: string, format: (forecast: Forecast, result: Result) => string): Column<Result> => [
  heading,
  (result) => (result.forecast ? format(result.forecast, result) : "–"),
];

const CLUSTER = createColumn("cluster alone", (forecast, { perService }) =>
  formatClusterDowntime(forecast, perService.downtimePerYear),
);
const PRODUCTION = createColumn("in production", formatProduction);

/**
 * Lists the columns to add to a table of modeled downtime so that it shows each result's downtime both for the cluster
 * alone and in production.
 */
export const listMissingColumns = (results: readonly Result[]): Column<Result>[] => [
  ...(results.some(({ forecast }) => forecast?.isModeled) ? [CLUSTER] : []),
  ...(results.some(({ forecast }) => forecast?.isModeled === false) ? [PRODUCTION] : []),
];

/** Table columns for the downtime of the cluster alone, the downtime in production, and its 90% range. */
export const FORECAST_COLUMNS: readonly Column<Result>[] = [
  CLUSTER,
  PRODUCTION,
  createColumn("90% range", formatRange),
];

export const LARGEST_CAUSES: Column<Result> = createColumn("largest causes", (one) => describeLargestCauses(one));

type Design = Row & { readonly forecast: Forecast };

/** Returns the designs that have a forecast, in order of increasing downtime in production. */
export function rankDesigns(rows: readonly Row[]): Design[] {
  const designs = rows.filter((row): row is Design => Boolean(row.forecast));
  return designs.sort((a, b) => getDowntime(a) - getDowntime(b));
}

const getDowntime = ({ forecast }: Design): number => forecast.perService.downtimePerYear.mean;

/**
 * Ratios of production downtime below which a difference between designs is invisible at two digits, or matters little.
 */
const NEGLIGIBLE = 1.01;
const SMALL = 1.25;

/**
 * Describes in one sentence how much the choice of design matters in production. Returns undefined unless at least two
 * designs have a forecast.
 */
export function describeDifference(rows: readonly Row[]): string | undefined {
  const [best, ...others] = rankDesigns(rows);
  const worst = others.at(-1);
  if (!best || !worst) return undefined;
  const [least, most] = [formatProduction(best.forecast), formatProduction(worst.forecast)];
  const ratio = getDowntime(worst) / getDowntime(best);
  if (!(ratio >= NEGLIGIBLE)) return `In production the choice hardly matters: each is down about ${least}/year.`;
  const isModeled = best.forecast.isModeled && worst.forecast.isModeled;
  if (isModeled && ratio < SMALL && downOf(worst).low <= downOf(best).high)
    return `In production the designs show no significant difference: ${least} to ${most} of downtime a year.`;
  const extent = ratio < SMALL ? "matters little" : "matters";
  const more = ratio < 2 ? `${Math.round(100 * (ratio - 1))}% more than` : `${formatRatio(ratio)} times as long as`;
  return `In production the choice ${extent}: ${worst.name} is down ${most}/year, ${more} ${best.name} (${least}).`;
}

const formatRatio = (ratio: number): string => String(Number(ratio.toPrecision(2)));

/**
 * Lists the range and largest causes for the design that does best in production, followed by the environments of all
 * designs.
 */
export function listContext(rows: readonly Row[]): string[] {
  const designs = rankDesigns(rows);
  const [best] = designs;
  if (!best) return [];
  return [
    `${best.name}: 90% range ${formatRange(best.forecast)}; ${describeLargestCauses(best.forecast)}`,
    describeEnvironments(rows)!,
  ];
}

/** Names the environments of `results`. Returns undefined if none has a forecast. */
export function describeEnvironments(results: readonly Result[]): string | undefined {
  const environments = ofAny(results, ({ forecast }) => (forecast ? describeEnvironment(forecast) : []));
  return environments.length === 0 ? undefined : `Environment: ${environments.join(" / ")}`;
}

/** Lists the names of a result's targets that are at risk in production. */
export const listRiskNames = ({ forecast }: Pick<Result, "forecast">): string[] =>
  (forecast?.atRisk ?? []).map(({ name }) => name);
