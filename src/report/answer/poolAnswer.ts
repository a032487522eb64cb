import { formatInteger, formatRoughMoney } from "../../input/format/numbers.js";
import type { PoolCapacityResult } from "../../results/poolCapacityResultSchema.js";
import { concludePools, getRecommendedSize } from "../capacity/poolCapacityConclusion.js";
import { buildPoolSizesTable } from "../capacity/poolCapacityText.js";
import { buildTable } from "../capacity/purchaseText.js";
import { getScenarioTitle } from "../charts/scenarioTitle.js";
import type { Section } from "../format/document.js";
import { verdictMark } from "../format/document.js";
import { type Answer, createAnswerFormatter, essential, optional } from "./answer.js";
import { describeWiderScope } from "./downtimeByScope.js";
import { buildBudgetTable, describeLaterOrders } from "./purchaseParts.js";
import { TYPICAL_VALUES } from "./runAnswer.js";
import { listWarningCaveats } from "./warningCaveats.js";

/** Builds the answer of `capacity` for a stack with pools. */
export function buildPoolAnswer(result: PoolCapacityResult): Answer {
  const { pools, assessment } = result;
  const only = pools.length === 1 ? pools[0] : undefined;
  return {
    title: getScenarioTitle(result.scenario),
    conclusion: concludePools(result),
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

const buildPoolsTable = ({ pools, currency, targets }: PoolCapacityResult): Section => [
  buildTable(pools, [
    ["Pool", ({ name }) => name],
    ["Hosts", ({ recommendation }) => formatInteger(recommendation.hosts)],
    ["Cost/yr", (pool) => formatRoughMoney(getRecommendedSize(pool).cost.hosts, currency)],
    targets > 0 && ["Targets", (pool) => verdictMark(getRecommendedSize(pool).missed.length === 0)],
  ]),
];
