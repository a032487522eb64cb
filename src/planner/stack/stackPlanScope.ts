import { type DowntimeScope, resolveScope } from "../../scenario/environment/scope.js";
import { readBlock, type ScenarioFields, type ServiceFields } from "../../scenario/scenarioFields.js";
import { serviceDefinesCluster } from "../../scenario/stack/stackSpec.js";

const needsPresets = (service: ServiceFields): boolean =>
  service.availability === undefined &&
  ((service.managed ?? service.pool) !== undefined || serviceDefinesCluster(service));

/**
 * Returns the scope of a plan or a purchase for a stack. Unless the request decides it, that is the infrastructure. A
 * service that is described by its availability is complete, so nothing is added to a stack of such services.
 */
export function resolveStackPlanScope(document: ScenarioFields): DowntimeScope {
  const services = Object.values(readBlock(document.stack?.services)).map(readBlock);
  const isComplete = services.length > 0 && !services.some(needsPresets);
  return resolveScope(document, isComplete ? "cluster" : "infrastructure");
}
