import { formatOnceIn } from "../../../input/format/frequency.js";
import { YEAR } from "../../../input/units/timeConstants.js";
import type { RecommendedRecovery } from "../../../results/planRecoverySchemas.js";
import { describeAlternative } from "../../designs/candidateNames.js";
import type { PlanCandidate } from "../../designs/planCandidate.js";
import { estimateSiteLossCost, findPricedLoss } from "../../judgment/siteLossJudgment.js";
import { estimateTotalAnnualCost } from "../../search/candidateSet.js";
import { findCheapestFeasible } from "../../search/choose.js";
import type { SizedPlan } from "./dataSizeBreakEvens.js";

/**
 * Finds whether the assumed rate at which sites are lost decides the plan: the option that wins if that loss costs nothing,
 * and how rare the loss must be for it to cost less than the recommendation.
 */
export function findChoiceIfLossIsRarer({ space, requirements, chosen }: SizedPlan): RecommendedRecovery["ifRarer"] {
  const own = estimateSiteLossCost(chosen, requirements);
  if (own === null) return undefined;
  const ordinary = { ...requirements, siteLossFactor: 0 };
  const other = findCheapestFeasible(space, ordinary)?.candidate;
  if (!other) return undefined;
  const total = (one: PlanCandidate): number => estimateTotalAnnualCost(space, one, ordinary);
  const saving = total(chosen) - total(other);
  const risk = (estimateSiteLossCost(other, requirements) ?? 0) - own;
  if (!(saving >= 1 && risk > saving)) return undefined;
  const assumed = chosen.scenario.siteLoss.mtbf / YEAR;
  const yearsBetweenLosses = (assumed * risk) / saving;
  const place = findPricedLoss(chosen, requirements);
  return {
    id: other.id,
    yearsBetweenLosses,
    text: `If the ${place} is lost less often than ${formatOnceIn(yearsBetweenLosses)} (assumed: ${formatOnceIn(assumed)}), it costs less to use ${describeAlternative(other, chosen)}.`,
  };
}
