import { memoize } from "../../../kernel/memoize.js";
import type { PlanCandidate } from "../../designs/planCandidate.js";
import { assessCandidate, type CandidateAssessment } from "../../judgment/assessCandidate.js";
import { listPracticeVariants } from "../../judgment/practiceVariants.js";
import type { PlanRequirements } from "../../request/planRequirements.js";
import { type CandidatesWithEvaluator, rankByTotalCost } from "../../search/candidateSet.js";

/** The shortlist in order of total cost. Only the clusters that are asked for are evaluated. */
export interface OptionRanking {
  /** Returns the same object for the same candidate. */
  assess(candidate: PlanCandidate): CandidateAssessment;
  /** Assesses the wanted clusters, lowest total cost first. The recommendation leads the feasible ones, as it has won any tie. */
  list(isWanted?: (cluster: PlanCandidate) => boolean): CandidateAssessment[];
}

export function rankOptions(
  candidateSet: CandidatesWithEvaluator,
  requirements: PlanRequirements,
  chosen: CandidateAssessment | null,
): OptionRanking {
  const assess = memoize((candidate: PlanCandidate) =>
    candidate.id === chosen?.candidate.id ? chosen : assessCandidate(candidateSet.evaluator, candidate, requirements),
  );
  return {
    assess,
    list(isWanted) {
      const ranked = [...rankByTotalCost(candidateSet, requirements, isWanted)].map(assess);
      const firstFeasible = ranked.findIndex(({ feasible }) => feasible);
      if (chosen && ranked.includes(chosen))
        ranked.splice(firstFeasible, 0, ...ranked.splice(ranked.indexOf(chosen), 1));
      return ranked;
    },
  };
}

/** Whether a cluster, with some of the practices, is the option with this id. */
export const hasVariant = (cluster: PlanCandidate, id: string | undefined): boolean =>
  listPracticeVariants(cluster).some((variant) => variant.id === id);
