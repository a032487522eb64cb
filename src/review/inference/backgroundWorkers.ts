import {
  getManagedName,
  getStoreKind,
  hasWorkerName,
  isApplication,
  isWorker,
  listCalledServices,
  listTargets,
  runsContainers,
  type ServiceWithConfigFormat,
} from "../catalog/serviceTraits.js";
import type { BackgroundWork } from "../model/configValueReader.js";
import { type ImportedEntryPoint, listNeededServices } from "./entryPoints.js";

/** Lists the workers that no request needs, such as queue consumers and schedulers. */
export function listBackgroundWorkers(
  services: readonly ServiceWithConfigFormat[],
  entryPoints: readonly ImportedEntryPoint[],
): BackgroundWork[] {
  const needed = listNeededServices(
    services,
    entryPoints.map(({ name }) => name),
  );
  const stores = new Set(services.filter(getStoreKind).map(({ name }) => name));
  const isBroker = (service: ServiceWithConfigFormat): boolean =>
    getStoreKind(service)?.family === "message broker" ||
    /sqs|kinesis|pubsub|service-bus/.test(getManagedName(service));
  const brokers = new Set(services.filter(isBroker).map(({ name }) => name));
  // A consumer may have a Service for its health checks or its administration.
  const isConsumer = (service: ServiceWithConfigFormat): boolean =>
    !service.exposedBy && listCalledServices(service).some((name) => brokers.has(name));
  return services
    .filter(
      (service) => !needed.has(service.name) && isApplication(service) && (isWorker(service) || isConsumer(service)),
    )
    .flatMap(({ name, at, format, isBackground, dependsOn = [] }) => {
      const uses = dependsOn.filter(({ kind, isSoft }) => !kind && !isSoft).flatMap(listTargets);
      // A machine named `worker` may be a node, and a pod without a Service may be a tunnel or a controller.
      const hasWork = hasWorkerName(name)
        ? uses.length > 0 || runsContainers(format)
        : uses.some((used) => stores.has(used)) || (isBackground && !runsContainers(format));
      return hasWork ? { name, at, uses } : [];
    });
}
