import type { Architecture, DesignValidationError } from "../../architectures/architecture.js";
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
  const validationErrors = validateDesign(given);
  return validationErrors.length > 0 ? { validationErrors } : buildValidatedDesign(given);
}

/**
 * Lists how a scenario does not fit the design that it names. It builds nothing, and samples no platform.
 * @throws RangeError if the architecture is not in the registry.
 */
export function validateDesign({ architecture, spec }: Scenario): DesignValidationError[] {
  return getArchitecture(architecture).complaints(spec);
}

/** Builds the design of a scenario in which `validateDesign` has found no error. */
export function buildValidatedDesign(given: Scenario): ScenarioWithDesign {
  const architecture = getArchitecture(given.architecture);
  const scenario = withStorageGroupOutages(applyOwnPartitionBehavior(applyPlatformFailoverTiming(given)));
  return addStandby(dropReplacedStrategy({ scenario, design: buildClusterDesign(architecture.name, scenario.spec) }));
}

function getArchitecture(name: string): Architecture {
  const architecture = findArchitecture(name);
  if (!architecture) throw new RangeError(`unknown architecture "${name}"`);
  return architecture;
}
