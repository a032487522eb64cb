import type { PlanCandidate } from "../../designs/generateCandidates.js";
import type { PlanRequirements } from "../../request/planRequirements.js";
import type { CandidatesWithEvaluator } from "../../search/candidateSet.js";
import { findCheapestFeasible, recommend } from "../../search/choose.js";
/**
 * Returns what a plan would recommend under other requirements. Returns undefined if nothing on the shortlist meets them,
 * since it would take every design to show that no other does.
 */
export function replan(
  candidateSet: CandidatesWithEvaluator,
  requirements: PlanRequirements,
): PlanCandidate | undefined {
  const { chosen, requirements: met } = recommend(candidateSet, requirements);
  return ((chosen && candidateSet.whole && findCheapestFeasible(candidateSet.whole, met)) ?? chosen)?.candidate;
}
