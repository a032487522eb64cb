import type { YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { maxBy, sumBy, unique } from "../../../kernel/collections.js";
import { parseInstanceName } from "../../../scenario/prices/instanceSizes.js";
import { classifyAuxiliaryRole } from "../../catalog/auxiliaryRoles.js";
import type { ImportedService, ImportedValueWithOrigin } from "../../model/importedService.js";
import type { ConfiguredNodes } from "../../model/importerInterface.js";
import { PLACEHOLDER_ZONES } from "../../model/zones.js";
import { MEBIBYTE } from "../../scenario/pooledServices.js";
import { extractLeadingIdentifier } from "../shared/replicaZonesAndFindings.js";
import { type CpuMemoryAmounts, createCpuMemoryAmounts, type KubernetesManifest } from "./manifests.js";
import { areCloudNodes, type KubernetesNode, listNodeZones, ZONE_LABEL_KEYS } from "./nodes.js";
import { countNodesOfPods } from "./observedPods.js";
import { listPodSpreadRules, listRequiredNodeLabelValues } from "./schedulingRules.js";
import type { KubernetesWorkload } from "./workloads.js";

/** The node that is assumed if no file describes one. It is the one in the price lists. */
export const TYPICAL_NODE: CpuMemoryAmounts = { cpu: 4, memory: 16 * 1024 * MEBIBYTE };

/** What the files say about the nodes of a cluster. */
export interface ClusterNodes {
  /** Absent if it has to be assumed. */
  readonly count: ImportedValueWithOrigin<number> | undefined;
  /** The mean size of a node; infinite if its object states none. */
  readonly size: CpuMemoryAmounts;
  readonly instanceType?: ImportedValueWithOrigin | undefined;
  readonly zones: readonly string[];
  readonly isCloud: boolean;
  /** The Node objects that can run a workload. */
  readonly listed: readonly KubernetesNode[];
  /** The service for the nodes in Terraform or CloudFormation, if they come from there. */
  readonly provisioned?: ImportedService | undefined;
}

/**
 * Finds the nodes that workloads share: the Node objects, else those that infrastructure code defines, else typical ones.
 * @param others the services of the other formats.
 */
export function findClusterNodes(
  listed: readonly KubernetesNode[],
  workloads: readonly KubernetesWorkload[],
  manifests: readonly KubernetesManifest[],
  others: readonly ImportedService[],
): ClusterNodes {
  if (listed[0])
    return {
      count: { value: listed.length, origin: "nodes that can run the pods", at: listed[0].at },
      size: createCpuMemoryAmounts((res) => sumBy(listed, ({ allocatable }) => allocatable[res]) / listed.length),
      zones: unique(listNodeZones(listed)).sort(),
      isCloud: areCloudNodes(listed),
      listed,
    };
  const clusters = others.filter(({ kubernetesNodes }) => kubernetesNodes).sort((a, b) => (a.name < b.name ? -1 : 1));
  if (clusters.length === 0)
    return (
      findEksctlNodes(manifests) ?? {
        count: countNodesOfPods(manifests),
        size: TYPICAL_NODE,
        zones: assumeZones(workloads),
        isCloud: false,
        listed,
      }
    );
  const provisioned = maxBy(clusters, ({ fields }) => Number(fields.nodes?.value));
  const { zones, cores = TYPICAL_NODE.cpu, gigabytes } = provisioned.kubernetesNodes!;
  return {
    count: provisioned.fields.nodes as ImportedValueWithOrigin<number>,
    size: { cpu: cores, memory: gigabytes ? gigabytes * 1024 * MEBIBYTE : TYPICAL_NODE.memory },
    instanceType: provisioned.fields.size,
    zones: unique(zones).sort(),
    isCloud: true,
    listed,
    provisioned,
  };
}

/** Overrides the number of nodes and their zones. Every zone gets at least one node. */
export function withConfiguredNodes(found: ClusterNodes, { count, zones }: ConfiguredNodes): ClusterNodes {
  if (!zones) return count ? { ...found, count, zones: found.zones.slice(0, count.value) } : found;
  const known = count ?? found.count;
  return { ...found, zones, count: known && { ...known, value: Math.max(known.value, zones.length) } };
}

/** Assumes zones only if the application's own pods show that there are some. */
function assumeZones(workloads: readonly KubernetesWorkload[]): string[] {
  const own = workloads.filter(
    ({ name, container, manifest }) =>
      !classifyAuxiliaryRole({ name, image: container.get("image").text, namespace: manifest.namespace }),
  );
  const named = unique(own.flatMap(({ pod }) => listRequiredNodeLabelValues(pod, ZONE_LABEL_KEYS))).sort();
  const isSpread = own.some((workload) => listPodSpreadRules(workload).some(({ isZonal }) => isZonal));
  return named.length > 1 || !isSpread ? named : [...named, ...PLACEHOLDER_ZONES.slice(named.length)];
}

/** eksctl's defaults for a node group. */
const EKSCTL_GROUP = { nodes: 2, instanceType: "m5.large" };

/** Reads the nodes of the largest cluster that eksctl's ClusterConfig objects define. */
function findEksctlNodes(manifests: readonly KubernetesManifest[]): ClusterNodes | undefined {
  const countNodes = (group: YamlConfigNode): number =>
    ["desiredCapacity", "minSize"]
      .map((key) => group.get(key).text ?? "")
      .map((text) => (/^\d{1,6}$/.test(text) ? Number(text) : undefined))
      .find((count) => count !== undefined) ?? EKSCTL_GROUP.nodes;
  const clusters = manifests
    .filter(({ kind, tree }) => kind === "ClusterConfig" && tree.get("apiVersion").text?.startsWith("eksctl.io/"))
    .map(({ tree }) => ({ tree, groups: [...tree.get("managedNodeGroups").items, ...tree.get("nodeGroups").items] }))
    .filter(({ groups }) => sumBy(groups, countNodes) > 0);
  if (clusters.length === 0) return undefined;
  const { tree, groups } = maxBy(clusters, (cluster) => sumBy(cluster.groups, countNodes));
  const largest = maxBy(groups, countNodes);
  const type =
    largest.get("instanceType").text ?? largest.get("instanceTypes").items[0]?.text ?? EKSCTL_GROUP.instanceType;
  const shape = parseInstanceName(type);
  const named = groups.flatMap((group) => {
    const own = group.get("availabilityZones").items;
    const zones = (own[0] ? own : tree.get("availabilityZones").items).map(({ text }) => text ?? "");
    return zones.length > 0 && zones.every((zone) => extractLeadingIdentifier(zone) === zone && !zone.includes("$"))
      ? zones
      : [""];
  });
  return {
    count: { value: sumBy(groups, countNodes), origin: "desiredCapacity of the node groups", at: largest.at },
    // The small burstable types are priced as fewer cores than the two that they have.
    size: shape ? { cpu: Math.max(2, shape.cores), memory: shape.gigabytes * 1024 * MEBIBYTE } : TYPICAL_NODE,
    instanceType: shape && { value: type, origin: "instanceType", at: largest.at },
    zones: named.includes("") ? PLACEHOLDER_ZONES : unique(named).sort(),
    isCloud: true,
    listed: [],
  };
}
