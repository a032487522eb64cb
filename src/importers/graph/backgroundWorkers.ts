import type { ImportedService } from "../shared/importedService.js";
import { listNeededServices } from "./entryPoints.js";
import {
  hasWorkerName,
  isApplication,
  isWorker,
  listTargets,
  runsContainers,
  type ServiceWithConfigFormat,
} from "./serviceTraits.js";

/** Lists the services that one cannot do its work without, other than its host. */
export const listRequiredServices = ({ dependsOn = [] }: ImportedService): string[] =>
  dependsOn.filter(({ kind, isSoft }) => !kind && !isSoft).flatMap(listTargets);

/** Settles `isBackground`: it is set for the workers that no request needs, such as queue consumers and schedulers. */
export function markBackgroundWorkers(
  services: readonly ServiceWithConfigFormat[],
  entryPoints: readonly string[],
): ServiceWithConfigFormat[] {
  const needed = listNeededServices(services, entryPoints);
  // Unless it uses something, a machine named `worker` may be a node, and a pod without a Service may be anything.
  const hasWork = (service: ServiceWithConfigFormat): boolean =>
    listRequiredServices(service).length > 0 || (runsContainers(service.format) && hasWorkerName(service.name));
  return services.map((service) => ({
    ...service,
    isBackground: !needed.has(service.name) && isApplication(service) && isWorker(service) && hasWork(service),
  }));
}
