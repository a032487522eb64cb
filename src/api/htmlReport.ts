import { escapeControlCharsDeep } from "../input/diagnostics/escapeControlChars.js";
import { migrateResult } from "../jobs/migration/migrateResult.js";
import { parseReportHeading } from "../jobs/requests/reportHeading.js";
import { getChartAndReportBuilders } from "../report/chartAndReportBuilders.js";
import { preformatted } from "../report/format/document.js";
import { appendix, type ReportHeading } from "../report/html/reportDocument.js";
import { renderReportHtml } from "../report/html/reportHtml.js";
import { omitUnreadText } from "../scenario/omitUnreadText.js";
import { createArgumentError, type ScenarioInput, throwAsScenarioError, toScenarioText } from "./argumentValidation.js";
import { identifyResult, type ReportableResult } from "./identifyResult.js";

/**
 * Renders a result as the self-contained HTML page that `--report` writes: a first page with the conclusion, then
 * charts, details and assumptions. The output is deterministic.
 * @param scenario the scenario that gave the result. If given, the last appendix shows it, without its comments.
 * @param heading the name of the application and the date, as `--title` and `--date` give them.
 * @throws ScenarioError if the result is not of a kind that has a report.
 * @example
 * writeFileSync("pair.html", await report(simulate({ architecture: "active-passive" })));
 */
export async function report(
  result: ReportableResult,
  scenario?: ScenarioInput,
  heading?: ReportHeading,
): Promise<string> {
  const kind = identifyResult(result);
  if (kind === undefined || (kind === "comparison" && !("purchases" in result)))
    throw createArgumentError(
      "result",
      "has no report; pass the result of simulate, solve, stack, compare, compareStacks, sweep, plan, planStack, capacity or drill",
    );
  const checked = throwAsScenarioError(() => parseReportHeading(heading ?? {}, "heading."));
  const builders = getChartAndReportBuilders<ReportableResult>(kind);
  const escaped = escapeControlCharsDeep(migrateResult(kind, result));
  const { appendices, ...document } = builders.report(escaped, escapeControlCharsDeep(checked));
  const lines =
    scenario === undefined
      ? []
      : escapeControlCharsDeep(omitUnreadText(toScenarioText(scenario)).trimEnd().split("\n"));
  const input = appendix("Scenario", lines.length > 0 ? [preformatted(() => lines)] : []);
  return renderReportHtml({ ...document, appendices: [...appendices, input] }, builders.reportCharts(escaped));
}
