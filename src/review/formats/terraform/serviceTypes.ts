import type { YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { MANAGED_PRODUCTS } from "../../../scenario/managed/managedServices.js";
import { findStoreKind, type StoreKind } from "../../catalog/storeKinds.js";
import { getAttribute, isAttributeTrue, listKnownNames } from "./attributes.js";
import type { TerraformInventory, TerraformResource } from "./parseResources.js";
import { guessModuleKind } from "./remoteModules.js";
import { readRemoteModule } from "./remoteServices.js";
import type { ServiceKind } from "./serviceKind.js";

/** A resource type that is a service by itself, and whose instances, if it has any, are not read. */
export interface ServiceType {
  readonly kind: ServiceKind;
  /** Its name in the list of managed services. Absent if it cannot be modeled. */
  readonly managed?: string;
  /** What it is. Default: the title of the managed service. */
  readonly label?: string;
  readonly engine?: string;
  /** Set if it is left out unless it is connected to another service. Most buckets and topics serve no requests. */
  readonly isOptional?: boolean;
}

const managed = (kind: ServiceKind, name: string, more: Partial<ServiceType> = {}): ServiceType => ({
  kind,
  managed: name,
  isOptional: kind === "storage" || kind === "topic" || kind === "provider API",
  ...more,
});

const unmodeled = (kind: ServiceKind, label: string, engine?: string): ServiceType => ({
  kind,
  label,
  ...(engine && { engine }),
});

const providerApi = (label: string): ServiceType => ({ kind: "provider API", label, isOptional: true });

const HOSTED_APPS =
  "digitalocean_app heroku_app vercel_project cloudflare_pages_project cloudfoundry_app fly_app render_web_service";

/** Service types by the resource types, separated by blanks, that stand for them. */
const TYPES: Readonly<Record<string, ServiceType>> = {
  "aws_lb aws_alb": managed("front", "aws-alb"),
  aws_elb: managed("front", "aws-alb", { label: "Classic Load Balancer" }),
  aws_cloudfront_distribution: managed("front", "aws-cloudfront"),
  "aws_api_gateway_rest_api aws_apigatewayv2_api": managed("front", "aws-api-gateway"),
  aws_lambda_function: managed("function", "aws-lambda"),
  aws_dynamodb_table: managed("database", "aws-dynamodb", { engine: "dynamodb" }),
  aws_dynamodb_table_replica: managed("database", "aws-dynamodb", {
    label: "DynamoDB replica",
    engine: "dynamodb",
    isOptional: true,
  }),
  aws_sqs_queue: managed("queue", "aws-sqs"),
  aws_kinesis_stream: managed("queue", "aws-kinesis", { isOptional: true }),
  aws_sns_topic: managed("topic", "aws-sns"),
  aws_s3_bucket: managed("storage", "aws-s3"),
  aws_efs_file_system: managed("storage", "aws-efs"),
  "aws_msk_cluster aws_msk_serverless_cluster": unmodeled("queue", "Amazon MSK", "kafka"),
  aws_mq_broker: unmodeled("queue", "Amazon MQ", "broker"),
  "aws_opensearch_domain aws_elasticsearch_domain": unmodeled("database", "Amazon OpenSearch Service", "opensearch"),
  aws_neptune_cluster: unmodeled("database", "Amazon Neptune", "neptune"),
  aws_memorydb_cluster: unmodeled("cache", "Amazon MemoryDB", "redis"),
  aws_appsync_graphql_api: managed("front", "aws-appsync"),
  aws_cognito_user_pool: managed("provider API", "aws-cognito"),
  aws_sagemaker_endpoint: providerApi("SageMaker"),
  "aws_lightsail_instance aws_lightsail_container_service": unmodeled("application", "Lightsail"),
  aws_amplify_app: managed("front", "aws-cloudfront", { label: "Amplify Hosting, modeled as a CDN" }),

  azurerm_lb: managed("front", "azure-load-balancer"),
  azurerm_application_gateway: managed("front", "azure-application-gateway"),
  "azurerm_cdn_frontdoor_profile azurerm_frontdoor": managed("front", "azure-front-door"),
  azurerm_cdn_endpoint: managed("front", "azure-cdn"),
  "azurerm_static_web_app azurerm_static_site": managed("front", "azure-cdn", {
    label: "Static Web Apps, modeled as a CDN",
  }),
  azurerm_traffic_manager_profile: managed("front", "azure-dns", { label: "Traffic Manager, as Azure DNS" }),
  azurerm_api_management: managed("front", "azure-api-management"),
  "azurerm_function_app azurerm_linux_function_app azurerm_windows_function_app azurerm_function_app_flex_consumption":
    managed("function", "azure-functions"),
  azurerm_cosmosdb_account: managed("database", "azure-cosmos-db"),
  azurerm_servicebus_namespace: managed("queue", "azure-service-bus"),
  azurerm_storage_account: managed("storage", "azure-blob-storage", { label: "Azure Storage" }),
  azurerm_eventhub_namespace: { ...unmodeled("queue", "Event Hubs"), isOptional: true },
  azurerm_cognitive_account: providerApi("Azure AI services"),
  azurerm_search_service: providerApi("Azure AI Search"),
  azurerm_mssql_managed_instance: unmodeled("database", "Azure SQL Managed Instance", "sqlserver"),

  // A load balancer is a chain of resources. The URL map stands for an HTTP one, and the forwarding rule for any other.
  "google_compute_url_map google_compute_region_url_map google_compute_forwarding_rule": managed(
    "front",
    "gcp-load-balancer",
    { isOptional: true },
  ),
  "google_cloudfunctions_function google_cloudfunctions2_function": managed("function", "gcp-cloud-functions"),
  google_firestore_database: managed("database", "gcp-firestore"),
  google_spanner_instance: managed("database", "gcp-spanner"),
  google_bigtable_instance: managed("database", "gcp-bigtable"),
  google_pubsub_topic: managed("topic", "gcp-pubsub"),
  google_storage_bucket: managed("storage", "gcp-cloud-storage"),
  google_filestore_instance: { ...unmodeled("storage", "Filestore"), isOptional: true },
  "google_vertex_ai_endpoint google_vertex_ai_index_endpoint": providerApi("Vertex AI"),
  google_firebase_hosting_site: managed("front", "gcp-cloud-cdn", { label: "Firebase Hosting, modeled as a CDN" }),
  google_alloydb_cluster: unmodeled("database", "AlloyDB", "postgres"),
  google_managed_kafka_cluster: unmodeled("queue", "Managed Service for Apache Kafka", "kafka"),
  "google_app_engine_standard_app_version google_app_engine_flexible_app_version": unmodeled(
    "application",
    "App Engine",
  ),

  [`oci_core_instance openstack_compute_instance_v2 vsphere_virtual_machine proxmox_vm_qemu proxmox_virtual_environment_vm
    proxmox_lxc proxmox_virtual_environment_container libvirt_domain yandex_compute_instance alicloud_instance`]:
    unmodeled("application", "a machine on a platform that hasim has no failure data for"),
  "digitalocean_kubernetes_cluster linode_lke_cluster scaleway_k8s_cluster oci_containerengine_cluster": unmodeled(
    "application",
    "a Kubernetes cluster of another provider",
  ),
  [HOSTED_APPS]: unmodeled("application", "a hosted app"),
  "fastly_service_vcl fastly_service_v1 fastly_service_compute": unmodeled("front", "a Fastly service"),
  "digitalocean_loadbalancer hcloud_load_balancer linode_nodebalancer": unmodeled("front", "a hosted load balancer"),
  digitalocean_database_cluster: unmodeled("database", "a DigitalOcean database", "database"),
  "mongodbatlas_cluster mongodbatlas_advanced_cluster": unmodeled("database", "MongoDB Atlas", "mongodb"),
  confluent_kafka_cluster: unmodeled("queue", "Confluent Cloud", "kafka"),
};

const BY_TYPE = new Map(
  Object.entries(TYPES).flatMap(([types, row]) => types.split(/\s+/).map((type) => [type, row] as const)),
);

/** Data sources that stand for a database or cache which is managed elsewhere. */
const EXTERNAL_STORES: readonly (readonly [RegExp, ServiceKind])[] = [
  [/^(?:aws_db_instance|aws_rds_cluster|google_sql_database_instance|azurerm_\w+_flexible_server)$/, "database"],
  [
    /^(?:aws_elasticache_(?:cluster|replication_group)|google_redis_instance|azurerm_(?:redis_cache|managed_redis))$/,
    "cache",
  ],
];

function classifyModule(resource: TerraformResource, inventory: TerraformInventory): ServiceType | undefined {
  const guess = guessModuleKind(resource, inventory);
  if (!guess || readRemoteModule(resource, inventory).length > 0) return undefined;
  const { kind, words } = guess;
  const label = resource.translatedFrom ? "a nested stack" : "a remote module";
  const engine = callsOthers(kind) ? undefined : words;
  if (!guess.managed || resource.translatedFrom)
    return { ...unmodeled(kind, label, engine), isOptional: kind === "storage" };
  const { title } = MANAGED_PRODUCTS.get(guess.managed)!;
  return managed(kind, guess.managed, {
    label: `${title}, judging by the name of its remote module`,
    ...(kind === "database" && { engine: "dynamodb" }),
  });
}

const toServiceKind = (store: StoreKind | undefined): ServiceKind =>
  store?.family === "cache" ? "cache" : store?.family === "message broker" ? "queue" : "database";

/** Returns what kind of service a resource is, unless it is none or is read as a group of machines. */
export function findServiceType(resource: TerraformResource, inventory: TerraformInventory): ServiceType | undefined {
  const { type, values, isData } = resource;
  if (type === "module") return classifyModule(resource, inventory);
  // App Engine's versions are usually deployed by another tool, so its endpoint group stands for them.
  if (type.endsWith("_endpoint_group") && values.get("app_engine").items[0])
    return unmodeled("application", "App Engine");
  if (type === "heroku_addon") {
    const kind = findStoreKind(values.get("plan").text);
    return kind && unmodeled(toServiceKind(kind), "a Heroku add-on", kind.name.toLowerCase());
  }
  const row = BY_TYPE.get(type);
  if (isData) {
    const [, kind] = EXTERNAL_STORES.find(([pattern]) => pattern.test(type)) ?? [];
    const store = kind ? unmodeled(kind, `a ${kind} that is managed elsewhere`, kind) : row;
    // A load balancer that several teams share gets its routes from their roots.
    return store && (store.kind === "front" || !callsOthers(store.kind)) ? { ...store, isOptional: true } : undefined;
  }
  if (type === "google_bigtable_instance" && values.get("cluster").items.length === 1)
    return managed("database", "gcp-bigtable-zonal");
  // A forwarding rule without a scheme is a Private Service Connect endpoint, which is a part of its target.
  if (values.get("load_balancing_scheme").text === "" && values.get("target").text) return undefined;
  const [balancerType] = listKnownNames(values.get("load_balancer_type"));
  if (row?.managed !== "aws-alb" || !balancerType || balancerType === "application") return row;
  return balancerType === "network" ? { ...row, managed: "aws-nlb" } : undefined;
}

/** Types such as `azurerm_redis_enterprise_cluster` and `aiven_kafka`, but not their users, topics and rules. */
const STORE_PRODUCTS: readonly (readonly [RegExp, ServiceKind])[] = [
  [/_(?:redis|valkey|memcached?|memorystore|dax)(?:_enterprise)?(?:_cluster|_instance)?$/, "cache"],
  [/_(?:kafka|rabbitmq)(?:_cluster|_instance)?$/, "queue"],
  [
    /_(?:mongo(?:db)?|pg|postgres(?:ql)?|mysql|mariadb|cassandra|opensearch|rdb)(?:_cluster|_instance|_server)?$/,
    "database",
  ],
];

/** Recognizes a store of an unknown type by the product in the type's name. */
export function guessStoreType({ type, isData }: TerraformResource): ServiceType | undefined {
  const [, kind] = STORE_PRODUCTS.find(([pattern]) => pattern.test(type)) ?? [];
  return kind && !isData && !/linked|connect|dataset|source/.test(type)
    ? { ...unmodeled(kind, type, kind), isOptional: true }
    : undefined;
}

export const callsOthers = (kind: ServiceKind): boolean =>
  kind === "front" || kind === "application" || kind === "function";

/** Whether a container app scales from zero on a queue and not on requests. Its ingress is then taken to be for operators. */
export function wakesOnlyForEvents(values: YamlConfigNode): boolean {
  const read = (key: string) => getAttribute(values, "template", key);
  const types = read("custom_scale_rule").items.map((rule) => rule.get("custom_rule_type").text ?? "");
  return (
    (read("min_replicas").text ?? "0") === "0" &&
    !["http_scale_rule", "tcp_scale_rule"].some((key) => read(key).items[0]) &&
    (read("azure_queue_scale_rule").items.length > 0 ||
      types.some((type) => /queue|servicebus|eventhub|kafka/.test(type)))
  );
}

/** Whether a resource's own settings make it reachable from the internet. */
export function isPublicResource({ type, values }: TerraformResource, kind: ServiceKind): boolean {
  const read = (...path: string[]) => getAttribute(values, ...path);
  if (/^azurerm_(lb|application_gateway)$/.test(type))
    return read("frontend_ip_configuration").items.some((block) => !block.get("subnet_id").text);
  if (type === "azurerm_container_app")
    return isAttributeTrue(read("ingress", "external_enabled")) && !wakesOnlyForEvents(values);
  if (type === "azurerm_container_group") return read("ip_address_type").text?.toLowerCase() === "public";
  // A function app's triggers are in its code, but one with CORS settings answers browsers.
  if (/^azurerm_(\w+_web_app|app_service)$/.test(type) || (kind === "function" && read("site_config", "cors").items[0]))
    return read("public_network_access_enabled").text !== "false";
  if (type === "google_cloud_run_v2_service") return isAttributeTrue(read("invoker_iam_disabled"));
  if (HOSTED_APPS.split(" ").includes(type)) return true;
  if (type === "aws_apprunner_service")
    return read("network_configuration", "ingress_configuration", "is_publicly_accessible").text !== "false";
  if (type === "aws_elastic_beanstalk_environment") return read("tier").text !== "Worker";
  return (
    kind === "front" &&
    !isAttributeTrue(read("internal")) &&
    !read("load_balancing_scheme").text?.startsWith("INTERNAL") &&
    read("endpoint_configuration", "types").items[0]?.text !== "PRIVATE"
  );
}
