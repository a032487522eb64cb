import { YEAR } from "../../input/units/timeConstants.js";
import { meanOrUpperBound } from "../../kernel/statistics/estimateArithmetic.js";
import type { PurchaseSchedule } from "../../results/planResultSchema.js";
import { resizeCandidate } from "../designs/deriveCandidate.js";
import { getCandidateBeforePractices } from "../designs/environment/candidateBeforePractices.js";
import type { PlanCandidate } from "../designs/planCandidate.js";
import { explainOverloadExclusion } from "../designs/safeSizes.js";
import { createCandidateEvaluator } from "../evaluation/candidateEvaluator.js";
import { assessCandidate, computeCandidateCost } from "../judgment/assessCandidate.js";
import { withOperatingPractices } from "../judgment/practiceVariants.js";
import type { ParsedPlanRequest } from "../request/planRequest.js";
import type { PlanRequirements } from "../request/planRequirements.js";
import { listDemandGrowthSteps } from "../sizing/capacity/demandGrowthSteps.js";
import { findMinSpares } from "../sizing/capacity/minSpares.js";

/**
 * Schedules when each node must be bought, if the recommendation is sized for future demand. For each additional
 * serving node it takes the fewest spares that meet the requirements and cost no more in total than one more would.
 * Returns null if the node count does not grow.
 */
export function scheduleNodePurchases(
  context: ParsedPlanRequest,
  recommended: PlanCandidate,
  requirements: PlanRequirements,
): PurchaseSchedule | null {
  const { base, demand } = context;
  const { load } = base.spec;
  const demandSteps = demand && load && base.spec.need === undefined ? listDemandGrowthSteps(demand, base.spec) : [];
  if (demandSteps.length < 2) return null;
  const first = demandSteps[0]!.need;
  const last = demandSteps.at(-1)!.need;
  const { strategy } = (recommended.untuned ?? recommended).local ?? recommended;
  const sites = !recommended.isSpread && strategy === "ha+dr" && recommended.nodes >= 2 * last ? 2 : 1;
  const max = recommended.nodes - sites * last;
  /** A design may need one node more than those that serve, such as a standby. */
  const sizedFor = (need: number, spares: number): PlanCandidate | null => {
    const nodes = sites * need + spares;
    if (need === last && spares === max) return recommended;
    const cluster = getCandidateBeforePractices(recommended);
    const smaller =
      resizeCandidate(context, cluster, need, nodes) ?? resizeCandidate(context, cluster, need, nodes + 1);
    return smaller && withOperatingPractices(smaller, recommended.practices);
  };
  const evaluator = createCandidateEvaluator();
  const total = (candidate: PlanCandidate | null) =>
    candidate
      ? meanOrUpperBound(computeCandidateCost(candidate, evaluator.measure(candidate), requirements).total)
      : Number.POSITIVE_INFINITY;
  const isEnough = (need: number, spares: number): boolean => {
    if (spares === max) return true;
    const candidate = sizedFor(need, spares);
    if (!candidate || explainOverloadExclusion(context, candidate)) return false;
    if (!assessCandidate(evaluator, candidate, requirements).feasible) return false;
    return requirements.downtimeCost === 0 || total(candidate) <= total(sizedFor(need, spares + 1));
  };
  const spares = findMinSpares(first, last, max, isEnough);
  const sizes = demandSteps.map(({ need }, i) => spares && sizedFor(need, spares[i]!));
  if (!sizes.every((size) => size !== null)) return null;
  const { horizon } = base;
  const costs = sizes.map(({ infrastructure }, i) => {
    const until = demandSteps[i + 1]?.after ?? horizon;
    return (infrastructure * (until - demandSteps[i]!.after)) / YEAR;
  });
  const steps = sizes.map(({ nodes }, i) => ({ after: demandSteps[i]!.after, nodes: recommended.copies * nodes }));
  return {
    steps: steps.filter(({ nodes }, i) => nodes !== steps[i - 1]?.nodes),
    horizon,
    asNeeded: costs.reduce((sum, cost) => sum + cost, 0),
    atOnce: (recommended.infrastructure * horizon) / YEAR,
  };
}
