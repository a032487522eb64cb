import { unwrapOrThrowInputError } from "../../input/diagnostics/inputError.js";
import { BoundedCache, getOrCompute } from "../../kernel/memoize.js";
import { isCurrentDesign } from "../../planner/advice/explanation/assessCurrentSetup.js";
import { toWinningDesign } from "../../planner/advice/map/decisionMap.js";
import { formatCandidate } from "../../planner/designs/candidateNames.js";
import type { CandidateEvaluator } from "../../planner/evaluation/candidateEvaluator.js";
import { annualDowntime, createCandidateEvaluator } from "../../planner/evaluation/candidateEvaluator.js";
import { conservativeTotalCost } from "../../planner/judgment/assessCandidate.js";
import type { PlanRequest } from "../../planner/request/planRequest.js";
import { buildPlanProblem, resolvePlanRequest } from "../../planner/search/planProblem.js";
import { describeCandidateInputs, recommendRetargeted } from "../../planner/search/retarget.js";
import type { SearchOutcome } from "../../planner/summarizePlan.js";
import type { WinningDesign } from "../../results/planResultSchema.js";
import type { ScenarioOverrides } from "../../scenario/commandLineOverrides.js";
import { type ApplicationCache, createApplicationCache } from "./applicationPlan.js";

/** The design that a plan recommends, with its main figures and without its reasons. */
export interface JudgedDesign extends WinningDesign {
  /** For display: "2-node active-passive, in 2 racks, 4-hour hardware support". */
  readonly name: string;
  readonly currency: string;
  /** The expected cost per year: infrastructure, plus downtime, SLA credits and lost data where they are priced. */
  readonly totalCost: number;
  /** The expected seconds of downtime per year of one service. */
  readonly downtimePerYear: number;
  /** True if no design is sure to meet the targets, and this one lies at a target and probably meets it. */
  readonly isCloseCall: boolean;
  /** True if it is the design in `needs.today`, with the safeguards that the plan assumes. */
  readonly isToday: boolean;
}

/** The figures of designs. The plans and judges that share one solve no model twice. */
export interface DesignCache extends CandidateEvaluator {
  readonly applications: ApplicationCache;
}

export const createDesignCache = (): DesignCache => ({
  ...createCandidateEvaluator(),
  applications: createApplicationCache(),
});

/**
 * Returns the design that `planJob` would recommend for a cluster; null if none meets the requirements.
 * @param changes may set only targets and prices.
 * @throws InputError
 */
export type PlanJudge = (changes: ScenarioOverrides) => JudgedDesign | null;

/** Each price list has its own candidates, and a caller may try any number of them. */
const MAX_KEPT_PROBLEMS = 16;

/**
 * Creates a function that searches one request again under other targets and prices, as `planJob` would. It builds each
 * candidate once, and solves each model when an outcome first depends on it.
 */
export function createPlanSearch(
  request: PlanRequest,
  cache: DesignCache,
): (changes: ScenarioOverrides) => SearchOutcome {
  const problems = new BoundedCache<ReturnType<typeof buildPlanProblem>>(MAX_KEPT_PROBLEMS);
  return (changes) => {
    const context = unwrapOrThrowInputError(
      resolvePlanRequest({ ...request, overrides: { ...request.overrides, ...changes } }),
    );
    const problem = unwrapOrThrowInputError(
      getOrCompute(problems, describeCandidateInputs(context), () => buildPlanProblem(context, cache)),
    );
    return { ...problem, context, ...recommendRetargeted(problem, context) };
  };
}

/** Creates a judge that solves each model once, when an answer first depends on it. */
export function createPlanJudge(request: PlanRequest, cache: DesignCache): PlanJudge {
  const search = createPlanSearch(request, cache);
  return (changes) => {
    const { context, chosen, current, requirements } = search(changes);
    if (!chosen) return null;
    return {
      ...toWinningDesign(chosen.candidate, requirements),
      name: formatCandidate(chosen.candidate),
      currency: context.base.prices.currency,
      totalCost: conservativeTotalCost(chosen, requirements),
      downtimePerYear: annualDowntime(chosen.metrics),
      isCloseCall: requirements.acceptsCloseCall === true,
      isToday: isCurrentDesign(current, chosen.candidate),
    };
  };
}
