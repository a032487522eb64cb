import type { SourceLocation } from "../../../../input/configFiles/configFileText.js";
import type { YamlConfigNode } from "../../../../input/configFiles/yamlConfigTree.js";
import { parseEndpoints } from "../../../catalog/parseEndpoints.js";
import type { ImportEvidence } from "../../../model/evidence.js";
import type { CalledAddress } from "../../../model/importedService.js";
import { type KubernetesManifest, listSameNamespaceManifests } from "../manifests.js";
import { findBoundVolume, findFileStorage, LOCAL_STORAGE } from "../volumes.js";
import type { KubernetesWorkload } from "../workloads.js";

/** Shared file storage that a pod mounts. */
interface FileMount extends CalledAddress {
  /** The workload that provisions the volume and serves it too. */
  readonly server?: string | undefined;
}

/** Unlike other provisioners, the NFS Ganesha provisioner serves the volumes that it creates from its own pod. */
const isFileServer = ({ container }: KubernetesWorkload): boolean =>
  /nfs-(?:server-)?provisioner/.test(container.get("image").text ?? "");

const getVariable = ({ container }: KubernetesWorkload, name: string): string | undefined =>
  container
    .get("env")
    .items.find((item) => item.get("name").text === name)
    ?.get("value").text;

const describeMount = (at: SourceLocation, what: string): ImportEvidence => ({
  at,
  basis: { kind: "mount" },
  origin: `mounts ${what}`,
});

/** Lists the workloads that may provision NFS volumes. */
export const listNfsProvisioners = (workloads: readonly KubernetesWorkload[]): KubernetesWorkload[] =>
  workloads.filter((workload) => isFileServer(workload) || getVariable(workload, "PROVISIONER_NAME"));

/** Lists the shared file storage that a workload mounts: directly, or through a claim's volume or StorageClass. */
export function listFileMounts(
  { manifest, pod }: KubernetesWorkload,
  provisioners: readonly KubernetesWorkload[],
  manifests: readonly KubernetesManifest[],
): FileMount[] {
  const list = (kind: string) => listSameNamespaceManifests(manifest, manifests, kind);
  const describe = (clue: string, address = "", fallback?: string): Pick<FileMount, "store" | "host">[] => {
    const store = findFileStorage(`${clue} ${address}`) ?? fallback;
    if (store !== "NFS server") return store ? [{ store }] : [];
    const host = parseEndpoints(address.slice(0, 300))[0]?.host;
    const service = host && list("Service").find(({ spec }) => spec.get("clusterIP").text === host);
    return [{ store, host: service ? [service.name, service.namespace ?? []].flat().join(".") : host }];
  };
  const describeSource = (source: YamlConfigNode, fallback?: string) =>
    describe(
      [...source.entries.map(({ key }) => key), source.get("csi", "driver").text].join(" "),
      source.get("nfs", "server").text ?? source.get("csi", "volumeAttributes", "server").text,
      fallback,
    );
  const describeClaim = (claim: Pick<KubernetesManifest, "name" | "spec">) => {
    const isShared = claim.spec.get("accessModes").items.some(({ text }) => text === "ReadWriteMany");
    const fallback = isShared ? "file storage" : undefined;
    const className = claim.spec.get("storageClassName").text;
    const storageClass = list("StorageClass").find(({ name, metadata }) =>
      className === undefined
        ? metadata.get("annotations", "storageclass.kubernetes.io/is-default-class").text === "true"
        : name === className,
    )?.tree;
    // Few default classes can be shared, so such a claim is meant for a volume without a class.
    const bound = findBoundVolume(claim, list("PersistentVolume"), isShared && !storageClass ? "" : undefined);
    if (bound) return bound.get("hostPath").exists || bound.get("local").exists ? [] : describeSource(bound, fallback);
    const provisioner = storageClass?.get("provisioner").text;
    const owner = provisioners.find(
      (one) =>
        provisioner &&
        (getVariable(one, "PROVISIONER_NAME") === provisioner ||
          one.container.get("args").items.some(({ text }) => text?.endsWith(`-provisioner=${provisioner}`))),
    );
    if (owner && isFileServer(owner)) return [{ store: "NFS server", server: owner.name }];
    const address = storageClass?.get("parameters", "server").text ?? (owner && getVariable(owner, "NFS_SERVER"));
    const clue = provisioner ?? className ?? "";
    return LOCAL_STORAGE.test(clue) ? [] : describe(clue, address, address ? "NFS server" : fallback);
  };
  const volumes = pod.get("volumes").items.flatMap((volume) => {
    const { text, at } = volume.get("persistentVolumeClaim", "claimName");
    const claim = list("PersistentVolumeClaim").find(({ name }) => name === text);
    return claim
      ? describeClaim(claim).map((found) => ({ ...found, ...describeMount(at, `the claim ${claim.name}`) }))
      : describeSource(volume).map((found) => ({ ...found, ...describeMount(volume.at, "a volume") }));
  });
  const templates = manifest.spec.get("volumeClaimTemplates").items.flatMap((tree) =>
    describeClaim({ name: "", spec: tree.get("spec") }).map((found) => ({
      ...found,
      ...describeMount(tree.at, "a claim for each pod"),
    })),
  );
  return [...volumes, ...templates];
}
