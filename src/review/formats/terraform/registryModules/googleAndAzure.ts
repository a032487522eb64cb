import type { TranslatedAttributes } from "../translatedResource.js";
import {
  defineWrapper,
  type ModuleDefinition,
  type ModuleDefinitions,
  type ModuleResource,
} from "./moduleDefinition.js";
import type { ModuleInputs } from "./moduleInputs.js";

const GKE_CLUSTER = "google_container_cluster.primary";

const REGIONAL_FIX = "Set `regional = true`, or add zones to `zones`.";

function describeGkeNodePool(pool: ModuleInputs): TranslatedAttributes {
  const zones = pool.get("node_locations").text;
  const hasTotal = pool.get("total_min_count").exists;
  return {
    name: pool.get("name"),
    cluster: pool.refer(GKE_CLUSTER, "name"),
    node_locations: zones ? zones.split(",").map((zone) => pool.derive("node_locations", zone.trim())) : undefined,
    node_config: [{ machine_type: pool.get("machine_type", "e2-medium"), ...pool.pick("preemptible", "spot") }],
    ...(pool.isTrue("autoscaling", true)
      ? {
          initial_node_count: hasTotal ? undefined : pool.get(["initial_node_count", "min_count"], 1),
          autoscaling: [
            hasTotal
              ? { total_min_node_count: pool.get("total_min_count"), total_max_node_count: pool.get("total_max_count") }
              : { min_node_count: pool.get("min_count", 1), max_node_count: pool.get("max_count", 100) },
          ],
        }
      : { node_count: pool.get("node_count", 1) }),
  };
}

const defineGkeCluster = (isAutopilot: boolean): ModuleDefinition => ({
  main: GKE_CLUSTER,
  listResources(inputs) {
    const zones = inputs.get("zones");
    const isRegional = inputs.isTrue("regional", true);
    const pools = inputs.get("node_pools").exists
      ? inputs.each("node_pools")
      : [["0", inputs.enter(inputs.get("node_pools", {}))] as const];
    const cluster: ModuleResource = {
      address: GKE_CLUSTER,

      attributes: {
        name: inputs.get("name"),
        location: isRegional ? inputs.get("region") : (zones.items[0] ?? zones),
        node_locations: zones,
        // The module's own default pool has no nodes.
        ...(isAutopilot ? { enable_autopilot: true } : { remove_default_node_pool: true }),
      },
    };
    return [
      cluster,
      ...(isAutopilot ? [] : pools).map(([key, pool]) => ({
        address: `google_container_node_pool.pools["${key}"]`,
        at: pool.call.at,
        attributes: describeGkeNodePool(pool),
        fixes: isRegional ? undefined : { "single-replica": REGIONAL_FIX, "one-zone": REGIONAL_FIX },
      })),
    ];
  },
});

/** @param forcesBackups whether the module turns backups on for a regional instance. */
const defineCloudSql = (engine: string, availability: string, forcesBackups = false): ModuleDefinition =>
  defineWrapper(
    "google_sql_database_instance.default",
    (inputs) => {
      const type = inputs.get("availability_type", availability);
      const backups = inputs.enter(inputs.get("backup_configuration")).get("enabled", false);
      return {
        ...inputs.pick("name", "master_instance_name"),
        region: inputs.get("region", "us-central1"),
        database_version: inputs.get("database_version", engine),
        settings: [
          {
            ...inputs.pick("tier", "edition"),
            availability_type: type,
            location_preference: [inputs.pick("zone")],
            backup_configuration: [{ enabled: (forcesBackups && type.exists && type.text !== "ZONAL") || backups }],
          },
        ],
      };
    },
    "create",
    { "no-backups": "Set `backup_configuration = { enabled = true }`." },
  );

const [FORWARDING_RULE, PROXY, URL_MAP] = ["global_forwarding_rule", "target_http_proxy", "url_map"].map(
  (type) => `google_compute_${type}.default`,
) as [string, string, string];
const getBackendAddress = (key: string): string => `google_compute_backend_service.default["${key}"]`;

const httpBalancer: ModuleDefinition = {
  main: FORWARDING_RULE,
  listResources(inputs) {
    const backends = inputs.each("backends");
    return [
      {
        address: FORWARDING_RULE,
        attributes: {
          target: inputs.refer(PROXY),
          load_balancing_scheme: inputs.get("load_balancing_scheme", "EXTERNAL"),
        },
      },
      { address: PROXY, attributes: { url_map: inputs.get("url_map", inputs.refer(URL_MAP)) } },
      {
        address: URL_MAP,
        attributes: { default_service: backends[0] && inputs.refer(getBackendAddress(backends[0][0])) },
      },
      ...backends.map(([key, backend]) => ({
        address: getBackendAddress(key),
        at: backend.call.at,
        attributes: { backend: [...backend.get("groups").items, ...backend.get("serverless_neg_backends").items] },
      })),
    ];
  },
  outputs: {
    backend_services: (inputs) =>
      Object.fromEntries(
        inputs.each("backends").map(([key]) => {
          const id = inputs.refer(getBackendAddress(key));
          return [key, { id, self_link: id, name: id }];
        }),
      ),
  },
};

