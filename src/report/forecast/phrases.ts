// Phrases about a production forecast, shared by terminal output, reports and the web page.

import { decimalExponent } from "../../input/format/significantDigits.js";
import { camelCaseToWords } from "../../input/format/wordingHelpers.js";
import { formatRoughDuration } from "../../input/units/duration.js";
import { YEAR } from "../../input/units/timeConstants.js";
import type { ProductionDowntimeForecast } from "../../results/productionForecastSchema.js";
import type { Estimate, RunResult } from "../../results/runResult.js";
import type { StackResult } from "../../results/serviceStackResult.js";

/** A result that can have a production forecast. */
export type ForecastableResult = RunResult | StackResult;

/** Returns "stack" or "cluster": what a result models, apart from its environment. */
export const getResultSubjectNoun = (result: ForecastableResult): string =>
  "services" in result ? "stack" : "cluster";

/** Returns " per service" if a cluster hosts several services, otherwise an empty string. */
export const formatPerServiceSuffix = (result: ForecastableResult): string =>
  "perService" in result && result.perService.services > 1 ? " per service" : "";

/**
 * Formats the availability implied by an annual downtime, with two significant digits of unavailability: 7.1 h gives
 * "99.919%". It rounds down, so that it never appears to reach a target that it misses.
 */
export function formatDowntimeAsAvailability(downtimePerYear: number): string {
  const missing = Number(((100 * downtimePerYear) / YEAR).toPrecision(9));
  if (missing < 1e-8) return "over 99.99999999%";
  const decimals = Math.max(0, 1 - decimalExponent(missing));
  const scale = Number(`1e${decimals}`);
  return `${(100 - Math.ceil(Number((missing * scale).toPrecision(9))) / scale).toFixed(decimals)}%`;
}

/** Formats the 90% range of one service's yearly downtime: "43 min to 71 h". */
export const formatForecastRange = ({ perService: { downtimePerYear } }: ProductionDowntimeForecast): string =>
  `${formatRoughDuration(downtimePerYear.low)} to ${formatRoughDuration(downtimePerYear.high)}`;

/** Formats one service's yearly downtime in production: "7.1 h". */
export const formatProductionDowntime = ({ perService }: ProductionDowntimeForecast): string =>
  formatRoughDuration(perService.downtimePerYear.mean);

/**
 * Formats one service's yearly downtime without the environment: "1.5 min".
 * @param modeled the result's own downtime per service, whose upper bound is shown if no outage was observed.
 */
export function formatClusterOnlyDowntime(
  { clusterDowntimePerYear }: ProductionDowntimeForecast,
  modeled: Estimate,
  unit = "",
): string {
  if (clusterDowntimePerYear > 0) return formatRoughDuration(clusterDowntimePerYear) + unit;
  if (modeled.mean === null && Number.isFinite(modeled.high))
    return `at most ${formatRoughDuration(modeled.high)}${unit}`;
  return modeled.level === 1 ? "none" : "none observed";
}

/** Describes the downtime without the environment: "1.5 min/year per service (99.99972%)". */
function describeCluster(result: ForecastableResult, forecast: ProductionDowntimeForecast): string {
  const { downtimePerYear } = "perService" in result ? result.perService : result;
  const downtime = formatClusterOnlyDowntime(forecast, downtimePerYear, "/year");
  const seconds = forecast.clusterDowntimePerYear;
  return seconds > 0
    ? `${downtime}${formatPerServiceSuffix(result)} (${formatDowntimeAsAvailability(seconds)})`
    : downtime;
}

/** Describes the downtime in production: "7.1 h/year (99.919%), 90% range 43 min to 71 h". */
export const describeProductionDowntime = (forecast: ProductionDowntimeForecast): string =>
  `${formatProductionDowntime(forecast)}/year (${formatDowntimeAsAvailability(forecast.perService.downtimePerYear.mean)}), 90% range ${formatForecastRange(forecast)}`;

const CAUSE_NAMES: Readonly<Record<string, string>> = {
  release: "releases",
  dependency: "dependencies",
  partition: "partitions",
};

/** A cause of forecast downtime, with its name and share formatted for display. */
export interface ForecastDowntimeCause {
  readonly name: string;
  readonly downtimePerYear: number;
  readonly share: string;
}

