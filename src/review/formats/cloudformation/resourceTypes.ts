import type { YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import type { TranslatedAttributes, TranslatedValue } from "../terraform/translatedResource.js";

/**
 * Reads a property by its dotted path, or returns CloudFormation's default for it. Fixes use the name of a property
 * that is read in this way, and results name what was assumed to evaluate it.
 */
export type PropertyReader = (path: string, defaultValue?: TranslatedValue) => YamlConfigNode;

/** A resource in the terms of Terraform's AWS provider. Properties that it does not mention are kept in snake case. */
export type ResourceTranslation = { readonly type?: string } & TranslatedAttributes;

const prefixed =
  (get: PropertyReader, block: string): PropertyReader =>
  (path, defaultValue) =>
    get(`${block}.${path}`, defaultValue);

const isInternal = (get: PropertyReader): boolean => get("Scheme").text === "internal";

const describeInstance = (get: PropertyReader): TranslatedAttributes => ({
  instance_type: get("InstanceType"),
  user_data: get("UserData"),
  iam_instance_profile: get("IamInstanceProfile"),
  network_interfaces: get("NetworkInterfaces"),
  vpc_security_group_ids: get("SecurityGroupIds", get("SecurityGroups")),
});

const describeLaunchTemplate = (get: PropertyReader): TranslatedValue => {
  const id = get("LaunchTemplateId", get("LaunchTemplateName"));
  return id.exists ? [{ id }] : undefined;
};

const describeIngressRule = (rule: YamlConfigNode): TranslatedAttributes => ({
  from_port: rule.get("FromPort"),
  to_port: rule.get("ToPort"),
  cidr_blocks: [rule.get("CidrIp")],
  security_groups: [rule.get("SourceSecurityGroupId"), rule.get("SourceSecurityGroupName")],
});

const describeDbInstance = (get: PropertyReader): ResourceTranslation => ({
  instance_class: get("DBInstanceClass"),
  availability_zone: get("AvailabilityZone"),
  ...(get("DBClusterIdentifier").exists
    ? { type: "aws_rds_cluster_instance", cluster_identifier: get("DBClusterIdentifier") }
    : {
        type: "aws_db_instance",
        multi_az: get("MultiAZ"),
        backup_retention_period: get("BackupRetentionPeriod", 1),
        replicate_source_db: get("SourceDBInstanceIdentifier"),
      }),
});

const describeRolePolicy = (get: PropertyReader): ResourceTranslation => ({
  type: "aws_iam_role_policy",
  role: get("Roles", get("RoleName")),
  policy: get("PolicyDocument"),
});

const describeFunction = (get: PropertyReader): ResourceTranslation => ({
  type: "aws_lambda_function",
  environment: [{ variables: get("Environment.Variables") }],
});

const describeSearchNodes = (get: PropertyReader): TranslatedValue => [
  { instance_count: get("InstanceCount"), zone_awareness_enabled: get("ZoneAwarenessEnabled") },
];

const describeTable = (get: PropertyReader): ResourceTranslation => ({
  type: "aws_dynamodb_table",
  name: get("TableName"),
});

/**
 * The resource types whose name, properties or defaults differ from those of Terraform's AWS provider, without the
 * prefix `AWS::`. Any other keeps its name: `AWS::Kinesis::Stream` is `aws_kinesis_stream`.
 */
export const RESOURCE_TYPES: ReadonlyMap<string, string | ((get: PropertyReader) => ResourceTranslation)> = new Map(
  Object.entries<string | ((get: PropertyReader) => ResourceTranslation)>({
    "EC2::VPC": "aws_vpc",
    "EC2::Subnet": (get) => ({
      type: "aws_subnet",
      availability_zone: get("AvailabilityZone", get("AvailabilityZoneId")),
    }),
    "EC2::NatGateway": "aws_nat_gateway",
    "EC2::EIP": (get) => ({ type: "aws_eip", instance: get("InstanceId") }),
    "EC2::EIPAssociation": "aws_eip_association",
    "EC2::SecurityGroup": (get) => ({
      type: "aws_security_group",
      ingress: get("SecurityGroupIngress").items.map(describeIngressRule),
    }),
    "EC2::SecurityGroupIngress": (get) => ({
      type: "aws_vpc_security_group_ingress_rule",
      security_group_id: get("GroupId", get("GroupName")),
      referenced_security_group_id: get("SourceSecurityGroupId", get("SourceSecurityGroupName")),
    }),
    "EC2::Instance": (get) => ({
      ...describeInstance(get),
      type: "aws_instance",
      availability_zone: get("AvailabilityZone"),
      subnet_id: get("SubnetId", get("NetworkInterfaces").items[0]?.get("SubnetId")),
      launch_template: describeLaunchTemplate(prefixed(get, "LaunchTemplate")),
    }),
    "EC2::LaunchTemplate": (get) => ({
      ...describeInstance(prefixed(get, "LaunchTemplateData")),
      type: "aws_launch_template",
    }),
    "AutoScaling::LaunchConfiguration": "aws_launch_configuration",
    "AutoScaling::AutoScalingGroup": (get) => ({
      type: "aws_autoscaling_group",
      min_size: get("MinSize"),
      desired_capacity: get("DesiredCapacity"),
      health_check_type: get("HealthCheckType"),
      availability_zones: get("AvailabilityZones"),
      vpc_zone_identifier: get("VPCZoneIdentifier"),
      target_group_arns: get("TargetGroupARNs"),
      load_balancers: get("LoadBalancerNames"),
      tag: get("Tags").items.map((tag) => ({ key: tag.get("Key") })),
      launch_configuration: get("LaunchConfigurationName"),
      launch_template:
        describeLaunchTemplate(prefixed(get, "LaunchTemplate")) ??
        describeLaunchTemplate(prefixed(get, "MixedInstancesPolicy.LaunchTemplate.LaunchTemplateSpecification")),
    }),
    "ElasticLoadBalancing::LoadBalancer": (get) => ({ type: "aws_elb", internal: isInternal(get) }),
    "ElasticLoadBalancingV2::LoadBalancer": (get) => ({
      type: "aws_lb",
      internal: isInternal(get),
      load_balancer_type: get("Type", "application"),
      subnets: get("Subnets"),
    }),
    "ElasticLoadBalancingV2::Listener": (get) => ({ type: "aws_lb_listener", default_action: get("DefaultActions") }),
    "ElasticLoadBalancingV2::ListenerRule": (get) => ({ type: "aws_lb_listener_rule", action: get("Actions") }),
    "ElasticLoadBalancingV2::TargetGroup": (get) => ({
      type: "aws_lb_target_group",
      health_check: [
        {
          interval: get("HealthCheckIntervalSeconds", 30),
          timeout: get("HealthCheckTimeoutSeconds"),
          healthy_threshold: get("HealthyThresholdCount", 5),
          unhealthy_threshold: get("UnhealthyThresholdCount", 2),
        },
      ],
    }),
    "ECS::Service": (get) => ({
      desired_count: get("DesiredCount", get("SchedulingStrategy").text === "DAEMON" ? undefined : 1),
      load_balancer: get("LoadBalancers"),
      network_configuration: get("NetworkConfiguration").exists
        ? [
            {
              subnets: get("NetworkConfiguration.AwsvpcConfiguration.Subnets"),
              security_groups: get("NetworkConfiguration.AwsvpcConfiguration.SecurityGroups"),
              assign_public_ip: get("NetworkConfiguration.AwsvpcConfiguration.AssignPublicIp").text === "ENABLED",
            },
          ]
        : undefined,
    }),
    "AppRunner::AutoScalingConfiguration": (get) => ({ min_size: get("MinSize"), max_size: get("MaxSize") }),
    "ElasticBeanstalk::Environment": (get) => ({
      type: "aws_elastic_beanstalk_environment",
      tier: get("Tier.Name"),
      setting: get("OptionSettings").items.map((option) => ({
        name: option.get("OptionName"),
        value: option.get("Value"),
      })),
    }),
    "ServiceDiscovery::Service": "aws_service_discovery_service",
    "ApplicationAutoScaling::ScalableTarget": (get) => ({
      type: "aws_appautoscaling_target",
      min_capacity: get("MinCapacity"),
    }),
    "EKS::Cluster": (get) => ({ vpc_config: [get("ResourcesVpcConfig")] }),
    "EKS::Nodegroup": (get) => ({
      type: "aws_eks_node_group",
      subnet_ids: get("Subnets"),
      scaling_config: [
        {
          desired_size: get("ScalingConfig.DesiredSize", 2),
          min_size: get("ScalingConfig.MinSize"),
          max_size: get("ScalingConfig.MaxSize"),
        },
      ],
    }),
    "RDS::DBInstance": describeDbInstance,
    "RDS::DBCluster": (get) => ({
      type: "aws_rds_cluster",
      backup_retention_period: get("BackupRetentionPeriod", 1),
      serverlessv2_scaling_configuration: [get("ServerlessV2ScalingConfiguration")],
    }),
    "RDS::DBSubnetGroup": "aws_db_subnet_group",
    "RDS::DBProxy": "aws_db_proxy",
    "RDS::DBProxyTargetGroup": (get) => ({
      type: "aws_db_proxy_target",
      db_instance_identifier: get("DBInstanceIdentifiers"),
      db_cluster_identifier: get("DBClusterIdentifiers"),
    }),
    "DocDB::DBCluster": "aws_docdb_cluster",
    "DocDB::DBInstance": (get) => ({ ...describeDbInstance(get), type: "aws_docdb_cluster_instance" }),
    "ElastiCache::CacheCluster": (get) => ({
      type: "aws_elasticache_cluster",
      node_type: get("CacheNodeType"),
      num_cache_nodes: get("NumCacheNodes"),
      az_mode: get("AZMode"),
      availability_zone: get("PreferredAvailabilityZone"),
      security_group_ids: get("VpcSecurityGroupIds"),
    }),
    "ElastiCache::ReplicationGroup": (get) => ({
      node_type: get("CacheNodeType"),
      num_cache_clusters: get("NumCacheClusters"),
      replicas_per_node_group: get("ReplicasPerNodeGroup", get("NodeGroupConfiguration").items[0]?.get("ReplicaCount")),
      automatic_failover_enabled: get("AutomaticFailoverEnabled"),
      multi_az_enabled: get("MultiAZEnabled"),
      preferred_cache_cluster_azs: get("PreferredCacheClusterAZs"),
    }),
    "DynamoDB::Table": describeTable,
    "DynamoDB::GlobalTable": describeTable,
    "S3::Bucket": (get) => ({ bucket: get("BucketName") }),
    "SQS::Queue": (get) => ({ name: get("QueueName") }),
    "AppSync::GraphQLApi": () => ({ type: "aws_appsync_graphql_api" }),
    "AmazonMQ::Broker": (get) => ({ type: "aws_mq_broker", deployment_mode: get("DeploymentMode") }),
    "OpenSearchService::Domain": (get) => ({
      type: "aws_opensearch_domain",
      cluster_config: describeSearchNodes(prefixed(get, "ClusterConfig")),
    }),
    "Elasticsearch::Domain": (get) => ({
      cluster_config: describeSearchNodes(prefixed(get, "ElasticsearchClusterConfig")),
    }),
    "Lambda::Function": describeFunction,
    "Lambda::Url": (get) => ({
      type: "aws_lambda_function_url",
      function_name: get("TargetFunctionArn"),
      authorization_type: get("AuthType"),
    }),
    "CloudFront::Distribution": (get) => ({
      origin: get("DistributionConfig.Origins").items.map((origin) => ({
        origin_id: origin.get("Id"),
        domain_name: origin.get("DomainName"),
      })),
      origin_group: get("DistributionConfig.OriginGroups.Items").items.map((group) => ({
        origin_id: group.get("Id"),
        member: group.get("Members", "Items"),
      })),
      default_cache_behavior: [get("DistributionConfig.DefaultCacheBehavior")],
    }),
    "ApiGateway::RestApi": "aws_api_gateway_rest_api",
    "ApiGateway::Method": (get) => ({
      type: "aws_api_gateway_integration",
      uri: get("Integration.Uri"),
      connection_id: get("Integration.ConnectionId"),
      credentials: get("Integration.Credentials"),
      request_templates: get("Integration.RequestTemplates"),
    }),
    "Route53::RecordSet": (get) => ({
      type: "aws_route53_record",
      alias: [{ name: get("AliasTarget.DNSName"), evaluate_target_health: get("AliasTarget.EvaluateTargetHealth") }],
      records: get("ResourceRecords"),
      failover_routing_policy: [{ type: get("Failover") }],
    }),
    "SecretsManager::SecretTargetAttachment": (get) => ({
      type: "aws_secretsmanager_secret_version",
      secret_string: get("TargetId"),
    }),
    "IAM::Role": (get) => ({ inline_policy: get("Policies") }),
    "IAM::Policy": describeRolePolicy,
    "IAM::RolePolicy": describeRolePolicy,
    "IAM::ManagedPolicy": describeRolePolicy,
    "IAM::InstanceProfile": (get) => ({ role: get("Roles") }),
    // A nested stack whose template is missing is like a remote module: only its name says what it creates.
    "CloudFormation::Stack": "module",
    "Serverless::Application": "module",
    "Serverless::Function": describeFunction,
    "Serverless::GraphQLApi": "aws_appsync_graphql_api",
    "Serverless::SimpleTable": describeTable,
    "Serverless::Api": (get) => ({
      type: "aws_api_gateway_rest_api",
      body: get("DefinitionBody"),
      endpoint_configuration: [
        { types: [get("EndpointConfiguration.Type").text ?? get("EndpointConfiguration").text ?? "EDGE"] },
      ],
    }),
    "Serverless::HttpApi": (get) => ({ type: "aws_apigatewayv2_api", body: get("DefinitionBody") }),
    "Serverless::StateMachine": "aws_sfn_state_machine",
    "StepFunctions::StateMachine": "aws_sfn_state_machine",
  }),
);
