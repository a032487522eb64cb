import type { YamlConfigNode } from "../../../../input/configFiles/yamlConfigTree.js";
import { range } from "../../../../kernel/collections.js";
import type { TranslatedAttributes, TranslatedValue } from "../translatedResource.js";
import { explainUnknownValue } from "../valueMarkers.js";
import {
  createSecurityGroup,
  defineWrapper,
  listSecurityGroups,
  type ModuleDefinition,
  type ModuleDefinitions,
  type ModuleResource,
  SECURITY_GROUP,
} from "./moduleDefinition.js";
import type { ModuleInputs } from "./moduleInputs.js";

const DB_INSTANCE = "aws_db_instance.this";
const DB_CLUSTER = "aws_rds_cluster.this";
/** An Aurora cluster has a writer and at most 15 readers. */
const MAX_CLUSTER_INSTANCES = 16;

const describeDbInstance = (inputs: ModuleInputs): TranslatedAttributes => ({
  ...inputs.pick("identifier", "engine", "instance_class", "availability_zone", "replicate_source_db"),
  ...inputs.pick("multi_az", "vpc_security_group_ids"),
  // Blue/green updates need backups, so the module turns them on.
  backup_retention_period: inputs.get(
    "backup_retention_period",
    inputs.get("blue_green_update").exists ? 1 : undefined,
  ),
});

const rds = defineWrapper(DB_INSTANCE, describeDbInstance, "create_db_instance");

/** Cloud Posse's modules list the groups that may connect, and attach a group of their own. */
const admitSecurityGroups = (groups: YamlConfigNode): ModuleResource => ({
  address: SECURITY_GROUP,
  attributes: { ingress: [{ security_groups: groups }] },
});

const createDbCluster = (inputs: ModuleInputs, attributes: TranslatedAttributes): ModuleResource => ({
  address: DB_CLUSTER,
  attributes: {
    ...inputs.pick("engine", "engine_mode", "db_cluster_instance_class", "replication_source_identifier"),
    serverlessv2_scaling_configuration: [inputs.get("serverlessv2_scaling_configuration")],
    vpc_security_group_ids: listSecurityGroups(inputs, "vpc_security_group_ids"),
    ...attributes,
  },
});

const createClusterInstance = (
  inputs: ModuleInputs,
  key: string,
  attributes: TranslatedAttributes,
): ModuleResource => ({
  address: `aws_rds_cluster_instance.this["${key}"]`,
  attributes: { cluster_identifier: inputs.refer(DB_CLUSTER), engine: inputs.get("engine"), ...attributes },
});

/** Creates as many instances as an argument says, or the module's default number. */
function createCountedInstances(inputs: ModuleInputs, name: string, moduleDefault: number): ModuleResource[] {
  const { text = "", at } = inputs.get(name);
  const cause = explainUnknownValue(text);
  if (cause) inputs.assumptions.add(`\`${name}\` of ${inputs.call.address} is ${moduleDefault}, because ${cause}`);
  return range(Math.min(/^\d+$/.test(text) ? Number(text) : moduleDefault, MAX_CLUSTER_INSTANCES)).map((i) => ({
    ...createClusterInstance(inputs, String(i), { instance_class: inputs.get("instance_type") }),
    at,
    fixes: { "no-standby": `Set \`${name} = 2\`.` },
  }));
}

const aurora: ModuleDefinition = {
  main: DB_CLUSTER,
  listResources(inputs) {
    if (!inputs.isTrue("create_cluster", true)) return [];
    const instanceClass = inputs.get(["instance_class", "cluster_instance_class"]);
    const isMultiAzCluster = inputs.get("allocated_storage").exists && inputs.get("cluster_instance_class").exists;
    // Versions before 6 count their instances, and name the class `instance_type`.
    const isCounted = inputs.get(["replica_count", "instance_type"]).exists;
    const listed = inputs.each("instances");
    // The autoscaler's minimum counts readers. All listed instances but the writer are among them.
    const readers = inputs.isTrue("autoscaling_enabled", false)
      ? Number(inputs.get("autoscaling_min_capacity").text)
      : 0;
    const added =
      listed[0] && readers >= listed.length ? Math.min(readers + 1 - listed.length, MAX_CLUSTER_INSTANCES) : 0;
    return [
      createDbCluster(inputs, {
        backup_retention_period: inputs.get("backup_retention_period"),
        ...(isMultiAzCluster && { db_cluster_instance_class: instanceClass }),
      }),
      ...(isCounted ? createCountedInstances(inputs, "replica_count", 1) : []),
      ...listed.map(([key, instance]) => ({
        ...createClusterInstance(inputs, key, {
          instance_class: instance.get("instance_class", instanceClass),
          availability_zone: instance.get("availability_zone"),
        }),
        at: instance.call.at,
        fixes: { "no-standby": "Add a second entry to `instances`." },
      })),
      ...range(added).map((i) =>
        createClusterInstance(inputs, `autoscaled-${i}`, {
          instance_class: listed[0]![1].get("instance_class", instanceClass),
        }),
      ),
      createSecurityGroup(inputs),
    ];
  },
};

const REPLICATION_GROUP = "aws_elasticache_replication_group.this";
const CACHE_CLUSTER = "aws_elasticache_cluster.this";

