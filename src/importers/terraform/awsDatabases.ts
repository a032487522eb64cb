import { said } from "../../input/format/said.js";
import type { Notes } from "../description/notes.js";
import { type Finding, noFailover, platformFields } from "../description/service.js";
import { zoneOf } from "./aws.js";
import { linked } from "./links.js";
import { type Estate, type Resource, textsOf } from "./resources.js";
import { IN_STEP, isOn, machine, noBackups, type Readers, sizeOf, type Tier, withStandby } from "./tier.js";

function database(resource: Resource, estate: Estate): Tier | string {
  const { values } = resource;
  if (values.get("replicate_source_db").text || linked(estate, resource, /^aws_db_instance$/, "replicate_source_db")[0])
    return "a read replica, which only a person promotes";
  const [multiAz, retention] = [values.get("multi_az"), values.get("backup_retention_period")];
  return {
    what: isOn(multiAz) ? "RDS with Multi-AZ" : "RDS without Multi-AZ",
    role: "database",
    nodes: withStandby(multiAz, isOn(multiAz)),
    zones: isOn(multiAz) ? 2 : zoneOf(resource),
    mend: "multi_az = true",
    failover: { ...IN_STEP, ...platformFields("rds", {}) },
    findings: said<Finding>(retention.text === "0" && noBackups(resource, retention, "backup_retention_period = 7")),
  };
}

const clusterInstance = (resource: Resource, estate: Estate): Tier => ({
  ...machine(resource, resource.type.includes("docdb") ? "DocumentDB" : "Aurora", zoneOf(resource)),
  role: "database",
  partOf:
    linked(estate, resource, /^aws_(rds|docdb)_cluster$/, "cluster_identifier")[0]?.address ??
    resource.address.replace(/\[[^\]]*\]$/, ""),
  mend: `add an ${resource.type} in another zone`,
  failover: platformFields("aurora", {}),
});

function cache({ values, address }: Resource, _: Estate, notes: Notes): Tier {
  const [automatic, replicas] = [
    values.get("automatic_failover_enabled"),
    notes.count(values.get("replicas_per_node_group")),
  ];
  const nodes = replicas?.value
    ? { ...replicas, value: replicas.value + 1 }
    : sizeOf(notes, values.get("num_cache_clusters"), values.get("number_cache_clusters"));
  const zones = textsOf(values.get("preferred_cache_cluster_azs"));
  const isByHand = nodes.value > 1 && !nodes.isAssumed && !isOn(automatic);
  if (Number(values.get("num_node_groups").text) > 1) notes.leaveOut(values.at, `${address}: all shards but one`);
  return {
    what: "ElastiCache",
    role: "database",
    nodes,
    zones: zones.length === 0 && isOn(values.get("multi_az_enabled")) ? 2 : zones,
    mend: "num_cache_clusters = 2, with automatic_failover_enabled and multi_az_enabled",
    failover: {
      "replication.mode": { value: "async", why: "" },
      coverage: isByHand ? { value: "0%", why: automatic.key, at: automatic.at } : undefined,
    },
    findings: said<Finding>(
      isByHand && noFailover(automatic.at, `no replica of ${address} is promoted by itself`, `${automatic.key} = true`),
    ),
  };
}

export const AWS_DATABASES: Readers = {
  aws_db_instance: database,
  aws_rds_cluster_instance: clusterInstance,
  aws_docdb_cluster_instance: clusterInstance,
  aws_elasticache_replication_group: cache,
  aws_elasticache_cluster: (resource, _, notes) =>
    resource.values.get("replication_group_id").text
      ? "a further member of a replication group"
      : {
          what: "ElastiCache",
          role: resource.values.get("engine").text === "memcached" ? "machines" : "database",
          nodes: sizeOf(notes, resource.values.get("num_cache_nodes")),
          zones: resource.values.get("az_mode").text === "cross-az" ? 2 : zoneOf(resource),
          mend: "a second node in another zone; for Redis an aws_elasticache_replication_group",
        },
};
