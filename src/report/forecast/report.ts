// Builds the production forecast's parts of a report document.
import type { Row } from "../../results/rows.js";
import { named, sideBySide } from "../format/sideBySide.js";
import { type Part, table } from "../html/report.js";
import { describeEnvironments, FORECAST_COLUMNS } from "./designs.js";
import { formatFiguresHeading } from "./text.js";
import { explainForecast, type Forecasted, listSummaryRows } from "./words.js";

/** Lists the forecast rows that open a report's key facts. */
export const listForecastFacts = (result: Forecasted): string[][] =>
  result.forecast
    ? [
        ...listSummaryRows(result, result.forecast).map(([label, value]) => [label.toLowerCase(), value]),
        formatFiguresHeading(result).map((text) => text.toLowerCase()),
      ]
    : [];

/** Builds the forecast section for one cluster or stack, with a chart of all causes. */
export function buildForecastSection(result: Forecasted): Part[] {
  const { forecast } = result;
  if (!forecast) return [];
  return [
    "Redundancy protects against failures of servers. In production, a service is also down for causes that reach all of its servers at once.",
    { chart: "forecast" },
    explainForecast(forecast),
  ];
}

/** Builds the forecast section for several designs, with each one's downtime alone and in production. */
export function buildDesignsSection(rows: readonly Row[]): Part[] {
  const environments = describeEnvironments(rows);
  if (environments === undefined) return [];
  return [
    "Downtime of one service per year. The first number tells the designs apart; the second adds what surrounds any cluster.",
    ...table(sideBySide(rows, named(), ...FORECAST_COLUMNS), true),
    { chart: "forecast" },
    `${environments}. 90% of real services of a design should have a long-run downtime within its range.`,
  ];
}
