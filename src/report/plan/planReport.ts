import { formatRoughMoney } from "../../input/format/numbers.js";
import { flattenAndDropFalsy, formatCountWithNoun } from "../../input/format/wordingHelpers.js";
import { sumBy } from "../../kernel/collections.js";
import { roundEstimatedCost } from "../../planner/advice/explanation/roundedTotals.js";
import { toSentence } from "../../planner/judgment/sentences.js";
import type { CandidateResult, PlanResult } from "../../results/planResultSchema.js";
import { SERVER_FAILURES } from "../assessment/countedCauses.js";
import { buildAssumptionList } from "../format/assumptionsAndProvenance.js";
import { heading, list, paragraph, type Section, titledSection } from "../format/document.js";
import { describeUncheckedRequirements, listOtherWarnings } from "../format/uncheckedRequirements.js";
import { buildWarningsSection } from "../format/verdictBlocks.js";
import { buildDowntimeSection } from "../html/downtimeTables.js";
import {
  appendix,
  chart,
  columns,
  type KeyFigure,
  keyFigures,
  printedAppendix,
  type ReportAppendix,
  type ReportBlock,
  type ReportDocument,
} from "../html/reportDocument.js";
import {
  buildShortList,
  createReportTitle,
  DEFAULTS_NOTE,
  describeAdviceLimit,
  getAdviceTone,
} from "../html/sharedReportParts.js";
import { describeOfferedOptions, describePlanAlternatives } from "./alternativesText.js";
import { buildBackupProtectionSection } from "./backupProtectionText.js";
import { buildPurchaseScheduleSection, buildPurchaseTable } from "./billOfMaterialsText.js";
import { computeBusinessCase, listReturnFigures } from "./businessCase.js";
import { drawCostDowntimeChart, listChartedOptions, toOptionLetter } from "./costDowntimeChart.js";
import {
  describeDecision,
  findRecommendedResult,
  listDecisionChanges,
  listPlanInfeasibilityReasons,
} from "./decision.js";
import { listEvaluatedOptions } from "./evaluatedOptions.js";
import { describeInconclusive } from "./inconclusiveText.js";
import { computeFirstYearCost } from "./planCosts.js";
import {
  buildAllOptionsSection,
  buildAnalysisSections,
  buildExclusionsSection,
  buildNotesSection,
  buildReasonSections,
} from "./planDetailsText.js";
import { buildInputsParagraph } from "./planInputs.js";
import { buildAllRisksSection, describeUncoveredDisruptions } from "./planRisks.js";
import { describePracticesForProduction } from "./practicesText.js";
import { buildRecommendationPage, listPlanConditions } from "./recommendationPage.js";
import { describeRecommendedRecovery } from "./recoveryText.js";
import { listDecisiveDefaults, ROBUSTNESS_TITLE } from "./robustnessText.js";
import { describeConstraintRelaxations } from "./safeguardsText.js";
import { listDecidingReasons } from "./strategyReason.js";
import { buildStrategyComparison, findBaselineRow, type StrategyRow, selectStrategyRows } from "./strategyTable.js";

type Recommendation = NonNullable<PlanResult["recommendation"]>;

/**
 * Builds the report of `plan` as a decision paper of two printed pages, for readers who do not know hasim. Whatever can
 * grow without limit is folded away.
 */
