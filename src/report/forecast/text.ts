// Formats the production forecast of a cluster or a stack for the terminal.

import { roughDuration } from "../../input/units/duration.js";
import type { Forecast } from "../../results/forecast.js";
import { assumptionLines } from "../format/groundsText.js";
import { columns, type Paint, titled, wrapped } from "../format/layout.js";
import type { Brief } from "../format/tenSeconds.js";
import {
  describeRisk,
  explainForecast,
  type Forecasted,
  formatScope,
  listCauses,
  listRisks,
  listSummaryRows,
  listWarnings,
  nameSubject,
  suggestScope,
} from "./words.js";

/**
 * Formats the downtime alone and in production, the largest causes and the environment, in four lines at 80 columns.
 * Returns nothing if there is no forecast.
 */
export function formatSummary(result: Forecasted, paint: Paint, width: number): string[] {
  if (!result.forecast) return [];
  const rows = listSummaryRows(result, result.forecast);
  const aligned = columns(rows).map((line) => line.slice(2));
  const fits = aligned.every((line) => line.length <= width);
  return rows.flatMap(([label, value], i) => {
    const lines = fits ? [aligned[i]!] : wrapped(`${label}: ${value}`, width, 4);
    return label.startsWith(" ") ? lines : lines.map(paint.bold);
  });
}

/**
 * Formats one line per target that is at risk in production, or only their names if there are more than `max`. Any hint
 * about a missed RTO follows.
 */
export function formatRisks(result: Forecasted, paint: Paint, width: number, max = Number.POSITIVE_INFINITY): string[] {
  const risks = listRisks(result.forecast);
  const texts =
    risks.length > max ? [`in production: ${risks.map(({ name }) => name).join(", ")}`] : risks.map(describeRisk);
  return [
    ...texts.flatMap((text) => formatRisk(text, paint, width)),
    ...suggestScope(result).flatMap((text) => wrapped(text, width, 2)),
  ];
}

const AT_RISK = "AT RISK  ";

export const formatRisk = (text: string, paint: Paint, width: number): string[] =>
  wrapped(text, width - AT_RISK.length).map((line, i) =>
    paint.yellow((i === 0 ? AT_RISK : "").padEnd(AT_RISK.length) + line),
  );

/**
 * Returns the heading that says whether a result's other metrics include the environment, or nothing if there is no
 * forecast to confuse them with.
 */
export const formatFiguresHeading = ({ forecast }: Forecasted): string[] =>
  forecast ? [`Figures ${forecast.isModeled ? "with" : "without"} the environment:`] : [];

/**
 * Selects the warnings of a summary. With a forecast, blank lines are dropped if necessary to keep room for two
 * warnings.
 */
export const selectWarnings = (result: Forecasted): Pick<Brief, "warnings" | "minWarningLines"> => ({
  warnings: listWarnings(result),
  minWarningLines: result.forecast ? 4 : 1,
});

/** Formats all causes of downtime in production, and an explanation of the forecast. */
export function formatCauses(result: Forecasted, paint: Paint, width: number): string[] {
  const { forecast } = result;
  if (!forecast) return [];
  return [
    paint.bold(`Causes of downtime in production${formatScope(result)}`),
    ...columns(listCauseRows(result, forecast).map(([name, share, downtime]) => [name, share.padStart(4), downtime])),
    ...wrapped(`  ${explainForecast(forecast)}`, width, 2),
  ];
}

/** Lists one row per cause, with its name, share and downtime. */
const listCauseRows = (result: Forecasted, forecast: Forecast): [string, string, string][] =>
  listCauses(forecast, nameSubject(result)).map(({ name, share, downtimePerYear }) => [
    name,
    share,
    `${roughDuration(downtimePerYear)}/year`,
  ]);

/** Formats the presets that only the forecast uses, each with its grade and source. */
export const formatAssumptions = ({ forecast }: Forecasted, paint: Paint, width: number): string[] =>
  titled(
    paint.bold("Assumed for the production forecast"),
    (forecast?.assumptions ?? []).flatMap((one) => assumptionLines(one, width)).map(paint.dim),
  );
