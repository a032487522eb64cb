import { resolveServiceHours } from "../../../objectives/availability.js";
import { listSurvivalRows } from "../../../objectives/siteLoss/judgeSiteLoss.js";
import type { Assessment } from "../../../results/assessmentSchema.js";
import type { Scenario } from "../../../scenario/resolvedScenarioTypes.js";
import { assessSystem } from "../../../study/assessment/assessSystem.js";
import { listSimulatedOutages, PARTITION_CAUSE } from "../../../study/forecast/clusterForecast.js";
import { moveInLongOutages } from "../../../study/siteLoss/addStandby.js";
import { assessSiteLoss } from "../../../study/siteLoss/assessSiteLoss.js";
import { findStandby } from "../../../study/siteLoss/standby.js";
import type { CandidateEvaluator } from "../../evaluation/candidateEvaluator.js";
import type { CandidateAssessment } from "../../judgment/assessCandidate.js";
import { assessEachObjective, computeCandidateCost } from "../../judgment/assessCandidate.js";
import type { PlanRequirements } from "../../request/planRequirements.js";

/**
 * Assesses the recommendation of a plan from the figures that it was chosen by.
 * @param exported the scenario that `--out` writes, as parsed. Its environment is the one that `run` then uses.
 */
export function assessRecommendation(
  evaluator: CandidateEvaluator,
  { candidate, metrics }: CandidateAssessment,
  requirements: PlanRequirements,
  exported: Scenario,
): Assessment {
  const { objectives } = exported;
  const standby = findStandby(candidate);
  const { environment } = standby ? moveInLongOutages(exported, [standby]) : exported;

  return assessSystem({
    environment,
    whole: {
      objectives,
      rows: [
        ...assessEachObjective(evaluator, candidate, requirements).flatMap((result) => result.rows()),
        ...listSurvivalRows(requirements.objectives, (place) => assessSiteLoss(candidate, place)),
      ],
      unavailability: metrics.unavailability,
      unavailabilityInHours: resolveServiceHours(objectives) && metrics.modelMetrics.perService.unavailability,
      ownUnavailability: metrics.cluster?.unavailability,
      simulatedCauses: [
        ...(exported.environment.scope === "cluster" ? listSimulatedOutages(exported) : []),
        ...(candidate.outageProfile?.adopted.outages.filter(({ cause }) => cause === PARTITION_CAUSE) ?? []),
      ],
      inputs: candidate.scenario.spec,
      cluster: candidate,
    },
    cost: { ...computeCandidateCost(candidate, metrics, requirements), currency: exported.prices.currency },
  });
}
