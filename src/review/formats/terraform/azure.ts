import { firstExistingConfigNode, type YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import type { ImportDiagnostics } from "../../model/configValueReader.js";
import {
  assumeUnknown,
  createFix,
  createProviderDefault,
  createSize,
  explainUnknownAttribute,
  getAttribute,
  type ImportedSize,
  isAttributeTrue,
  listAssumptions,
  listKnownNames,
  readChoice,
  readCount,
  readInstanceType,
  readNodeCount,
} from "./attributes.js";
import { checkFailoverGroup } from "./azureFailoverGroups.js";
import {
  ASYNC_REPLICATION_FIELDS,
  countAutoscaledInstances,
  countNodesWithStandby,
  createSingleMachineGroup,
  SYNC_REPLICATION_FIELDS,
  type TerraformMachineGroup,
  type TerraformResourceReaders,
} from "./machineGroup.js";
import type { TerraformInventory, TerraformResource } from "./parseResources.js";
import { findReferencedResources, findReferringResources } from "./references.js";
import { findRegion } from "./regions.js";

/**
 * Returns a resource's zones, which are numbered within a location. A resource that names none may be entirely in one.
 */
function getZones(block: YamlConfigNode, resource: TerraformResource): TerraformMachineGroup["zones"] {
  const lists = ["zone", "zones", "availability_zones"].map((key) => getAttribute(block, key));
  if (lists.flatMap((list) => [list, ...list.items]).some(explainUnknownAttribute)) return [];
  const numbers = lists.flatMap(listKnownNames);
  return numbers.length > 0 ? numbers.map((number) => `${findRegion(resource) ?? "zone"}-${number}`) : 1;
}

/** Returns the zones of a service with a switch for zone redundancy. */
function readZoneRedundancy(flag: YamlConfigNode): Pick<TerraformMachineGroup, "zones" | "spreadFix"> {
  const { value, isAssumed } = readChoice(flag, "false");
  return { zones: isAssumed ? [] : value === "true" ? 3 : 1, spreadFix: `Set \`${flag.key} = true\`.` };
}

const isSpot = ({ values }: TerraformResource): boolean => values.get("priority").text === "Spot";

function readVirtualMachine(resource: TerraformResource, inventory: TerraformInventory): TerraformMachineGroup {
  const { values } = resource;
  const base = createSingleMachineGroup(resource, "Azure VM", []);
  return {
    ...base,
    partOf:
      findReferencedResources(inventory, resource, "azurerm_availability_set", "availability_set_id")[0]?.address ??
      base.partOf,
    zones: values.exists ? getZones(values, resource) : [],
    size: readInstanceType(firstExistingConfigNode(values.get("size"), values.get("vm_size"))),
    isSpot: isSpot(resource),
  };
}

/** Lists the minimum capacity of an autoscaler's first profile, which overrides the size of what it scales. */
const listAutoscaleMinimums = (target: TerraformResource, inventory: TerraformInventory): YamlConfigNode[] =>
  findReferringResources(inventory, target, /^azurerm_monitor_autoscale_setting$/, "target_resource_id")
    .filter(({ values }) => values.get("enabled").text !== "false")
    .map(({ values }) => getAttribute(values, "profile", "capacity", "minimum"));

const formatScaleFix = (minimums: readonly YamlConfigNode[], key: string): string =>
  minimums[0] ? "`minimum = 2` in the autoscale setting" : `\`${key} = 2\``;

const readScaleSet = (resource: TerraformResource, inventory: TerraformInventory): TerraformMachineGroup => ({
  label: "Azure scale set",
  role: "machines",
  nodes: readNodeCount(
    ...listAutoscaleMinimums(resource, inventory),
    resource.values.get("instances"),
    getAttribute(resource.values, "sku", "capacity"),
  ),
  zones: getZones(resource.values, resource),
  size: readInstanceType(
    firstExistingConfigNode(
      resource.values.get("sku_name"),
      getAttribute(resource.values, "sku", "name"),
      resource.values.get("sku"),
    ),
  ),
  isReplaced: true,
  fix: `Set ${formatScaleFix(listAutoscaleMinimums(resource, inventory), "instances")} and \`zones = ["1", "2"]\`.`,
  spreadFix: createFix(resource, { zones: ["1", "2", "3"] }),
  isSpot: isSpot(resource),
});

function readFlexibleServer(resource: TerraformResource): TerraformMachineGroup {
  const { values, type } = resource;
  const isReadReplica = values.get("create_mode").text === "Replica";
  const engine = type.includes("mysql") ? "mysql" : "postgresql";
  const mode = readChoice(getAttribute(values, "high_availability", "mode"), "Disabled");
  return {
    label: isReadReplica ? "Azure read replica" : "Azure flexible server",
    isReadReplica,
    role: "database",
    engine,
    nodes: countNodesWithStandby(mode, mode.value !== "Disabled"),
    zones: mode.value === "ZoneRedundant" ? 2 : getZones(values, resource),
    size: readInstanceType(values.get("sku_name")),
    managed: { zonal: `azure-${engine}`, redundant: `azure-${engine}-ha` },
    fix: `Add \`high_availability { mode = "ZoneRedundant" }\`${values.get("sku_name").text?.startsWith("B_") ? ", and choose a General Purpose `sku_name`, because Burstable servers cannot have a standby" : ""}.`,
    failover: SYNC_REPLICATION_FIELDS,
  };
}

/** Reads a single server, the retired predecessor of the flexible one. */
function readSingleServer(resource: TerraformResource): TerraformMachineGroup {
  const group = readFlexibleServer(resource);
  const fix = 'Migrate to a flexible server with `high_availability { mode = "ZoneRedundant" }`.';
  return { ...group, label: "Azure single server", fix };
}

/** Reads an Azure SQL database. It always has a spare node, which is not charged for. */
function readSqlDatabase(
  resource: TerraformResource,
  inventory: TerraformInventory,
  notes: ImportDiagnostics,
): TerraformMachineGroup | string {
  const { values, at } = resource;
  if (values.get("create_mode").text?.endsWith("Secondary")) return "a geo-secondary, whose failover is not modeled";
  const sku = values.get("sku_name");
  // The DTU tiers, Basic and S0 to S3, cost a fraction of a vCore.
  const dtuCores = { Basic: 0.03, S0: 0.08, S1: 0.16, S2: 0.4, S3: 0.8 };
  const cores = Number(
    /_Gen\d_(\d+)$/.exec(sku.text ?? "")?.[1] ?? Object.entries(dtuCores).find(([name]) => name === sku.text)?.[1],
  );
  return {
    label: "Azure SQL Database",
    role: "database",
    engine: "sqlserver",
    nodes: { value: 2, origin: "a primary and its spare", at },
    ...readZoneRedundancy(values.get("zone_redundant")),
    ...(!/^(?:GP|BC|HS)_|^P\d/.test(sku.text ?? "") && {
      spreadFix:
        "Set `zone_redundant = true`. That needs a vCore or Premium tier; Basic and Standard cannot span zones.",
    }),
    ...(/^(?:Basic|S\d+)$/.test(sku.text ?? "") && {
      spreadFix:
        "Move to a vCore or Premium `sku_name`, because Basic and Standard cannot span zones, and set `zone_redundant = true`.",
    }),
    assumed: ["an Azure SQL database has two instances: its primary, and a spare that Azure keeps"],
    listFindings: (name) => checkFailoverGroup(resource, name, inventory, notes),
    size: sku.exists ? createSize(sku, cores, cores * 5) : undefined,
    managed: { zonal: "azure-sql", redundant: "azure-sql-zone-redundant", instances: { value: 1, origin: "" } },
    fix: "",
    failover: SYNC_REPLICATION_FIELDS,
  };
}

const AZURE_REDIS = { zonal: "azure-redis", redundant: "azure-redis-zone-redundant", unit: "node" };

/** The memory in GB of the sizes C0 to C6. */
const REDIS_GIGABYTES = [0.25, 1, 2.5, 6, 13, 26, 53];

function readRedisCache(resource: TerraformResource): TerraformMachineGroup {
  const { values } = resource;
  const sku = readChoice(values.get("sku_name"), "Standard");
  const capacity = values.get("capacity");
  const gigabytes = REDIS_GIGABYTES[Number(capacity.text) + (sku.value === "Premium" ? 2 : 0)] ?? Number.NaN;
  const hasReplica = sku.value !== "Basic";
  return {
    label: "Azure Cache for Redis",
    role: "cache",
    engine: "redis",
    nodes: countNodesWithStandby(sku, hasReplica),
    zones: hasReplica && !values.get("zones").items[0] ? [] : getZones(values, resource),
    size: createSize(capacity, gigabytes / 2, gigabytes),
    managed: AZURE_REDIS,
    fix: createFix(resource, { sku_name: "Standard" }),
    spreadFix: createFix(resource, { zones: ["1", "2"] }),
    failover: ASYNC_REPLICATION_FIELDS,
  };
}

/** Reads Azure Managed Redis, whose replica is in another zone and exists by default, according to the provider's
 * documentation of `azurerm_managed_redis`. The number in its SKU is roughly its memory in GB. */
function readManagedRedis(resource: TerraformResource): TerraformMachineGroup {
  const { values } = resource;
  const sku = values.get("sku_name");
  const replica = readChoice(values.get("high_availability_enabled"), "true");
  const gigabytes = Math.max(0.5, Number(/_[A-Z](\d+)$/.exec(sku.text ?? "")?.[1]));
  const nodes = countNodesWithStandby(replica, replica.value === "true");
  return {
    label: "Azure Managed Redis",
    role: "cache",
    engine: "redis",
    nodes,
    zones: nodes.value,
    size: createSize(sku, gigabytes / 2, gigabytes),
    managed: AZURE_REDIS,
    assumed: ["Azure Managed Redis fails and costs like Azure Cache for Redis"],
    fix: createFix(resource, { high_availability_enabled: true }),
    failover: ASYNC_REPLICATION_FIELDS,
  };
}

/** Reads an app's share of a plan's SKU, such as B1 or P2v3. Each step doubles the size. */
function readPlanSize(sku: YamlConfigNode, apps: number): ImportedSize {
  const [, step, isLarge] = /^[BSPI](\d)(m?v[3-9])?/i.exec(sku.text ?? "") ?? [];
  const cores = (isLarge ? [1, 2, 4, 8] : [1, 1, 2, 4])[Number(step)] ?? Number.NaN;
  return createSize(sku, cores / apps, (cores / apps) * (isLarge ? 4 : 1.75));
}

const PLAN_KEYS = ["service_plan_id", "app_service_plan_id"];

export function readWebApp(resource: TerraformResource, inventory: TerraformInventory): TerraformMachineGroup {
  const [plan] = PLAN_KEYS.flatMap((key) =>
    findReferencedResources(inventory, resource, /^azurerm_(app_)?service_plan$/, key).filter(({ isData }) => !isData),
  );
  const minimums = plan ? listAutoscaleMinimums(plan, inventory) : [];
  // The older of the two resource types for a plan names these arguments differently.
  const [countKey, zoneKey] =
    plan?.type === "azurerm_app_service_plan"
      ? ["sku.capacity", "zone_redundant"]
      : ["worker_count", "zone_balancing_enabled"];
  const sku = plan && firstExistingConfigNode(plan.values.get("sku_name"), getAttribute(plan.values, "sku", "size"));
  const isPremium = /^[PI]/.test(sku?.text ?? "");
  const onPlan = `\`${zoneKey} = true\` on its plan${isPremium ? "" : ", which must be a Premium one"}.`;
  const base = {
    label: "App Service",
    role: "containers",
    managed: { zonal: "azure-app-service" },
    assumed: ["App Service itself is down as often as its SLA allows, which more instances do not change"],
    isReplaced: true,
    fix: `Set ${formatScaleFix(minimums, countKey)} and ${onPlan}`,
  } as const;
  if (!plan)
    return {
      ...base,
      nodes: assumeUnknown("the instance count", 2, "its plan is not in the files"),
      zones: [],
    };
  const apps = PLAN_KEYS.flatMap((key) =>
    findReferringResources(inventory, plan, /_(web_app|app_service)$|^module$/, key),
  );
  const workers = plan.values.get("worker_count");
  const own = firstExistingConfigNode(
    getAttribute(resource.values, "site_config", "worker_count"),
    resource.values.get("worker_count"),
  );
  const ownCount = isAttributeTrue(plan.values.get("per_site_scaling_enabled")) ? readCount(2, own) : undefined;
  return {
    ...base,
    ...readZoneRedundancy(plan.values.get(zoneKey)),
    spreadFix: `Set ${onPlan}`,
    ...(ownCount && { fix: "Set `worker_count = 2` on the app, because its plan scales each app separately." }),
    nodes:
      ownCount ??
      readCount(2, ...minimums, workers, getAttribute(plan.values, "sku", "capacity")) ??
      createProviderDefault(workers, 1),
    size: readPlanSize(sku!, apps.length),
  };
}

function readContainerApp(resource: TerraformResource, inventory: TerraformInventory): TerraformMachineGroup {
  const template = (...path: string[]) => getAttribute(resource.values, "template", ...path);
  const min = readCount(2, template("min_replicas"));
  const max = readCount(2, template("max_replicas"));
  const cpu = template("container", "cpu");
  const key = "container_app_environment_id";
  const [environment] = findReferencedResources(inventory, resource, "azurerm_container_app_environment", key);
  return {
    label: "Container Apps",
    role: "containers",
    nodes: min?.value === 1 ? min : countAutoscaledInstances(min, max),
    zones: [],
    ...(environment && !environment.isData && readZoneRedundancy(environment.values.get("zone_redundancy_enabled"))),
    spreadFix: "Set `zone_redundancy_enabled = true` on its environment, which recreates that, and `min_replicas = 2`.",
    size: createSize(cpu, Number(cpu.text), Number.parseFloat(template("container", "memory").text ?? "")),
    managed: { zonal: "azure-container-apps", unit: "replica" },
    isReplaced: true,
    assumed: listAssumptions(min, max),
    fix: createFix(
      resource,
      { min_replicas: 2, ...(max?.value === 1 && { max_replicas: 2 }) },
      ", in an environment with `zone_redundancy_enabled = true`",
    ),
  };
}

/** Reads a container group, which Azure restarts on another host of its zone. */
function readContainerGroup(resource: TerraformResource): TerraformMachineGroup {
  const { values, at } = resource;
  const cpu = getAttribute(values, "container", "cpu");
  const memory = getAttribute(values, "container", "memory");
  return {
    label: "Container Instances",
    role: "containers",
    nodes: { value: 1, origin: "one container group", at },
    zones: getZones(values, resource),
    size: createSize(cpu, Number(cpu.text), Number(memory.text)),
    managed: { zonal: "azure-container-apps" },
    isReplaced: true,
    assumed: ["a container group fails and costs like a container app with one replica"],
    fix: "Run a second group in another zone behind a load balancer, or move to Container Apps.",
  };
}

function readNodePool(resource: TerraformResource, inventory: TerraformInventory): TerraformMachineGroup {
  const pool = firstExistingConfigNode(resource.values.get("default_node_pool"), resource.values);
  const key = "kubernetes_cluster_id";
  const [cluster = resource] = findReferencedResources(inventory, resource, "azurerm_kubernetes_cluster", key);
  return {
    label: "AKS",
    role: "kubernetes",
    partOf: cluster.address,
    nodes: readNodeCount(getAttribute(pool, "node_count"), getAttribute(pool, "min_count")),
    maxNodes: readCount(0, getAttribute(pool, "max_count"))?.value,
    zones: getZones(pool, cluster),
    size: readInstanceType(getAttribute(pool, "vm_size")),
    fix: createFix(resource, { node_count: 2, zones: ["1", "2"] }),
    spreadFix: createFix(resource, { zones: ["1", "2", "3"] }),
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
  azurerm_postgresql_server: readSingleServer,
  azurerm_mysql_server: readSingleServer,
  azurerm_mssql_database: readSqlDatabase,
  azurerm_sql_database: readSqlDatabase,
  azurerm_redis_cache: readRedisCache,
  azurerm_managed_redis: readManagedRedis,
  azurerm_app_service: readWebApp,
  azurerm_linux_web_app: readWebApp,
  azurerm_windows_web_app: readWebApp,
  azurerm_container_app: readContainerApp,
  azurerm_container_group: readContainerGroup,
  azurerm_kubernetes_cluster: readNodePool,
  azurerm_kubernetes_cluster_node_pool: readNodePool,
};
