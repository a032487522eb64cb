import { formatMoneyAmount } from "../../input/format/numbers.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { formatOperatingPractices } from "../../planner/environment/operatingPractices.js";
import { toSentence } from "../../planner/explanation/sentences.js";
import type { CandidateResult, PlanResult } from "../../results/planResultSchema.js";
import { buildAssumptionList } from "../format/assumptionsAndProvenance.js";
import { code, heading, list, muted, paragraph, type Section, titledSection } from "../format/document.js";
import { buildWarningsSection } from "../format/verdictBlocks.js";
import { appendix, chart, columns, keyFigures, type ReportBlock, type ReportDocument } from "../html/reportDocument.js";
import {
  buildAdviceScopeSection,
  buildShortList,
  createReportTitle,
  DEFAULTS_NOTE,
  describeAdviceLimit,
  FULL_WIDTH_LIST_ROOM,
  getAdviceTone,
} from "../html/sharedReportParts.js";
import { buildPurchaseScheduleSection, buildPurchaseTable } from "./billOfMaterialsText.js";
import {
  describeDecision,
  findRecommendedResult,
  listDecisionChanges,
  listPlanInfeasibilityReasons,
} from "./decision.js";
import { buildDesignDiagram } from "./designDiagram.js";
import { computeFirstYearCost, describeAnnualCost } from "./planCosts.js";
import { buildPlanDetailSections } from "./planDetailsText.js";
import { buildUncoveredRisksSection } from "./planRisks.js";
import { describeConstraintRelaxations, describeSafeguardsAndPractices } from "./safeguardsText.js";
import { listDecidingReasons } from "./strategyReason.js";
import { buildStrategyComparison, selectStrategyRows } from "./strategyTable.js";

type Recommendation = NonNullable<PlanResult["recommendation"]>;

/**
 * Builds the report of `plan` as a decision paper. Its first page is for readers who do not know hasim, so it has no
 * scenario key, flag or candidate id.
 */
export function buildPlanReport(plan: PlanResult): ReportDocument {
  const { recommendation, assessment, currency, assumed, assumptions } = plan;
  const chosen = findRecommendedResult(plan);
  const title = createReportTitle(plan.scenario, "Should we invest in high availability or disaster recovery?");
  const sentences = [
    describeDecision(plan),
    ...explainDecision(plan),
    ...describeAdviceLimit(assessment, "The recommended design"),
  ];
  const rows = selectStrategyRows(plan);
  const room = computeListRoom(rows.length, [title, ...sentences].join(" ").length);
  return {
    kind: "Decision paper",
    title,
    conclusion: { tone: recommendation ? getAdviceTone(assessment) : "fail", sentences },
    firstPage: [
      ...buildStrategyComparison(plan, rows),
      ...(recommendation && chosen
        ? buildRecommendation(plan, recommendation, chosen, room)
        : buildObstacles(plan, FULL_WIDTH_LIST_ROOM)),
      ...(assumed ? [paragraph(muted(`${DEFAULTS_NOTE} ${toSentence(assumed)}`))] : []),
    ],
    appendices: [
      appendix(
        recommendation ? "The recommendation" : "The obstacle",
        flattenAndDropFalsy(plan.obstacle?.text, describeSafeguardsAndPractices(recommendation)).map((text) =>
          paragraph(text),
        ),
        buildPlanScopeSection(plan),
        recommendation ? titledSection("Bill of materials", buildPurchaseTable(recommendation, currency)) : [],
        buildPurchaseScheduleSection(recommendation?.growing ?? null, currency),
        buildWarningsSection(recommendation?.warnings ?? []),
      ),
      appendix("Analysis", ...buildPlanDetailSections(plan), chart("front")),
      appendix(
        "Defaults used",
        paragraph(["To see the source of each default, run the plan with ", code("--json"), "."]),
        buildAssumptionList(assumptions.map((assumption) => ({ ...assumption, source: "" }))),
      ),
    ],
  };
}

