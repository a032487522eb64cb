import { either, type Tree } from "../../input/source/tree.js";
import type { Notes } from "../description/notes.js";
import { linked } from "./links.js";
import { type Estate, type Resource, textsOf, within } from "./resources.js";
import { IN_STEP, machine, type Readers, sizeOf, type Tier, withStandby } from "./tier.js";

/**
 * Returns a resource's zones, which are numbered within a location. A resource that names none may be entirely in one.
 */
function zonesOf(block: Tree, { values }: Resource): Tier["zones"] {
  const numbers = ["zone", "zones", "availability_zones"].flatMap((key) => textsOf(within(block, key)));
  return numbers.length > 0 ? numbers.map((number) => `${values.get("location").text ?? "zone"}-${number}`) : 1;
}

const isSpot = ({ values }: Resource): boolean => values.get("priority").text === "Spot";

function virtualMachine(resource: Resource, estate: Estate): Tier {
  const own = machine(resource, "Azure VM", []);
  return {
    ...own,
    partOf: linked(estate, resource, /^azurerm_availability_set$/, "availability_set_id")[0]?.address ?? own.partOf,
    zones: resource.values.exists ? zonesOf(resource.values, resource) : [],
    isSpot: isSpot(resource),
  };
}

const scaleSet = (resource: Resource, _: Estate, notes: Notes): Tier => ({
  what: "Azure scale set",
  role: "machines",
  nodes: sizeOf(notes, resource.values.get("instances"), within(resource.values, "sku", "capacity")),
  zones: zonesOf(resource.values, resource),
  mend: 'instances = 2, zones = ["1", "2"]',
  isSpot: isSpot(resource),
});

function flexibleServer(resource: Resource): Tier | string {
  if (resource.values.get("create_mode").text === "Replica") return "a read replica, which only a person promotes";
  const mode = within(resource.values, "high_availability", "mode");
  return {
    what: "Azure flexible server",
    role: "database",
    nodes: withStandby(mode, mode.exists),
    zones: mode.text === "ZoneRedundant" ? 2 : zonesOf(resource.values, resource),
    mend: 'high_availability { mode = "ZoneRedundant" }',
    failover: IN_STEP,
  };
}

function nodePool(resource: Resource, estate: Estate, notes: Notes): Tier {
  const pool = either(resource.values.get("default_node_pool"), resource.values);
  const [cluster = resource] = linked(estate, resource, /^azurerm_kubernetes_cluster$/, "kubernetes_cluster_id");
  return {
    what: "AKS",
    role: "kubernetes",
    partOf: cluster.address,
    nodes: sizeOf(notes, within(pool, "node_count"), within(pool, "min_count")),
    zones: zonesOf(pool, cluster),
    mend: 'node_count = 2, zones = ["1", "2"]',
    isSpot: isSpot(resource),
  };
}

export const AZURE: Readers = {
  azurerm_virtual_machine: virtualMachine,
  azurerm_linux_virtual_machine: virtualMachine,
  azurerm_windows_virtual_machine: virtualMachine,
  azurerm_virtual_machine_scale_set: scaleSet,
  azurerm_linux_virtual_machine_scale_set: scaleSet,
  azurerm_windows_virtual_machine_scale_set: scaleSet,
  azurerm_orchestrated_virtual_machine_scale_set: scaleSet,
  azurerm_postgresql_flexible_server: flexibleServer,
  azurerm_mysql_flexible_server: flexibleServer,
  azurerm_kubernetes_cluster: nodePool,
  azurerm_kubernetes_cluster_node_pool: nodePool,
};
