import type { DesignValidationError } from "../../architectures/architecture.js";
import { buildClusterDesign, findArchitecture } from "../../architectures/registry.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { applyPlatformFailoverTiming } from "../platform/applyPlatformTiming.js";
import { addStandby } from "../siteLoss/addStandby.js";
import { dropReplacedStrategy } from "../siteLoss/replacedStrategy.js";
import { applyOwnPartitionBehavior } from "./partitionClients.js";
import type { ScenarioWithDesign } from "./scenarioWithDesign.js";
import { withStorageGroupOutages } from "./storageGroups.js";

/**
 * Builds the design that a scenario names and applies its platform's distributions to the scenario. Returns validation
 * errors if the scenario does not fit the design.
 * @throws RangeError if the architecture is not in the registry.
 */
export function buildDesignFromScenario(
  given: Scenario,
): ScenarioWithDesign | { validationErrors: DesignValidationError[] } {
  const architecture = findArchitecture(given.architecture);
  if (!architecture) throw new RangeError(`unknown architecture "${given.architecture}"`);
  const validationErrors = architecture.complaints(given.spec);
  if (validationErrors.length > 0) return { validationErrors };
  const scenario = withStorageGroupOutages(applyOwnPartitionBehavior(applyPlatformFailoverTiming(given)));
  return addStandby(dropReplacedStrategy({ scenario, design: buildClusterDesign(architecture.name, scenario.spec) }));
}
