import type { BreakEvenPoint } from "../../../results/planResultSchema.js";
import type { CandidateAssessment } from "../../judgment/assessCandidate.js";
import type { PlanRequirements } from "../../request/planRequirements.js";
import type { CandidatesWithEvaluator } from "../../search/candidateSet.js";
import { findAvailabilityBreakEvens } from "./availabilityBreakEvens.js";
import { findDowntimeCostBreakEvens } from "./downtimeCostBreakEvens.js";
import { findMachinePriceBreakEvens } from "./machinePriceBreakEvens.js";
import { findParameterBreakEvens } from "./parameterBreakEvens.js";
import { findRtoBreakEvens } from "./rtoBreakEvens.js";

/**
 * Finds the input values at which the recommendation changes. Each is found by search and confirmed by choosing again
 * on both sides.
 * @param variesModel whether to vary the model's parameters too; each step of that solves every candidate again.
 * @param onProgress called before each kind of search, as these may be slow.
 */
export function findBreakEvenPoints(
  candidateSet: CandidatesWithEvaluator,
  chosen: CandidateAssessment,

  requirements: PlanRequirements,
  variesModel: boolean,
  onProgress: (done: number, total: number) => void = () => {},
): BreakEvenPoint[] {
  const { candidate } = chosen;
  const searches = [
    () => findDowntimeCostBreakEvens(candidateSet, candidate, requirements),
    () => findAvailabilityBreakEvens(candidateSet, chosen, requirements),
    () => findMachinePriceBreakEvens(candidateSet, candidate, requirements),
    () => findRtoBreakEvens(candidateSet, candidate, requirements),
    () => (variesModel ? findParameterBreakEvens(candidateSet, chosen, requirements) : []),
  ];
  return searches
    .flatMap((find, i) => {
      onProgress(i, searches.length);
      return find();
    })
    .filter((point) => point !== null);
}
