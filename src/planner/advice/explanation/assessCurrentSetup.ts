import { meanOrUpperBound } from "../../../kernel/statistics/estimateArithmetic.js";
import type { CurrentSetup } from "../../../results/currentSetupSchema.js";
import type { PlanCandidate } from "../../designs/planCandidate.js";
import { assessCandidate, type CandidateAssessment, computeCandidateCost } from "../../judgment/assessCandidate.js";
import { withOperatingPractices } from "../../judgment/practiceVariants.js";
import type { PlanRequirements } from "../../request/planRequirements.js";
import type { CandidatesWithEvaluator } from "../../search/candidateSet.js";
import type { CurrentDeployment } from "../../search/currentDeployment.js";
import { listUnmetRecoveries } from "../recovery/describeRecoveries.js";
import { findLongestMeanRepair } from "./changesFromToday.js";

interface Search {
  readonly space: CandidatesWithEvaluator;
  readonly requirements: PlanRequirements;
  readonly chosen: CandidateAssessment | null;
}

/**
 * Separates what the user has stated about the current setup from what the plan assumes.
 * @param shown the candidate whose figures the plan shows for it.
 */
export function assessCurrentSetup(
  { space: { evaluator }, requirements, chosen }: Search,
  { asStated, onOtherContracts }: CurrentDeployment,
  shown: PlanCandidate,
): CurrentSetup {
  const assessment = asStated && assessCandidate(evaluator, withOperatingPractices(asStated), requirements);
  const stated = asStated?.safeguards.included.map(({ text }) => text) ?? [];
  const assumedSafeguards = shown.safeguards.included.flatMap(({ text }) => (stated.includes(text) ? [] : text));
  const unconfirmed =
    assessment && assessment.verdict !== "met" && assumedSafeguards.length > 0
      ? listUnmetRecoveries(evaluator, assessment.candidate, requirements)
      : [];
  const possible = [shown, ...(onOtherContracts ?? [])].map((candidate) => withOperatingPractices(candidate));
  const priceWithDowntime = (candidate: PlanCandidate): number => {
    const { total, siteLoss } = computeCandidateCost(candidate, evaluator.measure(candidate), requirements);
    return meanOrUpperBound(total) - (siteLoss ?? 0);
  };
  const next = chosen?.candidate;
  const isSlower =
    next && next.repairContract !== shown.repairContract && findLongestMeanRepair(next) > findLongestMeanRepair(shown);
  return {
    verdict: assessment?.verdict ?? "inconclusive",
    why: assessment?.misses.map(({ text, doubt }) => doubt ?? text) ?? [],
    assumedSafeguards,
    ...(unconfirmed.length > 0 && { unconfirmed }),
    isContractAssumed: onOtherContracts !== undefined,
    slowerContract: isSlower ? next.repairContract : null,
    // A contract costs the same with and without the safeguards.
    lowestCost:
      Math.min(...possible.map(({ infrastructure }) => infrastructure)) -
      Math.max(0, shown.infrastructure - (asStated ?? shown).infrastructure),
    lowestCostWithDowntime: requirements.downtimeCost > 0 ? Math.min(...possible.map(priceWithDowntime)) : null,
  };
}
