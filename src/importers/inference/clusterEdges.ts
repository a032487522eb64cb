import { listCalledServices, type ServiceWithConfigFormat } from "../catalog/serviceTraits.js";
import { type ImportedDependency, isAssumedEvidence } from "../model/importedService.js";

type Service = ServiceWithConfigFormat;

/** The origin of an edge that was assumed for a cluster's nodes, and that its exposed workloads took over. */
export const ASSUMED_FOR_CLUSTER = "assumed: some workload on the cluster uses it";

/** The origin of an edge from pods that infrastructure code creates to the nodes of their cluster. */
export const RUNS_ON_CLUSTER = "its pods run there";

const MAX_FRONTS = 3;

const isAssumedForCluster = ({ kubernetesNodes }: Service, { origin }: ImportedDependency): boolean =>
  origin === ASSUMED_FOR_CLUSTER || (kubernetesNodes !== undefined && isAssumedEvidence({ origin }));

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
