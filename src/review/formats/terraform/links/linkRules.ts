/**
 * How resources that are no services connect those that are. Each pattern is matched against resource types, and each
 * attribute is a top-level one.
 */

const anyType = (types: string): RegExp => new RegExp(`^(?:${types.trim().split(/\s+/).join("|")})$`);

/** A reference from an attribute of one type of resource to another type. */
export interface ReferencePattern {
  readonly from: RegExp;
  readonly attribute: RegExp;
  readonly to: RegExp;
}

const reference = (from: string, attribute: string, to: string): ReferencePattern => ({
  from: anyType(from),
  attribute: anyType(attribute),
  to: anyType(to),
});

/** References that make a resource a part of the service that it refers to, as a listener is of its load balancer. */
export const PART_OF: readonly ReferencePattern[] = [
  reference("aws_a?lb_listener(?:_rule)?", "load_balancer_arn listener_arn", "aws_a?lb(?:_listener)? module"),
  reference("aws_api_?gateway\\w+", "rest_api_id api_id", "aws_api_gateway_rest_api aws_apigatewayv2_api"),
  reference("aws_appsync_data_?source", "api_id", "aws_appsync_graphql_api"),
  reference(
    "aws_lambda_(?:alias|function_url|request_event|event_source_mapping)",
    "function_name",
    "aws_lambda_function module",
  ),
  reference("aws_cognito_user_pool_(?:client|domain)", "user_pool_id", "aws_cognito_user_pool"),
  reference("aws_s3_bucket_website_configuration", "bucket", "aws_s3_bucket"),
  reference("aws_efs_(?:access_point|mount_target)", "file_system_id", "aws_efs_file_system"),
  reference("aws_rds_cluster_endpoint", "cluster_identifier", "aws_rds_\\w+"),
  reference("aws_eip(?:_association)?", "instance instance_id", "aws_instance"),
  reference("aws_(?:docdb|rds)_cluster_instance", "cluster_identifier", "aws_(?:docdb|rds)_cluster"),
  reference("azurerm_lb_backend_address_pool", "loadbalancer_id", "azurerm_lb"),
  reference("azurerm_cdn_frontdoor_origin_group", "cdn_frontdoor_profile_id", "azurerm_cdn_frontdoor_profile"),
  reference("azurerm_static_\\w+", "static_(?:web_app|site)_id", "azurerm_static_(?:web_app|site)"),
  reference("azurerm_virtual_machine_\\w*extension", "virtual_machine_\\w*id", "azurerm_\\w*virtual_machine\\w*"),
  reference("azurerm_api_management_(?:api|backend)", "api_management_name", "azurerm_api_management"),
  reference("azurerm_\\w+_flexible_(?:server_)?database", "server_id server_name", "azurerm_\\w+_flexible_server"),
  reference("azurerm_servicebus_\\w+", "namespace_id queue_id topic_id", "azurerm_servicebus_\\w+"),
  reference("azurerm_storage_(?:container|share|queue)", "storage_account_(?:id|name)", "azurerm_storage_account"),
  reference("azurerm_cosmosdb_\\w+", "account_name", "azurerm_cosmosdb_account"),
  reference("google_sql_(?:database|user) google_spanner_database", "instance", "google_\\w+_instance"),
  reference("google_pubsub_subscription", "topic", "google_pubsub_topic"),
  reference(
    "google_cloud(?:_run|functions)\\w+_iam_(?:member|binding|policy)",
    "service name cloud_function",
    "google_cloud_run_(?:v2_)?service google_cloudfunctions2?_function",
  ),
];

/** References that point against the flow of requests, as from an ECS service to the target group that calls it. */
export const REVERSED: readonly ReferencePattern[] = [
  reference(
    "aws_ecs_service aws_autoscaling_(?:group|attachment) aws_a?lb_target_group_attachment aws_elb_attachment",
    "load_balancers? a?l?b?_?target_group_arns? traffic_source elb",
    "aws_a?lb_target_group aws_elb module",
  ),
  reference(
    "module",
    "\\w*target_group\\w* \\w*load_balancer(?:s|_settings|_config)? \\w*listener\\w* \\w*lb_arn",
    "aws_a?lb_(?:target_group|listener) module",
  ),
  reference(
    "aws_ecs_service module",
    "service_registries service_discovery_service_arn",
    "aws_service_discovery_service",
  ),
  reference("aws_lambda_permission", "source_arn principal", "aws_api_?gateway\\w+ aws_iam_role"),
  reference("aws_api_?gateway\\w+_mapping", "domain_name", "aws_api_?gateway\\w*_domain_name"),
  reference("aws_db_proxy_(?:target|default_target_group)", "db_proxy_name", "aws_db_proxy"),
  reference("\\w+_secret_version", "secret_id secret", "aws_secretsmanager_secret google_secret_manager_secret"),
  reference("aws_iam_(?:role_)?policy(?:_attachment)?", "roles?", "aws_iam_role"),
  reference(
    "google_(?:project|(?:storage|pubsub|spanner|kms|secret|bigquery)_\\w+)_iam_(?:member|binding)",
    "members?",
    "google_service_account",
  ),
  reference("google_compute_\\w+_group_manager", "target_pools", "google_compute_target_pool"),
  reference("google_compute_(?:instance|forwarding_rule)", "network_interface ip_address", "google_compute_address"),
  reference("azurerm_(?:ms)?sql_database", "server_(?:id|name)", "azurerm_(?:ms)?sql_server"),
  reference(
    "azurerm_(?:cosmosdb_sql_)?role_assignment",
    "principal_id",
    "azurerm_\\w+_(?:app|service|machine|set|identity|consumption) module",
  ),
  reference("azurerm_cdn_frontdoor_origin", "cdn_frontdoor_origin_group_id", "azurerm_cdn_frontdoor_origin_group"),
  reference("azurerm_traffic_manager_\\w*endpoint", "profile_(?:id|name)", "azurerm_traffic_manager_profile"),
  reference("azurerm_lb_backend_address_pool_address", "backend_address_pool_id", "azurerm_lb_backend_address_pool"),
  reference(
    "azurerm_(?:lb|application_gateway|network_interface)",
    "(?:frontend_)?ip_configuration",
    "azurerm_public_ip",
  ),
  reference("azurerm_kubernetes_cluster", "ingress_application_gateway", "azurerm_application_gateway"),
  reference("heroku_addon", "app app_id", "heroku_app"),
  reference("hcloud_load_balancer_target", "load_balancer_id", "hcloud_load_balancer"),
  reference("azurerm_\\w*virtual_machine", "network_interface_ids", "azurerm_network_interface"),
  reference(
    "azurerm_\\w+_scale_set azurerm_network_interface_\\w+_pool_association",
    "network_interface network_profile backend_address_pool_id",
    "azurerm_lb_backend_address_pool azurerm_application_gateway",
  ),
];

