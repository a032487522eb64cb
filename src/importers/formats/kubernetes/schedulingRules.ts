import type { SourceLocation } from "../../../input/configFiles/configFileText.js";
import type { YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { extractLeadingIdentifier } from "../shared/replicaZonesAndFindings.js";
import {
  type CpuMemoryAmounts,
  getManifestField,
  hasAllLabels,
  matchesLabelSelector,
  POD_RESOURCE_NAMES,
} from "./manifests.js";
import { HOSTNAME_LABEL_KEY, type KubernetesNode, ZONE_LABEL_KEYS } from "./nodes.js";
import { type KubernetesWorkload, toleratesTaint } from "./workloads.js";

/** An anti-affinity rule or topology spread constraint that keeps a workload's pods apart. */
export interface PodSpreadRule {
  readonly at: SourceLocation;
  readonly isZonal: boolean;
  /** "exclusive" means that no two pods may be together. */
  readonly strength: "exclusive" | "required" | "preferred";
  /** For a required constraint over nodes, how many more pods one node may run than another. */
  readonly maxNodeSkew?: number | undefined;
}

const REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";
export const UNLIMITED_PODS = Number.POSITIVE_INFINITY;

const parseMaxSkew = (constraint: YamlConfigNode): number =>
  Math.max(1, Math.floor(Number(constraint.get("maxSkew").text)) || 1);

/** Finds a spread constraint whose `maxSkew` is so high that all pods may be together. */
export const findIneffectiveMaxSkew = ({ pod, replicas }: KubernetesWorkload): YamlConfigNode | undefined =>
  pod
    .get("topologySpreadConstraints")
    .items.find((constraint) => isIneffective(constraint, replicas.value))
    ?.get("maxSkew");

const isIneffective = (constraint: YamlConfigNode, replicas: number): boolean =>
  replicas > 1 && parseMaxSkew(constraint) >= replicas;

export function listPodSpreadRules({ pod, labels, replicas }: KubernetesWorkload): PodSpreadRule[] {
  const antiAffinity = pod.get("affinity", "podAntiAffinity");
  const rule = (term: YamlConfigNode, strength: PodSpreadRule["strength"]): PodSpreadRule[] =>
    matchesLabelSelector(term.get("labelSelector"), labels)
      ? [{ at: term.at, isZonal: ZONE_LABEL_KEYS.includes(term.get("topologyKey").text ?? ""), strength }]
      : [];
  return [
    ...antiAffinity.get(REQUIRED).items.flatMap((term) => rule(term, "exclusive")),
    ...pod
      .get("topologySpreadConstraints")
      .items.filter((term) => !isIneffective(term, replicas.value))
      .flatMap((term) => {
        if (term.get("whenUnsatisfiable").text === "ScheduleAnyway") return rule(term, "preferred");
        const maxNodeSkew = term.get("topologyKey").text === HOSTNAME_LABEL_KEY ? parseMaxSkew(term) : undefined;
        return rule(term, "required").map((found) => ({ ...found, maxNodeSkew }));
      }),
    ...antiAffinity
      .get("preferredDuringSchedulingIgnoredDuringExecution")
      .items.flatMap((values) => rule(values.get("podAffinityTerm"), "preferred")),
  ];
}

const listAffinityTerms = (pod: YamlConfigNode): readonly YamlConfigNode[] =>
  pod.get("affinity", "nodeAffinity", REQUIRED, "nodeSelectorTerms").items;

export function nodeAcceptsWorkload(node: KubernetesNode, { pod, requests }: KubernetesWorkload): boolean {
  if (pod.get("nodeName").text) return pod.get("nodeName").text === node.name;
  const isTolerated = (taint: YamlConfigNode) =>
    pod
      .get("tolerations")
      .items.some((values) =>
        toleratesTaint(values, ...["key", "effect", "value"].map((key) => getManifestField(taint, key).text)),
      );
  return (
    !node.isCordoned &&
    hasAllLabels(pod.get("nodeSelector"), node.labels) &&
    (listAffinityTerms(pod).length === 0 ||
      listAffinityTerms(pod).some((term) => matchesLabelSelector(term, node.labels))) &&
    node.taints.every(isTolerated) &&
    countPodsThatFit(requests, node.allocatable) > 0
  );
}

/** A tolerance for rounding, because millicores do not add up exactly in floating point. */
export const POD_FIT_ROUNDING_TOLERANCE = 1e-9;

export const countPodsThatFit = (requests: CpuMemoryAmounts, capacity: CpuMemoryAmounts): number =>
  Math.min(
    ...POD_RESOURCE_NAMES.map((res) =>
      requests[res] > 0 ? Math.floor(capacity[res] / requests[res] + POD_FIT_ROUNDING_TOLERANCE) : UNLIMITED_PODS,
    ),
  );

/** Lists the values of a node label to which a pod is confined; empty if it is unconstrained. */
export function listRequiredNodeLabelValues(pod: YamlConfigNode, keys: readonly string[]): string[] {
  const inTerms = listAffinityTerms(pod).map((term) =>
    term
      .get("matchExpressions")
      .items.filter((values) => keys.includes(values.get("key").text ?? "") && values.get("operator").text === "In")
      .flatMap((values) => values.get("values").items),
  );
  const named = [
    ...keys.map((key) => pod.get("nodeSelector", key)),
    ...(inTerms.every((values) => values[0]) ? inTerms.flat() : []),
  ];
  return [...new Set(named.flatMap(({ text }) => extractLeadingIdentifier(text) ?? []))];
}

/**
 * Finds a selector that was meant for the workload's own pods but misses them: that of a spread constraint, or one that
 * uses the workload's labels instead of the pods'.
 */
export function findSelectorNotMatchingOwnPods({
  pod,
  labels,
  manifest,
}: KubernetesWorkload): YamlConfigNode | undefined {
  const antiAffinity = pod
    .get("affinity", "podAntiAffinity", REQUIRED)
    .items.filter((term) => matchesLabelSelector(term.get("labelSelector"), manifest.metadata.get("labels")));
  return [...antiAffinity, ...pod.get("topologySpreadConstraints").items]
    .map((term) => term.get("labelSelector"))
    .find((selector) => !matchesLabelSelector(selector, labels));
}
