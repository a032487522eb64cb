import type { HostingEnvironmentName } from "../../../scenario/environment/environmentSchema.js";
import type { ScenarioFields } from "../../../scenario/scenarioFields.js";
import type { ExternalOutageProcess } from "../../../study/environment/externalOutageCosts.js";
import { listSimulatedOutages, PARTITION_CAUSE } from "../../../study/forecast/clusterForecast.js";
import { deriveCandidateScenario, type ParsedPlanRequest } from "../../request/planRequest.js";

/**
 * Estimates the outages that the environment's partitions cause in a design that can have two writers. It uses the short
 * simulation that `run` does. A design with quorum or fencing loses only seconds a year to them, and needs none.
 */
export function estimateSplitBrainOutages(
  context: ParsedPlanRequest,
  changes: ScenarioFields,
  environment: HostingEnvironmentName,
): ExternalOutageProcess[] {
  const scenario = deriveCandidateScenario(context, { ...changes, environment, scope: "cluster" });
  if ("problems" in scenario || !scenario.environment.simulatedCauses.includes(PARTITION_CAUSE)) return [];
  return listSimulatedOutages(scenario).filter(({ cause }) => cause === PARTITION_CAUSE);
}
