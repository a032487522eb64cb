import type { TranslatedAttributes } from "../translatedResource.js";
import { defineWrapper, type ModuleDefinition, type ModuleDefinitions } from "./moduleDefinition.js";
import type { ModuleInputs } from "./moduleInputs.js";

const defineFlexibleServer = (engine: string): ModuleDefinition =>
  defineWrapper(
    `azurerm_${engine}_flexible_server.this`,
    (inputs) => {
      const given = inputs.get("high_availability");
      // Only an explicit null, which has a location of its own, turns the standby off.
      const isDefault = !given.exists && inputs.call.readInput("high_availability").at === inputs.call.at;
      return {
        ...inputs.pick("name", "location", "sku_name", "zone", "create_mode"),
        high_availability: [{ mode: inputs.enter(given).get("mode", isDefault ? "ZoneRedundant" : undefined) }],
      };
    },
    "create",
    { "no-standby": 'Set `high_availability = { mode = "ZoneRedundant" }`.' },
  );

const AKS_CLUSTER = "azurerm_kubernetes_cluster.this";

/** The module's later versions call node pools agent pools, and use the names of Azure's API. */
const describePool = (pool: ModuleInputs, defaultCount?: number): TranslatedAttributes => ({
  ...pool.pick("min_count", "max_count", "vm_size"),
  node_count: pool.get(["node_count", "count_of"], pool.get("min_count").exists ? undefined : defaultCount),
  zones: pool.get(["zones", "availability_zones"]),
  priority: pool.get(["priority", "scale_set_priority"]),
});

const aks: ModuleDefinition = {
  main: AKS_CLUSTER,
  listResources: (inputs) => [
    {
      address: AKS_CLUSTER,
      attributes: {
        ...inputs.pick("name", "location"),
        default_node_pool: [describePool(inputs.enter(inputs.get(["default_node_pool", "default_agent_pool"])), 3)],
      },
    },
    ...[...inputs.each("node_pools"), ...inputs.each("agent_pools")].map(([key, pool]) => ({
      address: `azurerm_kubernetes_cluster_node_pool.this["${key}"]`,
      at: pool.call.at,
      attributes: { kubernetes_cluster_id: inputs.refer(AKS_CLUSTER), ...describePool(pool) },
    })),
  ],
};

export const AZURE_VERIFIED_MODULES: ModuleDefinitions = {
  "azure/avm-res-dbforpostgresql-flexibleserver": defineFlexibleServer("postgresql"),
  "azure/avm-res-dbformysql-flexibleserver": defineFlexibleServer("mysql"),
  "azure/avm-res-containerservice-managedcluster": aks,
  "azure/avm-res-compute-virtualmachine": defineWrapper("azurerm_virtual_machine.this", (inputs) => ({
    ...inputs.pick("name", "location", "zone", "priority", "custom_data", "user_data"),
    size: inputs.get("sku_size", "Standard_D2ds_v5"),
  })),
};