/** Returns `automatic_failover_enabled`, which each of these switches overrides. */
function readAutomaticFailover(inputs: ModuleInputs, ...switches: readonly string[]): TranslatedValue {
  const enabled = switches.find((name) => inputs.isTrue(name, false));
  return enabled ? inputs.derive(enabled, true) : inputs.get("automatic_failover_enabled");
}

const hasReplicationGroup = (inputs: ModuleInputs): boolean => inputs.isTrue("create_replication_group", true);

const elasticache: ModuleDefinition = {
  main: (inputs) => (hasReplicationGroup(inputs) ? REPLICATION_GROUP : CACHE_CLUSTER),
  listResources(inputs) {
    const common = {
      node_type: inputs.get("node_type"),
      engine: inputs.get("engine", "redis"),
      security_group_ids: listSecurityGroups(inputs, "security_group_ids"),
    };
    return [
      hasReplicationGroup(inputs)
        ? {
            address: REPLICATION_GROUP,
            attributes: {
              ...common,
              ...inputs.pick("multi_az_enabled", "replicas_per_node_group", "preferred_cache_cluster_azs"),
              ...inputs.pick(inputs.isTrue("cluster_mode_enabled", false) ? "num_node_groups" : "num_cache_clusters"),
              automatic_failover_enabled: readAutomaticFailover(inputs, "multi_az_enabled", "cluster_mode_enabled"),
            },
          }
        : inputs.isTrue("create_cluster", false) && {
            address: CACHE_CLUSTER,
            attributes: {
              ...common,
              ...inputs.pick("az_mode", "availability_zone", "replication_group_id"),
              num_cache_nodes: inputs.get("num_cache_nodes", 1),
            },
          },
      createSecurityGroup(inputs),
    ];
  },
};

const cloudposseRedis: ModuleDefinition = {
  main: REPLICATION_GROUP,
  listResources: (inputs) => [
    {
      address: REPLICATION_GROUP,
      attributes: {
        node_type: inputs.get("instance_type"),
        multi_az_enabled: inputs.get("multi_az_enabled"),
        automatic_failover_enabled: readAutomaticFailover(inputs, "cluster_mode_enabled"),
        security_group_ids: listSecurityGroups(inputs, "associated_security_group_ids"),
        ...(inputs.isTrue("cluster_mode_enabled", false)
          ? {
              num_node_groups: inputs.get("cluster_mode_num_node_groups"),
              replicas_per_node_group: inputs.get("cluster_mode_replicas_per_node_group", 0),
            }
          : { num_cache_clusters: inputs.get("cluster_size", 1) }),
      },
    },
    createSecurityGroup(inputs),
  ],
};

const bucket = defineWrapper("aws_s3_bucket.this", (inputs) => inputs.pick("bucket"), "create_bucket");
const table = defineWrapper("aws_dynamodb_table.this", (inputs) => inputs.pick("name"), "create_table");

export const AWS_DATA_MODULES: ModuleDefinitions = {
  "terraform-aws-modules/rds": rds,
  "terraform-aws-modules/rds//db_instance": rds,
  "cloudposse/rds": {
    main: DB_INSTANCE,
    listResources: (inputs) => [
      {
        address: DB_INSTANCE,
        attributes: {
          ...describeDbInstance(inputs),
          vpc_security_group_ids: listSecurityGroups(inputs, "associate_security_group_ids"),
        },
      },
      admitSecurityGroups(inputs.get("security_group_ids")),
    ],
  },
  "terraform-aws-modules/rds-aurora": aurora,
  "cloudposse/rds-cluster": {
    main: DB_CLUSTER,
    listResources: (inputs) => [
      createDbCluster(inputs, { backup_retention_period: inputs.get("retention_period", 5) }),
      ...createCountedInstances(inputs, "cluster_size", 2),
      admitSecurityGroups(inputs.get("security_groups")),
    ],
  },
  "terraform-aws-modules/elasticache": elasticache,
  "terraform-aws-modules/elasticache//serverless-cache": defineWrapper(
    "aws_elasticache_serverless_cache.this",
    (inputs) => inputs.pick("engine", "security_group_ids"),
  ),
  "cloudposse/elasticache-redis": cloudposseRedis,
  "terraform-aws-modules/dynamodb-table": table,
  "cloudposse/dynamodb": table,
  "terraform-aws-modules/s3-bucket": bucket,
  "cloudposse/s3-bucket": bucket,
  "terraform-aws-modules/sqs": defineWrapper("aws_sqs_queue.this", (inputs) => inputs.pick("name", "redrive_policy")),
  "terraform-aws-modules/sns": defineWrapper("aws_sns_topic.this", (inputs) => inputs.pick("name")),
  "terraform-aws-modules/efs": defineWrapper("aws_efs_file_system.this", (inputs) =>
    inputs.pick("availability_zone_name"),
  ),
  // These two only pass addresses on to the services that read them.
  "terraform-aws-modules/secrets-manager": defineWrapper("aws_secretsmanager_secret.this", (inputs) =>
    inputs.pick("name", "secret_string"),
  ),
  "terraform-aws-modules/ssm-parameter": defineWrapper("aws_ssm_parameter.this", (inputs) =>
    inputs.pick("name", "value"),
  ),
};