/** Resources that describe the machines or containers of a service. */
export const LAUNCH_SETTINGS = anyType(`aws_launch_(?:template|configuration) aws_ecs_(?:task|container)_definition
  google_compute_(?:region_)?instance_template`);

/** Resources through which a service is configured with another one's address, or sends it requests. */
export const CONNECTORS = anyType(`aws_a?lb_target_group(?:_attachment)? aws_(?:autoscaling|elb)_attachment
  aws_lambda_permission aws_route53_record aws_service_discovery_service aws_cloudfront_vpc_origin aws_db_proxy\\w*
  aws_secretsmanager_secret(?:_version)? aws_ssm_parameter template_file (?:template_)?cloudinit_config
  azurerm_key_vault_secret azurerm_(?:ms)?sql_server azurerm_network_interface(?:_\\w+_pool_association)?
  aws_api_?gateway\\w*_domain_name aws_api_gateway_vpc_link azurerm_private_dns_(?:a|cname)_record
  azurerm_container_app_environment_storage azurerm_public_ip azurerm_private_endpoint azurerm_cdn_frontdoor_origin azurerm_traffic_manager_\\w*endpoint
  azurerm_lb_backend_address_pool_address hcloud_load_balancer_target google_compute_(?:address|forwarding_rule)
  google_compute_(?:region_)?(?:backend_(?:service|bucket)|network_endpoint_group) google_compute_(?:instance_group|target_pool)
  google_secret_manager_secret(?:_version)?`);

/** Workflows. A gateway that starts one calls what its steps do. */
export const WORKFLOWS = anyType("aws_sfn_state_machine");

/** Connectors whose targets are interchangeable. */
export const BACKEND_POOLS = anyType(`aws_a?lb_target_group aws_elb azurerm_lb_backend_address_pool
  azurerm_cdn_frontdoor_origin_group google_compute_(?:region_)?backend_service google_compute_target_pool
  azurerm_traffic_manager_profile hcloud_load_balancer digitalocean_loadbalancer`);

/** Resources through which a service is allowed to use another one. */
export const PERMISSIONS = anyType(`aws_iam_(?:instance_profile|role|policy|role_policy|policy_document)
  aws_iam_(?:role_)?policy_attachment google_service_account google_(?:storage|pubsub|spanner)_\\w+_iam_(?:member|binding)
  azurerm_user_assigned_identity azurerm_role_assignment`);

export const IDENTITIES = anyType(
  "aws_iam_role google_service_account azurerm_user_assigned_identity azurerm_role_assignment",
);

/** Attributes whose references are no dependencies: labels, log targets, deployment packages and the like. */
const IGNORED_ATTRIBUTES =
  anyType(`logging_\\w+ triggers tags? tags_all labels description comment depends_on provisioner connection lifecycle
  access_logs connection_logs logging_config \\w*log(?:s|ging)?_bucket\\w* access_log_settings dead_letter_\\w+ destination_config aliases
  s3_bucket s3_key code build_config source_archive_\\w+ storage_account_access_key boot_diagnostics
  execution_role_arn assume_role_policy lambda_function_association cors_configuration cors`);

/** Whether the references at a path are no dependencies. A listener forwards nothing to a host that it matches or redirects to. */
export const isIgnoredPath = (path: readonly string[]): boolean =>
  IGNORED_ATTRIBUTES.test(path[0] ?? "") ||
  /^conditions?$/.test(path[0] ?? "") ||
  (path[0] === "connection_string" && path[2] === "type") ||
  path.some((key) => /^(?:redirect(?:_config)?|responses|response_parameters|custom_error_configuration)$/.test(key));

/** Attributes that other resources copy without using the resource that they come from. */
export const INCIDENTAL_ATTRIBUTES = anyType(
  "location region project zone availability_zone resource_group_name tags labels vpc_id subnet_id ami",
);

/** APIs that can call a table or a queue themselves. */
export const API_TYPE = /^aws_(?:appsync|api_?gateway)/;
