import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { createImportedDuration, type ImportDiagnostics } from "../shared/configValueReader.js";
import {
  buildPlatformScenarioFields,
  type ConfigFinding,
  type ImportedScenarioFields,
} from "../shared/importedService.js";
import {
  createSingleMachineGroup,
  readFirstKnownNodeCount,
  type TerraformMachineGroup,
  type TerraformResourceReaders,
} from "./machineGroup.js";
import {
  getNestedTerraformAttribute,
  listStringValues,
  type TerraformInventory,
  type TerraformResource,
} from "./parseResources.js";
import { findReferencedResources, findReferringResources } from "./references.js";

const SUBNET = /^aws_(default_)?subnet$/;
const BALANCER = /^aws_(a?lb_target_group|elb)$/;

export const getAwsAvailabilityZones = ({ values }: TerraformResource): string[] =>
  listStringValues(values.get("availability_zone"));

/** Returns the zones of the subnets that an attribute refers to. Each subnet is in one zone. */
function findSubnetZones(
  inventory: TerraformInventory,
  resource: TerraformResource,
  ...path: string[]
): TerraformMachineGroup["zones"] {
  const subnets = findReferencedResources(inventory, resource, SUBNET, ...path);
  const ids = listStringValues(getNestedTerraformAttribute(resource.values, ...path));
  const zones = subnets.flatMap(getAwsAvailabilityZones);
  if (zones.length > 0 && zones.length >= Math.max(subnets.length, ids.length)) return zones;
  return (ids.length || subnets.length) === 1 ? 1 : [];
}

/** Builds the fields for a load balancer's health check when the group replaces instances that fail it. */
function buildReplacementFields(
  balancer: TerraformResource | undefined,
  notes: ImportDiagnostics,
): ImportedScenarioFields | undefined {
  if (!balancer) return undefined;
  const check = (key: string) => getNestedTerraformAttribute(balancer.values, "health_check", key);
  const interval = notes.parseTime(check("interval"), "s") ?? createImportedDuration("interval", 30, "s");
  // A network load balancer's timeout may be as long as the interval.
  const isHttp = balancer.values.get("protocol").text?.startsWith("HTTP");
  const timeout = isHttp ? notes.parseTime(check("timeout"), "s") : undefined;
  return buildPlatformScenarioFields("aws-alb", {
    interval,
    timeout: timeout?.value
      ? timeout
      : createImportedDuration("timeout", Math.max(2, Math.min(5, interval.value - 1)), "s"),
    unhealthy: notes.parseCount(check("unhealthy_threshold")),
    healthy: notes.parseCount(check("healthy_threshold")),
  });
}

/** Builds the fields for a load balancer's health check when it only routes around instances that fail it. */
function buildDetectionFields(
  balancer: TerraformResource | undefined,
  notes: ImportDiagnostics,
): ImportedScenarioFields | undefined {
  const [every, misses] = ["interval", "unhealthy_threshold"].map((key) =>
    notes.parseCount(balancer && getNestedTerraformAttribute(balancer.values, "health_check", key), 1),
  );
  return (
    every &&
    misses && { detection: { ...every, value: { heartbeat: { every: `${every.value}s`, misses: misses.value } } } }
  );
}

function readInstance(
  resource: TerraformResource,
  inventory: TerraformInventory,
  notes: ImportDiagnostics,
): TerraformMachineGroup {
  const [balancer] = [
    ...findReferringResources(inventory, resource, /^aws_a?lb_target_group_attachment$/, "target_id").flatMap(
      (resource) => findReferencedResources(inventory, resource, BALANCER, "target_group_arn"),
    ),
    ...findReferringResources(inventory, resource, /^aws_elb$/, "instances"),
  ];
  const base = createSingleMachineGroup(
    resource,
    balancer ? "EC2 behind a load balancer" : "EC2",
    getAwsAvailabilityZones(resource),
  );
  return {
    ...base,
    partOf: balancer?.address ?? base.partOf,
    zones:
      getAwsAvailabilityZones(resource).length > 0
        ? base.zones
        : findReferencedResources(inventory, resource, SUBNET, "subnet_id").flatMap(getAwsAvailabilityZones),
    failover: buildDetectionFields(balancer, notes),
    isSpot:
      resource.type.includes("spot") ||
      getNestedTerraformAttribute(resource.values, "instance_market_options", "market_type").text === "spot",
  };
}

