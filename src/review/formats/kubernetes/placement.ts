import { firstExistingConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { maxBy, minBy, sumBy, unique } from "../../../kernel/collections.js";
import { createAssumedValue, type ImportedValueWithOrigin } from "../../model/importedService.js";
import { assignZonesRoundRobin, PLACEHOLDER_ZONES } from "../../model/zones.js";
import { assumeMinHealthyReplicas, groupByKey } from "../shared/replicaZonesAndFindings.js";
import { type CpuMemoryAmounts, createCpuMemoryAmounts, POD_RESOURCE_NAMES } from "./manifests.js";
import { type KubernetesNode, listNodeZones, ZONE_LABEL_KEYS } from "./nodes.js";
import {
  countPodsThatFit,
  findAffinityToOwnNode,
  getNodeLabel,
  listHostPorts,
  listPodSpreadRules,
  listRequiredNodeLabelValues,
  NODE_NAME_KEYS,
  nodeAcceptsWorkload,
  POD_FIT_ROUNDING_TOLERANCE,
  type PodSpreadRule,
  UNLIMITED_PODS,
} from "./schedulingRules.js";
import type { ResolvedWorkload } from "./stateful/dataStore.js";
import type { KubernetesWorkload } from "./workloads.js";

/** Where the pods of a workload can be scheduled. */
export interface PodPlacement {
  /** The listed nodes that accept the pods. */
  readonly eligible: readonly KubernetesNode[];
  /** The number of nodes in the scenario, and the zone of each. */
  readonly nodes: ImportedValueWithOrigin<number>;
  readonly zones: readonly string[];
  readonly perNode: ImportedValueWithOrigin<number> & { readonly isBySkew?: true };
  /** How many pods fit on the listed nodes; infinite if none are listed. */
  readonly podCapacity: number;
  /** The resource of which all pods there request more than remains without the largest node. */
  readonly scarceResource: keyof CpuMemoryAmounts | undefined;
  readonly rules: readonly PodSpreadRule[];
  /** The node that runs so many of the pods now that its loss is an outage. */
  readonly crowdedNode: string | undefined;
  /** The zone in which all pods run now, on several nodes. */
  readonly currentZone: string | undefined;
}

/**
 * Creates a function that computes the placement of each workload sharing these nodes. A workload's pods are assumed to
 * be distributed over its nodes in proportion to their size.
 */
export function createPodPlacer(
  workloads: readonly KubernetesWorkload[],
  all: readonly KubernetesNode[],
): (workload: ResolvedWorkload) => PodPlacement {
  const pools = new Map(
    workloads.map((workload) => [workload, all.filter((node) => nodeAcceptsWorkload(node, workload))]),
  );
  const requested = new Map(all.map((node) => [node, createCpuMemoryAmounts(() => 0)]));
  const daemonRequests = new Map(requested);
  const daemons = new Map(all.map((node) => [node, 0]));
  for (const [{ manifest, replicas, requests }, pool] of pools) {
    const size = createCpuMemoryAmounts((res) => sumBy(pool, ({ allocatable }) => allocatable[res]));
    const sums = manifest.kind === "DaemonSet" ? daemonRequests : requested;
    for (const node of pool) {
      if (sums === daemonRequests) daemons.set(node, daemons.get(node)! + 1);
      const pods = (res: keyof CpuMemoryAmounts) =>
        sums === daemonRequests ? 1 : (replicas.value * node.allocatable[res]) / size[res] || 0;
      sums.set(
        node,
        createCpuMemoryAmounts((res) => sums.get(node)![res] + requests[res] * pods(res)),
      );
    }
  }
  const available = (node: KubernetesNode) =>
    createCpuMemoryAmounts((res) => node.allocatable[res] - daemonRequests.get(node)![res]);
  return (workload) => {
    const { requests, replicas } = workload;
    const eligible = pools.get(workload)!;
    // A rule has no effect on nodes without its label.
    const rules = listPodSpreadRules(workload).filter(
      ({ topologyKey }) => !eligible[0] || eligible.some((node) => getNodeLabel(node, topologyKey) !== undefined),
    );
    const crowdedNode = findCrowdedNode(workload);
    const currentZone = crowdedNode ? undefined : findCurrentZone(workload, eligible);
    const free = createCpuMemoryAmounts((res) =>
      sumBy(eligible, (node) => available(node)[res] - requested.get(node)![res]),
    );
    const freePerNode = createCpuMemoryAmounts((res) => (free[res] + replicas.value * requests[res]) / eligible.length);
    const { nodes, zones } = eligible.length > 0 ? selectListedNodes(workload, eligible) : assumeNodes(workload, rules);
    const exclusive = rules.filter(({ strength }) => strength === "exclusive");
    const slots = exclusive.map(
      ({ topologyKey }) => new Set(eligible.map((node) => getNodeLabel(node, topologyKey) ?? node)).size,
    );
    const countFitting = (node: KubernetesNode) =>
      Math.min(countPodsThatFit(requests, node.allocatable), Math.max(0, node.maxPods - daemons.get(node)!));
    const capacity = exclusive[0] ? Math.min(...slots) : sumBy(eligible, countFitting);
    const fit = Math.min(countPodsThatFit(requests, freePerNode), Math.max(...eligible.map(({ maxPods }) => maxPods)));
    const room = computePodsPerNode(
      workload,
      nodes.value,
      eligible[0] ? fit : UNLIMITED_PODS,
      capacity || UNLIMITED_PODS,
    );
    return {
      eligible,
      nodes,
      zones: zones.map((zone) => currentZone ?? zone),
      rules,
      crowdedNode,
      currentZone,
      perNode: exclusive[0]
        ? { value: 1, origin: listHostPorts(workload.pod)[0] ? "hostPort" : "podAntiAffinity", at: exclusive[0].at }
        : limitBySkew(room, replicas.value, nodes.value, rules),
      podCapacity: all.length > 0 ? capacity : UNLIMITED_PODS,
      scarceResource: POD_RESOURCE_NAMES.find(
        (res) =>
          requests[res] > 0 && eligible.some((node) => available(node)[res] > free[res] + POD_FIT_ROUNDING_TOLERANCE),
      ),
    };
  };
}

function findCrowdedNode({ observed, replicas, software, store }: ResolvedWorkload): string | undefined {
  if (!observed?.nodes[0] || replicas.value === 1) return undefined;
  const pods = observed.nodes.length;
  const needsQuorum = store?.cluster ? store.cluster.design === "majorityDecides" : software.needsQuorum;
  const need = store?.cluster && !needsQuorum ? 1 : assumeMinHealthyReplicas(pods, needsQuorum).value;
  const fullest = maxBy(groupByKey(observed.nodes, String), ({ length }) => length);
  return pods - fullest.length < need ? fullest[0] : undefined;
}

function findCurrentZone({ observed, replicas }: KubernetesWorkload, nodes: readonly KubernetesNode[]) {
  const zones = unique(observed?.nodes.map((name) => nodes.find((node) => node.name === name)?.zone) ?? []);
  return replicas.value > 1 && zones.length === 1 && nodes.some(({ zone }) => zone !== zones[0]) ? zones[0] : undefined;
}

/**
 * Computes the pod limit per node. Room for more than four times a node's share is never used, and would only slow the
 * simulation.
 */
function computePodsPerNode(
  { replicas, container }: KubernetesWorkload,
  nodes: number,
  fit: number,
  capacity: number,
): ImportedValueWithOrigin<number> {
  const share = Math.ceil(Math.min(replicas.value, capacity) / nodes);
  const ample = Math.min(replicas.value, 4 * share, 250);
  if (fit >= ample) return { value: ample, origin: "the most pods that could land on one node" };
  return {
    value: Math.max(share, fit),
    origin: "pods that fit on a node next to the other workloads' requests",
    at: container.get("resources").at,
  };
}

/** Applies `maxSkew`. A lost node still counts with no pods, so its pods cannot exceed the limit on the others. */
function limitBySkew(
  perNode: ImportedValueWithOrigin<number>,
  pods: number,
  nodes: number,
  rules: readonly PodSpreadRule[],
): PodPlacement["perNode"] {
  const limits = rules.flatMap(({ at, maxNodeSkew = 0 }): PodPlacement["perNode"][] => {
    const value = Math.floor((pods + (nodes - 1) * maxNodeSkew) / nodes);
    return maxNodeSkew > 0 ? [{ value, origin: "maxSkew", at, isBySkew: true }] : [];
  });
  return minBy([perNode, ...limits], ({ value }) => value);
}

type Nodes = Pick<PodPlacement, "nodes" | "zones">;

/** Whether all the workload's pods use a single volume. */
const hasOneVolume = ({ volume, replicas }: KubernetesWorkload): boolean =>
  Boolean(volume && (volume.isShared || replicas.value === 1));

/** Finds what pins all the workload's pods to one node. */
function findNodePin(workload: KubernetesWorkload): ImportedValueWithOrigin<number> | undefined {
  const { pod, volume, manifest, at } = workload;
  if (manifest.kind === "Pod") return { value: 1, origin: "a bare Pod is not rescheduled", at };
  if (volume?.isLocal && hasOneVolume(workload))
    return {
      value: 1,
      origin: volume.hostPath ? "its data is in a hostPath volume" : "it uses a local volume",
      at: volume.at,
    };
  const together = findAffinityToOwnNode(workload);
  if (together && workload.replicas.value > 1) return { value: 1, origin: "podAffinity", at: together.at };
  const pin = firstExistingConfigNode(pod.get("nodeName"), pod.get("nodeSelector"), pod.get("affinity"));
  const isPinned = pod.get("nodeName").text || listRequiredNodeLabelValues(pod, NODE_NAME_KEYS).length === 1;
  return isPinned ? { value: 1, origin: pin.key, at: pin.at } : undefined;
}

function selectListedNodes(workload: KubernetesWorkload, pool: readonly KubernetesNode[]): Nodes {
  const byZone = groupByKey(pool, ({ zone }) => zone);
  const isZonal = hasOneVolume(workload) && byZone.length > 1 && pool[0]!.isCloud;
  const reachable = isZonal
    ? (byZone.find((group) => group.some(({ name }) => name === workload.observed?.nodes[0])) ?? byZone[0]!)
    : pool;
  const enough = Math.max(6, 2 * workload.replicas.value);
  const counted =
    reachable.length > enough
      ? createAssumedValue(
          enough,
          "in a large cluster, a service uses 6 nodes or twice its pod count, whichever is more",
        )
      : {
          value: reachable.length,
          origin: isZonal ? "nodes in the zone of its volume" : "nodes that can run its pods",
          at: reachable[0]!.at,
        };
  const nodes = findNodePin(workload) ?? counted;
  const roundRobin = groupByKey(listNodeZones(reachable), String)
    .flatMap((group) => group.map((zone, turn) => ({ zone, turn })))
    .sort((a, b) => a.turn - b.turn);
  return { nodes, zones: roundRobin.slice(0, nodes.value).map(({ zone }) => zone) };
}

function assumeNodes(workload: KubernetesWorkload, rules: readonly PodSpreadRule[]): Nodes {
  const named = listRequiredNodeLabelValues(workload.pod, ZONE_LABEL_KEYS);
  const isSpread = named.length === 0 && rules.some(({ isZonal }) => isZonal);
  const origin = isSpread
    ? "three zones for pods that are spread by zone, with one node per pod plus a spare"
    : named.length > 0
      ? "a workload that names its zones has one node per pod there, plus a spare (at least 3)"
      : "one node per pod plus a spare (at least 3), and no zones (to use your nodes, also pass the output of `kubectl get nodes -o json`)";
  const nodes = findNodePin(workload) ?? createAssumedValue(Math.max(3, workload.replicas.value + 1), origin);
  return { nodes, zones: assignZonesRoundRobin(nodes.value, isSpread ? PLACEHOLDER_ZONES : named) };
}
