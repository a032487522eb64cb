// Builds the parts of the output of a cluster or a stack that show its production forecast.

import { formatRoughDuration } from "../../input/units/duration.js";
import type { ProductionDowntimeForecast } from "../../results/productionForecastSchema.js";
import { buildScopeTable, formatEnvironmentName } from "../assessment/assessmentText.js";
import { buildAssumptionList } from "../format/assumptionsAndProvenance.js";
import { type Block, code, heading, paragraph, type Section, table, titledSection } from "../format/document.js";
import {
  describeModeledFailures,
  explainForecastRange,
  type ForecastableResult,
  formatForecastRange,
  formatPerServiceSuffix,
  getResultSubjectNoun,
  listForecastCauses,
} from "./phrases.js";

/** Builds the table of a result's downtime and verdicts in each scope. */
export const buildResultScopeTable = (result: ForecastableResult, isReport = false): Section =>
  buildScopeTable(result.assessment, {
    ...(isReport && { isReport, decides: "the verdicts and the other figures" }),
    subject: formatPerServiceSuffix(result) === "" ? "Scope" : "Per service",
    own: describeModeledFailures(result),
    range: result.forecast && formatForecastRange(result.forecast),
  });

/** Builds the heading of the figures in production, which names the environment. */
const buildProductionHeading = (forecast: ProductionDowntimeForecast): Block =>
  heading(
    forecast.isModeled
      ? `In production (${formatEnvironmentName(forecast)} environment)`
      : [`In production (typical ${formatEnvironmentName(forecast)}; change with `, code("--environment"), ")"],
  );

/** Adds to a heading the scope of a result's own metrics: "Metrics (cluster scope)". */
export const withScope = (title: string, { assessment }: ForecastableResult): string =>
  assessment.environment === "none" ? title : `${title} (${assessment.scope} scope)`;

/** Builds the section with all causes of downtime in production, and an explanation of the forecast. */
export function buildForecastDetailsSection(result: ForecastableResult): Section {
  const { forecast } = result;
  if (!forecast) return [];
  const rows = listForecastCauses(forecast, getResultSubjectNoun(result)).map(({ name, share, downtimePerYear }) => [
    name,
    share,
    formatRoughDuration(downtimePerYear),
  ]);
  return [
    buildProductionHeading(forecast),
    table(rows, { header: ["Cause", "Share", `Downtime/year${formatPerServiceSuffix(result)}`] }),
    paragraph(explainForecastRange(forecast), { indent: 2 }),
  ];
}

/** Builds the section on the defaults that only the forecast uses. */
export const buildForecastAssumptionsSection = ({ forecast }: ForecastableResult): Section =>
  titledSection("Defaults used for the production forecast", buildAssumptionList(forecast?.assumptions ?? []));