function readAutoScalingGroup(
  resource: TerraformResource,
  inventory: TerraformInventory,
  notes: ImportDiagnostics,
): TerraformMachineGroup {
  const { values, address } = resource;
  const keys = ["target_group_arns", "load_balancers", "lb_target_group_arn", "alb_target_group_arn", "elb"];
  const [balancer] = [
    resource,
    ...findReferringResources(inventory, resource, /^aws_autoscaling_attachment$/, "autoscaling_group_name"),
  ].flatMap((resource) => keys.flatMap((key) => findReferencedResources(inventory, resource, BALANCER, key)));
  const checkType = values.get("health_check_type");
  const usesElbCheck = checkType.text?.includes("ELB");
  const zones = listStringValues(values.get("availability_zones"));
  return {
    label: balancer ? "Auto Scaling group behind a load balancer" : "Auto Scaling group",
    role: "machines",
    nodes: readFirstKnownNodeCount(notes, values.get("desired_capacity"), values.get("min_size")),
    zones: zones.length > 0 ? zones : findSubnetZones(inventory, resource, "vpc_zone_identifier"),
    fix: "Set `min_size = 2`, with subnets in two zones.",
    failover: (usesElbCheck ? buildReplacementFields : buildDetectionFields)(balancer, notes),
    findings: flattenAndDropFalsy<ConfigFinding>(
      balancer &&
        !usesElbCheck && {
          code: "health-check-unheeded",
          severity: "warning",
          at: checkType.at,
          text: `${address} uses only EC2 status checks, so it never replaces an instance whose application has failed.`,
          change: 'Set `health_check_type = "ELB"`.',
        },
    ),
  };
}

export const AWS_COMPUTE_TERRAFORM_READERS: TerraformResourceReaders = {
  aws_instance: readInstance,
  aws_spot_instance_request: readInstance,
  aws_autoscaling_group: readAutoScalingGroup,
  aws_ecs_service: (resource, inventory, notes) => ({
    label: "ECS service",
    role: "machines",
    nodes: readFirstKnownNodeCount(notes, resource.values.get("desired_count")),
    zones: findSubnetZones(inventory, resource, "network_configuration", "subnets"),
    fix: "Set `desired_count = 2`, with subnets in two zones.",
    failover: buildReplacementFields(
      findReferencedResources(inventory, resource, BALANCER, "load_balancer", "target_group_arn")[0],
      notes,
    ),
  }),
  aws_eks_node_group: (resource, inventory, notes) => ({
    label: "EKS",
    role: "kubernetes",
    partOf: findReferencedResources(inventory, resource, /^aws_eks_cluster$/, "cluster_name")[0]?.address,
    nodes: readFirstKnownNodeCount(
      notes,
      getNestedTerraformAttribute(resource.values, "scaling_config", "desired_size"),
    ),
    zones: findSubnetZones(inventory, resource, "subnet_ids"),
    fix: "Set `desired_size = 2`, with subnets in two zones.",
    isSpot: resource.values.get("capacity_type").text === "SPOT",
  }),
};

/** Reports a single NAT gateway in a deployment that has a service in several zones. */
export function checkSingleNatGateway({ resources }: TerraformInventory): ConfigFinding | undefined {
  const [gateway, second] = resources.filter(({ type, isData }) => type === "aws_nat_gateway" && !isData);
  const zones = new Set(resources.filter(({ type }) => SUBNET.test(type)).flatMap(getAwsAvailabilityZones));
  if (!gateway || second || zones.size < 2 || gateway.values.get("availability_mode").text === "regional")
    return undefined;
  return {
    code: "one-gateway",
    severity: "warning",
    at: gateway.at,
    text: `${gateway.address} is the only NAT gateway. If its zone fails, private subnets in the other zones lose outbound access.`,
    change: "Create a NAT gateway and a route table in each zone.",
  };
}
