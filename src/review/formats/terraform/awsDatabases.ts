import type { ImportDiagnostics } from "../../model/configValueReader.js";
import { buildPlatformScenarioFields, createAssumedValue } from "../../model/importedService.js";
import { createFinding } from "../../rules/findings.js";
import {
  createFix,
  createProviderDefault,
  createSize,
  getAttribute,
  getResourceName,
  listAssumptions,
  listKnownNames,
  readChoice,
  readCount,
  readInstanceType,
  translateName,
} from "./attributes.js";
import { getAwsAvailabilityZones } from "./awsNetwork.js";
import {
  ASYNC_REPLICATION_FIELDS,
  assumeBackups,
  countNodesWithStandby,
  createSingleMachineGroup,
  reportBackupsOff,
  SYNC_REPLICATION_FIELDS,
  type TerraformMachineGroup,
  type TerraformResourceReaders,
} from "./machineGroup.js";
import type { TerraformInventory, TerraformResource } from "./parseResources.js";
import { findReferencedResources, findReferringResources } from "./references.js";

const RDS = { zonal: "aws-rds", redundant: "aws-rds-multi-az" };
const RDS_FAILOVER = { ...SYNC_REPLICATION_FIELDS, ...buildPlatformScenarioFields("rds", {}) };
const ELASTICACHE = { zonal: "aws-elasticache", redundant: "aws-elasticache-multi-az", unit: "node" };
const CLUSTER_INSTANCE = /^aws_(rds|docdb)_cluster_instance$/;

const readEngine = ({ values }: TerraformResource, otherwise: string): string =>
  listKnownNames(values.get("engine"))[0] ?? otherwise;

function readRdsInstance(resource: TerraformResource, inventory: TerraformInventory): TerraformMachineGroup {
  const { values } = resource;
  const isReadReplica = Boolean(
    values.get("replicate_source_db").text ||
      findReferencedResources(inventory, resource, "aws_db_instance", "replicate_source_db")[0],
  );
  const multiAz = readChoice(values.get("multi_az"), "false");
  const hasStandby = multiAz.value === "true";
  const retention = values.get("backup_retention_period");
  // AWS Backup can take the place of the database's own backups.
  const isBackedUp = findReferringResources(inventory, resource, /^aws_backup_selection$/, "resources").length > 0;
  return {
    isReadReplica,
    label: isReadReplica
      ? "RDS read replica"
      : multiAz.isAssumed
        ? "RDS"
        : hasStandby
          ? "RDS with Multi-AZ"
          : "RDS without Multi-AZ",
    role: "database",
    engine: readEngine(resource, "database"),
    nodes: countNodesWithStandby(multiAz, hasStandby),
    zones: hasStandby ? 2 : getAwsAvailabilityZones(resource),
    size: readInstanceType(values.get("instance_class")),
    managed: RDS,
    fix: createFix(resource, { multi_az: true }),
    failover: RDS_FAILOVER,
    assumed: isBackedUp || isReadReplica ? [] : assumeBackups(retention),
    listFindings: (name) => [
      (retention.text ?? "0") === "0" &&
        !isBackedUp &&
        !isReadReplica &&
        reportBackupsOff(name, retention, createFix(resource, { backup_retention_period: 7 })),
    ],
  };
}

/** An Aurora capacity unit has 2 GB of memory, and costs about as much as one core of an instance. */
const GIGABYTES_PER_CAPACITY_UNIT = 2;

function readClusterInstance(resource: TerraformResource, inventory: TerraformInventory): TerraformMachineGroup {
  const isAurora = !resource.type.includes("docdb");
  const [cluster] = findReferencedResources(inventory, resource, /^aws_(rds|docdb)_cluster$/, "cluster_identifier");
  const type = resource.values.get("instance_class");
  const capacity = getAttribute((cluster ?? resource).values, "serverlessv2_scaling_configuration", "min_capacity");
  const units = Math.max(0.5, Number(capacity.text));
  return {
    ...createSingleMachineGroup(resource, isAurora ? "Aurora" : "DocumentDB", getAwsAvailabilityZones(resource)),
    role: "database",
    engine: isAurora ? readEngine(cluster ?? resource, "aurora") : "documentdb",
    partOf: cluster?.address ?? resource.address.replace(/\[[^\]]*\]$/, ""),
    size:
      type.text === "db.serverless"
        ? createSize(capacity, units, units * GIGABYTES_PER_CAPACITY_UNIT)
        : readInstanceType(type),
    managed: { zonal: isAurora ? "aws-aurora" : "aws-documentdb" },
    assumed: [],
    fix: `Add a second \`${translateName(resource, resource.type)}\`, in another zone.`,
    failover: buildPlatformScenarioFields("aurora", {}),
  };
}

/** Reads a cluster that needs no instance resources: a Multi-AZ DB cluster, or Aurora Serverless v1. */
function readRdsCluster(resource: TerraformResource, inventory: TerraformInventory): TerraformMachineGroup[] | string {
  const { values, at } = resource;
  if (findReferringResources(inventory, resource, CLUSTER_INSTANCE, "cluster_identifier").length > 0) return [];
  const type = values.get("db_cluster_instance_class");
  const base = { role: "database", engine: readEngine(resource, "aurora"), fix: "" } as const;
  if (type.text) {
    const takeover = createAssumedValue({ uniform: ["15s", "35s"] }, "a Multi-AZ DB cluster fails over in 15s to 35s");
    return [
      {
        ...base,
        label: "RDS Multi-AZ cluster",
        nodes: { value: 3, origin: "a writer and two readable standbys", at: type.at },
        zones: 3,
        size: readInstanceType(type),
        managed: { ...RDS, takeover },
        failover: RDS_FAILOVER,
      },
    ];
  }
  const mode = values.get("engine_mode");
  if (mode.text !== "serverless")
    return inventory.resources.some(({ type }) => CLUSTER_INSTANCE.test(type)) ? [] : "a cluster without instances";
  return [
    {
      ...base,
      label: "Aurora Serverless v1",
      nodes: { value: 1, origin: mode.key, at },
      zones: [],
      size: createSize(mode, 1, GIGABYTES_PER_CAPACITY_UNIT),
      managed: { zonal: "aws-aurora" },
      fix: "Move to Aurora Serverless v2, with a second instance in another zone.",
    },
  ];
}

