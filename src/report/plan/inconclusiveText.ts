import { joinMessages } from "../../input/format/messages/combineMessages.js";
import { advice, flag, type Message, say, toTypedText } from "../../input/format/messages/message.js";
import { formatRoughMoney } from "../../input/format/numbers.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { usesSimulation } from "../../metrics/solverMetricsResult.js";
import { describeAlternative, describeCandidate } from "../../planner/designs/candidateNames.js";
import { toSentence } from "../../planner/judgment/sentences.js";
import type { CandidateSummary, PlanSummary } from "../../results/planSummary.js";
import { findRecommendedResult, isRuledOut } from "./decision.js";
import { roundTotalAnnualCost } from "./planCosts.js";

/** Finds the option that would be recommended if it were known to meet the targets. */
export function findCheaperInconclusive(plan: PlanSummary): CandidateSummary | undefined {
  const own = findRecommendedResult(plan);
  const cost = ({ total }: CandidateSummary): number => total.mean ?? total.high;
  // An option that buys as much is cheaper only if its downtime costs less beyond sampling error.
  const isCheaper = (a: CandidateSummary, b: CandidateSummary): boolean =>
    cost(a) < cost(b) && (a.infrastructure < b.infrastructure || a.total.high < b.total.low);
  // Beside a close call, a cheaper option that is not a tie is further from the targets than the recommendation.
  const { ties = [], closeCall } = plan.recommendation ?? {};
  const isLessSure = (one: CandidateSummary): boolean => (closeCall ? !ties.includes(one.id) : isRuledOut(one, plan));
  return plan.candidates
    .filter((one) => one.verdict === "inconclusive" && isLessSure(one) && (!own || isCheaper(one, own)))
    .sort((a, b) => cost(a) - cost(b))[0];
}

/**
 * Says whether a cheaper option may be enough and why, and then how closely the recommendation meets its targets.
 * @param measure how to settle a near miss.
 * @param further sentences on how to settle the cheaper option.
 */
export function describeInconclusive(
  plan: PlanSummary,
  measure: Message | undefined,
  further: readonly Message[] = [],
): Message[] {
  const { closeCall, crossCheck } = plan.recommendation ?? {};
  const cheaper = describeCheaperOption(plan, measure);
  return flattenAndDropFalsy(
    cheaper && joinMessages([cheaper, ...further]),
    closeCall?.text,
    crossCheck?.agrees === false && toTypedText(crossCheck),
  );
}

function describeCheaperOption(plan: PlanSummary, measure: Message | undefined): Message | undefined {
  const nearMiss = plan.recommendation?.nearMiss;
  if (nearMiss) return say`${nearMiss.text} ${measure!}`;
  const open = findCheaperInconclusive(plan);
  const own = findRecommendedResult(plan);
  if (!open) return undefined;
  const why = toSentence(open.fewObservations ?? open.why[0] ?? "the result is inconclusive");
  if (!own) return `The cheapest that may meet them is ${describeCandidate(open)}. ${why}`;
  const less = roundTotalAnnualCost(own) - roundTotalAnnualCost(open);
  const amount = less >= 1 ? ` (${formatRoughMoney(less, plan.currency)}/year less)` : "";
  return `A cheaper option${amount} may be enough: ${describeAlternative(open, own)}. ${why}`;
}

/**
 * Advises `--thorough` if it can settle that option. It simulates for longer, which does not narrow a solved
 * availability and cannot make up for missing measurements.
 */
export function adviseThorough(plan: PlanSummary): Message[] {
  const open = findCheaperInconclusive(plan);
  const isThorough = (plan.asked.needs as { thorough?: boolean } | undefined)?.thorough;
  const isSampled =
    open &&
    !open.fewObservations &&
    (open.rto === "inconclusive" ? open.kept?.mean != null : usesSimulation(open.solver));
  return flattenAndDropFalsy(isSampled && !isThorough && advice`Use ${flag("--thorough")} to simulate it at length.`);
}
