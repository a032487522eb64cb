import { type KubernetesManifest, listSameNamespaceManifests } from "../../kubernetes/manifests.js";
import type { KubernetesWorkload } from "../../kubernetes/workloads.js";
import type { ImportedDependency } from "../../shared/importedService.js";

/** Unlike other provisioners, the NFS Ganesha provisioner serves the volumes that it creates from its own pod. */
export const isFileServer = ({ container }: KubernetesWorkload): boolean =>
  /nfs-(?:server-)?provisioner/.test(container.get("image").text ?? "");

/** Lists an edge to each file server whose volumes a workload mounts: from claim to StorageClass to provisioner. */
export function listFileServerEdges(
  { manifest, pod }: KubernetesWorkload,
  servers: readonly (KubernetesWorkload & { readonly name: string })[],
  manifests: readonly KubernetesManifest[],
): ImportedDependency[] {
  const find = (kind: string, name: string | undefined) =>
    listSameNamespaceManifests(manifest, manifests, kind).find((other) => other.name === name);
  return servers.flatMap(({ name, container }) =>
    pod.get("volumes").items.flatMap((volume) => {
      const { text, at } = volume.get("persistentVolumeClaim", "claimName");
      const className = find("PersistentVolumeClaim", text)?.spec.get("storageClassName").text;
      const provisioner = find("StorageClass", className)?.tree.get("provisioner").text;
      const isServed = container.get("args").items.some((arg) => arg.text?.endsWith(`-provisioner=${provisioner}`));
      return isServed ? [{ name, at, origin: "mounts a volume that it serves" }] : [];
    }),
  );
}
