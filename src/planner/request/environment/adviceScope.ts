import type { DowntimeScope } from "../../../scenario/environment/scope.js";
import { resolveScope } from "../../../scenario/environment/scope.js";
import type { ScenarioFields } from "../../../scenario/scenarioFields.js";
import { readBlock, type ServiceFields } from "../../../scenario/scenarioFields.js";
import { serviceDefinesCluster } from "../../../scenario/stack/stackSpec.js";
import { flattenToValuesByPath } from "../flattenToValuesByPath.js";

/** Matches the path of a failure rate. Heartbeats and health checks have an `every` too, but under `detection`. */
const FAILURE_RATE =
  /^(stack\.((services|pools)\..+\.)?)?(node|nodeClasses|sites|network|storage|commonCause|disruptions|corruption)\b(?!.*\.(detection|heartbeat)\b).*\.(mtbf|every)\b/;

/** Whether a request specifies any failure rate, or describes every service of a stack by its availability. */
function hasOwnFailureData(document: ScenarioFields): boolean {
  const services = Object.values(readBlock(document.stack?.services)).map(readBlock);
  const needsPresets = (service: ServiceFields): boolean =>
    service.availability === undefined &&
    ((service.managed ?? service.pool) !== undefined || serviceDefinesCluster(service));
  if (services.length > 0 && !services.some(needsPresets)) return true;
  return [...flattenToValuesByPath(document).keys()].some((path) => FAILURE_RATE.test(path));
}

/**
 * Returns the scope in which `plan` and `capacity` advise. Unless the request decides it, that is the infrastructure.
 * Failure data that the user gives are taken as complete, so nothing is added to them.
 */
export const resolveAdviceScope = (document: ScenarioFields): DowntimeScope =>
  resolveScope(document, hasOwnFailureData(document) ? "cluster" : "infrastructure");
