import { firstExistingConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { flattenAndDropFalsy, formatCountWithNoun } from "../../../input/format/wordingHelpers.js";
import { createImportedDuration, type ImportDiagnostics } from "../../model/configValueReader.js";
import {
  buildPlatformScenarioFields,
  createAssumedValue,
  type ImportedScenarioFields,
  type ImportedService,
  type ImportedValueWithOrigin,
} from "../../model/importedService.js";
import { buildZoneFailureDomains } from "../../model/zones.js";
import { assumeMinHealthyReplicas, CLOUD_VM_SCENARIO_FIELDS } from "../shared/replicaZonesAndFindings.js";
import { buildDefaultZoneSpreadFields, getNodeMonitorGracePeriod } from "./nodes.js";
import type { PodPlacement } from "./placement.js";
import { buildStartupFields } from "./probes.js";
import { findNodeUnreachableToleration, isWorkloadKind, type KubernetesWorkload } from "./workloads.js";

/**
 * Builds the service for a workload on nodes of its own, without findings.
 * @param isCloud whether the nodes are cloud instances.
 */
export function kubernetesWorkloadToService(
  workload: KubernetesWorkload,
  placement: PodPlacement,
  isCloud: boolean,
  notes: ImportDiagnostics,
): ImportedService {
  const { name, at, manifest, replicas, maxReplicas, software, volume } = workload;
  const { nodes, zones } = placement;
  const hasState = software.hasData || volume !== undefined || manifest.kind === "StatefulSet";
  const fields = {
    nodes,
    state: { value: hasState ? "stateful" : "stateless", origin: "" },
    ...(isCloud && CLOUD_VM_SCENARIO_FIELDS),
  };
  const summary = flattenAndDropFalsy(
    manifest.kind === "Pod"
      ? "Kubernetes Pod"
      : `${manifest.kind === "Service" ? "Knative" : "Kubernetes"} ${manifest.kind} with ${formatCountWithNoun(replicas.value, "pod")}`,
    maxReplicas !== undefined && `autoscaled up to ${maxReplicas}`,
  ).join(", ");
  const onOneNode: ImportedService = {
    name,
    at,
    summary,
    design: "sharesLoad",
    fields,
    domains: buildZoneFailureDomains(zones),
  };
  if (nodes.value === 1) return onOneNode;
  const pods = buildPodFields(workload, placement);
  const othersServe = Number(pods["pods.count"]?.value) > Number(pods["pods.need"]?.value);
  return {
    ...onOneNode,
    design: "placesPods",
    fields: {
      ...fields,
      ...pods,
      ...buildPlatformScenarioFields("kubernetes", buildSettings(workload, placement, isCloud, notes)),
    },
    othersServe,
    timeoutPath: `platform.settings.${othersServe ? "gracePeriod" : "toleration"}`,
  };
}

function buildPodFields(workload: KubernetesWorkload, placement: PodPlacement): ImportedScenarioFields {
  const count = countRunningPods(workload, placement);
  const [budget] = workload.budgets;
  const { needsQuorum } = workload.software;
  const isNeed = !needsQuorum && budget?.isMinimum && budget.value > 1 && budget.value < count.value;
  const rule = placement.rules.find(({ isZonal, strength }) => isZonal && strength !== "preferred");
  const defaultSpread = buildDefaultZoneSpreadFields(placement.zones)["pods.spread"];
  return {
    "pods.count": count,
    "pods.perNode": placement.perNode,
    "pods.need": isNeed
      ? createAssumedValue(
          budget.value,
          "a service with a PodDisruptionBudget needs as many pods as its minAvailable specifies",
        )
      : assumeMinHealthyReplicas(count.value, needsQuorum),
    "pods.minAvailable": budget?.value && budget.value <= count.value ? budget : undefined,
    "pods.spread":
      defaultSpread && rule ? { value: "required", origin: "spread over zones", at: rule.at } : defaultSpread,
  };
}

function countRunningPods(workload: KubernetesWorkload, placement: PodPlacement): ImportedValueWithOrigin<number> {
  const { replicas, volume, at } = workload;
  if (placement.crowdedNode) return { value: 1, origin: "its pods share a node now, and fail together", at };
  return volume?.isShared && replicas.value > 1
    ? { value: 1, origin: "all pods must run on the node that mounts their volume", at: volume.at }
    : countSchedulablePods(workload, placement);
}

/** Counts the pods that the nodes have room for. A workload without room for any is down, and gets no estimate. */
export const countSchedulablePods = (
  { replicas }: KubernetesWorkload,
  { podCapacity }: PodPlacement,
): ImportedValueWithOrigin<number> =>
  podCapacity > 0 && podCapacity < replicas.value
    ? { ...replicas, value: podCapacity, origin: "pods that can be scheduled" }
    : replicas;

export const DEFAULT_TOLERATION = createImportedDuration(
  "tolerationSeconds of node.kubernetes.io/unreachable",
  300,
  "s",
);

function buildSettings(
  workload: KubernetesWorkload,
  { eligible }: PodPlacement,
  isCloud: boolean,
  notes: ImportDiagnostics,
): ImportedScenarioFields {
  const { pod, container, manifest } = workload;
  const probes = pod.get("containers").items.map((tree) => tree.get("livenessProbe"));
  const probe = firstExistingConfigNode(container.get("livenessProbe"), ...probes);
  const bound = findRescheduleBlocker(workload);
  // The API treats 0 as unset.
  const unlessZero = (value: ImportedValueWithOrigin<number> | undefined) => (value?.value ? value : undefined);
  return {
    workload: bound,
    freedBy:
      bound && isCloud
        ? createAssumedValue("nodeDeleted", "the cloud provider deletes the Node object of a failed instance")
        : undefined,
    gracePeriod: getNodeMonitorGracePeriod(eligible),
    toleration:
      notes.parseTime(findNodeUnreachableToleration(workload)?.get("tolerationSeconds"), "s") ?? DEFAULT_TOLERATION,
    livenessProbe: probe.exists
      ? { value: true, origin: "livenessProbe", at: probe.at }
      : // An operator adds its own probes.
        isWorkloadKind(manifest)
        ? { value: false, origin: "no livenessProbe", at: container.at }
        : undefined,
    probePeriod: unlessZero(notes.parseTime(probe.get("periodSeconds"), "s")),
    probeTimeout: unlessZero(notes.parseTime(probe.get("timeoutSeconds"), "s")),
    probeFailures: unlessZero(notes.parseCount(probe.get("failureThreshold"))),
    termination: notes.parseTime(pod.get("terminationGracePeriodSeconds"), "s"),
    ...buildStartupFields(workload, notes),
  };
}

/** Finds what prevents a pod on a lost node from restarting elsewhere automatically. */
function findRescheduleBlocker(workload: KubernetesWorkload): ImportedValueWithOrigin<string> | undefined {
  const { manifest, volume, at } = workload;
  if (manifest.kind === "StatefulSet") return { value: "statefulset", origin: "is a StatefulSet", at };
  if (volume) return { value: "volume", origin: "uses a volume that only one node can mount", at: volume.at };
  const toleration = findNodeUnreachableToleration(workload);
  if (!toleration || toleration.get("tolerationSeconds").exists) return undefined;
  return { value: "statefulset", origin: "tolerates unreachable nodes without tolerationSeconds", at: toleration.at };
}
