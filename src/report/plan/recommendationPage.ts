// Page two of the decision paper: the recommended design, what it costs, and what it leaves open.

import { formatNumber, formatRoughMoney } from "../../input/format/numbers.js";
import { flattenAndDropFalsy, formatCountWithNoun } from "../../input/format/wordingHelpers.js";
import { formatInterval } from "../../input/units/duration.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { sumBy } from "../../kernel/collections.js";
import type { BillOfMaterialsItem, CandidateResult, PlanResult } from "../../results/planResultSchema.js";
import { heading, paragraph, type Section, strong, table, titledSection } from "../format/document.js";
import { capitalize } from "../format/labels.js";
import { columns, type ReportBlock } from "../html/reportDocument.js";
import { buildShortList, listWarningSentences } from "../html/sharedReportParts.js";
import { describeOfferedOptions } from "./alternativesText.js";
import { buildDesignDiagram } from "./designDiagram.js";
import { countToBuy, formatPurchaseLabel, formatTotalAnnualCost, isDowntimePriced } from "./planCosts.js";
import { buildUncoveredRisksSection, listTechnicalWarnings } from "./planRisks.js";
import { describePracticesForProduction } from "./practicesText.js";
import { describeAssumedDataSize } from "./recoveryText.js";
import { describeSafeguardsAndPractices } from "./safeguardsText.js";
import { titleTotalCost } from "./strategyTable.js";

type Recommendation = NonNullable<PlanResult["recommendation"]>;

/** How many characters each of the four lists has room for: with the decision map below them, and without. */
const [ROOM_WITH_MAP, ROOM_WITHOUT_MAP] = [480, 900];
/** The risks matter most, so their list has more room. */
const EXTRA_RISK_ROOM = 120;
/** The items that the table of costs names. It sums up the smaller ones. */
const MAX_COST_ROWS = 5;

/** Builds page two, apart from the decision map. Whatever does not fit is in an appendix for engineers. */
export function buildRecommendationPage(
  plan: PlanResult,
  recommendation: Recommendation,
  chosen: CandidateResult,
  changes: { readonly title: string; readonly items: readonly string[] },
): ReportBlock[] {
  const { currency, services, backupProtection } = plan;
  const { copies } = recommendation.candidate;
  const room = plan.map ? ROOM_WITH_MAP : ROOM_WITHOUT_MAP;
  const assumed = [...listWarningSentences(listTechnicalWarnings(plan)), ...listPlanConditions(plan)];
  const others = flattenAndDropFalsy(
    backupProtection?.text,
    describeOfferedOptions(plan, true),
    describePracticesForProduction(plan),
  );
  return [
    columns(
      [
        heading(`Recommended design${copies > 1 ? ` (one of ${copies} copies)` : ""}`),
        buildDesignDiagram(recommendation, services),
        ...describeDesign(recommendation).map((text) => paragraph(text)),
      ],
      buildCostSection(recommendation, chosen, currency),
    ),
    columns(
      [
        ...buildUncoveredRisksSection(plan, room + EXTRA_RISK_ROOM),
        ...buildShortList("The recommendation assumes", assumed, room),
      ],
      [...buildShortList(changes.title, changes.items, room), ...buildShortList("Other options", others, room)],
    ),
  ];
}

/** Lists the conditions on which the recommendation relies, and then those of a second site that it does not include. */
export const listPlanConditions = (plan: PlanResult): string[] =>
  flattenAndDropFalsy(
    describeAssumedDataSize(plan, plan.recommendation?.disasterRecovery?.dataSizeBreakEvens),
    plan.recommendation?.takesForGranted,
    plan.notCovered
      ?.find((gap) => gap.class === "region")
      ?.design?.takesForGranted.map((text) => `Assumed for a second site: ${text}`),
  );

function describeDesign(recommendation: Recommendation): string[] {
  const { steps = [], horizon = 0 } = recommendation.growing ?? {};
  const growth =
    steps[1] && `It grows from ${steps[0]!.nodes} to ${steps.at(-1)!.nodes} nodes within ${formatInterval(horizon)}.`;
  return flattenAndDropFalsy(flattenAndDropFalsy(describeSafeguardsAndPractices(recommendation), growth).join(" "));
}

/** Builds the table of the largest costs: what is paid up front, and the cost per year with that spread out. */
function buildCostSection(recommendation: Recommendation, chosen: CandidateResult, currency: string): Section {
  type Items = readonly BillOfMaterialsItem[];
  const money = (amount: number): string => (amount > 0 ? formatRoughMoney(amount, currency) : "–");
  const sumPerYear = (items: Items): number => sumBy(items, (one) => (one.quantity * one.each * YEAR) / one.every);
  const sumUpFront = (items: Items): number =>
    sumBy(items, (one) => (one.every > YEAR ? one.each * countToBuy(recommendation, one, 0) : 0));
  const all = recommendation.purchases.toSorted((a, b) => sumPerYear([b]) - sumPerYear([a]));
  const named = all.length > MAX_COST_ROWS + 1 ? all.slice(0, MAX_COST_ROWS) : all;
  const rest = all.slice(named.length);
  const toRow = (label: string, items: Items): string[] => [label, money(sumUpFront(items)), money(sumPerYear(items))];
  const nameItem = ({ what, quantity }: BillOfMaterialsItem): string =>
    `${capitalize(formatPurchaseLabel(what))}${quantity > 1 ? ` ×\u00a0${formatNumber(quantity)}` : ""}`;
  const rows = [
    ...named.map((item) => toRow(nameItem(item), [item])),
    ...(rest.length > 0 ? [toRow(formatCountWithNoun(rest.length, "smaller item"), rest)] : []),
    ["Total", money(sumUpFront(all)), money(chosen.infrastructure)].map(strong),
    ...(isDowntimePriced(chosen) ? [[titleTotalCost([chosen]), "", formatTotalAnnualCost(chosen, currency)]] : []),
  ];
  return titledSection("Estimated costs", table(rows, { header: ["Item", "Up front", "Per year"] }));
}
