import type { BackgroundWork } from "../shared/configValueReader.js";
import { type ImportedEntryPoint, listNeededServices } from "./entryPoints.js";
import {
  hasWorkerName,
  isApplication,
  isWorker,
  listTargets,
  runsContainers,
  type ServiceWithConfigFormat,
} from "./serviceTraits.js";

/** Lists the workers that no request needs, such as queue consumers and schedulers. */
export function listBackgroundWorkers(
  services: readonly ServiceWithConfigFormat[],
  entryPoints: readonly ImportedEntryPoint[],
): BackgroundWork[] {
  const needed = listNeededServices(
    services,
    entryPoints.map(({ name }) => name),
  );
  return services
    .filter((service) => !needed.has(service.name) && isApplication(service) && isWorker(service))
    .flatMap(({ name, at, format, dependsOn = [] }) => {
      const uses = dependsOn.filter(({ kind, isSoft }) => !kind && !isSoft).flatMap(listTargets);
      // Unless it uses something, a machine named `worker` may be a node, and a pod without a Service may be anything.
      return uses.length > 0 || (runsContainers(format) && hasWorkerName(name)) ? { name, at, uses } : [];
    });
}