export function buildPlanReport(plan: PlanResult): ReportDocument {
  const { recommendation, assessment } = plan;
  const chosen = findRecommendedResult(plan);
  const options = listEvaluatedOptions(plan);
  const rows = selectStrategyRows(plan);
  return {
    kind: "Decision paper",
    title: createReportTitle(plan.scenario, "Should we invest in high availability or disaster recovery?"),
    conclusion: {
      tone: recommendation ? getAdviceTone(assessment) : "fail",
      sentences: flattenAndDropFalsy(
        describeUncheckedRequirements(plan),
        describeDecision(plan),
        [
          ...[...describeInconclusive(plan, plan.recommendation?.nearMiss?.measure), ...explainDecision(plan)].slice(
            0,
            MAX_REASONS,
          ),
          ...describeAdviceLimit(assessment, "The recommended design"),
        ].join(" "),
      ),
    },
    firstPage: [
      buildInputsParagraph(
        plan.asked,
        options.some(({ outageCost }) => outageCost),
      ),
      ...flattenAndDropFalsy([...(plan.hazards ?? []), ...describeRecommendedRecovery(plan)].join(" ")).map((text) =>
        paragraph(text),
      ),
      ...(recommendation && chosen ? [keyFigures(listCostFigures(plan, recommendation, chosen))] : []),
      ...buildStrategyComparison(plan, rows),
      columns(
        buildChartSection(plan, rows),
        recommendation ? buildConfidenceSection(plan) : buildObstacles(plan, FIRST_PAGE_LIST_ROOM),
      ),
    ],
    appendices: [
      recommendation && chosen
        ? printedAppendix(
            "The recommendation",
            buildRecommendationPage(plan, recommendation, chosen, { title: CHANGES_TITLE, items: rankChanges(plan) }),
            plan.map ? chart("map") : buildPlanScopeSection(plan),
          )
        : printedAppendix(
            "What else is possible",
            buildShortList("Other options", describeOfferedOptions(plan, false), SECOND_PAGE_LIST_ROOM),
            chart("map"),
          ),
      ...listTechnicalAppendices(plan),
    ],
  };
}

function listTechnicalAppendices(plan: PlanResult): ReportAppendix[] {
  const { recommendation, currency, obstacle } = plan;
  return [
    appendix(
      "Bill of materials",
      recommendation
        ? [buildPurchaseTable(recommendation, currency), ...buildPurchaseScheduleSection(recommendation, currency)]
        : [],
    ),
    recommendation
      ? appendix(
          "Risks and conditions",
          buildAllRisksSection(plan),
          titledSection("What to measure first", list(listDecisiveDefaults(plan))),
          titledSection("Conditions", list(listPlanConditions(plan))),
          plan.map ? buildPlanScopeSection(plan) : [],
          buildBackupProtectionSection(plan),
        )
      : appendix(
          "The obstacle",
          flattenAndDropFalsy(obstacle?.text).map((text) => paragraph(text)),
          buildObstacles(plan, Number.POSITIVE_INFINITY),
        ),
    appendix("All evaluated options", buildAllOptionsSection(plan), buildExclusionsSection(plan)),
    appendix(
      "Reasons and analysis",
      ...buildReasonSections(plan),
      titledSection(
        "Other options",
        list([...describePlanAlternatives(plan), ...describePracticesForProduction(plan)]),
      ),
      buildWarningsSection([...listOtherWarnings(plan), ...(recommendation?.warnings ?? [])]),
      ...buildAnalysisSections(plan),
      buildNotesSection(plan),
      plan.mapOmitted ? [paragraph(`There is no decision map, because ${plan.mapOmitted}.`)] : [],
    ),
    appendix("Defaults used", buildAssumptionList(plan.assumptions)),
  ];
}

/** How many characters a list has room for: beside the chart on the first page, and on the second. */
const [FIRST_PAGE_LIST_ROOM, SECOND_PAGE_LIST_ROOM] = [720, 1500];
/** The height of the chart's plot, in pixels. */
const PLOT_HEIGHT = 110;

const buildPlanScopeSection = ({ assessment }: PlanResult): Section =>
  buildDowntimeSection(assessment, {
    title: "Downtime with the recommendation",
    own: SERVER_FAILURES,
    decides: "the plan",
  });

const MAX_REASONS = 2;

/** Returns the main reasons for the decision. */
function explainDecision(plan: PlanResult): string[] {
  const { recommendation, obstacle } = plan;
  if (recommendation) return listDecidingReasons(plan).slice(0, MAX_REASONS);
  // Other obstacles are explained in terms of the scenario's keys, which only an appendix shows.
  return [obstacle?.excludes.length ? obstacle.text : "The constraints rule out every design. An appendix says why."];
}

