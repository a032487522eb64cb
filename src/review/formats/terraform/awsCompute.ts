import { YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { memoize } from "../../../kernel/memoize.js";
import type { ImportDiagnostics } from "../../model/configValueReader.js";
import { createAssumedValue, type Fix } from "../../model/importedService.js";
import { createFinding } from "../../rules/findings.js";
import {
  assumeUnknown,
  createFix,
  createProviderDefault,
  createSize,
  findSetting,
  getAttribute,
  type ImportedSize,
  listAssumptions,
  listKnownNames,
  readChoice,
  readCount,
  readInstanceType,
  readNodeCount,
} from "./attributes.js";
import {
  AWS_BALANCER,
  buildDetectionFields,
  buildReplacementFields,
  findInstanceZones,
  findSubnetZones,
} from "./awsNetwork.js";
import {
  countAutoscaledInstances,
  createSingleMachineGroup,
  type TerraformMachineGroup,
  type TerraformResourceReaders,
} from "./machineGroup.js";
import type { TerraformInventory, TerraformResource } from "./parseResources.js";
import { findReferencedResources, findReferringResources } from "./references.js";
import { countRunningNodes, isAutoScalingGroup } from "./scaledToZero.js";

export const SPREAD_FIX = "Give it subnets in two or three zones.";

/** Says how to get two instances: by raising `key`, and those of the bounds that are lower. */
function createScaleFix(
  resource: TerraformResource,
  zones: TerraformMachineGroup["zones"],
  key: string,
  ...bounds: string[]
): Fix {
  const keys = [key, ...bounds.filter((bound) => Number(findSetting(resource, bound)?.text) < 2)];
  const ending = typeof zones !== "number" && new Set(zones).size > 1 ? "" : ", with subnets in two zones";
  return createFix(resource, Object.fromEntries(keys.map((name) => [name, 2])), ending);
}

/** Returns the instance type in a resource's launch template or launch configuration. */
const findLaunchedType = (inventory: TerraformInventory, resource: TerraformResource) =>
  ["launch_template", "launch_configuration", "mixed_instances_policy"]
    .flatMap((key) => findReferencedResources(inventory, resource, /^aws_launch_(template|configuration)$/, key))[0]
    ?.values.get("instance_type");

function readInstance(
  resource: TerraformResource,
  inventory: TerraformInventory,
  notes: ImportDiagnostics,
): TerraformMachineGroup {
  const [balancer] = [
    ...findReferringResources(inventory, resource, /^aws_a?lb_target_group_attachment$/, "target_id").flatMap(
      (attachment) => findReferencedResources(inventory, attachment, AWS_BALANCER, "target_group_arn"),
    ),
    ...findReferringResources(inventory, resource, /^aws_elb$/, "instances"),
  ];
  const label = balancer ? "EC2 behind a load balancer" : "EC2";
  const base = createSingleMachineGroup(resource, label, findInstanceZones(inventory, resource));
  return {
    ...base,
    ...(balancer && { partOf: balancer.address, assumed: [], fix: "Run a second instance in another zone." }),
    size:
      readInstanceType(resource.values.get("instance_type")) ?? readInstanceType(findLaunchedType(inventory, resource)),
    failover: buildDetectionFields(balancer, notes),
    isSpot:
      resource.type.includes("spot") ||
      getAttribute(resource.values, "instance_market_options", "market_type").text === "spot",
  };
}

/** Finds the EKS cluster whose self-managed nodes an Auto Scaling group holds. */
const findTaggedCluster = (inventory: TerraformInventory, group: TerraformResource): TerraformResource | undefined =>
  group.values.get("tag").items.some((tag) => tag.get("key").text?.startsWith("kubernetes.io/cluster/"))
    ? (findReferencedResources(inventory, group, "aws_eks_cluster", "tag")[0] ??
      inventory.resources.find(({ type, isData }) => type === "aws_eks_cluster" && !isData))
    : undefined;

function readAutoScalingGroup(
  resource: TerraformResource,
  inventory: TerraformInventory,
  notes: ImportDiagnostics,
): TerraformMachineGroup {
  const { values } = resource;
  const keys = ["target_group_arns", "load_balancers", "lb_target_group_arn", "alb_target_group_arn", "elb"];
  const [balancer] = [
    resource,
    ...findReferringResources(inventory, resource, /^aws_autoscaling_attachment$/, "autoscaling_group_name"),
  ].flatMap((from) => keys.flatMap((key) => findReferencedResources(inventory, from, AWS_BALANCER, key)));
  const checkType = readChoice(values.get("health_check_type"), "EC2");
  const usesElbCheck = checkType.value.includes("ELB");
  const named = listKnownNames(values.get("availability_zones"));
  const zones = named.length > 0 ? named : findSubnetZones(inventory, resource, "vpc_zone_identifier");
  const cluster = findTaggedCluster(inventory, resource);
  return {
    label: cluster ? "EKS" : balancer ? "Auto Scaling group behind a load balancer" : "Auto Scaling group",
    role: cluster ? "kubernetes" : "machines",
    partOf: cluster?.address,
    nodes: countRunningNodes(
      readNodeCount(values.get("desired_capacity"), values.get("min_size")),
      resource,
      balancer,
      inventory,
    ),
    maxNodes: readCount(0, values.get("max_size"))?.value,
    zones,
    size: readInstanceType(findLaunchedType(inventory, resource)),
    isReplaced: true,
    fix: createScaleFix(resource, zones, "min_size", "desired_capacity", "max_size"),
    spreadFix: SPREAD_FIX,
    failover: (usesElbCheck ? buildReplacementFields : buildDetectionFields)(balancer, notes),
    assumed: balancer ? listAssumptions(checkType) : [],
    listFindings: (name) => [
      balancer &&
        !cluster &&
        !usesElbCheck &&
        checkType.at &&
        createFinding("health-check-unheeded", {
          at: checkType.at,
          text: `${name} uses only EC2 status checks, so it never replaces an instance whose application has failed.`,
          ...createFix(resource, { health_check_type: "ELB" }),
        }),
    ],
  };
}

/** Reads `cpu` and `memory` as CPU units and MiB, or as "1 vCPU" and "2 GB". */
function readTaskSize(block: YamlConfigNode): ImportedSize {
  const readAmount = (key: string, { text = "" } = getAttribute(block, key)): number =>
    /vcpu|gb/i.test(text) ? Number.parseFloat(text) : Number(text) / 1024;
  return createSize(getAttribute(block, "cpu"), readAmount("cpu"), readAmount("memory"));
}

function readAppRunnerService(resource: TerraformResource, inventory: TerraformInventory): TerraformMachineGroup {
  const [scaler = resource] = findReferencedResources(
    inventory,
    resource,
    /^aws_apprunner_auto/,
    "auto_scaling_configuration_arn",
  );
  const [min, max] = ["min_size", "max_size"].map((key) => readCount(2, scaler.values.get(key)));
  const instance = resource.values.get("instance_configuration");
  return {
    label: "App Runner, modeled as Fargate",
    role: "containers",
    nodes: countAutoscaledInstances(min, max),
    zones: 2,
    size: getAttribute(instance, "cpu").exists ? readTaskSize(instance) : undefined,
    managed: { zonal: "aws-ecs-fargate" },
    isReplaced: true,
    fix: createFix(scaler, { min_size: 2, max_size: 2 }),
  };
}

const UNSET_TASK_COUNT = assumeUnknown(
  "the task count",
  1,
  "desired_count is not set, and so is 0 until a deployment raises it",
);

/** Reads an ECS service. One that scales runs its minimum number of tasks for most of the time. */
function readEcsService(
  resource: TerraformResource,
  inventory: TerraformInventory,
  notes: ImportDiagnostics,
): TerraformMachineGroup {
  const { values } = resource;
  const [task] = findReferencedResources(inventory, resource, "aws_ecs_task_definition", "task_definition");
  const [balancer] = findReferencedResources(inventory, resource, AWS_BALANCER, "load_balancer", "target_group_arn");
  const [scaler] = findReferringResources(inventory, resource, /^aws_appautoscaling_target$/, "resource_id");
  const minimum = scaler && readCount(2, scaler.values.get("min_capacity"));
  const desired =
    readCount(2, values.get("desired_count")) ??
    (values.get("scheduling_strategy").text === "DAEMON" ? readNodeCount() : UNSET_TASK_COUNT);
  const count = minimum?.value ? minimum : desired;
  const provider = getAttribute(values, "capacity_provider_strategy", "capacity_provider").text;
  const launchType = provider ?? listKnownNames(values.get("launch_type"))[0];
  // Fargate accepts none of these.
  const hasEc2OnlySettings = ["iam_role", "placement_strategy", "ordered_placement_strategy"].some(
    (key) => values.get(key).text || values.get(key).items[0],
  );
  const isFargate = launchType?.startsWith("FARGATE") ?? !(hasEc2OnlySettings || mustRunOnInstances(task, inventory));
  const zones = findSubnetZones(inventory, resource, "network_configuration", "subnets");
  return {
    label: isFargate ? "ECS on Fargate" : "ECS on EC2",
    role: "containers",
    nodes: countRunningNodes(count, resource, balancer, inventory),
    zones,
    size: isFargate && task ? readTaskSize(task.values) : undefined,
    managed: { zonal: isFargate ? "aws-ecs-fargate" : "aws-ecs", unit: "task" },
    isReplaced: true,
    isSpot: provider === "FARGATE_SPOT",
    fix:
      count === minimum
        ? createScaleFix(scaler!, zones, "min_capacity", "max_capacity")
        : createScaleFix(resource, zones, "desired_count"),
    spreadFix: SPREAD_FIX,
    failover: buildReplacementFields(balancer, notes),
  };
}

/** Whether a service without a launch type runs on EC2, which is the default, and not on its cluster's Fargate. */
function mustRunOnInstances(task: TerraformResource | undefined, inventory: TerraformInventory): boolean {
  const compatible = task ? listKnownNames(task.values.get("requires_compatibilities")) : [];
  if (compatible.length > 0) return !compatible.includes("FARGATE");
  return /^(?:bridge|host)$/.test(task?.values.get("network_mode").text ?? "") || hasContainerHosts(inventory);
}

const hasContainerHosts = memoize(
  ({ resources }: TerraformInventory): boolean =>
    resources.some((other) => isAutoScalingGroup(other) || other.values.get("user_data").text?.includes("ECS_CLUSTER")),
  new WeakMap(),
);

/** Reads an Elastic Beanstalk environment, which is an Auto Scaling group with a minimum of 1 by default. */
function readBeanstalkEnvironment(resource: TerraformResource): TerraformMachineGroup {
  const { values } = resource;
  const settings = values.get("setting");
  const getOption = (name: string): YamlConfigNode => {
    const option = settings.items.findLast((item) => item.get("name").text === name) ?? values;
    const { at, text } = option.get("value");
    return new YamlConfigNode(name, at, text);
  };
  const type = getOption("EnvironmentType");
  const minimum = getOption("MinSize");
  const isSingle = type.text === "SingleInstance";
  const mayBeSetElsewhere = values.get("template_name").text || settings.text;
  const unstated = mayBeSetElsewhere ? readNodeCount() : createProviderDefault(minimum, 1);
  return {
    label: "Elastic Beanstalk",
    role: "machines",
    nodes: isSingle ? { value: 1, origin: type.key, at: type.at } : (readCount(2, minimum) ?? unstated),
    zones: [],
    size: readInstanceType(getOption("InstanceType")) ?? readInstanceType(getOption("InstanceTypes")),
    isReplaced: true,
    fix: `Set ${isSingle ? "the option `EnvironmentType` to `LoadBalanced`, and " : ""}the option \`MinSize\` to 2.`,
  };
}

function readEksNodeGroup(resource: TerraformResource, inventory: TerraformInventory): TerraformMachineGroup {
  const scaling = (key: string) => getAttribute(resource.values, "scaling_config", key);
  const zones = findSubnetZones(inventory, resource, "subnet_ids");
  return {
    label: "EKS",
    role: "kubernetes",
    partOf: findReferencedResources(inventory, resource, "aws_eks_cluster", "cluster_name")[0]?.address,
    nodes: readNodeCount(scaling("desired_size"), scaling("min_size")),
    maxNodes: readCount(0, scaling("max_size"))?.value,
    zones,
    size: readInstanceType(resource.values.get("instance_types")) ??
      readInstanceType(findLaunchedType(inventory, resource)) ?? {
        value: "t3.medium",
        origin: "the default for instance_types",
      },
    isReplaced: true,
    fix: createScaleFix(resource, zones, "desired_size", "min_size", "max_size"),
    spreadFix: SPREAD_FIX,
    isSpot: resource.values.get("capacity_type").text === "SPOT",
  };
}

/** Whether a root runs its pods on Fargate, and has no nodes. */
const runsOnlyFargatePods = ({ resources }: TerraformInventory): boolean =>
  resources.some(({ type }) => type === "aws_eks_fargate_profile") &&
  !resources.some(
    ({ type, values }) =>
      /^aws_(?:eks_node|autoscaling)_group$/.test(type) ||
      (type === "helm_release" && values.get("chart").text?.includes("karpenter")),
  );

/** Reads a cluster whose nodes are not in the files, as with Auto Mode, Fargate or Karpenter. */
function readEksCluster(resource: TerraformResource, inventory: TerraformInventory): TerraformMachineGroup[] {
  const hasNodes =
    findReferringResources(inventory, resource, /^aws_eks_node_group$/, "cluster_name").length > 0 ||
    inventory.resources.some((other) => isAutoScalingGroup(other) && findTaggedCluster(inventory, other) === resource);
  if (hasNodes) return [];
  const isFargate = runsOnlyFargatePods(inventory);
  const reason = isFargate
    ? "3 pods on Fargate, each of which counts as a node"
    : "3 nodes, because the files have no node group for the cluster";
  return [
    {
      label: isFargate ? "EKS on Fargate" : "EKS",
      role: "kubernetes",
      nodes: createAssumedValue(3, reason),
      zones: findSubnetZones(inventory, resource, "vpc_config", "subnet_ids"),
      fix: SPREAD_FIX,
    },
  ];
}

export const AWS_COMPUTE_TERRAFORM_READERS: TerraformResourceReaders = {
  aws_instance: readInstance,
  aws_spot_instance_request: readInstance,
  aws_autoscaling_group: readAutoScalingGroup,
  aws_elastic_beanstalk_environment: readBeanstalkEnvironment,
  aws_ecs_service: readEcsService,
  aws_apprunner_service: readAppRunnerService,
  aws_eks_node_group: readEksNodeGroup,
  aws_eks_cluster: readEksCluster,
};