function readReplicationGroup(
  resource: TerraformResource,
  _: TerraformInventory,
  notes: ImportDiagnostics,
): TerraformMachineGroup {
  const { values } = resource;
  const setting = values.get("automatic_failover_enabled");
  const automatic = readChoice(setting, "false");
  const readShardSetting = (key: string) => readCount(1, values.get(key), getAttribute(values, "cluster_mode", key));
  const [replicas, shards] = ["replicas_per_node_group", "num_node_groups"].map(readShardSetting);
  const isSharded = shards !== undefined && shards.value > 1;
  const clusters = values.get("num_cache_clusters");
  // Automatic failover is rejected without a replica.
  const nodes =
    replicas && (replicas.value > 0 || isSharded)
      ? { ...replicas, value: replicas.value + 1 }
      : (readCount(2, clusters, values.get("number_cache_clusters")) ??
        (automatic.value === "true"
          ? createAssumedValue(2, "2 nodes, which automatic failover requires")
          : createProviderDefault(clusters, 1)));
  const zones = listKnownNames(values.get("preferred_cache_cluster_azs"));
  const isManual = nodes.value > 1 && !nodes.isAssumed && automatic.value !== "true" && !automatic.isAssumed;
  if (isSharded)
    notes.omit(values.at, `Outages of the other shards of ${getResourceName(resource)}. Only one shard is modeled.`);
  return {
    label: "ElastiCache",
    role: "cache",
    engine: readEngine(resource, "redis"),
    nodes,
    zones: zones.length === 0 && values.get("multi_az_enabled").text === "true" ? 2 : zones,
    size: readInstanceType(values.get("node_type")),
    managed: {
      ...ELASTICACHE,
      instances: isSharded ? { ...shards, value: shards.value * nodes.value } : undefined,
      takeover: isManual ? createAssumedValue("5min", "a failed primary is replaced in 5 minutes") : undefined,
    },
    fix: createFix(resource, {
      ...(replicas ? { replicas_per_node_group: 1 } : { num_cache_clusters: 2 }),
      automatic_failover_enabled: true,
      multi_az_enabled: true,
    }),
    failover: { ...ASYNC_REPLICATION_FIELDS, coverage: isManual ? { ...automatic, value: "0%" } : undefined },
    assumed: nodes.value > 1 ? listAssumptions(readChoice(setting, "true")) : [],
    listFindings: (name) => [
      isManual &&
        createFinding("no-automatic-failover", {
          at: automatic.at!,
          text: `${name} does not promote a replica automatically when the primary fails.`,
          ...createFix(resource, { automatic_failover_enabled: true }),
          effect: { metric: "downtime", fixed: { fields: { failover: undefined } } },
        }),
    ],
  };
}

function readCacheCluster(resource: TerraformResource, inventory: TerraformInventory): TerraformMachineGroup | string {
  const { values } = resource;
  const key = "replication_group_id";
  if (values.get(key).text || findReferencedResources(inventory, resource, /^aws_elasticache_/, key)[0])
    return "additional member of a replication group";
  if (findReferringResources(inventory, resource, /_replication_group$/, "primary_cluster_id")[0])
    return "primary of a replication group";
  const engine = readEngine(resource, "redis");
  const count = values.get("num_cache_nodes");
  const mode = readChoice(values.get("az_mode"), "single-az");
  const zones = getAwsAvailabilityZones(resource);
  const isMemcached = engine === "memcached";
  return {
    label: "ElastiCache",
    role: "cache",
    engine,
    nodes: readCount(1, count) ?? createProviderDefault(count, 1),
    zones: mode.value === "cross-az" ? 2 : zones.length > 0 || !isMemcached || mode.isAssumed ? zones : 1,
    size: readInstanceType(values.get("node_type")),
    managed: ELASTICACHE,
    assumed: listAssumptions(mode),
    fix: isMemcached
      ? createFix(resource, { num_cache_nodes: 2, az_mode: "cross-az" })
      : `Use an \`${translateName(resource, "aws_elasticache_replication_group")}\` with two nodes and automatic failover.`,
  };
}

/** Reads a serverless cache, which always has replicas in other zones. */
const readServerlessCache = ({ values, at }: TerraformResource): TerraformMachineGroup => ({
  label: "ElastiCache Serverless",
  role: "cache",
  engine: listKnownNames(values.get("engine"))[0]?.toLowerCase() ?? "cache",
  nodes: createAssumedValue(2, "a serverless cache fails and costs like two small ElastiCache nodes in two zones"),
  zones: 2,
  size: { value: "cache.t4g.medium", origin: "about the minimum charge", at },
  managed: { zonal: "aws-elasticache-multi-az", unit: "node" },
  fix: "",
});

export const AWS_DATABASE_TERRAFORM_READERS: TerraformResourceReaders = {
  aws_elasticache_serverless_cache: readServerlessCache,
  aws_db_instance: readRdsInstance,
  aws_rds_cluster: readRdsCluster,
  aws_rds_cluster_instance: readClusterInstance,
  aws_docdb_cluster_instance: readClusterInstance,
  aws_elasticache_replication_group: readReplicationGroup,
  aws_elasticache_cluster: readCacheCluster,
};
