import type { YamlConfigNode } from "../../../../input/configFiles/yamlConfigTree.js";
import { memoize } from "../../../../kernel/memoize.js";
import type { ImportedService } from "../../../model/importedService.js";
import { narrowSharedEdges } from "../../shared/narrowSharedEdges.js";
import { type KubernetesManifest, matchesLabelSelector } from "../manifests.js";
import type { KubernetesWorkload } from "../workloads.js";

/** Whether an entry of `from` may cover a caller's pods. Addresses and most labels of namespaces are not known. */
function mayCover(peer: YamlConfigNode, { labels, manifest }: KubernetesWorkload): boolean {
  const namespace = peer.get("namespaceSelector", "matchLabels", "kubernetes.io/metadata.name").text;
  const pods = peer.get("podSelector");
  return (
    (!namespace || namespace === (manifest.namespace ?? namespace)) &&
    (!pods.exists || matchesLabelSelector(pods, labels))
  );
}

/**
 * Drops the edges from shared ConfigMaps to a workload whose NetworkPolicies admit another of its callers, but not this one.
 * @param workloads by the names of their services.
 */
export function applyNetworkPolicies(
  services: ImportedService[],
  workloads: ReadonlyMap<string, KubernetesWorkload>,
  manifests: readonly KubernetesManifest[],
): ImportedService[] {
  const policies = manifests.filter(({ kind }) => kind === "NetworkPolicy");
  const listRules = memoize(({ manifest, labels }: KubernetesWorkload) =>
    policies
      .filter(
        ({ namespace = manifest.namespace, spec }) =>
          namespace === (manifest.namespace ?? namespace) &&
          (!spec.get("podSelector").exists || matchesLabelSelector(spec.get("podSelector"), labels)),
      )
      .flatMap(({ spec }) => spec.get("ingress").items.map((rule) => rule.get("from").items)),
  );
  if (policies.length === 0) return services;
  return narrowSharedEdges(
    services.map((service) => ({ ...service, format: "Kubernetes" })),
    (from, to) => {
      const [caller, target] = [workloads.get(from.name), workloads.get(to.name)];
      return (
        caller && target && listRules(target).some((peers) => !peers[0] || peers.some((peer) => mayCover(peer, caller)))
      );
    },
  );
}
