import type { Place } from "../../input/source/source.js";
import type { Tree } from "../../input/source/tree.js";
import { nameOf } from "../description/replicas.js";
import { type Node, ZONE_LABELS } from "./nodes.js";
import { type Amounts, field, hasLabels, RESOURCES, selects } from "./objects.js";
import { tolerates, type Workload } from "./workloads.js";

/** An anti-affinity rule or topology spread constraint that keeps a workload's pods apart. */
export interface Rule {
  readonly at: Place;
  readonly isOfZones: boolean;
  /** "exclusive" means that no two pods may be together. */
  readonly force: "exclusive" | "required" | "preferred";
}

const REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";
export const ANY = Number.POSITIVE_INFINITY;

export function rulesOf({ pod, labels }: Workload): Rule[] {
  const apart = pod.get("affinity", "podAntiAffinity");
  const rule = (term: Tree, force: Rule["force"]): Rule[] =>
    selects(term.get("labelSelector"), labels)
      ? [{ at: term.at, isOfZones: ZONE_LABELS.includes(term.get("topologyKey").text ?? ""), force }]
      : [];
  return [
    ...apart.get(REQUIRED).items.flatMap((term) => rule(term, "exclusive")),
    ...pod
      .get("topologySpreadConstraints")
      .items.flatMap((term) =>
        rule(term, term.get("whenUnsatisfiable").text === "ScheduleAnyway" ? "preferred" : "required"),
      ),
    ...apart
      .get("preferredDuringSchedulingIgnoredDuringExecution")
      .items.flatMap((one) => rule(one.get("podAffinityTerm"), "preferred")),
  ];
}

const termsOf = (pod: Tree): readonly Tree[] =>
  pod.get("affinity", "nodeAffinity", REQUIRED, "nodeSelectorTerms").items;

export function takes(node: Node, { pod, requests }: Workload): boolean {
  if (pod.get("nodeName").text) return pod.get("nodeName").text === node.name;
  const isTolerated = (taint: Tree) =>
    pod
      .get("tolerations")
      .items.some((one) => tolerates(one, ...["key", "effect", "value"].map((key) => field(taint, key).text)));
  return (
    !node.isCordoned &&
    hasLabels(pod.get("nodeSelector"), node.labels) &&
    (termsOf(pod).length === 0 || termsOf(pod).some((term) => selects(term, node.labels))) &&
    node.taints.every(isTolerated) &&
    fitting(requests, node.room) > 0
  );
}

/** A tolerance for rounding, because millicores do not add up exactly in floating point. */
export const SLACK = 1e-9;

export const fitting = (requests: Amounts, room: Amounts): number =>
  Math.min(...RESOURCES.map((of) => (requests[of] > 0 ? Math.floor(room[of] / requests[of] + SLACK) : ANY)));

/** Lists the values of a node label to which a pod is confined; empty if it is unconstrained. */
export function confinedTo(pod: Tree, keys: readonly string[]): string[] {
  const inTerms = termsOf(pod).map((term) =>
    term
      .get("matchExpressions")
      .items.filter((one) => keys.includes(one.get("key").text ?? "") && one.get("operator").text === "In")
      .flatMap((one) => one.get("values").items),
  );
  const named = [
    ...keys.map((key) => pod.get("nodeSelector", key)),
    ...(inTerms.every((one) => one[0]) ? inTerms.flat() : []),
  ];
  return [...new Set(named.flatMap(({ text }) => nameOf(text) ?? []))];
}

/**
 * Finds a selector that was meant for the workload's own pods but misses them: that of a spread constraint, or one that
 * uses the workload's labels instead of the pods'.
 */
export function idleRuleOf({ pod, labels, manifest }: Workload): Tree | undefined {
  const apart = pod
    .get("affinity", "podAntiAffinity", REQUIRED)
    .items.filter((term) => selects(term.get("labelSelector"), manifest.metadata.get("labels")));
  return [...apart, ...pod.get("topologySpreadConstraints").items]
    .map((term) => term.get("labelSelector"))
    .find((selector) => !selects(selector, labels));
}
