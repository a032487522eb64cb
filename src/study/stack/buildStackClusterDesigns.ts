import type { DesignValidationError } from "../../architectures/architecture.js";
import type { LostPlace } from "../../cluster/siteRecovery/recoveryStrategy.js";
import type { Scenario, ServiceStackSpec } from "../../scenario/resolvedScenarioTypes.js";
import { addEnvironmentOutagesToStack } from "../forecast/stackForecast.js";
import { getServiceDesign, type ServiceStackWithDesigns } from "./clusterDesignsAndDomains.js";
import { addStackStandbys } from "./stackStandbys.js";

/** Resolves the designs of a stack's clusters, or returns the validation errors, each with its service. */
export function buildStackClusterDesigns(
  local: Scenario,
  given: ServiceStackSpec,
  survived?: LostPlace,
): ServiceStackWithDesigns | { validationErrors: DesignValidationError[] } {
  const resolved = given.members.map(({ own }) => (own?.kind === "cluster" ? getServiceDesign(own.scenario) : null));
  const validationErrors = resolved.flatMap((entry, member) => {
    if (!entry || !("validationErrors" in entry)) return [];
    const { name } = given.members[member]!;
    return entry.validationErrors.map((error) => ({ ...error, service: name }));
  });
  if (validationErrors.length > 0) return { validationErrors };
  const clusters = resolved.map((entry) => (entry && "design" in entry ? entry : null));
  const scenario = addStackStandbys({ scenario: local, stack: given, clusters }, survived);
  const stack = addEnvironmentOutagesToStack(scenario, given);
  return { scenario, stack, clusters: stack.members.map((_, member) => clusters[member] ?? null) };
}
