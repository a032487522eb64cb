import type { SourceLocation } from "../../../../input/configFiles/configFileText.js";
import { formatCountWithNoun } from "../../../../input/format/wordingHelpers.js";
import type { DataProduct } from "../../../catalog/classifyContainerImage.js";
import type { ConfigFinding, ImportedServicePatch } from "../../../model/importedService.js";
import { createFinding } from "../../../rules/findings.js";
import { CLUSTER_TYPES, type ClusterTypeName } from "./clusterTypes.js";

/** Builds the change to a cluster of three pods with default settings. */
function buildThreePodPatch(name: ClusterTypeName): ImportedServicePatch {
  const { design, platform } = CLUSTER_TYPES[name];
  const replication = design === "standbysFollow" ? { mode: "async" } : undefined;
  return { design, fields: { nodes: 3, replication, "platform.name": platform } };
}

/** Adapts a finding whose fix is a cluster to a service that is modeled as pods. */
export function adaptFindingToPods(finding: ConfigFinding, type: ClusterTypeName): ConfigFinding {
  const { fixed, metric } = finding.effect ?? {};
  if (!fixed || metric !== "downtime") return { ...finding, effect: undefined };
  const { design, fields } = buildThreePodPatch(type);
  return {
    ...finding,
    effect: {
      metric,
      conditions: { domains: [], fields: { "pods.spread": undefined } },
      fixed: { design, fields: { pods: undefined, platform: undefined, ...fields, ...fixed.fields } },
    },
  };
}

/** The usual way to give a product automatic failover on Kubernetes. */
const FAILOVER_REMEDIES: Partial<Record<DataProduct, readonly [ClusterTypeName, change: string]>> = {
  postgres: [
    "cloudNativePg",
    "Run it with an operator that replicates and fails over, such as CloudNativePG, or with Patroni.",
  ],
  mysql: ["groupReplication", "Use group replication (InnoDB Cluster) or Galera, with three pods."],
  redis: ["sentinel", "Run Redis Sentinel with three pods, and have the clients ask it for the master."],
  mongodb: ["mongodb", "Start the pods with `--replSet`, and initiate a replica set of three."],
  rabbitmq: [
    "rabbitmq",
    "Form a cluster of three with `cluster_formation.peer_discovery_backend`, and use quorum queues.",
  ],
  elasticsearch: ["elasticsearch", "Remove `discovery.type`, and form a cluster of three master-eligible nodes."],
};

/**
 * Reports pods of which none takes over from another. Returns undefined for a product with no known remedy.
 * @param replicates whether the other pods follow the primary.
 */
export function reportNoFailover(
  { name, product, label }: { name: string; product: DataProduct; label: string },
  pods: number,
  at: SourceLocation,
  replicates: boolean,
): ConfigFinding | undefined {
  const [type, change] = FAILOVER_REMEDIES[product] ?? [];
  if (!type || !change) return undefined;
  const text = replicates
    ? `${name} has ${formatCountWithNoun(pods - 1, "replica")}, but nothing in these files promotes one. Writes stop whenever the primary's pod is down.`
    : `${name} runs ${pods} pods of ${label}, but nothing in these files replicates data between them or promotes one. Each pod has its own data, which is unavailable while that pod is down.`;
  const effect = { metric: "downtime", fixed: {} } as const;
  const severity = replicates || product === "redis" ? "warning" : "error";
  return adaptFindingToPods(createFinding("no-automatic-failover", { severity, at, text, change, effect }), type);
}
