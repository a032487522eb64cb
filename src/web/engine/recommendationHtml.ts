import { formatMoneyAmount } from "../../input/format/numbers.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { toSentence } from "../../planner/judgment/sentences.js";
import { PARETO_FRONT_NOTE } from "../../report/charts/paretoAndCapacityCharts.js";
import {
  code,
  heading,
  list,
  muted,
  paragraph,
  preformatted,
  type Tone,
  table,
  titledSection,
} from "../../report/format/document.js";
import { layOutReport } from "../../report/html/layOutReport.js";
import { renderHtmlBlocks } from "../../report/html/renderHtmlBlocks.js";
import { appendix, chart, columns, type ReportBlock } from "../../report/html/reportDocument.js";
import { DEFAULTS_NOTE, describeAdviceLimit } from "../../report/html/sharedReportParts.js";
import { computeBusinessCase, describeBusinessCase } from "../../report/plan/businessCase.js";
import {
  type ChartedOption,
  drawCostDowntimeChart,
  listChartedOptions,
  toOptionLetter,
} from "../../report/plan/costDowntimeChart.js";
import {
  describeDecision,
  describeTies,
  findRecommendedResult,
  listDecisionChanges,
} from "../../report/plan/decision.js";
import { describeInconclusive } from "../../report/plan/inconclusiveText.js";
import { describeAnnualCost } from "../../report/plan/planCosts.js";
import {
  buildObstacles,
  buildPlanReport,
  buildPlanScopeSection,
  CHANGES_TITLE,
  MAX_REASONS,
  NO_CHANGE_FOUND,
} from "../../report/plan/planReport.js";
import { buildAllRisksSection } from "../../report/plan/planRisks.js";
import { buildRobustnessSection } from "../../report/plan/robustnessText.js";
import { describeSafeguardsAndPractices } from "../../report/plan/safeguardsText.js";
import { listDecidingReasons } from "../../report/plan/strategyReason.js";
import { buildStrategyComparison, selectStrategyRows } from "../../report/plan/strategyTable.js";
import type { PlanResult } from "../../results/planResultSchema.js";

/** A plan as the page shows it, built from the blocks of its report. */
export interface RecommendationHtml {
  /** The decision and its main reasons, as plain text. */
  readonly headline: string;
  readonly reasons: readonly string[];
  readonly tone: Tone | undefined;
  /** The options, the chart and the risks, as HTML in which all text is escaped. */
  readonly evidence: string;
  /** The whole report, as an HTML file. */
  readonly report: string;
}

/** The most break-even points on the page. The report has all of them. */
const MAX_CHANGES = 4;

/** Renders a plan for the page and for download. `needs` is the scenario that it was made for. */
export function renderRecommendation(plan: PlanResult, needs: string): RecommendationHtml {
  const { recommendation, obstacle, currency, assumed } = plan;
  const chosen = findRecommendedResult(plan);
  const business = computeBusinessCase(plan);
  const rows = selectStrategyRows(plan);
  const options = listChartedOptions(plan, rows);
  const figures = new Map([["plot", drawCostDowntimeChart(options, currency)]]);
  const render = (blocks: readonly ReportBlock[]) => renderHtmlBlocks(blocks, { figures, headingTag: "h3" });
  const changes = listDecisionChanges(plan, MAX_CHANGES);
  figures.set(
    "risks",
    `<div class="risks doubt">${render(recommendation ? buildAllRisksSection(plan) : buildObstacles(plan, Number.POSITIVE_INFINITY))}</div>`,
  );
  const evidence = render([
    columns(
      [
        ...buildStrategyComparison(plan, rows),
        ...buildPlanScopeSection(plan),
        ...buildRobustnessSection(plan),
        chart("risks"),
      ],
      buildChartSection(plan, options, rows.length),
    ),
    columns(
      recommendation ? titledSection(CHANGES_TITLE, list(changes.length > 0 ? changes : [NO_CHANGE_FOUND])) : [],
      titledSection(
        "Assumptions",
        list(
          flattenAndDropFalsy(recommendation?.takesForGranted, assumed && `${DEFAULTS_NOTE} ${toSentence(assumed)}`),
        ),
      ),
    ),
  ]);
  const report = buildPlanReport(plan);
  const input = appendix(
    "How to reproduce this report",
    paragraph(["Save this as needs.yaml, and run ", code("hasim plan needs.yaml --report plan.html"), ":"]),
    preformatted(() => needs.trimEnd().split("\n")),
  );
  return {
    headline: describeDecision(plan),
    reasons: flattenAndDropFalsy(
      describeInconclusive(plan),
      obstacle?.text,
      chosen &&
        flattenAndDropFalsy(
          `Cost: ${describeAnnualCost(chosen, currency)}.`,
          business && describeBusinessCase(business),
          describeSafeguardsAndPractices(recommendation),
        ).join(" "),
      plan.hazards?.join(" "),
      [...listDecidingReasons(plan).slice(0, MAX_REASONS), ...describeTies(plan)].join(" "),
      describeAdviceLimit(plan.assessment, "The recommended design"),
    ),
    tone: report.conclusion.tone,
    evidence,
    report: layOutReport({ ...report, appendices: [...report.appendices, input] }, new Map()),
  };
}

/** Builds the chart with a table of its lettered options, except the first `named`, which are listed next to it. */
function buildChartSection(plan: PlanResult, options: readonly ChartedOption[], named: number): ReportBlock[] {
  if (options.length === 0) return [];
  const rows = options
    .filter(({ index }) => index >= named)
    .sort((a, b) => a.index - b.index)
    .map(({ index, name, cost, downtime }) => [
      `${toOptionLetter(index)}. ${name}`,
      formatMoneyAmount(cost, plan.currency),
      downtime,
    ]);
  return [
    heading("Cost against downtime"),
    paragraph(muted(`${PARETO_FRONT_NOTE}.`)),
    chart("plot"),
    table(rows, { header: ["Also on the Pareto front", "Annual cost", "Downtime per year"] }),
  ];
}
