import { formatAchievableAvailability } from "../../../objectives/formatShareResult.js";
import type { BreakEvenPoint } from "../../../results/planResultSchema.js";
import { assessCandidate, type CandidateAssessment } from "../../judgment/assessCandidate.js";
import type { PlanRequirements } from "../../request/planRequirements.js";
import { withObjective } from "../../request/planRequirements.js";
import {
  type CandidatesWithEvaluator,
  estimateTotalAnnualCost,
  expandPracticeVariants,
  formatNewRecommendation,
} from "../../search/candidateSet.js";
import { replan } from "./replan.js";

/** The relative offset in unavailability at which the near side of a break-even point is checked. */
const NEAR_SIDE_OFFSET = 1e-6;
/** A change of recommendation must hold 1% beyond the break-even point; smaller differences do not matter. */
const CONFIRMATION_FACTOR = 1.01;

/**
 * Finds the availability targets at which the recommendation changes: where a cheaper candidate is enough, and where
 * the chosen one no longer is.
 */
export function findAvailabilityBreakEvens(
  candidateSet: CandidatesWithEvaluator,
  chosen: CandidateAssessment,
  requirements: PlanRequirements,
): (BreakEvenPoint | null)[] {
  const { availability } = requirements.objectives;
  if (availability === undefined) return [];
  const own = estimateTotalAnnualCost(candidateSet, chosen.candidate, requirements);
  const relaxed = withObjective(requirements, "availability", 0);
  const cheaper = expandPracticeVariants(candidateSet).candidates.filter(
    (candidate) =>
      candidate.infrastructure < own && estimateTotalAnnualCost(candidateSet, candidate, requirements) < own,
  );
  const attainable = cheaper
    .filter((candidate) => assessCandidate(candidateSet.evaluator, candidate, relaxed).feasible)
    .map((candidate) => candidateSet.evaluator.measure(candidate).unavailability.high);
  return [
    attainable.length === 0
      ? null
      : confirmBreakEven(candidateSet, chosen, requirements, Math.min(...attainable), "below"),
    confirmBreakEven(candidateSet, chosen, requirements, chosen.metrics.unavailability.high, "above"),
  ];
}

/**
 * Returns the break-even point at an unavailability, if the recommendation holds on the near side and changes on the
 * far side. For a stricter target, the far side lies beyond the chosen candidate's whole confidence interval.
 */
function confirmBreakEven(
  candidateSet: CandidatesWithEvaluator,
  { candidate, metrics }: CandidateAssessment,
  requirements: PlanRequirements,
  unavailability: number,
  direction: BreakEvenPoint["direction"],
): BreakEvenPoint | null {
  const recommendAt = (down: number) => replan(candidateSet, withObjective(requirements, "availability", 1 - down));
  const [near, far] =
    direction === "below"
      ? [unavailability * (1 - NEAR_SIDE_OFFSET), unavailability * CONFIRMATION_FACTOR]
      : [
          unavailability * (1 + NEAR_SIDE_OFFSET),
          Math.min(unavailability, metrics.unavailability.low) / CONFIRMATION_FACTOR,
        ];
  const next = recommendAt(far);
  if (next?.id === candidate.id || recommendAt(near)?.id !== candidate.id) return null;
  const value = 1 - unavailability;
  const replacement = formatNewRecommendation(candidateSet, next, candidate);
  const target = formatAchievableAvailability(value, {
    // The downtime that an environment causes is only a rough forecast.
    digits: candidate.outageProfile ? 1 : 2,
    min: direction === "above" ? requirements.objectives.availability! : 0,
  });
  const text =
    direction === "below"
      ? `If ${target} availability is enough, ${replacement}.`
      : `If you need more than ${target} availability, ${replacement}.`;
  return { input: "availability", direction, value, surelyAt: 1 - far, to: next?.id ?? null, text };
}
