import type { YamlConfigNode } from "../../input/configFiles/yamlConfigTree.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import type { ImportDiagnostics } from "../shared/configValueReader.js";
import { type ConfigFinding, createAssumedValue } from "../shared/importedService.js";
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
import {
  getNestedTerraformAttribute,
  listStringValues,
  type TerraformInventory,
  type TerraformResource,
} from "./parseResources.js";
import { findReferencedResources, findReferringResources } from "./references.js";

/** The default number of zones of a regional resource. */
const ZONES_PER_REGION = 3;

const isSpot = (block: YamlConfigNode): boolean =>
  isTerraformAttributeTrue(getNestedTerraformAttribute(block, "preemptible")) ||
  isTerraformAttributeTrue(getNestedTerraformAttribute(block, "spot"));

const readInstance = (resource: TerraformResource): TerraformMachineGroup => ({
  ...createSingleMachineGroup(resource, "Compute Engine", listStringValues(resource.values.get("zone"))),
  isSpot: isSpot(resource.values.get("scheduling")),
});

function readInstanceGroup(
  resource: TerraformResource,
  inventory: TerraformInventory,
  notes: ImportDiagnostics,
): TerraformMachineGroup {
  const { values, type } = resource;
  const zones = [...listStringValues(values.get("zone")), ...listStringValues(values.get("distribution_policy_zones"))];
  const scalers = findReferringResources(inventory, resource, /^google_compute_(region_)?autoscaler$/, "target");
  return {
    label: "managed instance group",
    role: "machines",
    nodes: readFirstKnownNodeCount(
      notes,
      ...scalers.map((resource) => getNestedTerraformAttribute(resource.values, "autoscaling_policy", "min_replicas")),
      values.get("target_size"),
    ),
    zones: zones.length > 0 ? zones : type.includes("region") ? ZONES_PER_REGION : 1,
    fix: "Use a regional instance group with `target_size = 2`.",
  };
}

/** Reads a GKE node pool. All its node counts are per zone. */
function readNodePool(
  pool: YamlConfigNode,
  cluster: TerraformResource,
  notes: ImportDiagnostics,
): TerraformMachineGroup {
  const zonal = listStringValues(cluster.values.get("location")).filter((name) => /-[a-z]$/.test(name));
  const poolZones = pool === cluster.values ? [] : listStringValues(pool.get("node_locations"));
  const zones =
    poolZones.length > 0
      ? poolZones
      : [...new Set([...zonal, ...listStringValues(cluster.values.get("node_locations"))])];
  const perZone = readFirstKnownNodeCount(
    notes,
    pool.get("node_count"),
    pool.get("initial_node_count"),
    getNestedTerraformAttribute(pool, "autoscaling", "min_node_count"),
  );
  const nodes = perZone.value * (zones.length || ZONES_PER_REGION);
  return {
    label: "GKE",
    role: "kubernetes",
    partOf: cluster.address,
    nodes:
      zones.length > 0
        ? { ...perZone, value: nodes, origin: `${perZone.origin}, in each zone` }
        : createAssumedValue(nodes, "a regional GKE cluster has nodes in each of 3 zones"),
    zones: zones.length > 0 ? zones : ZONES_PER_REGION,
    fix: "Set `location` to a region instead of a zone.",
    isSpot: isSpot(pool.get("node_config")),
  };
}

/**
 * Reads a cluster's inline node pools. A state lists all pools in the cluster, including those that are separate
 * resources.
 */
function readClusterPools(
  cluster: TerraformResource,
  inventory: TerraformInventory,
  notes: ImportDiagnostics,
): TerraformMachineGroup[] | string {
  const { values } = cluster;
  if (isTerraformAttributeTrue(values.get("enable_autopilot")))
    return "GKE Autopilot, so pass the workload manifests instead";
  const separate = findReferringResources(inventory, cluster, /^google_container_node_pool$/, "cluster").map(
    (resource) => resource.values.get("name").text,
  );
  const listed = values.get("node_pool").items;
  const pools = listed.length > 0 ? listed.filter((tree) => !separate.includes(tree.get("name").text)) : [values];
  return isTerraformAttributeTrue(values.get("remove_default_node_pool"))
    ? []
    : pools.map((pool) => readNodePool(pool, cluster, notes));
}

function readCloudSql(resource: TerraformResource): TerraformMachineGroup | string {
  if (resource.values.get("master_instance_name").text) return "read replica, promoted only manually";
  const setting = (...path: string[]) => getNestedTerraformAttribute(resource.values, "settings", ...path);
  const [type, backups] = [setting("availability_type"), setting("backup_configuration", "enabled")];
  return {
    label: "Cloud SQL",
    role: "database",
    nodes: countNodesWithStandby(type, type.text === "REGIONAL"),
    zones: type.text === "REGIONAL" ? 2 : listStringValues(setting("location_preference", "zone")),
    fix: 'Set `availability_type = "REGIONAL"`.',
    failover: SYNC_REPLICATION_FIELDS,
    findings: flattenAndDropFalsy<ConfigFinding>(
      backups.text === "false" && noBackupsFinding(resource, backups, "Set `backup_configuration { enabled = true }`."),
    ),
  };
}

export const GCP_TERRAFORM_READERS: TerraformResourceReaders = {
  google_compute_instance: readInstance,
  google_compute_instance_from_template: readInstance,
  google_compute_instance_group_manager: readInstanceGroup,
  google_compute_region_instance_group_manager: readInstanceGroup,
  google_container_cluster: readClusterPools,
  google_container_node_pool: (resource, inventory, notes) =>
    readNodePool(
      resource.values,
      findReferencedResources(inventory, resource, /^google_container_cluster$/, "cluster")[0] ?? resource,
      notes,
    ),
  google_sql_database_instance: readCloudSql,
  google_redis_instance: ({ values }) => ({
    label: "Memorystore",
    role: "database",
    nodes: countNodesWithStandby(values.get("tier"), values.get("tier").text === "STANDARD_HA"),
    zones: 2,
    fix: 'Set `tier = "STANDARD_HA"`.',
    failover: { "replication.mode": { value: "async", origin: "" } },
  }),
};
