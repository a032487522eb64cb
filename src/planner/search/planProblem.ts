import type { InvalidInputResult } from "../../input/diagnostics/inputProblem.js";
import type { ExcludedDesign } from "../designs/generateCandidates.js";
import { defaultDowntimeCostToNodePrice } from "../designs/trainingJobDowntimeCost.js";
import { type CandidateEvaluator, createCandidateEvaluator } from "../evaluation/candidateEvaluator.js";
import {
  chooseExternalOutageSources,
  rejectRtoRpoOnExternalOutages,
} from "../request/environment/assumedHostingEnvironment.js";
import type { ParsedPlanRequest, PlanRequest } from "../request/planRequest.js";
import { checkDemandWithinPlanLimits, parsePlanRequest } from "../request/planRequest.js";
import type { PlanRequirements } from "../request/planRequirements.js";
import { extractPlanRequirements } from "../request/planRequirements.js";
import { withCountedSiteLoss, withImpliedSurvival } from "../request/survivedPlace.js";
import type { CandidatesWithEvaluator } from "./candidateSet.js";
import { createDesignSpace } from "./choose.js";
import type { CurrentDeployment } from "./currentDeployment.js";
import { addCurrentDeploymentCandidates, resolveCurrentDeployment } from "./currentDeployment.js";

/** A request with the designs to choose from. Searching them again under other requirements reuses their figures. */
export interface PlanProblem {
  readonly context: ParsedPlanRequest;
  readonly requirements: PlanRequirements;
  readonly current: CurrentDeployment | null;
  readonly space: CandidatesWithEvaluator;
  /** The designs that are not considered. */
  readonly rejected: readonly ExcludedDesign[];
}

/** Parses a request and generates its candidates, without evaluating any. Returns all problems of an invalid input instead. */
export function createPlanProblem(
  request: PlanRequest,
  evaluator = createCandidateEvaluator(),
): PlanProblem | InvalidInputResult {
  const context = resolvePlanRequest(request);
  return "problems" in context ? context : buildPlanProblem(context, evaluator);
}

/** Parses a request, checks that it can be planned, and adds what a plan assumes: a loss to survive or to count, an environment, a job's downtime cost. */
export function resolvePlanRequest(request: PlanRequest): ParsedPlanRequest | InvalidInputResult {
  const parsed = parsePlanRequest(request);
  if ("problems" in parsed) return parsed;
  const tooLarge = checkDemandWithinPlanLimits(parsed);
  if (tooLarge) return { problems: [parsed.problemAt(tooLarge)] };
  const withPrice = defaultDowntimeCostToNodePrice(parsed);
  if ("problems" in withPrice) return withPrice;
  const placed = { ...chooseExternalOutageSources(withImpliedSurvival(withPrice)), spreadsWide: true };
  const context = withCountedSiteLoss(placed);
  const uncoverable = rejectRtoRpoOnExternalOutages(context);
  return uncoverable ? { problems: [context.problemAt(uncoverable)] } : context;
}

/** Generates the candidates of a resolved request. Problems that share an evaluator solve no model twice. */
export function buildPlanProblem(
  context: ParsedPlanRequest,
  evaluator: CandidateEvaluator,
): PlanProblem | InvalidInputResult {
  const requirements = extractPlanRequirements(context);
  const current = resolveCurrentDeployment(context, requirements);
  if (current && "problem" in current) return { problems: [current.problem] };
  const { unfit, ...space } = createDesignSpace(context, evaluator);
  const candidates = current ? addCurrentDeploymentCandidates(space.candidates, current) : space.candidates;
  return { context, requirements, current, space: { ...space, candidates }, rejected: unfit };
}
