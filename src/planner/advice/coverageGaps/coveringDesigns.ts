import type { LostPlace } from "../../../cluster/siteRecovery/recoveryStrategy.js";
import { MINUTE } from "../../../input/units/timeConstants.js";
import { getPlainTarget, withRtoRpoTarget } from "../../../objectives/rtoRpoTargets.js";
import type { PlanCandidate } from "../../designs/planCandidate.js";
import type { CandidateEvaluator } from "../../evaluation/candidateEvaluator.js";
import type { CandidateAssessment } from "../../judgment/assessCandidate.js";
import type { ParsedPlanRequest } from "../../request/planRequest.js";
import { type PlanRequirements, withObjective, withoutObjective } from "../../request/planRequirements.js";
import { withSurvivedPlace } from "../../request/survivedPlace.js";
import { createDesignSpace, findCheapestFeasible } from "../../search/choose.js";

/** A plan's request and its recommendation. */
export interface RecommendedPlan {
  readonly context: ParsedPlanRequest;
  readonly requirements: PlanRequirements;
  readonly evaluator: CandidateEvaluator;
  readonly chosen: PlanCandidate;
}

/** A design that also covers the loss of a place. */
export interface CoveringDesign {
  readonly found: CandidateAssessment;
  /** The plan's requirements with that loss. */
  readonly requirements: PlanRequirements;
  /** The longer RTO that it needs, in seconds, if no design meets the one that was asked for. */
  readonly relaxedRto?: number | undefined;
}

/** The recovery times that are offered in place of one that no design meets, in minutes. */
const ROUND_RTO_MINUTES = [1, 2, 3, 4, 5, 10, 15, 30, 60, 120, 240, 480, 1440];

/**
 * Finds what a plan would recommend if it also had to survive the loss of a place, whatever the budget. Returns null if
 * nothing would, even with a longer RTO.
 */
export function findCoveringDesign(plan: RecommendedPlan, place: LostPlace): CoveringDesign | null {
  const context = withSurvivedPlace(plan.context, place);
  const space = createDesignSpace(context, plan.evaluator);
  const { rto } = plan.requirements.objectives;
  const { lostPlaces } = context.base.objectives;
  const requirements = { ...plan.requirements, objectives: { ...plan.requirements.objectives, lostPlaces } };
  const asked = withoutObjective(requirements, "budget");
  const longer = ROUND_RTO_MINUTES.map((minutes) => minutes * MINUTE).filter(
    (seconds) => seconds > (getPlainTarget(rto) ?? seconds),
  );
  for (const relaxedRto of [undefined, ...longer]) {
    const relaxed =
      relaxedRto === undefined ? asked : withObjective(asked, "rto", withRtoRpoTarget(rto, { seconds: relaxedRto }));
    const found = findCheapestFeasible(space, relaxed);
    if (found) return { found, requirements, relaxedRto };
  }
  return null;
}
