// What the output of `kubectl get` says about the pods that run now. Pods that are not listed prove nothing.

import type { SourceLocation } from "../../../input/configFiles/configFileText.js";
import { createYamlTree, withoutYamlKeys, withYamlEntries } from "../../../input/configFiles/yamlTreeEdits.js";
import { groupBy, sumBy, unique } from "../../../kernel/collections.js";
import { memoize } from "../../../kernel/memoize.js";
import { extractLeadingIdentifier } from "../shared/replicaZonesAndFindings.js";
import type { KubernetesManifest } from "./manifests.js";
import { createManifest } from "./operators/operator.js";
import { looksLikeService } from "./operators/unknownResources.js";
import type { ResolvedWorkload } from "./stateful/dataStore.js";
import { isOwnedByController, isWorkloadKind, type KubernetesWorkload, type ObservedPods } from "./workloads.js";

const getOwner = ({ metadata }: KubernetesManifest) => metadata.get("ownerReferences").items[0] ?? metadata.get("");
const dropHash = (name: string): string => name.replace(/-[^-]*$/, "");

/** Returns the kind and name of a pod's controller. A Deployment owns it through a ReplicaSet that ends in a hash. */
function findController(pod: KubernetesManifest): Pick<KubernetesManifest, "kind" | "name"> {
  const { text: kind = "ReplicaSet" } = getOwner(pod).get("kind");
  const name = extractLeadingIdentifier(getOwner(pod).get("name").text) ?? pod.name;
  return kind.startsWith("Replica") ? { kind: "Deployment", name: dropHash(name) } : { kind, name };
}

const isAlive = ({ status, metadata }: KubernetesManifest): boolean =>
  /^(?:Running|Pending|Unknown)$/.test(status.get("phase").text ?? "") && !metadata.get("deletionTimestamp").exists;

const indexPods = memoize((all: readonly KubernetesManifest[]) => {
  const pods = all.filter((one) => one.kind === "Pod" && isOwnedByController(one) && isAlive(one));
  return {
    byController: groupBy(pods, (pod) => findController(pod).name),
    byOwner: groupBy(pods, (pod) => getOwner(pod).get("name").text),
  };
}, new WeakMap());

/** Lists a workload's pods that have not ended. If it names no namespace, they may be in several. */
export function listLivePods(workload: KubernetesManifest, all: readonly KubernetesManifest[]): KubernetesManifest[] {
  const { kind, name, namespace } = workload;
  if (kind === "Pod") return [workload].filter(isAlive);
  const { byController, byOwner } = indexPods(all);
  const isDirect = /^(?:StatefulSet|DaemonSet)$/.test(kind);
  return ((kind.startsWith("Replica") ? byOwner : byController).get(name) ?? []).filter(
    (pod) =>
      (pod.namespace ?? namespace) === (namespace ?? pod.namespace) &&
      (isDirect ? !/^(?:Deployment|Job)$/.test(findController(pod).kind) : findController(pod).kind === "Deployment"),
  );
}

/** Adds the controllers of pods that are listed without them, as by `kubectl get nodes,pods`. */
export function addMissingControllers(all: readonly KubernetesManifest[]): readonly KubernetesManifest[] {
  const pods = [...indexPods(all).byController.values()].flat();
  if (pods.length === 0) return all;
  const known = new Set(
    all.flatMap((one) => (isWorkloadKind(one) && !isOwnedByController(one) ? listLivePods(one, all) : [])),
  );
  const operated = all.filter(looksLikeService);
  const orphans = pods.filter(
    (pod) =>
      !known.has(pod) &&
      /^(?:Deployment|StatefulSet|DaemonSet)$/.test(findController(pod).kind) &&
      !operated.some(({ name, namespace }) => namespace === pod.namespace && pod.name.startsWith(`${name}-`)),
  );
  const groups = groupBy(orphans, (pod) => JSON.stringify([pod.namespace, findController(pod)]));
  const controllers = [...groups.values()].map(([pod, ...others]) => {
    const { namespace, metadata, spec } = pod;
    // The claims of a StatefulSet's pod are named after it.
    const volumes = groupBy(spec.get("volumes").items, (volume) =>
      Boolean(volume.get("persistentVolumeClaim", "claimName").text?.endsWith(`-${pod.name}`)),
    );
    const shared = createYamlTree(volumes.get(false), spec.at, "volumes");
    const template = { metadata, spec: withYamlEntries(withoutYamlKeys(spec, "nodeName"), [shared]) };
    const settings = { replicas: String(1 + others.length), template, volumeClaimTemplates: volumes.get(true) };
    return { ...createManifest({ ...findController(pod), namespace }, settings, metadata.at), isInferred: true };
  });
  return [...all, ...controllers];
}