/** Lists the annual cost, the saving and the payback, as far as there is something to compare with. */
function listCostFigures(plan: PlanResult, recommendation: Recommendation, chosen: CandidateResult): KeyFigure[] {
  const money = (amount: number): string => formatRoughMoney(amount, plan.currency);
  const business = computeBusinessCase(plan);
  const baseline = findBaselineRow(plan);
  // A reader will subtract the costs in the table, so these are the rounded ones.
  const extra = roundEstimatedCost(chosen.infrastructure) - roundEstimatedCost(baseline?.infrastructure ?? 0);
  const first = money(computeFirstYearCost(recommendation));
  return flattenAndDropFalsy<KeyFigure>(
    {
      label: "Estimated annual cost",
      value: money(chosen.infrastructure),
      note:
        business && extra !== 0
          ? `${money(Math.abs(extra))} ${extra < 0 ? "less" : "more"} than ${business.baseline}`
          : "purchases spread over their lifetime",
    },
    business && listReturnFigures(business),
    { label: "First-year cost", value: first, note: "purchases and running costs" },
  );
}

/** Builds the chart of all options, in which those of the table have its letters. */
function buildChartSection(plan: PlanResult, rows: readonly StrategyRow[]): ReportBlock[] {
  const options = listChartedOptions(plan, rows).map((option) =>
    option.index < rows.length ? option : { ...option, index: -1 },
  );
  if (options.length === 0) return [];
  return [
    heading(describeChartFinding(plan, rows)),
    { kind: "drawing", html: drawCostDowntimeChart(options, plan.currency, PLOT_HEIGHT) },
  ];
}

function describeChartFinding(plan: PlanResult, rows: readonly StrategyRow[]): string {
  const options = listEvaluatedOptions(plan);
  const count = formatCountWithNoun(options.length, "option");
  const chosen = rows.findIndex(({ isRecommended }) => isRecommended);
  if (plan.recommendation) return `${chosen < 0 ? "The diamond" : toOptionLetter(chosen)} is the best of ${count}`;
  return `Of ${count}, none ${options.some(({ unclear }) => unclear) ? "clearly " : ""}meets every target`;
}

/** Builds what a reader must know before relying on the recommendation. */
function buildConfidenceSection(plan: PlanResult): Section {
  const { text, decisive = [] } = plan.recommendation?.robustness ?? {};
  const items = flattenAndDropFalsy(
    describeUncoveredDisruptions(plan),
    text ?? (plan.assumed && `${DEFAULTS_NOTE} ${toSentence(plan.assumed)}`),
    decisive.map(({ text }) => text),
  );
  return buildShortList(ROBUSTNESS_TITLE, items, FIRST_PAGE_LIST_ROOM);
}

const CHANGES_TITLE = "What would change the decision";
const NO_CHANGE_FOUND = "None of the changes that were tested leads to a different recommendation.";

/** Lists what would change the decision. One change for each input comes before a second one for any. */
function rankChanges(plan: PlanResult): string[] {
  const ranked = new Set(listDecisionChanges(plan).flatMap((_, i) => listDecisionChanges(plan, i + 1)));
  return ranked.size > 0 ? [...ranked] : [NO_CHANGE_FOUND];
}

/** Builds the lists for a plan in which no option meets the requirements, each of at most `room` characters. */
function buildObstacles(plan: PlanResult, room: number): ReportBlock[] {
  const relaxations = describeConstraintRelaxations(plan.obstacle);
  const obstacles = listPlanInfeasibilityReasons(plan).filter(
    (reason) => reason !== plan.obstacle?.searchEnd && !plan.obstacle?.text.includes(reason),
  );
  return [
    ...(relaxations.length > 0
      ? buildShortList(`${CHANGES_TITLE}${relaxations.length > 1 ? " (any one is enough)" : ""}`, relaxations, room)
      : titledSection(CHANGES_TITLE, list(["No single change to the requirements was found to be enough."]))),
    ...buildShortList("Other obstacles", obstacles, room - sumBy(relaxations, ({ length }) => length)),
  ];
}
