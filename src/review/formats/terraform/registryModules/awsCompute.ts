import type { YamlConfigNode } from "../../../../input/configFiles/yamlConfigTree.js";
import { createSettingsFix } from "../../../rules/findings.js";
import type { TranslatedAttributes, TranslatedValue } from "../translatedResource.js";
import {
  createSecurityGroup,
  defineWrapper,
  listSecurityGroups,
  type ModuleDefinition,
  type ModuleDefinitions,
  type ModuleResource,
} from "./moduleDefinition.js";
import type { ModuleInputs } from "./moduleInputs.js";

const EKS_CLUSTER = "aws_eks_cluster.this";
const NODE_GROUP = "aws_eks_node_group.this";

/**
 * The arguments that list node groups, each with the argument that holds their defaults. The last three are those of
 * version 17. Self-managed groups become node groups too, because their nodes serve the cluster in the same way.
 */
const NODE_GROUP_INPUTS = [
  ["eks_managed_node_groups", "eks_managed_node_group_defaults"],
  ["self_managed_node_groups", "self_managed_node_group_defaults"],
  ["node_groups", "node_groups_defaults"],
  ["worker_groups", "workers_group_defaults"],
  ["worker_groups_launch_template", "workers_group_defaults"],
] as const;

const describeNodeGroup = (
  group: ModuleInputs,
  cluster: TranslatedValue = group.get("cluster_name"),
  subnets?: YamlConfigNode,
): TranslatedAttributes => ({
  cluster_name: cluster,
  subnet_ids: group.get(["subnet_ids", "subnets"], subnets),
  instance_types: group.get("instance_types", [group.get("instance_type")]),
  capacity_type: group.get("capacity_type"),
  scaling_config: [
    {
      desired_size: group.get(["desired_size", "desired_capacity", "asg_desired_capacity"], 1),
      min_size: group.get(["min_size", "min_capacity", "asg_min_size"], 1),
      max_size: group.get(["max_size", "max_capacity", "asg_max_size"], 3),
    },
  ],
});

const eks: ModuleDefinition = {
  main: EKS_CLUSTER,
  listResources(inputs) {
    if (!inputs.isTrue("create_eks", true)) return [];
    const cluster = inputs.refer(EKS_CLUSTER, "name");
    const subnets = inputs.get(["subnet_ids", "subnets"]);
    return [
      {
        address: EKS_CLUSTER,
        attributes: {
          name: inputs.get(["name", "cluster_name"]),
          vpc_config: [{ subnet_ids: subnets }],
          compute_config: [inputs.get(["compute_config", "cluster_compute_config"])],
        },
      },
      ...NODE_GROUP_INPUTS.flatMap(([name, defaults]) =>
        inputs.each(name, defaults).map(
          ([key, group]) =>
            group.isTrue("create", true) && {
              address: `aws_eks_node_group.${name}["${key}"]`,
              at: group.call.at,
              key,
              attributes: describeNodeGroup(group, cluster, subnets),
            },
        ),
      ),
      ...inputs.each("fargate_profiles", "fargate_profile_defaults").map(([key, profile]) => ({
        address: `aws_eks_fargate_profile.this["${key}"]`,
        at: profile.call.at,
        key,
        attributes: { cluster_name: cluster, subnet_ids: profile.get(["subnet_ids", "subnets"], subnets) },
      })),
    ];
  },
};

const ECS_CLUSTER = "aws_ecs_cluster.this";

/** Returns the entries of a map as a list of blocks. */
const listBlocks = (node: YamlConfigNode): TranslatedValue => (node.entries.length > 0 ? node.entries : node);

