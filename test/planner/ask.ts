import { formatProblem } from "../../src/input/diagnostics/problem.js";
import { named } from "../../src/planner/explanation/judged.js";
import { chooseAdvice, plan } from "../../src/planner/plan.js";
import type { PlanResult } from "../../src/results/plan.js";
import type { Overrides } from "../../src/scenario/overrides.js";
import { catalogue } from "../scenario/catalogue.js";

const known = new Map<string, PlanResult>();

/** Returns the plan for a valid scenario text, cached by text and overrides. */
export function planOf(text: string, overrides: Overrides = {}): PlanResult {
  const key = JSON.stringify([text, overrides]);
  const found = known.get(key) ?? freshPlanOf(text, overrides);
  known.set(key, found);
  return found;
}

/** Creates a plan for a valid scenario text, without an environment or safeguards unless the overrides specify them. */
export function freshPlanOf(text: string, overrides: Overrides = {}): PlanResult {
  const found = plan({ text, fileName: "x.yaml", catalogue, overrides: { environment: "none", ...overrides } });
  if ("problems" in found) throw new Error(found.problems.map(formatProblem).join("\n"));
  return found;
}

/** The part of a plan that says which candidate is recommended. */
export interface PlanChoice {
  readonly recommendation: Pick<NonNullable<PlanResult["recommendation"]>, "candidate" | "strategy"> | null;
}

/** Makes the same choice as a full plan, without the sensitivity analysis and the search for relaxations, which take most of the time. */
export function chooseCandidate(text: string, overrides: Overrides = {}): PlanChoice {
  const choice = chooseAdvice({
    text,
    fileName: "x.yaml",
    catalogue,
    overrides: { environment: "none", ...overrides },
  });
  if ("problems" in choice) throw new Error(choice.problems.map(formatProblem).join("\n"));
  const candidate = choice.chosen?.candidate;
  return { recommendation: candidate ? { candidate: named(candidate), strategy: candidate.strategy } : null };
}

/** Describes the recommendation as "strategy: architecture of nodes", or "nothing". */
export function advice({ recommendation }: PlanChoice): string {
  if (!recommendation) return "nothing";
  const { architecture, nodes, copies } = recommendation.candidate;
  return `${recommendation.strategy}: ${copies > 1 ? `${copies} x ` : ""}${architecture} of ${nodes}`;
}
