import type { YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { unique } from "../../../kernel/collections.js";
import { createImportedDuration, type ImportDiagnostics } from "../../model/configValueReader.js";
import {
  buildPlatformScenarioFields,
  type ConfigFinding,
  type ImportedScenarioFields,
  type ImportedService,
} from "../../model/importedService.js";
import { createFinding, replaceFix } from "../../rules/findings.js";
import { dropUnknown, explainUnknownAttribute, formatLocalName, getAttribute, listKnownNames } from "./attributes.js";
import type { TerraformMachineGroup } from "./machineGroup.js";
import { listStringValues, type TerraformInventory, type TerraformResource } from "./parseResources.js";
import { findReferencedResources, findReferringResources } from "./references.js";

const SUBNET = /^aws_(default_)?subnet$/;
export const AWS_BALANCER = /^aws_(a?lb_target_group|elb)$/;

export const getAwsAvailabilityZones = ({ values }: TerraformResource): string[] =>
  listKnownNames(values.get("availability_zone"));

const hasAssumedCount = ({ whyCountUnknown }: TerraformResource): boolean => whyCountUnknown !== undefined;

/** Returns the zones of the subnets that an attribute refers to. Each subnet is in one zone. */
export function findSubnetZones(
  inventory: TerraformInventory,
  resource: TerraformResource,
  ...path: string[]
): TerraformMachineGroup["zones"] {
  const list = getAttribute(resource.values, ...path);
  if (explainUnknownAttribute(list) !== undefined) return [];
  const subnets = findReferencedResources(inventory, resource, SUBNET, ...path);
  if (subnets.some(hasAssumedCount)) return [];
  const ids = listStringValues(list);
  const zones = subnets.flatMap(getAwsAvailabilityZones);
  if (zones.length > 0 && zones.length >= Math.max(subnets.length, ids.length)) return zones;
  const isSingle = (ids.length || subnets.length) === 1 && (subnets.length === 1 || dropUnknown(list.items[0] ?? list));
  return isSingle ? 1 : [];
}

/** Returns the zone of a resource that is in one subnet, or an empty list if it is unknown. */
export function findInstanceZones(inventory: TerraformInventory, resource: TerraformResource): string[] {
  const own = getAwsAvailabilityZones(resource);
  if (own.length > 0) return own;
  const [nic = resource] = findReferencedResources(inventory, resource, "aws_network_interface", "network_interface");
  return findReferencedResources(inventory, nic, SUBNET, "subnet_id").flatMap(getAwsAvailabilityZones);
}

const readHealthCheck = ({ values }: TerraformResource, key: string): YamlConfigNode | undefined =>
  dropUnknown(getAttribute(values, "health_check", key));

/** Builds the fields for a load balancer's health check when the group replaces instances that fail it. */
export function buildReplacementFields(
  balancer: TerraformResource | undefined,
  notes: ImportDiagnostics,
): ImportedScenarioFields | undefined {
  if (!balancer) return undefined;
  const check = (key: string) => readHealthCheck(balancer, key);
  const interval = notes.parseTime(check("interval"), "s") ?? createImportedDuration("interval", 30, "s");
  // A network load balancer's timeout may be as long as the interval.
  const isHttp = balancer.values.get("protocol").text?.startsWith("HTTP");
  const timeout = isHttp ? notes.parseTime(check("timeout"), "s") : undefined;
  return buildPlatformScenarioFields("aws-alb", {
    interval,
    timeout:
      timeout?.value && timeout.value < interval.value
        ? timeout
        : createImportedDuration("timeout", Math.max(2, Math.min(5, interval.value - 1)), "s"),
    unhealthy: notes.parseCount(check("unhealthy_threshold")),
    healthy: notes.parseCount(check("healthy_threshold")),
  });
}

/** Builds the fields for a load balancer's health check when it only routes around instances that fail it. */
export function buildDetectionFields(
  balancer: TerraformResource | undefined,
  notes: ImportDiagnostics,
): ImportedScenarioFields | undefined {
  if (!balancer) return undefined;
  const every = notes.parseCount(readHealthCheck(balancer, "interval"), 1) ?? {
    value: 30,
    origin: "the default health check",
  };
  const misses = notes.parseCount(readHealthCheck(balancer, "unhealthy_threshold"), 1)?.value ?? 3;
  return { detection: { ...every, value: { heartbeat: { every: `${every.value}s`, misses } } } };
}

/** The attributes that name the subnets of machines or containers. */
const SUBNET_PATHS = [["vpc_zone_identifier"], ["network_configuration", "subnets"], ["subnet_ids"], ["subnet_id"]];

/** Whether a resource may need a NAT gateway: unless it has a public address, or its routes show that it uses none. */
export function mayUseNatGateway(inventory: TerraformInventory, resource: TerraformResource): boolean {
  if (getAttribute(resource.values, "network_configuration", "assign_public_ip").text === "true") return false;
  const tables = SUBNET_PATHS.flatMap((path) => findReferencedResources(inventory, resource, SUBNET, ...path))
    .flatMap((subnet) => findReferringResources(inventory, subnet, /^aws_route_table_association$/, "subnet_id"))
    .flatMap((association) => findReferencedResources(inventory, association, "aws_route_table", "route_table_id"));
  const leadsToGateway = (table: TerraformResource): boolean =>
    findReferencedResources(inventory, table, "aws_nat_gateway", "route").length > 0 ||
    findReferringResources(inventory, table, /^aws_route$/, "route_table_id").some(
      (route) => findReferencedResources(inventory, route, "aws_nat_gateway", "nat_gateway_id").length > 0,
    );
  return tables.length === 0 || tables.some(leadsToGateway);
}

/**
 * Reports a single NAT gateway in a network with subnets in several zones. Its effect is that on a service that needs
 * outbound access, which is then as good as confined to one zone.
 */
export function checkSingleNatGateway(
  inventory: TerraformInventory,
  service: ImportedService,
): ConfigFinding | undefined {
  const { resources } = inventory;
  const [gateway, second] = resources.filter(
    ({ type, isData, values }) =>
      (type === "aws_nat_gateway" && !isData) ||
      (type === "module" &&
        values.get("single_nat_gateway").text === "true" &&
        values.get("enable_nat_gateway").text !== "false"),
  );
  const isRemote = gateway?.type === "module";
  // A module has its own fix only if an argument asks for one gateway. Otherwise the number may rest on an assumption.
  const moduleFix = isRemote ? "Set `single_nat_gateway = false`." : gateway?.translatedFrom?.fixes?.["one-gateway"];
  if (!gateway || second || (gateway.assumptions?.length && !moduleFix)) return undefined;
  const zones = unique(resources.filter(({ type }) => SUBNET.test(type)).flatMap(getAwsAvailabilityZones)).sort();
  if ((zones.length < 2 && !isRemote) || gateway.values.get("availability_mode").text === "regional") return undefined;
  const [zone = zones[0] ?? "the gateway's zone"] = findInstanceZones(inventory, gateway);
  const { domains = [], fields } = service;
  const region = domains[0]?.kind === "region" ? domains[0].name : domains[0]?.region;
  const confined = [{ name: zone, kind: "zone" as const, nodes: Number(fields.nodes?.value), region }];
  const finding = createFinding("one-gateway", {
    at: gateway.at,
    text: `${formatLocalName(gateway)} ${moduleFix ? "has only one" : "is the only"} NAT gateway. If its zone fails, private subnets in the other zones lose outbound access, and ${service.name} is down if it needs that.`,
    effect: { metric: "downtime", conditions: { domains: confined }, fixed: { domains } },
  });
  return replaceFix(finding, moduleFix ?? "Create a NAT gateway and a route table in each zone.");
}

/** Reports a network load balancer that has only one subnet. */
export function checkBalancerZones(
  resource: TerraformResource,
  inventory: TerraformInventory,
  name: string,
): ConfigFinding[] {
  const { type, values, isData } = resource;
  if (isData || !/^aws_a?lb$/.test(type) || values.get("load_balancer_type").text !== "network") return [];
  const list = values.get(values.get("subnet_mapping").items[0] ? "subnet_mapping" : "subnets");
  const subnets = findReferencedResources(inventory, resource, SUBNET, list.key);
  const [only, other] = list.items;
  const isKnown = subnets[0] || (only && dropUnknown(getAttribute(only, "subnet_id")) && dropUnknown(only));
  if (!only || other || !isKnown || [resource, ...subnets].some(hasAssumedCount)) return [];
  const text = `${name} has only one subnet, so it is down whenever that zone fails. Its estimate does not include that.`;
  const change = "Add a subnet in another zone. Targets there get no requests without it.";
  return [createFinding("one-zone", { at: list.at, text, change })];
}
