import type { Place } from "../../input/source/source.js";
import { either, type Tree } from "../../input/source/tree.js";
import { sumBy } from "../../kernel/collections.js";
import { type Software, softwareOf } from "../description/images.js";
import type { Notes } from "../description/notes.js";
import type { Value } from "../description/service.js";
import { type Amounts, amounts, beside, field, type Manifest, quantityOf, selects } from "./objects.js";

/** A controller or pod that keeps pods running, combined with what other objects specify about it. */
export interface Workload {
  readonly manifest: Manifest;
  readonly name: string;
  readonly at: Place;
  /** The pod spec, the pod labels and the main container. */
  readonly pod: Tree;
  readonly labels: Tree;
  readonly container: Tree;
  readonly software: Software;
  readonly replicas: Value<number>;
  /** The autoscaler's upper limit. */
  readonly most: number | undefined;
  readonly requests: Amounts;
  readonly budgets: readonly Budget[];
  readonly volume: Volume | undefined;
  /** The node of each pod, if the pods are listed. */
  readonly runsOn: readonly string[];
}

/** A PodDisruptionBudget, as the number of pods that a drain must leave running. */
interface Budget extends Value<number> {
  readonly at: Place;
}

/** A volume that only one node can mount at a time. */
interface Volume {
  readonly at: Place;
  /** Whether all pods use the same claim, and the files declare it single-node. */
  readonly isShared: boolean;
  /** Whether it is a disk of the node itself. */
  readonly isLocal: boolean;
}

const KINDS = /^(Deployment(Config)?|StatefulSet|ReplicaSet|ReplicationController|Rollout|DaemonSet|Pod)$/;

const templateOf = (one: Manifest) =>
  one.kind === "Pod" ? one : { spec: one.spec.get("template", "spec"), metadata: one.spec.get("template", "metadata") };

export const isOwned = ({ kind, metadata }: Manifest): boolean =>
  /^(Pod|Replica\w+)$/.test(kind) && metadata.get("ownerReferences").items.length > 0;

export const hasPods = ({ kind }: Manifest): boolean => KINDS.test(kind);

export function workloadsIn(all: readonly Manifest[], notes: Notes): Workload[] {
  const own = all.filter((one) => hasPods(one) && !isOwned(one) && templateOf(one).spec.get("containers").items[0]);
  return own.map((manifest) => {
    const { spec: pod, metadata } = templateOf(manifest);
    const labels = metadata.get("labels");
    const container = pod.get("containers").items[0]!;
    const scale = scaleOf(manifest, all, notes);
    return {
      manifest,
      name: nameAmong(own, manifest),
      at: manifest.metadata.at,
      pod,
      labels,
      container,
      software: softwareOf(container.get("image").text),
      ...scale,
      requests: requestsOf(pod, notes),
      budgets: beside(manifest, all, "PodDisruptionBudget")
        .filter(({ spec }) => selects(spec.get("selector"), labels))
        .flatMap((budget) =>
          budgetOf(budget, scale.replicas.value, othersIn(budget, manifest, own, all, notes), notes),
        ),
      volume: volumeOf(manifest, pod, all),
      runsOn: beside(manifest, all, "Pod")
        .filter(
          (one) => isOwned(one) && one.name.startsWith(manifest.name) && one.status.get("phase").text === "Running",
        )
        .filter((one) => selects(manifest.spec.get("selector"), one.metadata.get("labels")))
        .flatMap(({ spec }) => spec.get("nodeName").text ?? []),
    };
  });
}

function nameAmong(all: readonly Manifest[], { name, namespace, kind }: Manifest): string {
  const same = all.filter((one) => one.name === name);
  const inNamespace = same.filter((one) => one.namespace === namespace);
  return [inNamespace.length < same.length && namespace, inNamespace.length > 1 && kind, name]
    .filter(Boolean)
    .join("/");
}

/**
 * Parses the replica count. An autoscaler overrides `replicas`; its minimum is used, because failures may occur then.
 */
