import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import type { ImportDiagnostics } from "../shared/configValueReader.js";
import { buildPlatformScenarioFields, type ConfigFinding, noFailoverFinding } from "../shared/importedService.js";
import { getAwsAvailabilityZones } from "./awsCompute.js";
import {
  countNodesWithStandby,
  createSingleMachineGroup,
  isTerraformAttributeTrue,
  noBackupsFinding,
  readFirstKnownNodeCount,
  SYNC_REPLICATION_FIELDS,
  type TerraformMachineGroup,
  type TerraformResourceReaders,
} from "./machineGroup.js";
import { listStringValues, type TerraformInventory, type TerraformResource } from "./parseResources.js";
import { findReferencedResources } from "./references.js";

function readRdsInstance(resource: TerraformResource, inventory: TerraformInventory): TerraformMachineGroup | string {
  const { values } = resource;
  if (
    values.get("replicate_source_db").text ||
    findReferencedResources(inventory, resource, /^aws_db_instance$/, "replicate_source_db")[0]
  )
    return "read replica, promoted only manually";
  const [multiAz, retention] = [values.get("multi_az"), values.get("backup_retention_period")];
  return {
    label: isTerraformAttributeTrue(multiAz) ? "RDS with Multi-AZ" : "RDS without Multi-AZ",
    role: "database",
    nodes: countNodesWithStandby(multiAz, isTerraformAttributeTrue(multiAz)),
    zones: isTerraformAttributeTrue(multiAz) ? 2 : getAwsAvailabilityZones(resource),
    fix: "Set `multi_az = true`.",
    failover: { ...SYNC_REPLICATION_FIELDS, ...buildPlatformScenarioFields("rds", {}) },
    findings: flattenAndDropFalsy<ConfigFinding>(
      retention.text === "0" && noBackupsFinding(resource, retention, "Set `backup_retention_period = 7`."),
    ),
  };
}

const readClusterInstance = (resource: TerraformResource, inventory: TerraformInventory): TerraformMachineGroup => ({
  ...createSingleMachineGroup(
    resource,
    resource.type.includes("docdb") ? "DocumentDB" : "Aurora",
    getAwsAvailabilityZones(resource),
  ),
  role: "database",
  partOf:
    findReferencedResources(inventory, resource, /^aws_(rds|docdb)_cluster$/, "cluster_identifier")[0]?.address ??
    resource.address.replace(/\[[^\]]*\]$/, ""),
  fix: `Add an \`${resource.type}\` in another zone.`,
  failover: buildPlatformScenarioFields("aurora", {}),
});

function readReplicationGroup(
  { values, address }: TerraformResource,
  _: TerraformInventory,
  notes: ImportDiagnostics,
): TerraformMachineGroup {
  const [automatic, replicas] = [
    values.get("automatic_failover_enabled"),
    notes.parseCount(values.get("replicas_per_node_group")),
  ];
  const nodes = replicas?.value
    ? { ...replicas, value: replicas.value + 1 }
    : readFirstKnownNodeCount(notes, values.get("num_cache_clusters"), values.get("number_cache_clusters"));
  const zones = listStringValues(values.get("preferred_cache_cluster_azs"));
  const isManual = nodes.value > 1 && !nodes.isAssumed && !isTerraformAttributeTrue(automatic);
  if (Number(values.get("num_node_groups").text) > 1)
    notes.omit(values.at, `The other shards of ${address}. Only one shard is modeled.`);
  return {
    label: "ElastiCache",
    role: "database",
    nodes,
    zones: zones.length === 0 && isTerraformAttributeTrue(values.get("multi_az_enabled")) ? 2 : zones,
    fix: "Set `num_cache_clusters = 2`, and turn on `automatic_failover_enabled` and `multi_az_enabled`.",
    failover: {
      "replication.mode": { value: "async", origin: "" },
      coverage: isManual ? { value: "0%", origin: automatic.key, at: automatic.at } : undefined,
    },
    findings: flattenAndDropFalsy<ConfigFinding>(
      isManual &&
        noFailoverFinding(
          automatic.at,
          `${address} does not promote a replica automatically when the primary fails.`,
          `Set \`${automatic.key} = true\`.`,
        ),
    ),
  };
}

export const AWS_DATABASE_TERRAFORM_READERS: TerraformResourceReaders = {
  aws_db_instance: readRdsInstance,
  aws_rds_cluster_instance: readClusterInstance,
  aws_docdb_cluster_instance: readClusterInstance,
  aws_elasticache_replication_group: readReplicationGroup,
  aws_elasticache_cluster: (resource, _, notes) =>
    resource.values.get("replication_group_id").text
      ? "additional member of a replication group"
      : {
          label: "ElastiCache",
          role: resource.values.get("engine").text === "memcached" ? "machines" : "database",
          nodes: readFirstKnownNodeCount(notes, resource.values.get("num_cache_nodes")),
          zones: resource.values.get("az_mode").text === "cross-az" ? 2 : getAwsAvailabilityZones(resource),
          fix: "Add a second node in another zone. For Redis, use an `aws_elasticache_replication_group`.",
        },
};
