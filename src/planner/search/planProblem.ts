import type { InvalidInputResult } from "../../input/diagnostics/inputProblem.js";
import type { CurrentDeployment } from "../candidates/currentDeployment.js";
import { addCurrentDeploymentCandidates, resolveCurrentDeployment } from "../candidates/currentDeployment.js";
import type { ExcludedDesign } from "../candidates/generateCandidates.js";
import type { CandidatesWithEvaluator } from "../candidates/recommendationSearch.js";
import {
  chooseExternalOutageSources,
  rejectRtoRpoOnExternalOutages,
} from "../environment/assumedHostingEnvironment.js";
import { createCandidateEvaluator } from "../evaluation/candidateEvaluator.js";
import type { ParsedPlanRequest, PlanRequest } from "../planRequest.js";
import { checkDemandWithinPlanLimits, parsePlanRequest } from "../planRequest.js";
import type { PlanRequirements } from "../planRequirements.js";
import { extractPlanRequirements } from "../planRequirements.js";
import { defaultDowntimeCostToNodePrice } from "../trainingJobDowntimeCost.js";
import { createDesignSpace } from "./choose.js";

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
export function createPlanProblem(request: PlanRequest): PlanProblem | InvalidInputResult {
  const parsed = parsePlanRequest(request);
  if ("problems" in parsed) return parsed;
  const tooLarge = checkDemandWithinPlanLimits(parsed);
  if (tooLarge) return { problems: [parsed.problemAt(tooLarge)] };
  const withPrice = defaultDowntimeCostToNodePrice(parsed);
  if ("problems" in withPrice) return withPrice;
  const context = { ...chooseExternalOutageSources(withPrice), spreadsWide: true };
  const uncoverable = rejectRtoRpoOnExternalOutages(context);
  if (uncoverable) return { problems: [context.problemAt(uncoverable)] };
  const requirements = extractPlanRequirements(context);
  const current = resolveCurrentDeployment(context, requirements);
  if (current && "problem" in current) return { problems: [current.problem] };
  const { unfit, ...space } = createDesignSpace(context, createCandidateEvaluator());
  const candidates = current ? addCurrentDeploymentCandidates(space.candidates, current) : space.candidates;
  return { context, requirements, current, space: { ...space, candidates }, rejected: unfit };
}