function isReady({ status }: KubernetesManifest): boolean {
  const condition = status.get("conditions").items.find((one) => one.get("type").text === "Ready");
  if (condition) return condition.get("status").text === "True";
  const containers = status.get("containerStatuses").items;
  return status.get("phase").text === "Running" && containers.every((one) => one.get("ready").text !== "false");
}

const listNodeNames = (pods: readonly KubernetesManifest[]): string[] =>
  pods.flatMap(({ spec }) => extractLeadingIdentifier(spec.get("nodeName").text) ?? []);

function observeWorkload({ manifest, replicas }: KubernetesWorkload, all: readonly KubernetesManifest[]) {
  const { spec, status } = manifest;
  const count = (key: string) => Number(status.get(key).text) || 0;
  const wanted = Math.max(replicas.value, Number(spec.get("replicas").text) || 0);
  // The API leaves out counts of 0. The `status` of a generated manifest has nothing else.
  const isReported =
    count("unavailableReplicas") > 0 ||
    (count("replicas") > 0 && ["observedGeneration", "readyReplicas"].some((key) => status.get(key).exists));
  const found = listLivePods(manifest, all);
  const pods = unique(found.map(({ namespace }) => namespace)).length > 1 ? [] : found;
  const serving = pods.filter(isReady);
  const unready = pods.filter((pod) => !isReady(pod));
  const isComplete = pods.length > 0 && pods.length >= ((isReported && count("replicas")) || wanted);
  const reported = isReported ? count("readyReplicas") || count("availableReplicas") : wanted - unready.length;
  const at: SourceLocation = (unready[0] ?? manifest).status.at;
  const nodes = isComplete ? listNodeNames(serving[0] ? serving : pods) : [];
  return { wanted, ready: isComplete ? serving.length : reported, at, nodes };
}

/** Adds to a workload what was observed of its pods. Of a store without failover, only the primary's pods count. */
export function addObservedPods(workload: ResolvedWorkload, all: readonly KubernetesManifest[]): ResolvedWorkload {
  const { members = [], cluster } = workload.store ?? {};
  const parts = (members[0] ? members.slice(0, cluster ? undefined : 1) : [workload]).map((one) =>
    observeWorkload(one, all),
  );
  const observed: ObservedPods = {
    wanted: sumBy(parts, ({ wanted }) => wanted),
    ready: sumBy(parts, ({ ready }) => ready),
    at: (parts.find(({ ready, wanted }) => ready < wanted) ?? parts[0]!).at,
    nodes: parts.every(({ nodes }) => nodes[0]) ? parts.flatMap(({ nodes }) => nodes) : [],
  };
  return { ...workload, observed };
}

/** Counts the nodes that pods run on, if a DaemonSet's pods are among them, because those run on all. */
export function countNodesOfPods(all: readonly KubernetesManifest[]) {
  const pods = [...indexPods(all).byController.values()].flat();
  const daemon = pods.find((pod) => findController(pod).kind === "DaemonSet");
  const value = unique(listNodeNames(pods)).length;
  return daemon && value > 0 ? { value, origin: "the nodes on which pods run", at: daemon.metadata.at } : undefined;
}
