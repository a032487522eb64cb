import type { SourceLocation } from "../../../input/configFiles/configFileText.js";
import { firstExistingConfigNode, type YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { groupBy, sumBy } from "../../../kernel/collections.js";
import { type ContainerImageTraits, classifyContainerImage } from "../../catalog/classifyContainerImage.js";
import type { ImportDiagnostics } from "../../model/configValueReader.js";
import type { ImportedValueWithOrigin } from "../../model/importedService.js";
import { pickStricterLimit } from "../shared/scalingLimits.js";
import { findLocalState, type LocalState } from "./localState.js";
import {
  type CpuMemoryAmounts,
  createCpuMemoryAmounts,
  getManifestField,
  type KubernetesManifest,
  listSameNamespaceManifests,
  matchesLabelSelector,
  nameAmongNamesakes,
  parseCpuOrMemoryQuantity,
} from "./manifests.js";
import { findVolume, type Volume } from "./volumes.js";

/** A controller or pod that keeps pods running, combined with what other objects specify about it. */
export interface KubernetesWorkload {
  readonly manifest: KubernetesManifest;
  readonly name: string;
  readonly at: SourceLocation;
  /** The pod spec, the pod labels and the main container. */
  readonly pod: YamlConfigNode;
  readonly labels: YamlConfigNode;
  readonly container: YamlConfigNode;
  readonly software: ContainerImageTraits;
  readonly replicas: ImportedValueWithOrigin<number>;
  /** Set if another object sets the number of pods. `maxReplicas` is its upper limit. */
  readonly isAutoscaled?: true;
  readonly maxReplicas: number | undefined;
  readonly requests: CpuMemoryAmounts;
  readonly budgets: readonly DisruptionBudget[];
  readonly volume: Volume | undefined;
  readonly localState?: LocalState | undefined;
  readonly observed?: ObservedPods | undefined;
}

/** The state of a workload's pods in the output of `kubectl get`. */
export interface ObservedPods {
  readonly wanted: number;
  /** The pods that are not known to be unready or missing, and where the files show the others. */
  readonly ready: number;
  readonly at: SourceLocation;
  /** The node of each ready pod or, if none is ready, of each pod. Empty unless all pods are listed. */
  readonly nodes: readonly string[];
}

/** A PodDisruptionBudget, as the number of pods that a drain must leave running. */
interface DisruptionBudget extends ImportedValueWithOrigin<number> {
  readonly at: SourceLocation;
  /** Whether it states how many pods must stay, and not how many may go. */
  readonly isMinimum: boolean;
}

const KINDS = /^(Deployment(Config)?|StatefulSet|ReplicaSet|ReplicationController|Rollout|DaemonSet|Pod)$/;

export const getPodTemplate = (manifest: KubernetesManifest) =>
  manifest.kind === "Pod"
    ? manifest
    : { spec: manifest.spec.get("template", "spec"), metadata: manifest.spec.get("template", "metadata") };

export const isOwnedByController = ({ kind, metadata }: KubernetesManifest): boolean =>
  /^(Pod|Replica\w+)$/.test(kind) && metadata.get("ownerReferences").items.length > 0;

export const isKnativeService = ({ kind, tree }: KubernetesManifest): boolean =>
  kind === "Service" && (tree.get("apiVersion").text ?? "").startsWith("serving.knative.dev/");

export const isWorkloadKind = (manifest: KubernetesManifest): boolean =>
  KINDS.test(manifest.kind) || isKnativeService(manifest);

/** The objects that set the replica count of a workload, with the keys of their target, minimum and maximum. */
const SCALERS = {
  ScaledObject: ["scaleTargetRef", "minReplicaCount", "maxReplicaCount"],
  HorizontalPodAutoscaler: ["scaleTargetRef", "minReplicas", "maxReplicas"],
  Rollout: ["workloadRef", "replicas", ""],
} as const;

export const isScaler = ({ kind, spec }: KubernetesManifest): boolean =>
  Object.entries(SCALERS).some(([name, [target]]) => name === kind && spec.get(target).exists);

/** Images that run beside a pod's main container, even if they are listed first. */
const SIDECAR_IMAGE =
  /(?:[-_]exporter|cloud-?sql-proxy|gce-proxy|config(?:map)?-reload(?:er)?|fluent-?bit|filebeat)(?:[:@]|$)/;

export function parseKubernetesWorkloads(
  all: readonly KubernetesManifest[],
  notes: ImportDiagnostics,
): KubernetesWorkload[] {
  const owners = all.filter(
    (manifest) =>
      isWorkloadKind(manifest) &&
      !isOwnedByController(manifest) &&
      getPodTemplate(manifest).spec.get("containers").items[0],
  );
  const namesakes = groupBy(owners, ({ name }) => name);
  return owners.map((manifest) => {
    const { spec: pod, metadata } = getPodTemplate(manifest);
    const labels = metadata.get("labels");
    const containers = pod.get("containers").items;
    const container = containers.find((one) => !SIDECAR_IMAGE.test(one.get("image").text ?? "")) ?? containers[0]!;
    const scale = parseScale(manifest, all, notes);
    const countOtherPods = (budget: KubernetesManifest): number =>
      sumBy(owners, (other) =>
        other !== manifest && other.namespace === manifest.namespace && selectsPodsOf(budget, other)
          ? parseScale(other, all, notes).replicas.value
          : 0,
      );
    return {
      manifest,
      name: nameAmongNamesakes(manifest, namesakes.get(manifest.name)!),
      at: manifest.metadata.at,
      pod,
      labels,
      container,
      software: classifyContainerImage(container.get("image").text),
      ...scale,
      requests: sumPodRequests(pod, notes),
      budgets: listSameNamespaceManifests(manifest, all, "PodDisruptionBudget")
        .filter((budget) => selectsPodsOf(budget, manifest))
        .flatMap((budget) => parseBudget(budget, scale.replicas.value, countOtherPods(budget), notes)),
      volume: findVolume(manifest, pod, all, scale.replicas.value),
      localState: findLocalState(manifest, pod, all),
    };
  });
}

const selectsPodsOf = (budget: KubernetesManifest, workload: KubernetesManifest): boolean =>
  matchesLabelSelector(budget.spec.get("selector"), getPodTemplate(workload).metadata.get("labels"));

/**
 * Parses the replica count. An autoscaler overrides `replicas`; its minimum is used, because failures may occur then.
 */
function parseScale(
  manifest: KubernetesManifest,
  all: readonly KubernetesManifest[],
  notes: ImportDiagnostics,
): Pick<KubernetesWorkload, "replicas" | "isAutoscaled" | "maxReplicas"> {
  const stated = notes.parseReplicas(manifest.spec.get("replicas"));
  const scale = (min: YamlConfigNode, max: YamlConfigNode, at: SourceLocation) => {
    const count = notes.parseReplicas(min);
    // What scales to zero still needs one pod while it has users.
    return {
      replicas: count?.value ? count : { value: 1, origin: min.key, at },
      isAutoscaled: true as const,
      maxReplicas: notes.parseCount(max)?.value || undefined,
    };
  };
  if (isKnativeService(manifest)) {
    const annotations = getPodTemplate(manifest).metadata.get("annotations");
    const [min, max] = ["min", "max"].map((bound) =>
      pickStricterLimit(
        bound,
        firstExistingConfigNode(
          annotations.get(`autoscaling.knative.dev/${bound}-scale`),
          annotations.get(`autoscaling.knative.dev/${bound}Scale`),
        ),
        // Cloud Run also has limits for the whole service.
        manifest.metadata.get("annotations", `run.googleapis.com/${bound}Scale`),
      ),
    );
    return scale(min!, max!, manifest.spec.at);
  }
  for (const [kind, [target, min, max]] of Object.entries(SCALERS)) {
    const scaler = listSameNamespaceManifests(manifest, all, kind).find(
      ({ spec }) =>
        spec.get(target, "name").text === manifest.name &&
        (spec.get(target, "kind").text ?? "Deployment") === manifest.kind,
    );
    // Only a HorizontalPodAutoscaler leaves a workload at 0.
    if (!scaler || (stated?.value === 0 && kind === "HorizontalPodAutoscaler")) continue;
    if (kind === "Rollout" && manifest.kind !== kind) return parseScale(scaler, all, notes);
    return scale(scaler.spec.get(min), scaler.spec.get(max), scaler.spec.at);
  }
  const replicas = stated ?? { value: 1, origin: "replicas", at: manifest.spec.at };
  return { replicas: notes.countInstances(replicas, manifest.metadata.at), maxReplicas: undefined };
}

/**
 * Sums a pod's resource requests. A limit serves as the request where there is none. Init containers run one at a time
 * before the others, beside the sidecars that precede them. Requests for the whole pod replace those of its containers.
 */
export function sumPodRequests(pod: YamlConfigNode, notes: ImportDiagnostics): CpuMemoryAmounts {
  return createCpuMemoryAmounts((resource) => {
    const read = (tree: YamlConfigNode, kind: string) =>
      parseCpuOrMemoryQuantity(tree.get("resources", kind, resource), notes);
    const request = (tree: YamlConfigNode) => read(tree, "requests") ?? read(tree, "limits") ?? 0;
    let sidecars = 0;
    let peak = 0;
    for (const tree of pod.get("initContainers").items) {
      const amount = request(tree);
      peak = Math.max(peak, sidecars + amount);
      if (tree.get("restartPolicy").text === "Always") sidecars += amount;
    }
    const containers = Math.max(peak, sidecars + sumBy(pod.get("containers").items, request));
    const overhead = parseCpuOrMemoryQuantity(pod.get("overhead", resource), notes) ?? 0;
    return (read(pod, "requests") ?? (containers || (read(pod, "limits") ?? 0))) + overhead;
  });
}

/** Parses a disruption budget. Percentages round up for both `minAvailable` and `maxUnavailable`. */
function parseBudget(
  { spec }: KubernetesManifest,
  replicas: number,
  others: number,
  notes: ImportDiagnostics,
): DisruptionBudget[] {
  const limit = firstExistingConfigNode(spec.get("minAvailable"), spec.get("maxUnavailable"));
  const percent = /^(\d+)%$/.exec(limit.text ?? "")?.[1];
  const pods = percent ? Math.ceil((Number(percent) * (replicas + others)) / 100) : notes.parseCount(limit)?.value;
  if (pods === undefined) return [];
  const isMinimum = spec.get("minAvailable").exists;
  const kept = isMinimum ? pods - others : replicas - pods;
  return [{ value: Math.max(0, Math.min(replicas, kept)), origin: limit.key, at: limit.at, isMinimum }];
}

export function toleratesTaint(toleration: YamlConfigNode, key = "", effect = "", value = ""): boolean {
  const get = (name: string) => getManifestField(toleration, name).text ?? "";
  const matchesKey =
    get("operator") === "Exists" ? ["", key].includes(get("key")) : get("key") === key && get("value") === value;
  return matchesKey && ["", effect].includes(get("effect"));
}

/** Finds the toleration that sets how long a workload's pods stay on an unreachable node. */
export const findNodeUnreachableToleration = ({ pod }: KubernetesWorkload): YamlConfigNode | undefined =>
  pod.get("tolerations").items.find((tree) => toleratesTaint(tree, "node.kubernetes.io/unreachable", "NoExecute"));
