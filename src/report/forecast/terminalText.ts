// Formats the production forecast of a cluster or a stack for the terminal.

import { formatRoughDuration } from "../../input/units/duration.js";
import type { ProductionDowntimeForecast } from "../../results/productionForecastSchema.js";
import { formatAssumption } from "../format/assumptionsAndProvenance.js";
import type { TerminalSummaryParts } from "../format/summaryLayout.js";
import { alignColumns, prependHeading, type TerminalColors, wrapText } from "../format/textLayout.js";
import {
  describeAtRiskTarget,
  dropWarningsCoveredByForecast,
  explainForecastRange,
  type ForecastableResult,
  formatClusterOnlyRtoHint,
  formatPerServiceSuffix,
  getResultSubjectNoun,
  listAtRiskTargets,
  listForecastCauses,
  listForecastSummaryRows,
} from "./phrases.js";

/**
 * Formats the downtime alone and in production, the largest causes and the environment, in four lines at 80 columns.
 * Returns nothing if there is no forecast.
 */
export function formatForecastSummary(result: ForecastableResult, paint: TerminalColors, width: number): string[] {
  if (!result.forecast) return [];
  const rows = listForecastSummaryRows(result, result.forecast);
  const aligned = alignColumns(rows).map((line) => line.slice(2));
  const fits = aligned.every((line) => line.length <= width);
  return rows.flatMap(([label, value], i) => {
    const lines = fits ? [aligned[i]!] : wrapText(`${label}: ${value}`, width, 4);
    return label.startsWith(" ") ? lines : lines.map(paint.bold);
  });
}

/**
 * Formats one line per target that is at risk in production, or only their names if there are more than `max`. Any hint
 * about a missed RTO follows.
 */
export function formatAtRiskTargets(
  result: ForecastableResult,
  paint: TerminalColors,
  width: number,
  max = Number.POSITIVE_INFINITY,
): string[] {
  const risks = listAtRiskTargets(result.forecast);
  const texts =
    risks.length > max
      ? [`in production: ${risks.map(({ name }) => name).join(", ")}`]
      : risks.map(describeAtRiskTarget);
  return [
    ...texts.flatMap((text) => formatAtRiskWarningLine(text, paint, width)),
    ...formatClusterOnlyRtoHint(result).flatMap((text) => wrapText(text, width, 2)),
  ];
}

const AT_RISK = "AT RISK  ";

export const formatAtRiskWarningLine = (text: string, paint: TerminalColors, width: number): string[] =>
  wrapText(text, width - AT_RISK.length).map((line, i) =>
    paint.yellow((i === 0 ? AT_RISK : "").padEnd(AT_RISK.length) + line),
  );

/**
 * Returns the heading that says whether a result's other metrics include the environment, or nothing if there is no
 * forecast to confuse them with.
 */
export const formatEnvironmentScopeHeading = ({ forecast }: ForecastableResult): string[] =>
  forecast ? [`Figures ${forecast.isModeled ? "with" : "without"} the environment:`] : [];

/**
 * Selects the warnings of a summary. With a forecast, blank lines are dropped if necessary to keep room for two
 * warnings.
 */
export const selectSummaryWarnings = (
  result: ForecastableResult,
): Pick<TerminalSummaryParts, "warnings" | "minWarningLines"> => ({
  warnings: dropWarningsCoveredByForecast(result),
  minWarningLines: result.forecast ? 4 : 1,
});

/** Formats all causes of downtime in production, and an explanation of the forecast. */
export function formatForecastCauses(result: ForecastableResult, paint: TerminalColors, width: number): string[] {
  const { forecast } = result;
  if (!forecast) return [];
  return [
    paint.bold(`Causes of downtime in production${formatPerServiceSuffix(result)}`),
    ...alignColumns(
      listCauseRows(result, forecast).map(([name, share, downtime]) => [name, share.padStart(4), downtime]),
    ),
    ...wrapText(`  ${explainForecastRange(forecast)}`, width, 2),
  ];
}

/** Lists one row per cause, with its name, share and downtime. */
const listCauseRows = (result: ForecastableResult, forecast: ProductionDowntimeForecast): [string, string, string][] =>
  listForecastCauses(forecast, getResultSubjectNoun(result)).map(({ name, share, downtimePerYear }) => [
    name,
    share,
    `${formatRoughDuration(downtimePerYear)}/year`,
  ]);

/** Formats the presets that only the forecast uses, each with its grade and source. */
export const formatForecastAssumptions = (
  { forecast }: ForecastableResult,
  paint: TerminalColors,
  width: number,
): string[] =>
  prependHeading(
    paint.bold("Assumed for the production forecast"),
    (forecast?.assumptions ?? []).flatMap((assumption) => formatAssumption(assumption, width)).map(paint.dim),
  );