/** @param key the service's key in the root module's `services`. */
function listEcsServiceResources(service: ModuleInputs, cluster: TranslatedValue, key?: string): ModuleResource[] {
  if (!service.isTrue("create", true) || !service.isTrue("create_service", true)) return [];
  const address = (type: string): string => `${type}.this${key === undefined ? "" : `["${key}"]`}`;
  const desired = service.get("desired_count", 1);
  const minimum = service.get("autoscaling_min_capacity", 1);
  const strategy = service.get("capacity_provider_strategy");
  const resources: Record<string, TranslatedAttributes | false> = {
    aws_ecs_service: {
      ...service.pick("name", "scheduling_strategy", "service_registries", "service_connect_configuration"),
      cluster,
      desired_count: desired,
      launch_type: strategy.exists ? undefined : service.get("launch_type", "FARGATE"),
      capacity_provider_strategy: listBlocks(strategy),
      task_definition: service.get("task_definition_arn", service.refer(address("aws_ecs_task_definition"), "arn")),
      load_balancer: listBlocks(service.get("load_balancer")),
      network_configuration: [
        {
          subnets: service.get("subnet_ids"),
          security_groups: listSecurityGroups(service, "security_group_ids", address("aws_security_group")),
          assign_public_ip: service.get("assign_public_ip", false),
        },
      ],
    },
    aws_ecs_task_definition: {
      cpu: service.get("cpu", 1024),
      memory: service.get("memory", 2048),
      container_definitions: listBlocks(service.get("container_definitions")),
      task_role_arn: service.get("tasks_iam_role_arn", service.refer(address("aws_iam_role"), "arn")),
    },
    aws_iam_role: {
      inline_policy: [{ policy: service.get("tasks_iam_role_statements") }],
      managed_policy_arns: service.get("tasks_iam_role_policies"),
    },
    aws_security_group: createSecurityGroup(service).attributes,
    // The module scales by default, down to the smaller of these two values.
    aws_appautoscaling_target: service.isTrue("enable_autoscaling", true) && {
      resource_id: service.refer(address("aws_ecs_service"), "name"),
      min_capacity: Number(desired.text) < Number(minimum.text) ? desired : minimum,
    },
  };
  const counts = [...(Number(desired.text) >= 2 ? [] : ["desired_count"]), "autoscaling_min_capacity"].map((name) => ({
    name,
    value: "2",
  }));
  const fixes = resources.aws_appautoscaling_target
    ? {
        "single-replica": createSettingsFix(
          counts,
          " = ",
          ". By default, the module scales a quiet service in to one task",
        ),
      }
    : undefined;
  return Object.entries(resources).flatMap(([type, attributes]) =>
    attributes ? [{ address: address(type), attributes, at: service.call.at, key, fixes }] : [],
  );
}

const ecs: ModuleDefinition = {
  main: ECS_CLUSTER,
  listResources: (inputs) => [
    {
      address: ECS_CLUSTER,
      attributes: {
        name: inputs.get(["cluster_name", "name"]),
        capacity_providers: inputs.get(["autoscaling_capacity_providers", "capacity_providers"]),
      },
    },
    ...inputs
      .each("services")
      .flatMap(([key, service]) => listEcsServiceResources(service, inputs.refer(ECS_CLUSTER, "arn"), key)),
  ],
  outputs: {
    services: (inputs) =>
      Object.fromEntries(
        inputs.each("services").map(([key]) => {
          const refer = (type: string): string => inputs.refer(`${type}.this["${key}"]`);
          const id = refer("aws_ecs_service");
          const security_group_id = refer("aws_security_group");
          const tasks_iam_role_name = refer("aws_iam_role");
          return [key, { id, name: id, security_group_id, tasks_iam_role_name }];
        }),
      ),
  },
};

const autoscaling: ModuleDefinition = {
  main: "aws_autoscaling_group.this",
  listResources: (inputs) => [
    inputs.isTrue("create_asg", true) && {
      address: "aws_autoscaling_group.this",
      attributes: {
        ...inputs.pick("name", "min_size", "max_size", "desired_capacity", "health_check_type"),
        ...inputs.pick("vpc_zone_identifier", "availability_zones", "load_balancers"),
        target_group_arns: inputs.get(
          ["target_group_arns", "traffic_source_identifier"],
          inputs.each("traffic_source_attachments").map(([, source]) => source.get("traffic_source_identifier")),
        ),
        launch_template: [{ id: inputs.get("launch_template_id", inputs.refer("aws_launch_template.this")) }],
      },
    },
    {
      address: "aws_launch_template.this",
      attributes: {
        ...inputs.pick("instance_type", "instance_market_options", "network_interfaces"),
        user_data: inputs.get(["user_data", "user_data_base64"]),
        vpc_security_group_ids: inputs.get("security_groups"),
        iam_instance_profile: [{ arn: inputs.get(["iam_instance_profile_arn", "iam_instance_profile_name"]) }],
      },
    },
  ],
};

