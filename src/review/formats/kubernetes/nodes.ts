import type { SourceLocation } from "../../../input/configFiles/configFileText.js";
import { firstExistingConfigNode, type YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { flattenAndDropFalsy, formatCountWithNoun } from "../../../input/format/wordingHelpers.js";
import type { ImportDiagnostics } from "../../model/configValueReader.js";
import {
  buildPlatformScenarioFields,
  type ConfigFinding,
  createAssumedValue,
  type ImportedScenarioFields,
  type ImportedService,
  type ImportedValueWithOrigin,
} from "../../model/importedService.js";
import { formatDistinctNames } from "../../model/listHelpers.js";
import { buildZoneFailureDomains } from "../../model/zones.js";
import { createFinding } from "../../rules/findings.js";
import { checkAllNodesInOneZone, checkVoterCount, reportSingleInstance } from "../../rules/redundancy.js";
import { CLOUD_VM_SCENARIO_FIELDS, extractLeadingIdentifier, groupByKey } from "../shared/replicaZonesAndFindings.js";
import {
  type CpuMemoryAmounts,
  createCpuMemoryAmounts,
  getManifestField,
  type KubernetesManifest,
  parseCpuOrMemoryQuantity,
} from "./manifests.js";

export interface KubernetesNode {
  readonly name: string;
  readonly at: SourceLocation;
  readonly labels: YamlConfigNode;
  readonly zone: string | undefined;
  /** The resources available to pods; infinite if the file does not state them. */
  readonly allocatable: CpuMemoryAmounts;
  readonly maxPods: number;
  /**
   * The taints that keep pods away permanently. A node that is not ready now still counts, because it returns in the
   * long run.
   */
  readonly taints: readonly YamlConfigNode[];
  readonly isCordoned: boolean;
  readonly isControlPlane: boolean;
  readonly isCloud: boolean;
  readonly ready: YamlConfigNode | undefined;
  readonly version: YamlConfigNode;
}

export const ZONE_LABEL_KEYS = ["topology.kubernetes.io/zone", "failure-domain.beta.kubernetes.io/zone"];
export const HOSTNAME_LABEL_KEY = "kubernetes.io/hostname";

export function parseKubernetesNode(
  { name, metadata, spec, status }: KubernetesManifest,
  notes: ImportDiagnostics,
): KubernetesNode {
  const labels = metadata.get("labels");
  const size = firstExistingConfigNode(getManifestField(status, "allocatable"), getManifestField(status, "capacity"));
  const ready = getManifestField(status, "conditions").items.find(
    (tree) => getManifestField(tree, "type").text === "Ready",
  );
  const isPermanent = (taint: YamlConfigNode) =>
    !getManifestField(taint, "key").text?.startsWith("node.kubernetes.io/");
  return {
    name,
    at: metadata.at,
    labels,
    zone: ZONE_LABEL_KEYS.map((key) => extractLeadingIdentifier(labels.get(key).text)).find(Boolean),
    allocatable: createCpuMemoryAmounts(
      (resource) => parseCpuOrMemoryQuantity(size.get(resource), notes) || Number.POSITIVE_INFINITY,
    ),
    maxPods: parseCpuOrMemoryQuantity(size.get("pods"), notes) || Number.POSITIVE_INFINITY,
    taints: getManifestField(spec, "taints").items.filter(
      (tree) => isPermanent(tree) && getManifestField(tree, "effect").text !== "PreferNoSchedule",
    ),
    isCordoned: notes.parseFlag(getManifestField(spec, "unschedulable"))?.value === true,
    isControlPlane: labels.entries.some(({ key }) => /^node-role\.kubernetes\.io\/(master|control-?plane)$/.test(key)),
    isCloud: /^(aws|gce|azure|digitalocean|hcloud|linode):/.test(getManifestField(spec, "providerID").text ?? ""),
    ready: ready && getManifestField(ready, "status"),
    version: getManifestField(getManifestField(status, "nodeInfo"), "kubeletVersion"),
  };
}

/** Returns the zone of each node, or an empty list unless all have one. */
export const listNodeZones = (nodes: readonly KubernetesNode[]): string[] =>
  nodes.every(({ zone }) => zone) ? nodes.map(({ zone }) => zone!) : [];

export const areCloudNodes = (nodes: readonly KubernetesNode[]): boolean =>
  nodes.length > 0 && nodes.every((node) => node.isCloud);

/** Returns the default node-monitor-grace-period for the nodes' version. It was raised in Kubernetes 1.32. */
export function getNodeMonitorGracePeriod([node]: readonly KubernetesNode[]): ImportedValueWithOrigin<number> {
  const minor = Number(/^v?1\.(\d+)/.exec(node?.version.text ?? "")?.[1]);
  return { value: minor < 32 ? 40 : 50, origin: "node-monitor-grace-period", formatTime: (seconds) => `${seconds}s` };
}

/** Builds the service fields for nodes whose workloads are unknown, assuming one pod per node. */
export function buildOnePodPerNodeFields(
  nodes: ImportedValueWithOrigin<number>,
  gracePeriod = getNodeMonitorGracePeriod([]),
): Pick<ImportedService, "design" | "fields" | "timeoutPath" | "othersServe"> {
  if (nodes.value === 1) return { design: "sharesLoad", fields: { nodes } };
  const origin =
    "a Deployment with one pod per node, half of which must be up, because no workload manifest was passed";
  return {
    design: "placesPods",
    fields: {
      nodes,
      state: createAssumedValue("stateless", origin),
      "pods.count": createAssumedValue(nodes.value, origin),
      "pods.perNode": createAssumedValue(2, origin),
      "pods.need": createAssumedValue(Math.ceil(nodes.value / 2), origin),
      ...buildPlatformScenarioFields("kubernetes", { gracePeriod }),
    },
    othersServe: true,
    timeoutPath: "platform.settings.gracePeriod",
  };
}

/** Returns the field for the scheduler's default of spreading a service's pods over zones where it can. */
export const buildDefaultZoneSpreadFields = (zones: readonly string[]): ImportedScenarioFields =>
  new Set(zones).size > 1 ? { "pods.spread": { value: "preferred", origin: "the scheduler's default" } } : {};

/** Builds the service for a node list without workloads. */
export function buildWorkerNodesService(all: readonly KubernetesNode[]): ImportedService {
  const schedulable = all.filter((node) => !node.isCordoned && !(node.isControlPlane && node.taints.length > 0));
  const workers = schedulable.length > 0 ? schedulable : all;
  const { at, version } = workers[0]!;
  const zones = listNodeZones(workers);
  const domains = buildZoneFailureDomains(zones);
  const nodes = { value: workers.length, origin: "schedulable nodes", at };
  const base = buildOnePodPerNodeFields(nodes, getNodeMonitorGracePeriod(workers));
  const cores = groupByKey(workers, ({ allocatable }) => Math.ceil(allocatable.cpu)).map(([{ allocatable }]) =>
    Math.ceil(allocatable.cpu),
  );
  return {
    ...base,
    name: "workers",
    at,
    summary: flattenAndDropFalsy(
      "Kubernetes",
      /(?<!\d)\d+\.\d+/.exec(version.text ?? "")?.[0],
      "workers",
      cores.every(Number.isFinite) && `with ${cores.join(" or ")} cores`,
      domains.length > 0 && `in ${formatCountWithNoun(domains.length, "zone")}`,
    ).join(" "),
    fields: {
      ...base.fields,
      ...buildDefaultZoneSpreadFields(zones),
      ...(areCloudNodes(workers) && CLOUD_VM_SCENARIO_FIELDS),
    },
    domains,
    findings: flattenAndDropFalsy<ConfigFinding>(
      checkAllNodesInOneZone(at, "the cluster", domains, "Add nodes in other zones."),
      workers.length === 1 &&
        reportSingleInstance(
          { name: "The cluster", at, unit: "worker node" },
          { change: "Add a worker node." },
          { domains: [], fields: { nodes: 2 } },
        ),
    ),
  };
}

export function checkKubernetesNodesReady(nodes: readonly KubernetesNode[]): ConfigFinding | undefined {
  const unready = nodes.filter(({ ready }) => ready && ready.text !== "True");
  return (
    unready[0] &&
    createFinding("node-not-ready", {
      at: unready[0].ready!.at,
      text: `These nodes are not Ready: ${formatDistinctNames(unready.map(({ name }) => name))}. The estimates assume that they are back in service.`,
      change: `Find the cause with \`kubectl describe node ${unready[0].name}\`.`,
    })
  );
}

/**
 * Builds the control plane's service. Pods keep running without it, but none is rescheduled. etcd is assumed to run on
 * its nodes.
 */
export function buildControlPlaneService(all: readonly KubernetesNode[]): ImportedService | undefined {
  const nodes = all.filter(({ isControlPlane }) => isControlPlane);
  const at = nodes[0]?.at;
  return (
    at && {
      name: "control plane",
      at,
      summary: `the control plane (${formatCountWithNoun(nodes.length, "node")})`,
      design: "majorityDecides",
      auxiliaryRole: "controller",
      fields: { nodes: { value: nodes.length, origin: "control plane nodes", at } },
      stub: { formats: ["etcd"], isUnmodeled: true },
      findings: checkVoterCount(nodes.length, at, "The control plane", "node"),
    }
  );
}
