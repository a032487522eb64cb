import type { ClusterSpec } from "../../cluster/spec.js";
import { NO_ENVIRONMENT } from "../../scenario/environment/environment.js";
import type { Scenario } from "../../scenario/scenario.js";
import { onPlatform } from "../onPlatform.js";

/** The same scenario with another specification as it was read, to which its platform is applied again. */
export const replaceSpec = (scenario: Scenario, spec: ClusterSpec): Scenario =>
  onPlatform({ ...scenario, spec, platform: scenario.platform && { ...scenario.platform, notes: undefined } });

/** A cluster without the environment's outages of the whole service. The sites and partitions that the environment adds remain. */
export function removeOutages(spec: ClusterSpec): ClusterSpec {
  const disruptions = spec.disruptions?.filter(({ isOfEnvironment }) => !isOfEnvironment);
  return { ...spec, disruptions: disruptions?.length ? disruptions : undefined };
}

/** A scenario without anything that `environment:` and `changes:` add to its model, and without a production forecast. */
export function removeEnvironment(scenario: Scenario): Scenario {
  const { isModeled, otherSpec } = scenario.environment;
  const bare = isModeled && otherSpec ? replaceSpec(scenario, otherSpec) : scenario;
  return { ...bare, spec: removeOutages(bare.spec), environment: NO_ENVIRONMENT };
}

/** Are the RTO and the RPO to be judged on another model than the availability, that of the cluster alone? */
export function judgesClusterAlone({ objectives, environment }: Scenario): boolean {
  const addsSomething = environment.modeledOutages.length > 0 || (environment.isModeled && environment.name !== "none");
  return objectives.covers === "cluster" && (objectives.rto ?? objectives.rpo) !== undefined && addsSomething;
}
