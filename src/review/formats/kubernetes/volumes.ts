import type { SourceLocation } from "../../../input/configFiles/configFileText.js";
import type { YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { SCRATCH_FOLDER } from "./localState.js";
import { type KubernetesManifest, listSameNamespaceManifests } from "./manifests.js";

/** A volume that only one node can mount at a time. */
export interface Volume {
  readonly at: SourceLocation;
  /** Whether all pods use the same claim, and the files declare it single-node. */
  readonly isShared: boolean;
  /** Whether it is a disk of the node itself. */
  readonly isLocal: boolean;
  /** The `hostPath` behind it, if nothing ties the volume to one node. A pod on another node finds an empty folder. */
  readonly hostPath?: SourceLocation | undefined;
}

const DISKS = ["awsElasticBlockStore", "gcePersistentDisk", "azureDisk", "cinder", "vsphereVolume"];
const EPHEMERAL_VOLUMES = ["emptyDir", "configMap", "secret", "projected", "downwardAPI"];
export const LOCAL_STORAGE = /local|hostpath/;
/** What pods mount to see the node itself, and not to keep data. */
const SYSTEM_PATH =
  /^\/(?:$|(?:etc|proc|sys|dev|run|tmp|usr|lib|var\/(?:run|log|lib\/(?:docker|kubelet)))(?:\/|$))|\blogs?\b|\.\w{2,4}$/;

/** Each kind of network share, with how a volume type, a CSI driver, a provisioner, a StorageClass or a server's host names it. */
const FILE_STORAGE: readonly (readonly [store: string, pattern: RegExp])[] = [
  ["EFS", /\befs\b/],
  ["Azure Files", /azure-?file|file\.csi\.azure|file\.core\.windows/i],
  ["Filestore", /filestore|\b(?:standard|premium|enterprise|zonal|multishare)-rwx\b/],
  ["NFS server", /\bnfs/],
  ["file storage", /cephfs|glusterfs|\bsmb\b/],
];

export const findFileStorage = (clue: string): string | undefined =>
  FILE_STORAGE.find(([, pattern]) => pattern.test(clue))?.[0];

/** Lists the volumes of a pod in which data outlives it. */
export function listDataVolumes(pod: YamlConfigNode): YamlConfigNode[] {
  const mounts = pod.get("containers").items.flatMap((container) => container.get("volumeMounts").items);
  const withoutData = new Set(
    mounts
      .filter((mount) => mount.get("readOnly").text === "true" || /\/tmp\/?$/.test(mount.get("mountPath").text ?? ""))
      .map((mount) => mount.get("name").text),
  );
  return pod.get("volumes").items.filter((volume) => {
    const path = volume.get("hostPath", "path").text?.slice(0, 200);
    return path === undefined
      ? !EPHEMERAL_VOLUMES.some((key) => volume.get(key).exists)
      : !SYSTEM_PATH.test(path) && !SCRATCH_FOLDER.test(path) && !withoutData.has(volume.get("name").text ?? "");
  });
}

/** Finds the volume that limits where a workload's pods can run. */
export function findVolume(
  manifest: KubernetesManifest,
  pod: YamlConfigNode,
  all: readonly KubernetesManifest[],
  replicas: number,
): Volume | undefined {
  const list = (kind: string) => listSameNamespaceManifests(manifest, all, kind);
  const claimed = (
    claim: Pick<KubernetesManifest, "name" | "spec">,
    at: SourceLocation,
    isShared: boolean,
  ): Volume[] => {
    const className = claim.spec.get("storageClassName").text;
    const bound = findBoundVolume(claim, list("PersistentVolume"));
    if (bound?.get("hostPath").exists && !bound.get("nodeAffinity").exists)
      return [{ at, isShared, isLocal: true, hostPath: bound.get("hostPath").at }];
    if (bound?.get("hostPath").exists || bound?.get("local").exists) return [{ at, isShared, isLocal: true }];
    if (claim.spec.get("accessModes").items.some(({ text }) => text?.endsWith("Many"))) return [];
    const provisioner = list("StorageClass")
      .find(({ name }) => name === className)
      ?.tree.get("provisioner").text;
    // A network share is not attached to a node, whatever the access mode says.
    if (findFileStorage(`${className} ${provisioner}`) || bound?.get("nfs").exists) return [];
    return [{ at, isShared, isLocal: LOCAL_STORAGE.test(`${className} ${provisioner}`) }];
  };
  const named = listDataVolumes(pod).flatMap((volume): Volume[] => {
    const name = volume.get("persistentVolumeClaim", "claimName");
    const hostPath = volume.get("hostPath");
    const claim = list("PersistentVolumeClaim").find((manifest) => manifest.name === name.text);
    if (claim) return claimed(claim, name.at, true);
    // Several pods that use a claim missing from the files, or a folder of their node, are not tied to one node.
    if (replicas !== 1 || manifest.kind === "DaemonSet") return [];
    // Many nodes can attach such a disk for reading.
    if (volume.get("gcePersistentDisk", "readOnly").text === "true") return [];
    if (hostPath.exists) return [{ at: hostPath.at, isShared: false, isLocal: true, hostPath: hostPath.at }];
    const isDisk = (name.exists && !findFileStorage(name.text ?? "")) || DISKS.some((key) => volume.get(key).exists);
    return isDisk ? [{ at: volume.at, isShared: false, isLocal: false }] : [];
  });
  const templated = manifest.spec
    .get("volumeClaimTemplates")
    .items.flatMap((tree) => claimed({ name: "", spec: tree.get("spec") }, tree.at, false));
  const volumes = [...templated, ...named];
  return volumes.find(({ hostPath }) => !hostPath) ?? volumes[0];
}

/**
 * Returns the spec of the PersistentVolume among the files to which a claim binds: by name, or else by class.
 * @param defaultClass the class of a claim that names none.
 */
export function findBoundVolume(
  { name, spec }: Pick<KubernetesManifest, "name" | "spec">,
  volumes: readonly KubernetesManifest[],
  defaultClass?: string,
): YamlConfigNode | undefined {
  const [volumeName, className = defaultClass] = ["volumeName", "storageClassName"].map((key) => spec.get(key).text);
  const named = volumes.find((volume) =>
    volumeName ? volume.name === volumeName : volume.spec.get("claimRef", "name").text === name,
  );
  // A claim without a class gets the cluster's default class, and so a new volume.
  if (named || volumeName || className === undefined) return named?.spec;
  const candidates = volumes.filter(
    (volume) => (volume.spec.get("storageClassName").text ?? "") === className && !volume.spec.get("claimRef").exists,
  );
  const stem = name.replace(/-?(?:pv-?)?(?:claim|pvc)$/, "");
  return (candidates.find((volume) => volume.name.startsWith(stem)) ?? candidates[0])?.spec;
}