/** Defines a Cloud Run service, and the binding that says who may call it. */
const defineCloudRun = (type: string, describe: (inputs: ModuleInputs) => TranslatedAttributes): ModuleDefinition => ({
  main: `${type}.main`,
  listResources: (inputs) => [
    {
      address: `${type}.main`,
      attributes: { name: inputs.get("service_name"), location: inputs.get("location"), ...describe(inputs) },
    },
    ...inputs.get("members").items.map((member, i) => ({
      address: `${type}_iam_member.authorize[${i}]`,
      at: member.at,
      attributes: {
        [type.includes("v2") ? "name" : "service"]: inputs.refer(`${type}.main`, "name"),
        role: "roles/run.invoker",
        member,
      },
    })),
  ],
});

const INSTANCE_GROUP = "google_compute_region_instance_group_manager.mig";

const instanceGroup = defineWrapper(INSTANCE_GROUP, (inputs) => ({
  ...inputs.pick("region", "distribution_policy_zones"),
  version: [inputs.pick("instance_template")],
  target_size: inputs.isTrue("autoscaling_enabled", false)
    ? inputs.get("min_replicas", 2)
    : inputs.get("target_size", 1),
}));

const AKS_CLUSTER = "azurerm_kubernetes_cluster.main";
const AKS_AUTOSCALING = ["auto_scaling_enabled", "enable_auto_scaling"];

const aks: ModuleDefinition = {
  main: AKS_CLUSTER,
  listResources: (inputs) => [
    {
      address: AKS_CLUSTER,
      attributes: {
        ...inputs.pick("location", "sku_tier"),
        default_node_pool: [
          {
            ...(inputs.isTrue(AKS_AUTOSCALING, false)
              ? { min_count: inputs.get("agents_min_count"), max_count: inputs.get("agents_max_count") }
              : { node_count: inputs.get("agents_count", 2) }),
            vm_size: inputs.get("agents_size", "Standard_D2s_v3"),
            zones: inputs.get("agents_availability_zones"),
          },
        ],
      },
    },
    ...inputs.each("node_pools").map(([key, pool]) => ({
      address: `azurerm_kubernetes_cluster_node_pool.this["${key}"]`,
      at: pool.call.at,
      attributes: {
        kubernetes_cluster_id: inputs.refer(AKS_CLUSTER),
        ...pool.pick("node_count", "min_count", "max_count", "vm_size", "zones", "priority"),
      },
    })),
  ],
};

const GKE = "terraform-google-modules/kubernetes-engine";
const GKE_VARIANTS = ["private", "beta-private", "beta-public", "safer"].flatMap((name) => [
  `${name}-cluster`,
  `${name}-cluster-update-variant`,
]);
const mysql = defineCloudSql("MYSQL", "REGIONAL", true);

export const GOOGLE_AND_AZURE_MODULES: ModuleDefinitions = {
  [GKE]: defineGkeCluster(false),
  ...Object.fromEntries(GKE_VARIANTS.map((name) => [`${GKE}//${name}`, defineGkeCluster(false)])),
  [`${GKE}//beta-autopilot-private-cluster`]: defineGkeCluster(true),
  [`${GKE}//beta-autopilot-public-cluster`]: defineGkeCluster(true),
  "terraform-google-modules/sql-db//postgresql": defineCloudSql("POSTGRES", "ZONAL"),
  "terraform-google-modules/sql-db//mssql": defineCloudSql("SQLSERVER", "ZONAL"),
  "terraform-google-modules/sql-db//mysql": mysql,
  "terraform-google-modules/sql-db//safer_mysql": mysql,
  "terraform-google-modules/memorystore": defineWrapper("google_redis_instance.default", (inputs) => ({
    ...inputs.pick("name", "region", "location_id", "alternative_location_id", "replica_count"),
    tier: inputs.get("tier", "STANDARD_HA"),
    memory_size_gb: inputs.get("memory_size_gb", 1),
  })),
  "terraform-google-modules/lb-http": httpBalancer,
  "terraform-google-modules/lb-http//dynamic_backends": httpBalancer,
  "terraform-google-modules/lb-http//serverless_negs": httpBalancer,
  "terraform-google-modules/cloud-run": defineCloudRun("google_cloud_run_service", (inputs) => ({
    metadata: [{ annotations: inputs.get("service_annotations") }],
    template: [
      {
        metadata: [
          {
            annotations: inputs.get("template_annotations", {
              "autoscaling.knative.dev/minScale": 1,
              "autoscaling.knative.dev/maxScale": 2,
            }),
          },
        ],
        spec: [
          {
            containers: [
              { image: inputs.get("image"), env: inputs.get("env_vars"), resources: [inputs.pick("limits")] },
            ],
          },
        ],
      },
    ],
  })),
  "terraform-google-modules/cloud-run//v2": defineCloudRun("google_cloud_run_v2_service", (inputs) => ({
    ingress: inputs.get("ingress"),
    template: [{ ...inputs.pick("containers", "volumes"), scaling: [inputs.get("template_scaling")] }],
  })),
  "terraform-google-modules/vm//mig": instanceGroup,
  "terraform-google-modules/vm//instance_template": defineWrapper("google_compute_instance_template.tpl", (inputs) => ({
    machine_type: inputs.get("machine_type", "n1-standard-1"),
    metadata_startup_script: inputs.get("startup_script"),
  })),
  "azure/aks": aks,
};
