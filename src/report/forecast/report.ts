// The production forecast in reports.
import type { Row } from "../../results/rows.js";
import { named, sideBySide } from "../format/sideBySide.js";
import { type Part, table } from "../html/report.js";
import { describeEnvironments, FORECAST_COLUMNS } from "./designs.js";
import { formatFiguresHeading } from "./text.js";
import { explainForecast, type Forecasted, listSummaryRows } from "./words.js";

/** The rows with which the facts of a report begin. */
export const listForecastFacts = (result: Forecasted): string[][] =>
  result.forecast
    ? [
        ...listSummaryRows(result, result.forecast).map(([label, value]) => [label.toLowerCase(), value]),
        formatFiguresHeading(result).map((text) => text.toLowerCase()),
      ]
    : [];

/** The section about one cluster or stack: a chart of every cause. */
export function buildForecastSection(result: Forecasted): Part[] {
  const { forecast } = result;
  if (!forecast) return [];
  return [
    "Redundancy protects against failures of servers. In production, a service is also down for causes that reach all of its servers at once.",
    { chart: "forecast" },
    explainForecast(forecast),
  ];
}

/** The section about several designs: both numbers of each. */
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
