import { firstExistingConfigNode, type YamlConfigNode } from "../../input/configFiles/yamlConfigTree.js";
import type { ImportDiagnostics } from "../shared/configValueReader.js";
import {
  countNodesWithStandby,
  createSingleMachineGroup,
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
import { findReferencedResources } from "./references.js";

/**
 * Returns a resource's zones, which are numbered within a location. A resource that names none may be entirely in one.
 */
function getZones(block: YamlConfigNode, { values }: TerraformResource): TerraformMachineGroup["zones"] {
  const numbers = ["zone", "zones", "availability_zones"].flatMap((key) =>
    listStringValues(getNestedTerraformAttribute(block, key)),
  );
  return numbers.length > 0 ? numbers.map((number) => `${values.get("location").text ?? "zone"}-${number}`) : 1;
}

const isSpot = ({ values }: TerraformResource): boolean => values.get("priority").text === "Spot";

function readVirtualMachine(resource: TerraformResource, inventory: TerraformInventory): TerraformMachineGroup {
  const base = createSingleMachineGroup(resource, "Azure VM", []);
  return {
    ...base,
    partOf:
      findReferencedResources(inventory, resource, /^azurerm_availability_set$/, "availability_set_id")[0]?.address ??
      base.partOf,
    zones: resource.values.exists ? getZones(resource.values, resource) : [],
    isSpot: isSpot(resource),
  };
}

const readScaleSet = (
  resource: TerraformResource,
  _: TerraformInventory,
  notes: ImportDiagnostics,
): TerraformMachineGroup => ({
  label: "Azure scale set",
  role: "machines",
  nodes: readFirstKnownNodeCount(
    notes,
    resource.values.get("instances"),
    getNestedTerraformAttribute(resource.values, "sku", "capacity"),
  ),
  zones: getZones(resource.values, resource),
  fix: 'Set `instances = 2` and `zones = ["1", "2"]`.',
  isSpot: isSpot(resource),
});

function readFlexibleServer(resource: TerraformResource): TerraformMachineGroup | string {
  if (resource.values.get("create_mode").text === "Replica") return "read replica, promoted only manually";
  const mode = getNestedTerraformAttribute(resource.values, "high_availability", "mode");
  return {
    label: "Azure flexible server",
    role: "database",
    nodes: countNodesWithStandby(mode, mode.exists),
    zones: mode.text === "ZoneRedundant" ? 2 : getZones(resource.values, resource),
    fix: 'Add `high_availability { mode = "ZoneRedundant" }`.',
    failover: SYNC_REPLICATION_FIELDS,
  };
}

function readNodePool(
  resource: TerraformResource,
  inventory: TerraformInventory,
  notes: ImportDiagnostics,
): TerraformMachineGroup {
  const pool = firstExistingConfigNode(resource.values.get("default_node_pool"), resource.values);
  const [cluster = resource] = findReferencedResources(
    inventory,
    resource,
    /^azurerm_kubernetes_cluster$/,
    "kubernetes_cluster_id",
  );
  return {
    label: "AKS",
    role: "kubernetes",
    partOf: cluster.address,
    nodes: readFirstKnownNodeCount(
      notes,
      getNestedTerraformAttribute(pool, "node_count"),
      getNestedTerraformAttribute(pool, "min_count"),
    ),
    zones: getZones(pool, cluster),
    fix: 'Set `node_count = 2` and `zones = ["1", "2"]`.',
    isSpot: isSpot(resource),
  };
}

export const AZURE_TERRAFORM_READERS: TerraformResourceReaders = {
  azurerm_virtual_machine: readVirtualMachine,
  azurerm_linux_virtual_machine: readVirtualMachine,
  azurerm_windows_virtual_machine: readVirtualMachine,
  azurerm_virtual_machine_scale_set: readScaleSet,
  azurerm_linux_virtual_machine_scale_set: readScaleSet,
  azurerm_windows_virtual_machine_scale_set: readScaleSet,
  azurerm_orchestrated_virtual_machine_scale_set: readScaleSet,
  azurerm_postgresql_flexible_server: readFlexibleServer,
  azurerm_mysql_flexible_server: readFlexibleServer,
  azurerm_kubernetes_cluster: readNodePool,
  azurerm_kubernetes_cluster_node_pool: readNodePool,
};
