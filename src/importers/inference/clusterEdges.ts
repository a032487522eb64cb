import { listCalledServices, type ServiceWithConfigFormat } from "../catalog/serviceTraits.js";
import type { ImportedDependency } from "../model/importedService.js";

type Service = ServiceWithConfigFormat;

const MAX_FRONTS = 3;

const isAssumedForCluster = ({ kubernetesNodes }: Service, { basis }: ImportedDependency): boolean =>
  basis.kind === "assumed" && (basis.heuristic === "cluster-access" || kubernetesNodes !== undefined);

/** Infers edges without those that were assumed for a cluster, and then restores them where no other edge was found. */
export function inferBeforeClusterEdges(
  services: readonly Service[],
  infer: (services: readonly Service[]) => Service[],
): Service[] {
  const assumed = new Map(
    services.map((service) => [service.name, service.dependsOn?.filter((edge) => isAssumedForCluster(service, edge))]),
  );
  const inferred = infer(
    services.map((service) => ({
      ...service,
      dependsOn: service.dependsOn?.filter((edge) => !isAssumedForCluster(service, edge)),
    })),
  );
  const called = new Set(inferred.filter(({ auxiliaryRole }) => !auxiliaryRole).flatMap(listCalledServices));
  const names = new Set(inferred.map(({ name }) => name));
  const fronts = inferred.filter(
    ({ format, exposedBy, auxiliaryRole }) => format === "Kubernetes" && exposedBy && !auxiliaryRole,
  );
  // On a cluster with many applications, most of them do not use a given store.
  if (fronts.length > MAX_FRONTS) return inferred;
  return inferred.map((service) => {
    const edges = assumed.get(service.name)?.filter(({ name }) => names.has(name) && !called.has(name)) ?? [];
    return edges.length > 0 ? { ...service, dependsOn: [...(service.dependsOn ?? []), ...edges] } : service;
  });
}
