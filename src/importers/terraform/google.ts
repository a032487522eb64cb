import { said } from "../../input/format/said.js";
import type { Tree } from "../../input/source/tree.js";
import type { Notes } from "../description/notes.js";
import { assumed, type Finding } from "../description/service.js";
import { linked, pointingTo } from "./links.js";
import { type Estate, type Resource, textsOf, within } from "./resources.js";
import { IN_STEP, isOn, machine, noBackups, type Readers, sizeOf, type Tier, withStandby } from "./tier.js";

/** The default number of zones of a regional resource. */
const OF_A_REGION = 3;

const isSpot = (block: Tree): boolean => isOn(within(block, "preemptible")) || isOn(within(block, "spot"));

const instance = (resource: Resource): Tier => ({
  ...machine(resource, "Compute Engine", textsOf(resource.values.get("zone"))),
  isSpot: isSpot(resource.values.get("scheduling")),
});

function group(resource: Resource, estate: Estate, notes: Notes): Tier {
  const { values, type } = resource;
  const zones = [...textsOf(values.get("zone")), ...textsOf(values.get("distribution_policy_zones"))];
  const scalers = pointingTo(estate, resource, /^google_compute_(region_)?autoscaler$/, "target");
  return {
    what: "managed instance group",
    role: "machines",
    nodes: sizeOf(
      notes,
      ...scalers.map((one) => within(one.values, "autoscaling_policy", "min_replicas")),
      values.get("target_size"),
    ),
    zones: zones.length > 0 ? zones : type.includes("region") ? OF_A_REGION : 1,
    mend: "a regional group with target_size = 2",
  };
}

/** Reads a GKE node pool. All its node counts are per zone. */
function nodePool(pool: Tree, cluster: Resource, notes: Notes): Tier {
  const zonal = textsOf(cluster.values.get("location")).filter((name) => /-[a-z]$/.test(name));
  const own = pool === cluster.values ? [] : textsOf(pool.get("node_locations"));
  const zones = own.length > 0 ? own : [...new Set([...zonal, ...textsOf(cluster.values.get("node_locations"))])];
  const each = sizeOf(
    notes,
    pool.get("node_count"),
    pool.get("initial_node_count"),
    within(pool, "autoscaling", "min_node_count"),
  );
  const nodes = each.value * (zones.length || OF_A_REGION);
  return {
    what: "GKE",
    role: "kubernetes",
    partOf: cluster.address,
    nodes:
      zones.length > 0
        ? { ...each, value: nodes, why: `${each.why}, in each zone` }
        : assumed(nodes, "a regional cluster has its nodes in each of 3 zones"),
    zones: zones.length > 0 ? zones : OF_A_REGION,
    mend: "a region as its location",
    isSpot: isSpot(pool.get("node_config")),
  };
}

/**
 * Reads a cluster's inline node pools. A state lists all pools in the cluster, including those that are separate
 * resources.
 */
function ownPools(cluster: Resource, estate: Estate, notes: Notes): Tier[] | string {
  const { values } = cluster;
  if (isOn(values.get("enable_autopilot"))) return "Autopilot, whose nodes follow the pods: give their manifests";
  const apart = pointingTo(estate, cluster, /^google_container_node_pool$/, "cluster").map(
    (one) => one.values.get("name").text,
  );
  const listed = values.get("node_pool").items;
  const pools = listed.length > 0 ? listed.filter((one) => !apart.includes(one.get("name").text)) : [values];
  return isOn(values.get("remove_default_node_pool")) ? [] : pools.map((pool) => nodePool(pool, cluster, notes));
}

function database(resource: Resource): Tier | string {
  if (resource.values.get("master_instance_name").text) return "a read replica, which only a person promotes";
  const setting = (...path: string[]) => within(resource.values, "settings", ...path);
  const [type, backups] = [setting("availability_type"), setting("backup_configuration", "enabled")];
  return {
    what: "Cloud SQL",
    role: "database",
    nodes: withStandby(type, type.text === "REGIONAL"),
    zones: type.text === "REGIONAL" ? 2 : textsOf(setting("location_preference", "zone")),
    mend: 'availability_type = "REGIONAL"',
    failover: IN_STEP,
    findings: said<Finding>(
      backups.text === "false" && noBackups(resource, backups, "backup_configuration { enabled = true }"),
    ),
  };
}

export const GOOGLE: Readers = {
  google_compute_instance: instance,
  google_compute_instance_from_template: instance,
  google_compute_instance_group_manager: group,
  google_compute_region_instance_group_manager: group,
  google_container_cluster: ownPools,
  google_container_node_pool: (resource, estate, notes) =>
    nodePool(resource.values, linked(estate, resource, /^google_container_cluster$/, "cluster")[0] ?? resource, notes),
  google_sql_database_instance: database,
  google_redis_instance: ({ values }) => ({
    what: "Memorystore",
    role: "database",
    nodes: withStandby(values.get("tier"), values.get("tier").text === "STANDARD_HA"),
    zones: 2,
    mend: 'tier = "STANDARD_HA"',
    failover: { "replication.mode": { value: "async", why: "" } },
  }),
};
