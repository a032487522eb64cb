import type { SourceLocation } from "../../../input/configFiles/configFileText.js";
import type { YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { extractLeadingIdentifier } from "../shared/replicaZonesAndFindings.js";
import {
  type CpuMemoryAmounts,
  getManifestField,
  hasAllLabels,
  matchesExpression,
  matchesLabelSelector,
  matchesLabelValues,
  POD_RESOURCE_NAMES,
} from "./manifests.js";
import { HOSTNAME_LABEL_KEY, type KubernetesNode, ZONE_LABEL_KEYS } from "./nodes.js";
import { type KubernetesWorkload, toleratesTaint } from "./workloads.js";

/** An anti-affinity rule, a topology spread constraint or a host port that keeps a workload's pods apart. */
export interface PodSpreadRule {
  readonly at: SourceLocation;
  /** The node label whose values are kept apart. */
  readonly topologyKey: string;
  readonly isZonal: boolean;
  /** "exclusive" means that no two pods may be together. */
  readonly strength: "exclusive" | "required" | "preferred";
  /** For a required constraint over nodes, how many more pods one node may run than another. */
  readonly maxNodeSkew?: number | undefined;
}

export const REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";
export const PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution";
/** The label and the field by which a pod can name its node. */
export const NODE_NAME_KEYS = [HOSTNAME_LABEL_KEY, "metadata.name"];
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

const getTopologyKey = (term: YamlConfigNode): string => term.get("topologyKey").text ?? HOSTNAME_LABEL_KEY;

/** Returns the value of a node's label. The kubelet always sets the host name. */
export const getNodeLabel = ({ name, labels }: KubernetesNode, key: string): string | undefined =>
  labels.get(key).text ?? (key === HOSTNAME_LABEL_KEY ? name : undefined);

/** Lists the spread constraints and pod affinity terms that reject every node without their topology key. */
const listTermsThatNeedKey = (pod: YamlConfigNode): YamlConfigNode[] => [
  ...pod.get("topologySpreadConstraints").items.filter((one) => one.get("whenUnsatisfiable").text !== "ScheduleAnyway"),
  ...pod.get("affinity", "podAffinity", REQUIRED).items,
];

/** Lists the spread constraints and the terms of pod affinity and anti-affinity that a node must meet. */
export const listRequiredTerms = (pod: YamlConfigNode): YamlConfigNode[] => [
  ...listTermsThatNeedKey(pod),
  ...pod.get("affinity", "podAntiAffinity", REQUIRED).items,
];

/** Finds a term that requires each pod to join the workload's other pods on their node. */
export const findAffinityToOwnNode = ({ pod, labels }: KubernetesWorkload): YamlConfigNode | undefined =>
  pod
    .get("affinity", "podAffinity", REQUIRED)
    .items.find(
      (term) => getTopologyKey(term) === HOSTNAME_LABEL_KEY && matchesLabelSelector(term.get("labelSelector"), labels),
    );

/** Lists the ports of its node that a pod takes. On the host's network, those are all its ports. */
export const listHostPorts = (pod: YamlConfigNode): YamlConfigNode[] =>
  pod
    .get("containers")
    .items.flatMap((container) => container.get("ports").items)
    .map((port) => port.get(pod.get("hostNetwork").text === "true" ? "containerPort" : "hostPort"))
    .filter(({ text }) => text && text !== "0");

export function listPodSpreadRules({ pod, labels, replicas }: KubernetesWorkload): PodSpreadRule[] {
  const antiAffinity = pod.get("affinity", "podAntiAffinity");
  const create = (term: YamlConfigNode, strength: PodSpreadRule["strength"]): PodSpreadRule => {
    const topologyKey = getTopologyKey(term);
    return { at: term.at, topologyKey, isZonal: ZONE_LABEL_KEYS.includes(topologyKey), strength };
  };
  const rule = (term: YamlConfigNode, strength: PodSpreadRule["strength"]): PodSpreadRule[] =>
    matchesLabelSelector(term.get("labelSelector"), labels) ? [create(term, strength)] : [];
  return [
    ...antiAffinity.get(REQUIRED).items.flatMap((term) => rule(term, "exclusive")),
    ...listHostPorts(pod).map((port) => create(port, "exclusive")),
    ...pod
      .get("topologySpreadConstraints")
      .items.filter((term) => !isIneffective(term, replicas.value))
      .flatMap((term) => {
        if (term.get("whenUnsatisfiable").text === "ScheduleAnyway") return rule(term, "preferred");
        const maxNodeSkew = term.get("topologyKey").text === HOSTNAME_LABEL_KEY ? parseMaxSkew(term) : undefined;
        return rule(term, "required").map((found) => ({ ...found, maxNodeSkew }));
      }),
    ...antiAffinity.get(PREFERRED).items.flatMap((values) => rule(values.get("podAffinityTerm"), "preferred")),
  ];
}

const listAffinityTerms = (pod: YamlConfigNode): readonly YamlConfigNode[] =>
  pod.get("affinity", "nodeAffinity", REQUIRED, "nodeSelectorTerms").items;

const matchesNodeTerm = (term: YamlConfigNode, node: KubernetesNode): boolean =>
  matchesLabelValues(term, (key) => getNodeLabel(node, key)) &&
  term.get("matchFields").items.every((field) => matchesExpression(field, node.name));

export function nodeAcceptsWorkload(node: KubernetesNode, { pod, requests, observed }: KubernetesWorkload): boolean {
  if (observed?.nodes.includes(node.name)) return true;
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
    (listAffinityTerms(pod).length === 0 || listAffinityTerms(pod).some((term) => matchesNodeTerm(term, node))) &&
    listTermsThatNeedKey(pod).every((term) => getNodeLabel(node, getTopologyKey(term)) !== undefined) &&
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
    [...term.get("matchExpressions").items, ...term.get("matchFields").items]
      .filter((values) => keys.includes(values.get("key").text ?? "") && values.get("operator").text === "In")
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
