import { formatMoneyAmount } from "../../input/format/numbers.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { sumBy } from "../../kernel/collections.js";
import type { PriceRange } from "../../results/planChoiceSchemas.js";
import type { OptionRecoveries } from "../../results/planRecoverySchemas.js";
import type { CandidateIdentity } from "../../results/planResultSchema.js";
import type { PlanSummary, SummarizedPlan } from "../../results/planSummary.js";
import type { AnswerFigures, AnswerRow, AnswerTarget } from "../../results/shortAnswerSchema.js";
import { cannotAdvance } from "../../study/workload/gpuJob.js";
import { describeContents } from "../answer/planAnswer.js";
import { nameRecommendedDesign } from "../answer/planConclusion.js";
import { selectRows } from "../answer/planTable.js";
import { nameChoiceDesign } from "../plan/choiceRows.js";
import { findRecommendedResult } from "../plan/decision.js";
import { countToBuy, isDowntimePriced } from "../plan/planCosts.js";
import { toPricedLine, totalBill } from "./bill.js";
import { type AnswerParts, selectDowntime, selectVerdict, toCosts, toDowntime, toRecovery } from "./figures.js";
import { listTargets } from "./targets.js";

/** Returns the answer of `plan` for one service. It looks up no more than the screen does. */
export function summarizeClusterPlan({ summary: plan, lookups }: SummarizedPlan): AnswerParts {
  const { recommendation, assessment, comparison, currency } = plan;
  const common = { currency, warnings: [...(recommendation?.warnings ?? []), ...plan.warnings] };
  if (comparison?.dependsOnPrice)
    return { ...common, rows: lookups.findPriceRanges()!.map((range) => toRangeRow(plan, range)) };
  const isJudged = (comparison?.targets.length ?? 0) > 0;
  const rows = selectRows(plan).map(
    ({ name, option }): AnswerRow => ({
      name,
      verdict: isJudged ? option.verdict : null,
      choice: option.choice,
      ...identifyDesign(
        plan,
        comparison!.rows.find(({ id }) => id === option.id),
      ),
      ...toDowntime(option.downtimePerYear.mean),
      ...selectRecoveries(option),
      ...toCosts(option.infrastructure, sumLosses(option)),
    }),
  );
  if (!recommendation) {
    const isOpen = plan.candidates.some(({ verdict }) => verdict === "inconclusive");
    return { ...common, verdict: isOpen ? "inconclusive" : "missed", targets: listObstacles(plan), rows };
  }
  const { candidate, purchases } = recommendation;
  const own = findRecommendedResult(plan)!;
  const row = comparison?.rows.find(({ id }) => id === candidate.id);
  const lines = purchases.map((line) => toPricedLine(line, line.every !== YEAR));
  const growing = lookups.findPurchaseSchedule() ?? null;
  const bought = purchases.filter(({ every }) => every !== YEAR);
  return {
    ...common,
    verdict: cannotAdvance(own.gpuJob) ? "missed" : selectVerdict(assessment!),
    design: nameRecommendedDesign(plan),
    choice: own.gpuJob ? null : recommendation.choice,
    servers: candidate.nodes * candidate.copies,
    ...selectDowntime(assessment!),
    ...(row && selectRecoveries(row)),
    ...toCosts(own.infrastructure, sumLosses(own)),
    ...totalBill(lines, own.infrastructure),
    priceNow: sumBy(bought, (item) => item.unitPrice * countToBuy({ growing }, item, 0)),
    targets: listTargets(assessment!, {
      getFailures: () => plan.failureTable,
      budget: comparison?.budget === undefined ? undefined : { amount: comparison.budget, cost: own.infrastructure },
    }),
    obligations: describeContents(plan),
    rows,
  };
}

/** Lists the targets that keep a plan from recommending anything. Without a design, they have no figures. */
const listObstacles = ({ obstacle }: PlanSummary): AnswerTarget[] =>
  (obstacle?.excludes ?? [])
    .filter(({ candidates, inconclusive }) => candidates + inconclusive > 0)
    .map(({ objective, candidates }) => ({
      name: objective,
      service: null,
      limit: null,
      value: null,
      verdict: candidates > 0 ? "missed" : "inconclusive",
    }));

const identifyDesign = (plan: PlanSummary, design: CandidateIdentity | undefined): AnswerFigures =>
  design ? { design: nameChoiceDesign(plan, design), servers: design.nodes * design.copies } : {};

const selectRecoveries = ({ serverFailure, disasterRecovery }: Partial<OptionRecoveries>): AnswerFigures => ({
  serverFails: toRecovery(serverFailure),
  siteIsLost: toRecovery(disasterRecovery),
});

/** Adds up the losses of an option as `roundCostParts` does, without rounding. Null if none has a price. */
function sumLosses(option: Parameters<typeof isDowntimePriced>[0]): number | null {
  const { outageCost, credits, dataLossCost, siteLossCost } = option;
  const outages = sumBy([outageCost, credits], (cost) => cost?.mean ?? cost?.high ?? 0);
  return isDowntimePriced(option) ? outages + (dataLossCost ?? 0) + (siteLossCost ?? 0) : null;
}

/** Makes the row of the choice that wins from some price of downtime on. The screen has no loss of data for it. */
const toRangeRow = (plan: PlanSummary, range: PriceRange): AnswerRow => ({
  name: `from ${formatMoneyAmount(Number(range.fromCostPerHour.toPrecision(2)), plan.currency)} an hour`,
  choice: range.choice,
  ...identifyDesign(plan, range.design),
  serverFails: { recoverySeconds: range.serverRecoveryTime, dataLossSeconds: null },
  siteIsLost: { recoverySeconds: range.siteRecoveryTime, dataLossSeconds: null },
  costPerYear: range.infrastructure,
});
