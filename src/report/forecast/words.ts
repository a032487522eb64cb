// The phrases in which the terminal, reports and the page show a production forecast.

import { powerOf } from "../../input/format/digits.js";
import { phrase } from "../../input/format/said.js";
import { roughDuration } from "../../input/units/duration.js";
import { YEAR } from "../../input/units/time.js";
import type { Forecast } from "../../results/forecast.js";
import type { Estimate, Result } from "../../results/result.js";
import type { StackResult } from "../../results/stack.js";

/** A result that can have a production forecast. */
export type Forecasted = Result | StackResult;

/** What the first of the two numbers is about. */
export const nameSubject = (result: Forecasted): string => ("services" in result ? "stack" : "cluster");

/** " per service" where a cluster hosts several, otherwise nothing. */
export const formatScope = (result: Forecasted): string =>
  "perService" in result && result.perService.services > 1 ? " per service" : "";

/**
 * Formats the availability that a yearly downtime leaves, with two digits of what is missing: 7.1 h is "99.919%". It is rounded down,
 * so that it never seems to reach a target that it misses.
 */
export function formatAvailability(downtimePerYear: number): string {
  const missing = Number(((100 * downtimePerYear) / YEAR).toPrecision(9));
  if (missing < 1e-8) return "over 99.99999999%";
  const decimals = Math.max(0, 1 - powerOf(missing));
  const scale = Number(`1e${decimals}`);
  return `${(100 - Math.ceil(Number((missing * scale).toPrecision(9))) / scale).toFixed(decimals)}%`;
}

/** Formats the 90% range of one service's yearly downtime: "43 min to 71 h". */
export const formatRange = ({ perService: { downtimePerYear } }: Forecast): string =>
  `${roughDuration(downtimePerYear.low)} to ${roughDuration(downtimePerYear.high)}`;

/** Formats one service's yearly downtime in production: "7.1 h". */
export const formatProduction = ({ perService }: Forecast): string => roughDuration(perService.downtimePerYear.mean);

/**
 * Formats one service's yearly downtime without the environment: "1.5 min".
 * @param modeled the result's own downtime per service, whose upper bound stands in if no outage was observed.
 */
export function formatClusterDowntime({ clusterDowntimePerYear }: Forecast, modeled: Estimate, unit = ""): string {
  if (clusterDowntimePerYear > 0) return roughDuration(clusterDowntimePerYear) + unit;
  if (modeled.mean === null && Number.isFinite(modeled.high)) return `at most ${roughDuration(modeled.high)}${unit}`;
  return modeled.level === 1 ? "none" : "none observed";
}

/** The first number of a result: "1.5 min/year per service (99.99972%)". */
function describeCluster(result: Forecasted, forecast: Forecast): string {
  const { downtimePerYear } = "perService" in result ? result.perService : result;
  const downtime = formatClusterDowntime(forecast, downtimePerYear, "/year");
  const seconds = forecast.clusterDowntimePerYear;
  return seconds > 0 ? `${downtime}${formatScope(result)} (${formatAvailability(seconds)})` : downtime;
}

/** The second number of a result: "7.1 h/year (99.919%), 90% range 43 min to 71 h". */
export const describeProduction = (forecast: Forecast): string =>
  `${formatProduction(forecast)}/year (${formatAvailability(forecast.perService.downtimePerYear.mean)}), 90% range ${formatRange(forecast)}`;

const CAUSE_NAMES: Readonly<Record<string, string>> = {
  release: "releases",
  dependency: "dependencies",
  partition: "partitions",
};

/** A cause of a forecast as users read it. */
export interface NamedCause {
  readonly name: string;
  readonly downtimePerYear: number;
  readonly share: string;
}

/** Lists the causes of a forecast, the largest first. @param subject what the scenario describes itself: a cluster or a stack. */
export const listCauses = ({ causes }: Forecast, subject = "cluster"): NamedCause[] =>
  causes.map(({ cause, downtimePerYear, share }) => ({
    name: cause === "cluster" ? `the ${subject}` : (CAUSE_NAMES[cause] ?? phrase(cause)),
    downtimePerYear,
    share: formatPercent(share),
  }));

function formatPercent(share: number): string {
  const percent = Math.round(100 * share);
  if (percent === 100 && share < 1) return ">99%";
  return percent < 1 ? "<1%" : `${percent}%`;
}

/** "releases 35%, configuration 20%, overload 15%". */
export const describeLargestCauses = (forecast: Forecast, subject?: string): string =>
  listCauses(forecast, subject)
    .slice(0, 3)
    .map(({ name, share }) => `${name} ${share}`)
    .join(", ");

export const nameEnvironment = ({ environment }: Forecast): string => environment.replace("-", " ");

/** Says which environment a forecast is for, and how to change it if it was assumed. */
export const describeEnvironment = (forecast: Forecast): string =>
  forecast.isModeled
    ? `${nameEnvironment(forecast)}, included in ${forecast.covers === "all" ? "all figures and verdicts" : "all but the RTO and RPO"}`
    : `typical ${nameEnvironment(forecast)} assumed; set with --environment`;

/** Both numbers, the largest causes and the environment, each with its label. */
export function listSummaryRows(result: Forecasted, forecast: Forecast): [label: string, value: string][] {
  const subject = nameSubject(result);
  return [
    [`Downtime, ${subject} alone`, describeCluster(result, forecast)],
    ["Expected in production", describeProduction(forecast)],
    ["  Largest causes", describeLargestCauses(forecast, subject) || "none"],
    ["  Environment", describeEnvironment(forecast)],
  ];
}

/** Lists the targets that are at risk, each with what to expect instead. */
export const listRisks = (forecast: Forecast | null | undefined): Forecast["atRisk"] =>
  (forecast?.atRisk ?? []).map((risk) =>
    risk.name === "availability"
      ? { ...risk, expected: formatAvailability(forecast!.perService.downtimePerYear.mean) }
      : risk,
  );

export const describeRisk = ({ name, expected }: Forecast["atRisk"][number]): string =>
  `${name}: in production, expect ${expected}`;

/** Says how to judge the cluster alone, if an RTO is missed that also covers the outages of the environment. */
export function suggestScope({ forecast, rto }: Forecasted): string[] {
  const applies = forecast?.isModeled && forecast.covers === "all" && rto?.verdict === "missed";
  return applies ? ["The RTO also covers the environment; objectives: {covers: cluster} excludes it."] : [];
}

/** What the range means, and what the other figures of the result cover. */
export const explainForecast = (forecast: Forecast): string =>
  `90% of real services of this design in a ${nameEnvironment(forecast)} should have a long-run downtime within the range. ${
    forecast.isModeled
      ? `The environment is part of the model, so the figures and verdicts include it${forecast.covers === "all" ? "" : ", except those of the RTO and RPO"}.`
      : "All other figures and the verdicts leave the environment out; environment: or --environment includes it. changes: and practices: describe how your team works."
  }`;

/** Leaves out the warning that nothing takes all nodes at once, if a forecast shows what does. */
export const listWarnings = ({ warnings, forecast }: Pick<Forecasted, "warnings" | "forecast">): Result["warnings"] =>
  forecast ? warnings.filter(({ code }) => code !== "no-common-cause") : warnings;
