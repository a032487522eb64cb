import type { InfeasibilityReport } from "../../../results/planResultSchema.js";
import { requiresDataSafeguard } from "../../../scenario/prices/dataSafeguardsSchema.js";
import { describeCandidate } from "../../designs/candidateNames.js";
import type { ExcludedDesign } from "../../designs/generateCandidates.js";
import { findRequiredDataSafeguards } from "../../designs/safeguards/requiredSafeguards.js";
import type { CandidateEvaluator } from "../../evaluation/candidateEvaluator.js";
import type { ParsedPlanRequest } from "../../request/planRequest.js";
import type { PlanRequirements } from "../../request/planRequirements.js";
import { createDesignSpace, findCheapestFeasible } from "../../search/choose.js";

/**
 * Finds the design that would meet the requirements if fencing were waived. It searches only if a constraint rules out
 * a witness or a design, because a waiver is bad advice for an objective that is merely tight.
 */
export function findUnfencedAlternative(
  context: ParsedPlanRequest,
  evaluator: CandidateEvaluator,
  unfit: readonly ExcludedDesign[],
  requirements: PlanRequirements,
): Pick<InfeasibilityReport, "waiver"> {
  const required = findRequiredDataSafeguards(context);
  const isConstrained = context.needs.sites?.third === false || unfit.some(({ kind }) => kind === "splitBrain");
  if (!requiresDataSafeguard(required, "fencing") || !isConstrained) return {};
  const safeguards = { ...required, waive: [...(required?.waive ?? []), "fencing" as const] };
  const waived = { ...context, needs: { ...context.needs, safeguards } };
  const best = findCheapestFeasible(createDesignSpace(waived, evaluator), requirements)?.candidate;
  if (!best) return {};
  const text = `Waive fencing, and choose ${describeCandidate(best)}. A network partition can then cause split brain.`;
  return { waiver: { safeguard: "fencing", to: best.id, text } };
}