function scaleOf(manifest: Manifest, all: readonly Manifest[], notes: Notes): Pick<Workload, "replicas" | "most"> {
  const stated = notes.count(manifest.spec.get("replicas"));
  const scaler = beside(manifest, all, "HorizontalPodAutoscaler").find(({ spec }) =>
    (["name", "kind"] as const).every((key) => spec.get("scaleTargetRef", key).text === manifest[key]),
  );
  if (!scaler || stated?.value === 0)
    return { replicas: stated ?? { value: 1, why: "replicas", at: manifest.spec.at }, most: undefined };
  const least = notes.count(scaler.spec.get("minReplicas"));
  return {
    replicas: least?.value ? least : { value: 1, why: "minReplicas", at: scaler.spec.at },
    most: notes.count(scaler.spec.get("maxReplicas"))?.value,
  };
}

/**
 * Sums a pod's resource requests. A limit serves as the request where there is none. Init containers run one at a time
 * before the others, unless they are sidecars.
 */
function requestsOf(pod: Tree, notes: Notes): Amounts {
  const first = pod.get("initContainers").items;
  const staying = [
    ...pod.get("containers").items,
    ...first.filter((one) => one.get("restartPolicy").text === "Always"),
  ];
  return amounts((resource) => {
    const of = (one: Tree) =>
      quantityOf(either(one.get("resources", "requests", resource), one.get("resources", "limits", resource)), notes) ??
      0;
    return Math.max(sumBy(staying, of), ...first.map(of));
  });
}

/** Counts the pods of other workloads that a budget also selects. */
function othersIn(budget: Manifest, one: Manifest, own: readonly Manifest[], all: readonly Manifest[], notes: Notes) {
  const others = own.filter((other) => other !== one && other.namespace === one.namespace);
  const counted = others.filter((other) =>
    selects(budget.spec.get("selector"), templateOf(other).metadata.get("labels")),
  );
  return sumBy(counted, (other) => scaleOf(other, all, notes).replicas.value);
}

/** Parses a disruption budget. Percentages round up for both `minAvailable` and `maxUnavailable`. */
function budgetOf({ spec }: Manifest, replicas: number, others: number, notes: Notes): Budget[] {
  const limit = either(spec.get("minAvailable"), spec.get("maxUnavailable"));
  const percent = /^(\d+)%$/.exec(limit.text ?? "")?.[1];
  const pods = percent ? Math.ceil((Number(percent) * (replicas + others)) / 100) : notes.count(limit)?.value;
  if (pods === undefined) return [];
  const kept = limit.key === "minAvailable" ? pods - others : replicas - pods;
  return [{ value: Math.max(0, Math.min(replicas, kept)), why: limit.key, at: limit.at }];
}

const DISKS = ["awsElasticBlockStore", "gcePersistentDisk", "azureDisk", "cinder", "vsphereVolume"];

function volumeOf(manifest: Manifest, pod: Tree, all: readonly Manifest[]): Volume | undefined {
  const claims = beside(manifest, all, "PersistentVolumeClaim");
  const claimed = (spec: Tree, at: Place, isShared: boolean): Volume[] =>
    spec.get("accessModes").items.some(({ text }) => text?.endsWith("Many"))
      ? []
      : [{ at, isShared, isLocal: /local|hostpath/.test(spec.get("storageClassName").text ?? "") }];
  const named = pod.get("volumes").items.flatMap((volume): Volume[] => {
    const name = volume.get("persistentVolumeClaim", "claimName");
    const claim = claims.find((one) => one.name === name.text);
    if (claim) return claimed(claim.spec, name.at, true);
    // Several pods that use a claim missing from the files could not run unless it were multi-node.
    const isAlone = (manifest.spec.get("replicas").text ?? "1") === "1";
    const isDisk = name.exists || DISKS.some((key) => volume.get(key).exists);
    return isAlone && isDisk ? [{ at: volume.at, isShared: false, isLocal: false }] : [];
  });
  const own = manifest.spec.get("volumeClaimTemplates").items.flatMap((one) => claimed(one.get("spec"), one.at, false));
  return [...own, ...named][0];
}

export function tolerates(toleration: Tree, key = "", effect = "", value = ""): boolean {
  const own = (name: string) => field(toleration, name).text ?? "";
  const isMeant =
    own("operator") === "Exists" ? ["", key].includes(own("key")) : own("key") === key && own("value") === value;
  return isMeant && ["", effect].includes(own("effect"));
}

/** Finds the toleration that sets how long a workload's pods stay on an unreachable node. */
export const tolerationOf = ({ pod }: Workload): Tree | undefined =>
  pod.get("tolerations").items.find((one) => tolerates(one, "node.kubernetes.io/unreachable", "NoExecute"));
