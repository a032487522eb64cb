import type { BreakEvenPoint } from "../../results/plan.js";
import type { CandidateSet } from "../candidates/search.js";
import type { CandidateAssessment, PlanRequirements } from "../evaluation/judge.js";
import { findAvailabilityBreakEvens } from "./availability.js";
import { findDowntimeCostBreakEvens } from "./downtimePrice.js";
import { findMachinePriceBreakEvens } from "./machinePrice.js";
import { findParameterBreakEvens } from "./model.js";
import { findRtoBreakEvens } from "./recoveryTime.js";

/**
 * Finds the input values at which the recommendation changes. Each is found by search and confirmed by choosing again
 * on both sides.
 * @param variesModel whether to vary the model's parameters too; each step of that solves every candidate again.
 * @param onProgress called before each kind of search, as these may be slow.
 */
export function findBreakEvenPoints(
  candidateSet: CandidateSet,
  chosen: CandidateAssessment,
  others: readonly CandidateAssessment[],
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
    () => (variesModel ? findParameterBreakEvens(candidateSet, [chosen, ...others], requirements) : []),
  ];
  return searches
    .flatMap((find, i) => {
      onProgress(i, searches.length);
      return find();
    })
    .filter((point) => point !== null);
}
