import { formatRoughMoney } from "../../input/format/numbers.js";
import { joinWithAnd } from "../../input/format/wordingHelpers.js";
import { roundEstimatedCost } from "../../planner/advice/explanation/roundedTotals.js";
import type { HaDrChoice } from "../../results/planChoiceSchemas.js";
import type { ComparedOption, PlanResult } from "../../results/planResultSchema.js";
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

const includesHa = (choice: HaDrChoice): boolean => choice === "ha" || choice === "both";

function explainStrategyChoice({ recommendation, comparison, currency }: PlanResult): string[] {
  if (!recommendation || !comparison) return [];
  const hasHa = includesHa(recommendation.choice);
  const name = hasHa ? "DR alone" : "HA";
  const own = comparison.rows.find(({ id }) => id === recommendation.candidate.id);
  const rivals = comparison.rows.filter(
    ({ choice, isBestOfStrategy }) => isBestOfStrategy && (hasHa ? choice === "dr" : includesHa(choice)),
  );
  const rival = rivals.find(({ verdicts }) => !Object.values(verdicts).includes("missed")) ?? rivals[0];
  if (!own || !rival || recommendation.because.some(({ instead }) => instead === rival.id)) return [];
  const missed = comparison.targets.filter(({ objective }) => rival.verdicts[objective] === "missed");
  if (missed.length > 0) {
    const isRecovery = missed.every(({ objective }) => objective === "rto" || objective === "rpo");
    const labels = joinWithAnd(missed.map(({ label }) => label));
    const when = isRecovery && recommendation.disasterRecovery?.isRequired ? describeMissedHalf(rival) : "";
    return [`Why not ${name}? It misses ${missed.length > 1 ? "these targets" : "a target"}${when}: ${labels}.`];
  }
  const extra = rival.total.mean === null ? 0 : roundCost(rival) - roundCost(own);
  return extra >= 1 ? [`Why not ${name}? It costs about ${formatRoughMoney(extra, currency)}/year more in total.`] : [];
}

/** A reader will subtract the costs in the table, which are rounded even if downtime has no price. */
const roundCost = (option: ComparedOption): number => roundEstimatedCost(roundTotalAnnualCost(option));

/** Says when an option misses its targets, if that is only on a failed server or only on a lost site. */
function describeMissedHalf({ serverFailure, disasterRecovery }: ComparedOption): string {
  const [missesServer, missesSite] = [serverFailure, disasterRecovery].map((half) => half?.verdict === "missed");
  if (missesServer === missesSite) return "";
  return missesServer ? " when a server fails" : ` when the ${disasterRecovery!.lostPlace} is lost`;
}
