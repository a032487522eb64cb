import { getStoreKind, isInfrastructure } from "../catalog/serviceTraits.js";
import {
  listNeededUnmodeledServices,
  listServicesThatUsersNeed,
  type ServiceGraph,
} from "../inference/modeledSystem.js";
import type { ImportedService } from "../model/importedService.js";

export const isStore = (service: ImportedService): boolean =>
  getStoreKind({ format: "Terraform", ...service }) !== undefined;
export const isCarrier = (service: ImportedService): boolean => isInfrastructure({ format: "Terraform", ...service });

/**
 * Lists the applications that users reach but that the files only refer to, if no modeled application serves users.
 * The stores and load balancers around them then say little about the downtime that users see.
 */
export function listUnknownApplications(graph: ServiceGraph): ImportedService[] {
  const needed = listServicesThatUsersNeed(graph);
  const modeled = graph.services.filter(({ name }) => needed.has(name));
  if (!modeled.every((service) => isStore(service) || isCarrier(service))) return [];
  const reached = new Set([
    ...graph.entryPoints.map(({ name }) => name),
    ...modeled.flatMap(({ dependsOn = [] }) => dependsOn.map(({ name }) => name)),
  ]);
  return listNeededUnmodeledServices(graph).filter((service) => reached.has(service.name) && !isStore(service));
}
