import type { ClusterSpec } from "../../cluster/clusterSpec.js";
import { NO_HOSTING_ENVIRONMENT } from "../../scenario/environment/hostingEnvironment.js";
import { coversEnvironment } from "../../scenario/environment/scope.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { withStorageGroupOutages } from "../design/storageGroups.js";
import { applyPlatformFailoverTiming } from "../platform/applyPlatformTiming.js";

/** Replaces a scenario's cluster specification with another as parsed, and applies the platform to it again. */
export const replaceSpecAndReapplyPlatform = (scenario: Scenario, spec: ClusterSpec): Scenario =>
  withStorageGroupOutages(
    applyPlatformFailoverTiming({
      ...scenario,
      spec,
      assumptions: [...scenario.assumptions, ...(scenario.platform?.replacedAssumptions ?? [])],
      platform: scenario.platform && { ...scenario.platform, notes: undefined },
    }),
  );

/**
 * Removes the environment's whole-service outages from a cluster. The sites and partitions that the environment adds
 * remain.
 */
export function removeEnvironmentOutages(spec: ClusterSpec): ClusterSpec {
  const disruptions = spec.disruptions?.filter(({ isOfEnvironment }) => !isOfEnvironment);
  return { ...spec, disruptions: disruptions?.length ? disruptions : undefined };
}

/** Removes everything that `environment:` and `changes:` add to a scenario's model, and its production forecast. */
export function withoutHostingEnvironment(scenario: Scenario): Scenario {
  const { scope, otherSpec } = scenario.environment;
  const bare = scope !== "cluster" && otherSpec ? replaceSpecAndReapplyPlatform(scenario, otherSpec) : scenario;
  return { ...bare, spec: removeEnvironmentOutages(bare.spec), environment: NO_HOSTING_ENVIRONMENT };
}

/**
 * Checks whether the RTO and the RPO are judged on the cluster alone, a different model from the one for availability.
 */
export function rtoAndRpoExcludeEnvironment({ objectives, environment }: Scenario): boolean {
  const addsSomething =
    environment.modeledOutages.length > 0 || (environment.scope !== "cluster" && environment.name !== "none");
  return (
    !coversEnvironment(objectives, environment.scope) &&
    (objectives.rto ?? objectives.rpo) !== undefined &&
    addsSomething
  );
}
