import type { InvalidInputResult } from "../input/diagnostics/inputProblem.js";
import type { PlanResult } from "../results/planResultSchema.js";
import type { SummarizedPlan } from "../results/planSummary.js";
import type { ProgressCallback } from "../study/method/solverRunOptions.js";
import { createPlanLookups, detailPlan } from "./detailPlan.js";
import type { CandidateEvaluator } from "./evaluation/candidateEvaluator.js";
import type { PlanRequest } from "./request/planRequest.js";
import { recommend } from "./search/choose.js";
import { createPlanProblem } from "./search/planProblem.js";
import { type SearchOutcome, summarizePlan } from "./summarizePlan.js";

/**
 * Chooses what to buy for a scenario's `needs:`: the candidate with the lowest total cost (infrastructure, plus downtime
 * and data loss where they are priced) that meets every objective and the budget. Returns all problems instead if the
 * input is invalid.
 * @param progress receives the number of candidates assessed so far.
 * @param evaluator may have the figures of earlier plans.
 */
export function chooseRecommendation(
  request: PlanRequest,
  progress?: ProgressCallback,
  evaluator?: CandidateEvaluator,
): SearchOutcome | InvalidInputResult {
  const problem = createPlanProblem(request, evaluator);
  return "problems" in problem ? problem : { ...problem, ...recommend(problem.space, problem.requirements, progress) };
}

/**
 * Builds the plan from the outcome of its search: why the choice won, why the others lost, and what would change it. If
 * nothing is feasible, it names the obstacle and the requirements to relax.
 */
export const explainPlan = (outcome: SearchOutcome, progress: ProgressCallback = () => {}): PlanResult =>
  detailPlan(summarizePlan(outcome), progress);

/** Explains only as much as the default screen is sure to show, and leaves the rest to lookups. */
export function explainPlanBriefly(outcome: SearchOutcome, progress: ProgressCallback = () => {}): SummarizedPlan {
  const basis = summarizePlan(outcome);
  return { summary: basis.summary, lookups: createPlanLookups(basis, progress) };
}
