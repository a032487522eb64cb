import { catchInputProblems } from "../../src/input/diagnostics/inputError.js";
import { formatInputError } from "../../src/input/diagnostics/inputProblem.js";
import { planJob } from "../../src/jobs/plan.js";
import { extractCandidateIdentity } from "../../src/planner/advice/explanation/candidateResult.js";
import { chooseRecommendation } from "../../src/planner/clusterPlan.js";
import { findDeliveredChoice } from "../../src/planner/designs/haDrChoice.js";
import type { PlanRequest } from "../../src/planner/request/planRequest.js";
import type { PlanResult } from "../../src/results/planResultSchema.js";
import type { ScenarioOverrides } from "../../src/scenario/commandLineOverrides.js";
import { shippedCatalog } from "../scenario/fixtures.js";

/** Plans a cluster. Returns the plan, or the problems of the request. */
export const createPlan = (scenario: PlanRequest) =>
  catchInputProblems(() => planJob({ kind: "plan", scenario }).result);

const cache = new Map<string, PlanResult>();

/** Returns the plan for a valid scenario text, cached by text and overrides. */
export function cachedPlan(text: string, overrides: ScenarioOverrides = {}): PlanResult {
  const key = JSON.stringify([text, overrides]);
  const result = cache.get(key) ?? freshPlan(text, overrides);
  cache.set(key, result);
  return result;
}

/** Creates a plan for a valid scenario text, without an environment or safeguards unless the overrides specify them. */
export function freshPlan(text: string, overrides: ScenarioOverrides = {}): PlanResult {
  const result = createPlan({
    text,
    fileName: "x.yaml",
    catalog: shippedCatalog,
    overrides: { environment: "none", ...overrides },
  });
  if ("problems" in result) throw new Error(result.problems.map(formatInputError).join("\n"));
  return result;
}

/** The part of a plan that says which candidate is recommended. */
export interface PlanChoice {
  readonly recommendation: Pick<NonNullable<PlanResult["recommendation"]>, "candidate" | "choice"> | null;
}

/** Makes the same choice as a full plan, without the sensitivity analysis and the search for relaxations, which take most of the time. */
export function chooseCandidate(text: string, overrides: ScenarioOverrides = {}): PlanChoice {
  const choice = chooseRecommendation({
    text,
    fileName: "x.yaml",
    catalog: shippedCatalog,
    overrides: { environment: "none", ...overrides },
  });
  if ("problems" in choice) throw new Error(choice.problems.map(formatInputError).join("\n"));
  const candidate = choice.chosen?.candidate;
  return {
    recommendation: candidate
      ? { candidate: extractCandidateIdentity(candidate), choice: findDeliveredChoice(candidate) }
      : null,
  };
}

/** Describes the recommendation as "choice: architecture of nodes", or "nothing". */
export function describeRecommendation({ recommendation }: PlanChoice): string {
  if (!recommendation) return "nothing";
  const { architecture, nodes, copies } = recommendation.candidate;
  return `${recommendation.choice}: ${copies > 1 ? `${copies} x ` : ""}${architecture} of ${nodes}`;
}
