import { flattenAndDropFalsy, formatCountWithNoun } from "../../../input/format/wordingHelpers.js";
import { sumBy } from "../../../kernel/collections.js";
import {
  buildPlatformScenarioFields,
  createAssumedValue,
  type ImportedPool,
  type ImportedScenarioFields,
  type ImportedService,
  type ImportedValueWithOrigin,
} from "../../model/importedService.js";
import { assignZonesRoundRobin, buildZoneFailureDomains } from "../../model/zones.js";
import {
  countHostsForServices,
  formatMebibytes,
  MEBIBYTE,
  withHosts,
  withRoomFor,
} from "../../scenario/pooledServices.js";
import { CLOUD_VM_SCENARIO_FIELDS } from "../shared/replicaZonesAndFindings.js";
import { type ClusterNodes, TYPICAL_NODE } from "./clusterNodes.js";
import { type CpuMemoryAmounts, createCpuMemoryAmounts } from "./manifests.js";
import { getNodeMonitorGracePeriod, listNodeZones, ZONE_LABEL_KEYS } from "./nodes.js";
import type { PodPlacement } from "./placement.js";
import { listRequiredNodeLabelValues } from "./schedulingRules.js";
import type { KubernetesWorkload } from "./workloads.js";
import { countSchedulablePods, DEFAULT_TOLERATION } from "./workloadToService.js";

const MIN_ASSUMED_NODES = 3;
/** Pods that restart one by one leave gaps, so an assumed pool has one more node for this many that are full. */
const NODES_PER_GAP = 8;
/** What kube-scheduler counts for a container without requests when it scores nodes. */
const DEFAULT_REQUESTS: CpuMemoryAmounts = { cpu: 0.1, memory: 200 * MEBIBYTE };
/** DaemonSets and system pods are taken to leave at least this share of a node. */
const MIN_FREE_SHARE = 0.25;
/** A pool has at most this many nodes, and a workload with more pods is modeled on nodes of its own. */
const MAX_POOLED_COUNT = 1_000;

/** A workload with its placement and its service as a cluster of its own. */
export interface PoolCandidate {
  readonly workload: KubernetesWorkload;
  readonly placement: PodPlacement;
  readonly service: ImportedService;
}

/**
 * Puts services on one pool of nodes, and returns them in the same order.
 * @param background the workloads that are no service, but take room on the nodes.
 */
export function placeOnNodePool(
  candidates: readonly PoolCandidate[],
  background: readonly KubernetesWorkload[],
  nodes: ClusterNodes,
): ImportedService[] {
  const pooled = candidates.filter(
    ({ workload, placement }) => workload.replicas.value <= MAX_POOLED_COUNT && placement.podCapacity > 0,
  );
  if (!pooled[0]) return candidates.map(({ service }) => service);
  const capacity = computeFreeCapacity(nodes, background);
  const place = (candidate: PoolCandidate, hosts: number): ImportedService => {
    const { service } = candidate;
    const fields = {
      ...buildRequestFields(candidate.workload, capacity),
      ...buildReplicaFields(candidate, nodes, hosts),
    };
    return { ...service, fields: { ...service.fields, ...fields } };
  };
  const placeAll = (pool: ImportedPool, hosts = Number(pool.fields.hosts!.value)) =>
    pooled.map((candidate) => ({ ...place(candidate, hosts), pool }));
  const empty = buildPool(nodes, capacity, pooled);
  // On one host, only anti-affinity and the requests keep pods apart.
  const sized = nodes.count ? empty : withHosts(empty, assumeNodeCount(empty, placeAll(empty, 1), pooled, nodes));
  const roomy = withRoomFor(sized, placeAll(sized));
  const hosts = Number(roomy.fields.hosts!.value);
  const domains = buildZoneFailureDomains(assignZonesRoundRobin(hosts, nodes.zones));
  const zones = domains.length > 0 ? ` in ${formatCountWithNoun(domains.length, "zone")}` : "";
  const pool = { ...roomy, domains, summary: `${formatCountWithNoun(hosts, "Kubernetes node")}${zones}` };
  const placed = new Map(placeAll(pool).map((service, i) => [pooled[i], service]));
  return candidates.map((candidate) => placed.get(candidate) ?? candidate.service);
}

function computeFreeCapacity(
  { size, count }: ClusterNodes,
  background: readonly KubernetesWorkload[],
): CpuMemoryAmounts {
  const countPerNode = ({ manifest, replicas }: KubernetesWorkload) =>
    manifest.kind === "DaemonSet" ? 1 : replicas.value / (count?.value ?? MIN_ASSUMED_NODES);
  const free = createCpuMemoryAmounts((res) => {
    const taken = sumBy(background, (workload) => workload.requests[res] * countPerNode(workload));
    return Math.max(MIN_FREE_SHARE * size[res], size[res] - taken);
  });
  return {
    cpu: Math.max(1, Math.floor(free.cpu * 1000)) / 1000,
    memory: Math.max(1, Math.floor(free.memory / MEBIBYTE)) * MEBIBYTE,
  };
}

