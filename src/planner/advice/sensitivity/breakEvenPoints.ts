import type { BreakEvenPoint } from "../../../results/planResultSchema.js";
import type { CandidateAssessment } from "../../judgment/assessCandidate.js";
import type { PlanRequirements } from "../../request/planRequirements.js";
import type { CandidatesWithEvaluator } from "../../search/candidateSet.js";
import { findAvailabilityBreakEvens } from "./availabilityBreakEvens.js";
import { yieldDowntimeCostBreakEvens } from "./downtimeCostBreakEvens.js";
import { findMachinePriceBreakEvens } from "./machinePriceBreakEvens.js";
import { findParameterBreakEvens } from "./parameterBreakEvens.js";
import { findRtoBreakEvens } from "./rtoBreakEvens.js";

/**
 * Yields the input values at which the recommendation changes, and searches for each only when it is asked for. Each is
 * confirmed by choosing again on both sides.
 * @param onProgress called before each kind of search, as these may be slow.
 */
export function* yieldBreakEvenPoints(
  candidateSet: CandidatesWithEvaluator,
  chosen: CandidateAssessment,
  requirements: PlanRequirements,
  onProgress: (done: number, total: number) => void,
): Generator<BreakEvenPoint> {
  const { candidate } = chosen;
  const searches: (() => Iterable<BreakEvenPoint | null>)[] = [
    () => yieldDowntimeCostBreakEvens(candidateSet, candidate, requirements),
    () => findAvailabilityBreakEvens(candidateSet, chosen, requirements),
    () => findMachinePriceBreakEvens(candidateSet, candidate, requirements),
    () => findRtoBreakEvens(candidateSet, candidate, requirements),
    // Each step of this one solves every candidate again.
    () => (candidateSet.isShortlist ? [] : findParameterBreakEvens(candidateSet, chosen, requirements)),
  ];
  for (const [i, search] of searches.entries()) {
    onProgress(i, searches.length);
    for (const point of search()) if (point) yield point;
  }
}
