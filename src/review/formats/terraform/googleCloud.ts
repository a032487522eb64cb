import { firstExistingConfigNode, type YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { unique } from "../../../kernel/collections.js";
import { createAssumedValue } from "../../model/importedService.js";
import { pickStricterLimit } from "../shared/scalingLimits.js";
import {
  createFix,
  createProviderDefault,
  createSize,
  dropUnknown,
  getAttribute,
  isAttributeTrue,
  listKnownNames,
  readChoice,
  readCount,
  readInstanceType,
  readNodeCount,
} from "./attributes.js";
import {
  ASYNC_REPLICATION_FIELDS,
  assumeBackups,
  countAutoscaledInstances,
  countNodesWithStandby,
  createSingleMachineGroup,
  reportBackupsOff,
  SYNC_REPLICATION_FIELDS,
  type TerraformMachineGroup,
  type TerraformResourceReaders,
} from "./machineGroup.js";
import type { TerraformInventory, TerraformResource } from "./parseResources.js";
import { findReferencedResources, findReferringResources } from "./references.js";

/** The default number of zones of a regional resource. */
export const ZONES_PER_REGION = 3;

const isSpot = (block: YamlConfigNode): boolean =>
  isAttributeTrue(getAttribute(block, "preemptible")) || isAttributeTrue(getAttribute(block, "spot"));

const readInstance = (resource: TerraformResource): TerraformMachineGroup => ({
  ...createSingleMachineGroup(resource, "Compute Engine", listKnownNames(resource.values.get("zone"))),
  size: readInstanceType(resource.values.get("machine_type")),
  isSpot: isSpot(resource.values.get("scheduling")),
});

function readInstanceGroup(resource: TerraformResource, inventory: TerraformInventory): TerraformMachineGroup {
  const { values, type } = resource;
  const isRegional = type.includes("region");
  const zones = listKnownNames(values.get(isRegional ? "distribution_policy_zones" : "zone"));
  const scalers = findReferringResources(inventory, resource, /^google_compute_(region_)?autoscaler$/, "target");
  const [template] = findReferencedResources(
    inventory,
    resource,
    /_instance_template$/,
    "version",
    "instance_template",
  );
  return {
    label: "managed instance group",
    role: "machines",
    nodes: readNodeCount(
      ...scalers.map((scaler) => getAttribute(scaler.values, "autoscaling_policy", "min_replicas")),
      values.get("target_size"),
    ),
    zones: zones.length > 0 ? zones : isRegional ? ZONES_PER_REGION : 1,
    size: readInstanceType(template?.values.get("machine_type")),
    isReplaced: true,
    fix: `Use a regional instance group with \`${scalers[0] ? "min_replicas" : "target_size"} = 2\`.`,
    spreadFix: "Use a regional instance group over two or three zones.",
  };
}

/** Reads a GKE node pool. Its node counts are per zone, except those that begin with `total_`. */
function readNodePool(pool: YamlConfigNode, cluster: TerraformResource): TerraformMachineGroup {
  const location = firstExistingConfigNode(cluster.values.get("location"), cluster.values.get("zone"));
  const zonal = listKnownNames(location).filter((name) => /-[a-z]$/.test(name));
  const poolZones = pool === cluster.values ? [] : listKnownNames(pool.get("node_locations"));
  const zones =
    poolZones.length > 0 ? poolZones : unique([...zonal, ...listKnownNames(cluster.values.get("node_locations"))]);
  const zoneCount = zones.length || ZONES_PER_REGION;
  const scaling = (key: string) => getAttribute(pool, "autoscaling", key);
  const total = readCount(2, scaling("total_min_node_count"));
  const perZone = readNodeCount(pool.get("node_count"), pool.get("initial_node_count"), scaling("min_node_count"));
  const value = perZone.value * zoneCount;
  const inAllZones =
    zones.length > 0 || perZone.isAssumed
      ? { ...perZone, value, origin: `${perZone.origin}, in each zone` }
      : createAssumedValue(value, "a regional GKE cluster has nodes in each of 3 zones");
  const addZones = `${zonal[0] ? "Set `location` to a region instead of a zone, or add" : "Add"} zones to \`node_locations\`.`;
  const readMax = (key: string): number => readCount(0, scaling(key))?.value ?? 0;
  return {
    label: "GKE",
    role: "kubernetes",
    partOf: cluster.address,
    nodes: total?.value ? total : inAllZones,
    maxNodes: readMax("total_max_node_count") || readMax("max_node_count") * zoneCount,
    zones: zones.length > 0 ? zones : ZONES_PER_REGION,
    size: readInstanceType(getAttribute(pool, "node_config", "machine_type")) ?? {
      value: "e2-medium",
      origin: "the default for machine_type",
    },
    fix: total?.value
      ? "Set `total_min_node_count = 2`, in a regional cluster."
      : zonal[0]
        ? "Set `location` to a region instead of a zone."
        : addZones,
    spreadFix: addZones,
    isSpot: isSpot(pool.get("node_config")),
  };
}

/**
 * Reads a cluster's inline node pools. A state lists all pools in the cluster, including those that are separate
 * resources.
 */
function readClusterPools(cluster: TerraformResource, inventory: TerraformInventory): TerraformMachineGroup[] {
  const { values } = cluster;
  if (isAttributeTrue(values.get("enable_autopilot"))) {
    const nodes = createAssumedValue(ZONES_PER_REGION, "one node in each zone, because Autopilot sizes the cluster");
    return [{ label: "GKE Autopilot", role: "kubernetes", nodes, zones: ZONES_PER_REGION, fix: "" }];
  }
  const separate = findReferringResources(inventory, cluster, /^google_container_node_pool$/, "cluster").map(
    (resource) => resource.values.get("name").text,
  );
  const listed = values.get("node_pool").items;
  const pools = listed.length > 0 ? listed.filter((tree) => !separate.includes(tree.get("name").text)) : [values];
  return isAttributeTrue(values.get("remove_default_node_pool"))
    ? []
    : pools.map((pool) => readNodePool(pool, cluster));
}

function readCloudSql(resource: TerraformResource, inventory: TerraformInventory): TerraformMachineGroup {
  const { values, type } = resource;
  const key = "master_instance_name";
  const isReadReplica = Boolean(values.get(key).text || findReferencedResources(inventory, resource, type, key)[0]);
  const setting = (...path: string[]) => getAttribute(values, "settings", ...path);
  const availability = readChoice(setting("availability_type"), "ZONAL");
  const isRegional = availability.value === "REGIONAL";
  const backups = setting("backup_configuration", "enabled");
  const configuration = setting("backup_configuration");
  return {
    isReadReplica,
    label: isReadReplica ? "Cloud SQL read replica" : "Cloud SQL",
    role: "database",
    engine: listKnownNames(values.get("database_version"))[0]?.split("_")[0]?.toLowerCase() ?? "database",
    nodes: countNodesWithStandby(availability, isRegional),
    zones: isRegional ? 2 : listKnownNames(setting("location_preference", "zone")),
    size: readInstanceType(setting("tier")),
    managed: { zonal: "gcp-cloud-sql", redundant: "gcp-cloud-sql-ha" },
    fix: createFix(resource, { availability_type: "REGIONAL" }),
    failover: SYNC_REPLICATION_FIELDS,
    assumed: isReadReplica ? [] : assumeBackups(backups),
    listFindings: (name) => [
      !isReadReplica &&
        (backups.text ?? "false") === "false" &&
        reportBackupsOff(name, configuration.items[0] ? backups : configuration, {
          change: "Set `backup_configuration { enabled = true }`.",
        }),
    ],
  };
}

function readMemorystore(resource: TerraformResource): TerraformMachineGroup {
  const { values } = resource;
  const tier = readChoice(values.get("tier"), "BASIC");
  const memory = values.get("memory_size_gb");
  const hasReplica = tier.value === "STANDARD_HA";
  return {
    label: "Memorystore",
    role: "cache",
    engine: "redis",
    nodes: countNodesWithStandby(tier, hasReplica),
    zones: hasReplica ? 2 : listKnownNames(values.get("location_id")),
    size: memory.exists ? createSize(memory, Number(memory.text) / 2, Number(memory.text)) : undefined,
    managed: { zonal: "gcp-memorystore", redundant: "gcp-memorystore-ha", unit: "node" },
    fix: createFix(resource, { tier: "STANDARD_HA" }),
    failover: ASYNC_REPLICATION_FIELDS,
  };
}

/** Reads Memorystore for Valkey or for Redis Cluster, as one of its shards. */
function readMemorystoreCluster(resource: TerraformResource): TerraformMachineGroup {
  const count = resource.values.get("replica_count");
  const replicas = readCount(1, count) ?? createProviderDefault(count, 0);
  const isZonal = getAttribute(resource.values, "zone_distribution_config", "mode").text === "SINGLE_ZONE";
  return {
    ...readMemorystore(resource),
    nodes: { ...replicas, value: replicas.value + 1 },
    zones: replicas.value > 0 && !isZonal ? 2 : [],
    assumed: ["a Memorystore cluster fails and costs like one of its shards"],
    fix: createFix(resource, { replica_count: 1 }),
  };
}

/** Reads a Cloud Run service of either API version. */
function readCloudRun({ values, type }: TerraformResource): TerraformMachineGroup {
  const template = (...path: string[]) => getAttribute(values, "template", ...path);
  const isV2 = type.includes("v2");
  const ofRevision = (bound: string) => template("scaling", `${bound}_instance_count`);
  const ofService = (bound: string) => getAttribute(values, "scaling", `${bound}_instance_count`);
  const [min, max] = ["min", "max"].map((bound) =>
    isV2
      ? firstExistingConfigNode(
          getAttribute(values, "scaling", "scaling_mode").text === "MANUAL"
            ? ofService("manual")
            : pickStricterLimit(bound, ofRevision(bound), ofService(bound)),
          ofService(bound),
        )
      : template("metadata", "annotations", `autoscaling.knative.dev/${bound}Scale`),
  ) as [YamlConfigNode, YamlConfigNode];
  const limit = (key: string) => template(...(isV2 ? [] : ["spec"]), "containers", "resources", "limits", key);
  const cpu = limit("cpu").text ?? "1";
  const memory = limit("memory").text ?? "512Mi";
  return {
    label: "Cloud Run",
    role: "containers",
    nodes: countAutoscaledInstances(readCount(2, min), dropUnknown(max) && readCount(2, max)),
    zones: ZONES_PER_REGION,
    size: createSize(
      limit("cpu"),
      Number.parseFloat(cpu) / (cpu.endsWith("m") ? 1000 : 1),
      Number.parseFloat(memory) / (memory.includes("M") ? 1024 : 1),
    ),
    managed: { zonal: "gcp-cloud-run" },
    isReplaced: true,
    fix: `Raise \`${max.key}\` to 2 or more.`,
  };
}

export const GCP_TERRAFORM_READERS: TerraformResourceReaders = {
  google_compute_instance: readInstance,
  google_compute_instance_from_template: readInstance,
  google_compute_instance_group_manager: readInstanceGroup,
  google_compute_region_instance_group_manager: readInstanceGroup,
  google_container_cluster: readClusterPools,
  google_container_node_pool: (resource, inventory) =>
    readNodePool(
      resource.values,
      findReferencedResources(inventory, resource, "google_container_cluster", "cluster")[0] ?? resource,
    ),
  google_sql_database_instance: readCloudSql,
  google_redis_instance: readMemorystore,
  google_redis_cluster: readMemorystoreCluster,
  google_memorystore_instance: readMemorystoreCluster,
  google_cloud_run_service: readCloudRun,
  google_cloud_run_v2_service: readCloudRun,
};
