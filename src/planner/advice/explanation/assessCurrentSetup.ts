import { joinWithAnd } from "../../../input/format/wordingHelpers.js";
import { unique } from "../../../kernel/collections.js";
import { meanOrUpperBound } from "../../../kernel/statistics/estimateArithmetic.js";
import { RECOVERY_OBJECTIVES } from "../../../objectives/failures/failureRow.js";
import { missesAnyTarget } from "../../../objectives/failures/judgeFailures.js";
import type { CurrentSetup } from "../../../results/currentSetupSchema.js";
import { listSplitBrainRows } from "../../../study/survival/splitBrainRows.js";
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

/** Names the targets that a design misses in a split brain, as `run` finds them. */
function explainSplitBrainMisses(candidate: PlanCandidate, { objectives }: PlanRequirements): string[] {
  const failures = { rows: listSplitBrainRows(candidate, objectives) };
  const missed = RECOVERY_OBJECTIVES.filter((name) => missesAnyTarget(failures, name, objectives));
  return missed.length > 0 ? [`a split brain misses the ${joinWithAnd(missed.map((name) => name.toUpperCase()))}`] : [];
}

/**
 * Checks whether a design is the current setup, with the safeguards that the plan assumes. If the user has stated no repair
 * contract, it may have a slower one than was assumed, since that asks for nothing new.
 */
export function isCurrentDesign(current: CurrentDeployment | null, design: PlanCandidate): boolean {
  const today = current?.candidate;
  if (!today) return false;
  if (design.id === today.id) return true;
  return (
    (current.onOtherContracts ?? []).some(({ id }) => id === design.id) &&
    design.scenario.prices.name === today.scenario.prices.name &&
    findLongestMeanRepair(design) >= findLongestMeanRepair(today)
  );
}

/**
 * Separates what the user has stated about the current setup from what the plan assumes.
 * @param shown the candidate whose figures the plan shows for it.
 */
export function assessCurrentSetup(
  { space: { evaluator }, requirements, chosen }: Search,
  current: CurrentDeployment,
  shown: PlanCandidate,
): CurrentSetup {
  const { asStated, onOtherContracts } = current;
  const assessment = asStated && assessCandidate(evaluator, withOperatingPractices(asStated), requirements);
  const stated = asStated?.safeguards.included.map(({ text }) => text) ?? [];
  const assumedSafeguards = shown.safeguards.included.flatMap(({ text }) => (stated.includes(text) ? [] : text));
  const splits = asStated ? explainSplitBrainMisses(asStated, requirements) : [];
  const verdict = splits.length > 0 ? "missed" : (assessment?.verdict ?? "inconclusive");
  const unconfirmed =
    assessment && verdict !== "met" && assumedSafeguards.length > 0
      ? unique([
          ...(splits.length > 0 ? (["serverFailure"] as const) : []),
          ...listUnmetRecoveries(evaluator, assessment.candidate, requirements),
        ])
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
    verdict,
    why: [...(assessment?.misses.map(({ text, doubt }) => doubt ?? text) ?? []), ...splits],
    assumedSafeguards,
    ...(unconfirmed.length > 0 && { unconfirmed }),
    ...(next && isCurrentDesign(current, next) && { isRecommended: true }),
    isContractAssumed: onOtherContracts !== undefined,
    slowerContract: isSlower ? next.repairContract : null,
    // A contract costs the same with and without the safeguards.
    lowestCost:
      Math.min(...possible.map(({ infrastructure }) => infrastructure)) -
      Math.max(0, shown.infrastructure - (asStated ?? shown).infrastructure),
    lowestCostWithDowntime: requirements.downtimeCost > 0 ? Math.min(...possible.map(priceWithDowntime)) : null,
  };
}