export const buildPlanScopeSection = ({ assessment }: PlanResult): Section =>
  buildAdviceScopeSection(assessment, { subject: "Recommended", own: "the design's failures", decides: "the plan" });

/**
 * Returns how many characters each of the two lists at the foot of the first page can hold. The constants are measured
 * on Letter paper, with the widest fallback font.
 */
const computeListRoom = (tableRows: number, openingLength: number): number =>
  Math.max(300, 1400 - 150 * tableRows - 0.75 * openingLength);

export const MAX_REASONS = 2;

/** Returns the main reasons for the decision. */
function explainDecision(plan: PlanResult): string[] {
  const { recommendation, obstacle } = plan;
  if (recommendation) return listDecidingReasons(plan).slice(0, MAX_REASONS);
  // Other obstacles are explained in terms of the scenario's keys, which only the appendix shows.
  return [obstacle?.excludes.length ? obstacle.text : "The constraints rule out every design. The appendix says why."];
}

function buildRecommendation(
  plan: PlanResult,
  recommendation: Recommendation,
  chosen: CandidateResult,
  room: number,
): ReportBlock[] {
  const { copies, practices = [] } = recommendation.candidate;
  const changes = listDecisionChanges(plan);
  // One change for each input comes before a second one for any.
  const ranked = new Set(changes.flatMap((_, i) => listDecisionChanges(plan, i + 1)));
  return [
    columns(
      [
        heading(`Recommended design${copies > 1 ? ` (one of ${copies} copies)` : ""}`),
        buildDesignDiagram(recommendation, plan.services),
      ],
      [
        heading("Cost"),
        ...buildCosts(plan, recommendation, chosen),
        ...(practices.length > 0
          ? [paragraph(`The cost includes staff time for new practices: ${formatOperatingPractices(practices)}.`)]
          : []),
      ],
    ),
    columns(
      buildShortList(CHANGES_TITLE, changes.length > 0 ? [...ranked] : [NO_CHANGE_FOUND], room),
      buildUncoveredRisksSection(plan, room),
    ),
  ];
}

export const CHANGES_TITLE = "What would change the decision";
export const NO_CHANGE_FOUND = "None of the changes that were tested leads to a different recommendation.";

function buildCosts({ currency }: PlanResult, recommendation: Recommendation, chosen: CandidateResult): ReportBlock[] {
  const [first, annual] = [computeFirstYearCost(recommendation), chosen.infrastructure].map((amount) =>
    formatMoneyAmount(amount, currency),
  ) as [string, string];
  const isAmortized = first !== annual;
  const isDowntimePriced = chosen.outageCost || chosen.credits || chosen.dataLossCost;
  return [
    keyFigures([
      { label: "First-year cost", value: first, note: isAmortized ? "purchases and running costs" : undefined },
      { label: "Annual cost", value: annual, note: isAmortized ? "purchases spread over their lifetime" : undefined },
    ]),
    paragraph(
      isDowntimePriced
        ? `Including downtime, the total is ${describeAnnualCost(chosen, currency)}.`
        : "No cost of downtime was given, so these amounts exclude it.",
    ),
  ];
}

/** Builds the lists for a plan in which no option meets the requirements, each of at most `room` characters. */
export function buildObstacles(plan: PlanResult, room: number): ReportBlock[] {
  const relaxations = describeConstraintRelaxations(plan.obstacle);
  const obstacles = listPlanInfeasibilityReasons(plan).filter(
    (reason) => reason !== plan.obstacle?.searchEnd && !plan.obstacle?.text.includes(reason),
  );
  return [
    ...buildShortList("Other obstacles", obstacles, room),
    ...(relaxations.length > 0
      ? buildShortList(`${CHANGES_TITLE}${relaxations.length > 1 ? " (any one is enough)" : ""}`, relaxations, room)
      : titledSection(CHANGES_TITLE, list(["No single change to the requirements was found to be enough."]))),
  ];
}
