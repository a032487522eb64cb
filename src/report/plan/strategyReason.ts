import { formatRoughMoney } from "../../input/format/numbers.js";
import { joinWithAnd } from "../../input/format/wordingHelpers.js";
import type { PlanResult } from "../../results/planResultSchema.js";
import { findCheaperInconclusive } from "./inconclusiveText.js";
import { roundTotalAnnualCost } from "./planCosts.js";

/** Lists the deciding reasons. The first says why not DR alone, or why not HA, unless another reason already does. */
export const listDecidingReasons = (plan: PlanResult): string[] => [
  ...explainStrategyChoice(plan),
  ...(plan.recommendation?.because ?? [])
    // An inconclusive option has a sentence of its own, before the reasons.
    .filter(({ instead }) => instead !== findCheaperInconclusive(plan)?.id)
    .map(({ text }) => text),
];

function explainStrategyChoice({ recommendation, comparison, currency }: PlanResult): string[] {
  if (!recommendation || !comparison) return [];
  const [strategy, name] = recommendation.strategy.startsWith("ha") ? ["dr", "DR alone"] : ["ha", "HA"];
  const own = comparison.rows.find(({ id }) => id === recommendation.candidate.id);
  // HA in two sites is HA too.
  const rivals = comparison.rows.filter((row) => row.strategy.startsWith(strategy!) && row.isBestOfStrategy);
  const rival = rivals.find(({ verdicts }) => !Object.values(verdicts).includes("missed")) ?? rivals[0];
  if (!own || !rival || recommendation.because.some(({ instead }) => instead === rival.id)) return [];
  const missed = comparison.targets
    .filter(({ objective }) => rival.verdicts[objective] === "missed")
    .map(({ label }) => label);
  if (missed.length > 0)
    return [`Why not ${name}? It misses ${missed.length > 1 ? "these targets" : "a target"}: ${joinWithAnd(missed)}.`];
  const extra = rival.total.mean === null ? 0 : roundTotalAnnualCost(rival) - roundTotalAnnualCost(own);
  return extra >= 1 ? [`Why not ${name}? It costs about ${formatRoughMoney(extra, currency)}/year more in total.`] : [];
}
