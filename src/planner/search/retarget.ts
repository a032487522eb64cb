import type { Objectives } from "../../objectives/objectivesSchema.js";
import { listRtoRpoTargets } from "../../objectives/rtoRpoTargets.js";
import { findFirstNonzeroCostRate } from "../../scenario/prices/escalatingDowntimeCost.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { generateCandidates } from "../designs/generateCandidates.js";
import type { ParsedPlanRequest } from "../request/planRequest.js";
import { extractPlanRequirements } from "../request/planRequirements.js";
import { recommend } from "./choose.js";
import { addCurrentDeploymentCandidates } from "./currentDeployment.js";
import type { PlanProblem } from "./planProblem.js";

/**
 * Chooses what a plan recommends for a problem under other targets and another cost of downtime or lost data. These
 * select the cluster sizes anew; candidates that the problem has already built keep their figures.
 * @param changed must have the problem's `describeCandidateInputs`, except that all downtime rates may be scaled alike.
 */
export function recommendRetargeted(
  { context, current, space }: PlanProblem,
  changed: Pick<ParsedPlanRequest, "base" | "needs">,
): ReturnType<typeof recommend> & Pick<PlanProblem, "space"> {
  const retargeted = { ...context, base: changed.base, needs: changed.needs };
  const sized = generateCandidates(context, retargeted).candidates;
  const candidates = current ? addCurrentDeploymentCandidates(sized, current) : sized;
  const resized = { ...space, candidates };
  return { ...recommend(resized, extractPlanRequirements(retargeted)), space: resized };
}

/**
 * Returns a key for the parts of a request's targets and prices that are built into its candidates: the failure classes
 * that place the nodes, the RPO that sets a job's checkpoints, a downtime cost that weighs outages, the value of the
 * data, and the price list.
 */
export function describeCandidateInputs({ base, document, needs }: ParsedPlanRequest): string {
  const {
    objectives: { rto, rpo, lostPlaces },
    downtimeCost: cost,
    spec,
  } = base;
  return JSON.stringify([
    [rto, rpo].map((objective) => listRtoRpoTargets(objective).flatMap(({ of }) => of ?? [])),
    lostPlaces,
    needs.countSiteLoss,
    spec.checkpoints && rpo,
    (cost?.later ?? cost?.profile) && cost,
    base.dataValue,
    document.prices,
    base.prices,
  ]);
}

/** Returns a request with other targets, and another cost of downtime per second. */
export function withTargetsAndCost(
  context: ParsedPlanRequest,
  targets: Pick<Objectives, "rto" | "rpo">,
  perSecond: number,
): ParsedPlanRequest {
  const { base, needs } = context;
  const downtimeCost = scaleDowntimeCost(base, perSecond);
  return {
    ...context,
    base: { ...base, objectives: { ...base.objectives, ...targets }, downtimeCost },
    needs: { ...needs, objectives: { ...needs.objectives, ...targets }, downtimeCost },
  };
}

/** Scales all rates of a scenario's downtime cost so that the first nonzero one is `perSecond`. Without one, it is flat. */
function scaleDowntimeCost({ downtimeCost: cost, prices }: Scenario, perSecond: number): Scenario["downtimeCost"] {
  const rate = cost ? findFirstNonzeroCostRate(cost) : 0;
  if (perSecond === rate) return cost;
  if (!cost || rate === 0) return { perSecond, currency: prices.currency };
  const scale = <Rate extends { readonly perSecond: number }>(one: Rate): Rate => ({
    ...one,
    perSecond: (one.perSecond / rate) * perSecond,
  });
  return { ...scale(cost), later: cost.later?.map(scale) };
}
