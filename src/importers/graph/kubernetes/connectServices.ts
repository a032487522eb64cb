import type { KubernetesManifest } from "../../kubernetes/manifests.js";
import type { KubernetesWorkload } from "../../kubernetes/workloads.js";
import type { ImportedService } from "../../shared/importedService.js";
import { classifyAuxiliaryRole } from "../auxiliaryRoles.js";

/** Adds to Kubernetes services what they call, how users reach them, and their auxiliary roles. */
export function connectKubernetesServices(
  services: readonly ImportedService[],
  workloads: readonly KubernetesWorkload[],
  _manifests: readonly KubernetesManifest[],
): ImportedService[] {
  const byName = new Map(workloads.map((workload) => [workload.name, workload]));
  return services.map((service) => {
    const workload = byName.get(service.name);
    if (!workload) return service;
    return {
      ...service,
      auxiliaryRole: classifyAuxiliaryRole({ ...workload.manifest, image: workload.container.get("image").text }),
    };
  });
}
