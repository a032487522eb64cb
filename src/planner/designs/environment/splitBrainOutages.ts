import { YEAR } from "../../../input/units/timeConstants.js";
import { exponential } from "../../../kernel/distributions/exponential.js";
import { immediate } from "../../../kernel/distributions/immediate.js";
import type { HostingEnvironmentName } from "../../../scenario/environment/environmentSchema.js";
import type { ScenarioFields } from "../../../scenario/scenarioFields.js";
import { simulateAddedCauses } from "../../../study/forecast/clusterForecast.js";
import type { ExternalOutageProcess } from "../../request/environment/externalOutageCosts.js";
import { deriveCandidateScenario, type ParsedPlanRequest } from "../../request/planRequest.js";

export const PARTITION_CAUSE = "partition";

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
  const { life: every } = scenario.environment.otherSpec!.network!.partitions![0]!;
  return simulateAddedCauses(scenario)
    .filter(({ cause }) => cause === PARTITION_CAUSE)
    .map(({ cause, unavailability }) => ({
      cause,
      perYear: YEAR / every.mean,
      unavailability,
      disruption: {
        origin: cause,
        disruption: "node",
        every,
        found: immediate(),
        mended: exponential({ mean: unavailability * every.mean }),
        mending: "storage",
        losesData: false,
        isOfEnvironment: true,
      },
    }));
}