/**
 * Lists the causes of a forecast's downtime, largest first.
 * @param subject what the scenario itself describes: "cluster" or "stack".
 */
export const listForecastCauses = (
  { causes }: ProductionDowntimeForecast,
  subject = "cluster",
): ForecastDowntimeCause[] =>
  causes.map(({ cause, downtimePerYear, share }) => ({
    name: cause === "cluster" ? `the ${subject}` : (CAUSE_NAMES[cause] ?? camelCaseToWords(cause)),
    downtimePerYear,
    share: formatPercent(share),
  }));

function formatPercent(share: number): string {
  const percent = Math.round(100 * share);
  if (percent === 100 && share < 1) return ">99%";
  return percent < 1 ? "<1%" : `${percent}%`;
}

/** Describes a forecast's three largest causes: "releases 35%, configuration 20%, overload 15%". */
export const describeLargestCauses = (forecast: ProductionDowntimeForecast, subject?: string): string =>
  listForecastCauses(forecast, subject)
    .slice(0, 3)
    .map(({ name, share }) => `${name} ${share}`)
    .join(", ");

export const formatOpsEnvironmentName = ({ environment }: ProductionDowntimeForecast): string =>
  environment.replace("-", " ");

/** Describes which environment a forecast is for, and how to change it if it was assumed. */
export const describeForecastEnvironment = (forecast: ProductionDowntimeForecast): string =>
  forecast.isModeled
    ? `${formatOpsEnvironmentName(forecast)}, included in ${forecast.covers === "all" ? "all figures and verdicts" : "all but the RTO and RPO"}`
    : `typical ${formatOpsEnvironmentName(forecast)} assumed; set with --environment`;

/** Lists labeled rows for the downtime alone and in production, the largest causes and the environment. */
export function listForecastSummaryRows(
  result: ForecastableResult,
  forecast: ProductionDowntimeForecast,
): [label: string, value: string][] {
  const subject = getResultSubjectNoun(result);
  return [
    [`Downtime, ${subject} alone`, describeCluster(result, forecast)],
    ["Expected in production", describeProductionDowntime(forecast)],
    ["  Largest causes", describeLargestCauses(forecast, subject) || "none"],
    ["  Environment", describeForecastEnvironment(forecast)],
  ];
}

/** Lists the targets that are at risk in production, each with the value to expect instead. */
export const listAtRiskTargets = (
  forecast: ProductionDowntimeForecast | null | undefined,
): ProductionDowntimeForecast["atRisk"] =>
  (forecast?.atRisk ?? []).map((risk) =>
    risk.name === "availability"
      ? { ...risk, expected: formatDowntimeAsAvailability(forecast!.perService.downtimePerYear.mean) }
      : risk,
  );

export const describeAtRiskTarget = ({ name, expected }: ProductionDowntimeForecast["atRisk"][number]): string =>
  `${name}: in production, expect ${expected}`;

/** Suggests how to judge the cluster alone, if a missed RTO also covers the outages of the environment. */
export function formatClusterOnlyRtoHint({ forecast, rto }: ForecastableResult): string[] {
  const applies = forecast?.isModeled && forecast.covers === "all" && rto?.verdict === "missed";
  return applies ? ["The RTO also covers the environment; objectives: {covers: cluster} excludes it."] : [];
}

/** Explains what a forecast's range means, and whether the result's other metrics include the environment. */
export const explainForecastRange = (forecast: ProductionDowntimeForecast): string =>
  `90% of real services of this design in a ${formatOpsEnvironmentName(forecast)} should have a long-run downtime within the range. ${
    forecast.isModeled
      ? `The environment is part of the model, so the figures and verdicts include it${forecast.covers === "all" ? "" : ", except those of the RTO and RPO"}.`
      : "All other figures and the verdicts leave the environment out; environment: or --environment includes it. changes: and practices: describe how your team works."
  }`;

/** Lists a result's warnings. The one about missing correlated failures is omitted if a forecast accounts for them. */
export const dropWarningsCoveredByForecast = ({
  warnings,
  forecast,
}: Pick<ForecastableResult, "warnings" | "forecast">): RunResult["warnings"] =>
  forecast ? warnings.filter(({ code }) => code !== "no-common-cause") : warnings;