function buildPool(
  nodes: ClusterNodes,
  { cpu, memory }: CpuMemoryAmounts,
  pooled: readonly PoolCandidate[],
): ImportedPool {
  const { count, listed, provisioned, zones } = nodes;
  const names = new Set(pooled.map(({ service }) => service.name));
  const origin = "what a node has left after DaemonSets and system pods";
  return {
    name: provisioned && !names.has(provisioned.name) ? provisioned.name : "Kubernetes nodes",
    at: provisioned?.at ?? count?.at ?? pooled[0]!.service.at,
    summary: "",
    fields: {
      hosts: count ? { ...count, value: Math.min(count.value, MAX_POOLED_COUNT) } : { value: 1, origin: "" },
      cores: Number.isFinite(cpu) ? { value: cpu, origin } : undefined,
      memory: Number.isFinite(memory) ? { value: formatMebibytes(memory / MEBIBYTE), origin } : undefined,
      size: nodes.instanceType,
      ...(nodes.isCloud && CLOUD_VM_SCENARIO_FIELDS),
      ...buildPlatformScenarioFields("kubernetes", {
        gracePeriod: getNodeMonitorGracePeriod(listed),
        toleration: DEFAULT_TOLERATION,
      }),
    },
    domains: buildZoneFailureDomains(zones),
    replaces: provisioned?.kubernetesNodes,
  };
}

/**
 * Assumes enough nodes to lose one, or a whole zone. With fewer, the result would show a shortage that only this
 * assumption causes, and would change with every repacking of the pods.
 */
function assumeNodeCount(
  pool: ImportedPool,
  services: readonly ImportedService[],
  pooled: readonly PoolCandidate[],
  { zones }: ClusterNodes,
): ImportedValueWithOrigin<number> {
  const exclusive = pooled.filter(({ placement }) => placement.rules.some(({ strength }) => strength === "exclusive"));
  const widest = Math.max(0, ...exclusive.map(({ workload }) => workload.replicas.value));
  const full = countHostsForServices(pool, services);
  const needed = full + Math.floor(full / NODES_PER_GAP);
  const spare = zones.length > 1 ? Math.ceil(needed / (zones.length - 1)) : 1;
  const count = Math.max(MIN_ASSUMED_NODES, zones.length, widest, Math.min(MAX_POOLED_COUNT, needed + spare));
  const origin = flattenAndDropFalsy(
    `the pods share ${count} Kubernetes nodes of ${TYPICAL_NODE.cpu} cores and ${TYPICAL_NODE.memory / MEBIBYTE / 1024} GiB`,
    zones.length > 0 ? `in ${formatCountWithNoun(zones.length, "zone")},` : "without zones,",
    `enough for their requests with a ${zones.length > 1 ? "zone" : "node"} to spare`,
    "(to use your nodes, add the output of `kubectl get nodes -o json`)",
  ).join(" ");
  return createAssumedValue(count, origin);
}

function buildRequestFields(
  { requests, container }: KubernetesWorkload,
  capacity: CpuMemoryAmounts,
): ImportedScenarioFields {
  const build = (
    res: keyof CpuMemoryAmounts,
    format: (amount: number) => unknown,
  ): ImportedValueWithOrigin | undefined => {
    if (!Number.isFinite(capacity[res])) return undefined;
    const value = format(Math.min(capacity[res], requests[res] || DEFAULT_REQUESTS[res]));
    if (requests[res] === 0) return { value, origin: "no request, so the scheduler's default for scoring" };
    if (requests[res] > capacity[res])
      return createAssumedValue(value, "a pod that requests more than the average node has gets a node to itself");
    return { value, origin: "requests", at: container.get("resources").at };
  };
  return {
    "pool.cores": build("cpu", (cores) => Math.max(1, Math.round(cores * 1000)) / 1000),
    "pool.memory": build("memory", (bytes) => formatMebibytes(Math.ceil(bytes / MEBIBYTE))),
  };
}

/** Builds the fields that make a service a workload of the pool. Pods that may use only some zones keep their own model. */
function buildReplicaFields(candidate: PoolCandidate, nodes: ClusterNodes, hosts: number): ImportedScenarioFields {
  const { workload, placement } = candidate;
  const { volume, pod } = workload;
  const replicas = countSchedulablePods(workload, placement);
  const allowed = nodes.listed[0]
    ? listNodeZones(placement.eligible).map((zone) => placement.currentZone ?? zone)
    : listRequiredNodeLabelValues(pod, ZONE_LABEL_KEYS);
  const isConfined = allowed.length > 0 && new Set(allowed).size < nodes.zones.length;
  if (isConfined && replicas.value > 1) return {};
  const hasZonalDisk = volume && nodes.zones.length > 1 && (nodes.isCloud || !nodes.listed[0]);
  return {
    "pool.replicas": replicas,
    "pool.perHost": countPodsOnFullestNode(candidate, nodes, hosts),
    "pool.pinnedTo": hasZonalDisk
      ? { value: "site", origin: "a cloud disk stays in its zone", at: volume.at }
      : isConfined
        ? { value: "site", origin: "it may run in only one zone", at: pod.at }
        : undefined,
  };
}

/**
 * The scheduler spreads new pods, but never moves one back. Once a node has been lost or drained, pods that no rule keeps
 * apart are therefore spread over one node fewer. That is not assumed on top of an assumed number of nodes,
 * nor if the files show where the pods run.
 */
function countPodsOnFullestNode(
  { workload, placement, service }: PoolCandidate,
  { count }: ClusterNodes,
  hosts: number,
): ImportedValueWithOrigin<number> {
  const usable = service.fields.nodes?.value === 1 ? 1 : placement.eligible.length || hosts;
  const pods = countSchedulablePods(workload, placement).value;
  const [even, drifted] = [usable, Math.max(1, usable - 1)].map((nodes) => Math.ceil(pods / nodes));
  return count && !workload.observed?.nodes[0] && placement.rules.length === 0 && drifted! > even!
    ? { value: drifted!, origin: "no rule spreads the pods, so they stay together after a node has been drained" }
    : { value: even!, origin: "there are more pods than nodes" };
}
