// Builds the production forecast's parts of a report document.
import type { NamedRunResult } from "../../results/namedRunResults.js";
import { createNameColumn, tabulate } from "../format/tableColumns.js";
import { createReportTableBlock, type ReportBlock } from "../html/reportDocument.js";
import { DOWNTIME_FORECAST_COLUMNS, describeForecastEnvironments } from "./designComparison.js";
import { explainForecastRange, type ForecastableResult, listForecastSummaryRows } from "./phrases.js";
import { formatEnvironmentScopeHeading } from "./terminalText.js";

/** Lists the forecast rows that open a report's key facts. */
export const listForecastKeyFactRows = (result: ForecastableResult): string[][] =>
  result.forecast
    ? [
        ...listForecastSummaryRows(result, result.forecast).map(([label, value]) => [label.toLowerCase(), value]),
        formatEnvironmentScopeHeading(result).map((text) => text.toLowerCase()),
      ]
    : [];

/** Builds the forecast section for one cluster or stack, with a chart of all causes. */
export function buildForecastSection(result: ForecastableResult): ReportBlock[] {
  const { forecast } = result;
  if (!forecast) return [];
  return [
    "Redundancy protects against failures of servers. In production, a service is also down for causes that reach all of its servers at once.",
    { chart: "forecast" },
    explainForecastRange(forecast),
  ];
}

/** Builds the forecast section for several designs, with each one's downtime alone and in production. */
export function buildDesignForecastsSection(rows: readonly NamedRunResult[]): ReportBlock[] {
  const environments = describeForecastEnvironments(rows);
  if (environments === undefined) return [];
  return [
    "Downtime of one service per year. The first number tells the designs apart; the second adds what surrounds any cluster.",
    ...createReportTableBlock(tabulate(rows, createNameColumn(), ...DOWNTIME_FORECAST_COLUMNS), true),
    { chart: "forecast" },
    `${environments}. 90% of real services of a design should have a long-run downtime within its range.`,
  ];
}
