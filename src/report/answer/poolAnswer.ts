import { formatInteger, formatRoughMoney } from "../../input/format/numbers.js";
import { flattenAndDropFalsy, formatCountWithNoun } from "../../input/format/wordingHelpers.js";
import type { PoolCapacityResult, PoolSize, PoolSizing } from "../../results/poolCapacityResultSchema.js";
import type { Section } from "../format/document.js";
import { verdictMark } from "../format/document.js";
import { buildPoolSizesTable, explainPoolSize, hasOwnPurchase } from "../plan/poolCapacityText.js";
import { buildTable, formatPurchaseHeadline } from "../plan/purchaseText.js";
import { formatSpares } from "../stack/poolsTable.js";
import { type Answer, createAnswerFormatter, essential, optional, selectTitle } from "./answer.js";
import { describeWiderScope } from "./downtimeByScope.js";
import { buildBudgetTable, describeLaterOrders, describeUnmetBudget } from "./purchaseParts.js";
import { TYPICAL_VALUES } from "./runAnswer.js";
import { listWarningCaveats } from "./warningCaveats.js";

/** Builds the answer of `capacity` for a stack with pools. */
function buildPoolAnswer(result: PoolCapacityResult): Answer {
  const { pools, assessment } = result;
  const only = pools.length === 1 ? pools[0] : undefined;
  return {
    title: selectTitle(result.scenario),
    conclusion: pools
      .flatMap((pool) =>
        flattenAndDropFalsy(
          `Pool ${pool.name} needs ${formatCountWithNoun(pool.recommendation.hosts, "host")} (${formatSpares(pool.recommendation.spares)})${describeChange(pool)}.`,
          (only || getRecommendedSize(pool).missed.length > 0) && explainPoolSize(result, pool).join(" "),
          pool.purchase && hasOwnPurchase(pool) && `${formatPurchaseHeadline(pool.purchase)}.`,
        ),
      )
      .concat(describeUnmetBudget(result.budget) ?? []),
    tables: [only ? [buildPoolSizesTable(result, only)] : buildPoolsTable(result), buildBudgetTable(assessment)],
    caveats: [
      ...essential(only?.purchase && describeLaterOrders(only.purchase)),
      ...describeWiderScope(assessment).filter(({ isEssential }) => isEssential),
      ...listWarningCaveats(result.warnings, true),
      ...optional(only && "Times are the downtime per year of a service, with its dependencies.", TYPICAL_VALUES),
    ],
  };
}

export const formatPoolAnswer = createAnswerFormatter(buildPoolAnswer);

const getRecommendedSize = ({ sizes, recommendation }: PoolSizing): PoolSize =>
  sizes.find(({ hosts }) => hosts === recommendation.hosts)!;

function describeChange({ recommendation, currentHosts }: PoolSizing): string {
  const change = recommendation.hosts - (currentHosts ?? recommendation.hosts);
  return change === 0 ? "" : `, ${Math.abs(change)} ${change > 0 ? "more" : "fewer"} than now`;
}

const buildPoolsTable = ({ pools, currency, targets }: PoolCapacityResult): Section => [
  buildTable(pools, [
    ["Pool", ({ name }) => name],
    ["Hosts", ({ recommendation }) => formatInteger(recommendation.hosts)],
    ["Cost/yr", (pool) => formatRoughMoney(getRecommendedSize(pool).cost.hosts, currency)],
    targets > 0 && ["Targets", (pool) => verdictMark(getRecommendedSize(pool).missed.length === 0)],
  ]),
];