const FUNCTION = "aws_lambda_function.this";

const lambda: ModuleDefinition = {
  main: FUNCTION,
  listResources(inputs) {
    if (!inputs.isTrue("create_function", true) || inputs.isTrue("create_layer", false)) return [];
    const function_name = inputs.refer(FUNCTION, "function_name");
    const link = (name: string, type: string, attribute: string): ModuleResource[] =>
      inputs.each(name).map(([key, entry]) => ({
        address: `${type}.this["${key}"]`,
        at: entry.call.at,
        attributes: { function_name, ...entry.pick(attribute) },
      }));
    const policies = ["policy_statements", "policy_json", "policy_jsons"].map((name) => ({ policy: inputs.get(name) }));
    return [
      {
        address: FUNCTION,
        attributes: {
          function_name: inputs.get("function_name"),
          environment: [{ variables: inputs.get("environment_variables") }],
          role: inputs.get("lambda_role", inputs.refer("aws_iam_role.this", "arn")),
          vpc_config: [
            { subnet_ids: inputs.get("vpc_subnet_ids"), security_group_ids: inputs.get("vpc_security_group_ids") },
          ],
        },
      },
      { address: "aws_iam_role.this", attributes: { inline_policy: policies } },
      inputs.isTrue("create_lambda_function_url", false) && {
        address: "aws_lambda_function_url.this",
        at: inputs.get("create_lambda_function_url").at,
        attributes: { function_name, authorization_type: inputs.get("authorization_type", "NONE") },
      },
      ...link("allowed_triggers", "aws_lambda_permission", "source_arn"),
      ...link("event_source_mapping", "aws_lambda_event_source_mapping", "event_source_arn"),
    ];
  },
};

const nodeGroup = defineWrapper(NODE_GROUP, describeNodeGroup);

export const AWS_COMPUTE_MODULES: ModuleDefinitions = {
  "terraform-aws-modules/eks": eks,
  "terraform-aws-modules/eks//eks-managed-node-group": nodeGroup,
  "terraform-aws-modules/eks//self-managed-node-group": nodeGroup,
  "terraform-aws-modules/eks//fargate-profile": defineWrapper("aws_eks_fargate_profile.this", (inputs) =>
    inputs.pick("cluster_name", "subnet_ids"),
  ),
  "cloudposse/eks-cluster": eks,
  "cloudposse/eks-node-group": nodeGroup,
  "terraform-aws-modules/ecs": ecs,
  "terraform-aws-modules/ecs//cluster": ecs,
  "terraform-aws-modules/ecs//service": {
    main: "aws_ecs_service.this",
    listResources: (inputs) => listEcsServiceResources(inputs, inputs.get("cluster_arn")),
    outputs: { task_definition_arn: (inputs) => inputs.refer("aws_ecs_task_definition.this", "arn") },
  },
  "terraform-aws-modules/autoscaling": autoscaling,
  "terraform-aws-modules/ec2-instance": {
    main: "aws_instance.this",
    listResources: (inputs) => [
      {
        address: "aws_instance.this",
        attributes: {
          ...inputs.pick("subnet_id", "availability_zone", "associate_public_ip_address", "iam_instance_profile"),
          instance_type: inputs.get("instance_type", "t3.micro"),
          user_data: inputs.get(["user_data", "user_data_base64"]),
          vpc_security_group_ids: listSecurityGroups(inputs, "vpc_security_group_ids"),
          instance_market_options: inputs.isTrue("create_spot_instance", false) ? [{ market_type: "spot" }] : undefined,
          tags: { Name: inputs.get("name") },
        },
      },
      createSecurityGroup(inputs),
    ],
  },
  "terraform-aws-modules/lambda": lambda,
};
