import { said } from "../../input/format/said.js";
import { type Notes, timeOf } from "../description/notes.js";
import { type Fields, type Finding, platformFields } from "../description/service.js";
import { linked, pointingTo } from "./links.js";
import { type Estate, type Resource, textsOf, within } from "./resources.js";
import { machine, type Readers, sizeOf, type Tier } from "./tier.js";

const SUBNET = /^aws_(default_)?subnet$/;
const BALANCER = /^aws_(a?lb_target_group|elb)$/;

export const zoneOf = ({ values }: Resource): string[] => textsOf(values.get("availability_zone"));

/** Returns the zones of the subnets that an attribute refers to. Each subnet is in one zone. */
function zonesBy(estate: Estate, resource: Resource, ...path: string[]): Tier["zones"] {
  const subnets = linked(estate, resource, SUBNET, ...path);
  const ids = textsOf(within(resource.values, ...path));
  const zones = subnets.flatMap(zoneOf);
  if (zones.length > 0 && zones.length >= Math.max(subnets.length, ids.length)) return zones;
  return (ids.length || subnets.length) === 1 ? 1 : [];
}

/** Builds the fields for a load balancer's health check when the group replaces instances that fail it. */
function replacedBy(balancer: Resource | undefined, notes: Notes): Fields | undefined {
  if (!balancer) return undefined;
  const check = (key: string) => within(balancer.values, "health_check", key);
  const interval = notes.time(check("interval"), "s") ?? timeOf("interval", 30, "s");
  // A network load balancer's timeout may be as long as the interval.
  const isOfHttp = balancer.values.get("protocol").text?.startsWith("HTTP");
  const timeout = isOfHttp ? notes.time(check("timeout"), "s") : undefined;
  return platformFields("aws-alb", {
    interval,
    timeout: timeout?.value ? timeout : timeOf("timeout", Math.max(2, Math.min(5, interval.value - 1)), "s"),
    unhealthy: notes.count(check("unhealthy_threshold")),
    healthy: notes.count(check("healthy_threshold")),
  });
}

/** Builds the fields for a load balancer's health check when it only routes around instances that fail it. */
function checkedBy(balancer: Resource | undefined, notes: Notes): Fields | undefined {
  const [every, misses] = ["interval", "unhealthy_threshold"].map((key) =>
    notes.count(balancer && within(balancer.values, "health_check", key), 1),
  );
  return (
    every &&
    misses && { detection: { ...every, value: { heartbeat: { every: `${every.value}s`, misses: misses.value } } } }
  );
}

function instance(resource: Resource, estate: Estate, notes: Notes): Tier {
  const [balancer] = [
    ...pointingTo(estate, resource, /^aws_a?lb_target_group_attachment$/, "target_id").flatMap((one) =>
      linked(estate, one, BALANCER, "target_group_arn"),
    ),
    ...pointingTo(estate, resource, /^aws_elb$/, "instances"),
  ];
  const own = machine(resource, balancer ? "EC2 behind a balancer" : "EC2", zoneOf(resource));
  return {
    ...own,
    partOf: balancer?.address ?? own.partOf,
    zones: zoneOf(resource).length > 0 ? own.zones : linked(estate, resource, SUBNET, "subnet_id").flatMap(zoneOf),
    failover: checkedBy(balancer, notes),
    isSpot:
      resource.type.includes("spot") ||
      within(resource.values, "instance_market_options", "market_type").text === "spot",
  };
}

function group(resource: Resource, estate: Estate, notes: Notes): Tier {
  const { values, address } = resource;
  const keys = ["target_group_arns", "load_balancers", "lb_target_group_arn", "alb_target_group_arn", "elb"];
  const [balancer] = [
    resource,
    ...pointingTo(estate, resource, /^aws_autoscaling_attachment$/, "autoscaling_group_name"),
  ].flatMap((one) => keys.flatMap((key) => linked(estate, one, BALANCER, key)));
  const checkType = values.get("health_check_type");
  const isHeeded = checkType.text?.includes("ELB");
  const zones = textsOf(values.get("availability_zones"));
  return {
    what: balancer ? "Auto Scaling group behind a balancer" : "Auto Scaling group",
    role: "machines",
    nodes: sizeOf(notes, values.get("desired_capacity"), values.get("min_size")),
    zones: zones.length > 0 ? zones : zonesBy(estate, resource, "vpc_zone_identifier"),
    mend: "min_size = 2, with subnets in two zones",
    failover: (isHeeded ? replacedBy : checkedBy)(balancer, notes),
    findings: said<Finding>(
      balancer &&
        !isHeeded && {
          code: "health-check-unheeded",
          severity: "warning",
          at: checkType.at,
          text: `${address} looks at its machines only: one whose application is dead is never replaced`,
          change: 'health_check_type = "ELB"',
        },
    ),
  };
}

export const AWS: Readers = {
  aws_instance: instance,
  aws_spot_instance_request: instance,
  aws_autoscaling_group: group,
  aws_ecs_service: (resource, estate, notes) => ({
    what: "ECS service",
    role: "machines",
    nodes: sizeOf(notes, resource.values.get("desired_count")),
    zones: zonesBy(estate, resource, "network_configuration", "subnets"),
    mend: "desired_count = 2, with subnets in two zones",
    failover: replacedBy(linked(estate, resource, BALANCER, "load_balancer", "target_group_arn")[0], notes),
  }),
  aws_eks_node_group: (resource, estate, notes) => ({
    what: "EKS",
    role: "kubernetes",
    partOf: linked(estate, resource, /^aws_eks_cluster$/, "cluster_name")[0]?.address,
    nodes: sizeOf(notes, within(resource.values, "scaling_config", "desired_size")),
    zones: zonesBy(estate, resource, "subnet_ids"),
    mend: "desired_size = 2, with subnets in two zones",
    isSpot: resource.values.get("capacity_type").text === "SPOT",
  }),
};

/** Reports a single NAT gateway in a deployment that has a service in several zones. */
export function oneGateway({ resources }: Estate): Finding | undefined {
  const [gateway, second] = resources.filter(({ type, isData }) => type === "aws_nat_gateway" && !isData);
  const zones = new Set(resources.filter(({ type }) => SUBNET.test(type)).flatMap(zoneOf));
  if (!gateway || second || zones.size < 2 || gateway.values.get("availability_mode").text === "regional")
    return undefined;
  return {
    code: "one-gateway",
    severity: "warning",
    at: gateway.at,
    text: `${gateway.address} is the only NAT gateway: with its zone, private subnets of the others lose their way out`,
    change: "a gateway and a route table for each zone",
  };
}
