import { range } from "../../../../kernel/collections.js";
import type { TranslatedValue } from "../translatedResource.js";
import { formatUnknownValue } from "../valueMarkers.js";
import {
  createSecurityGroup,
  defineWrapper,
  listSecurityGroups,
  type ModuleDefinition,
  type ModuleDefinitions,
  type ModuleResource,
  SECURITY_GROUP,
} from "./moduleDefinition.js";
import { findNestedValues, type ModuleInputs } from "./moduleInputs.js";

const SUBNET_TIERS = ["public", "private", "database", "elasticache", "redshift", "intra"];
/** The number of zones if the list of zones cannot be evaluated. */
const ASSUMED_ZONES = 2;

const countSubnets = (inputs: ModuleInputs, tier: string): number =>
  inputs.count(`${tier}_subnets`, inputs.get("azs").items.length || ASSUMED_ZONES);

const listSubnets = (inputs: ModuleInputs, tier: string, count = countSubnets(inputs, tier)): string[] =>
  range(count).map((i) => inputs.refer(`aws_subnet.${tier}[${i}]`));

function createSubnets(inputs: ModuleInputs, tier: string, count: number, zonesInput: string): ModuleResource[] {
  const { items } = inputs.get(zonesInput);
  return range(count).map((i) => ({
    address: `aws_subnet.${tier}[${i}]`,
    attributes: { availability_zone: items[i % items.length] ?? formatUnknownValue(`zone ${i + 1} is not named`) },
  }));
}

const createNatGateways = (inputs: ModuleInputs, count: number): ModuleResource[] =>
  range(count).map((i) => ({
    address: `aws_nat_gateway.this[${i}]`,
    attributes: { subnet_id: inputs.refer(`aws_subnet.public[${i}]`) },
  }));

function listVpcNatGateways(inputs: ModuleInputs): ModuleResource[] {
  if (!inputs.isTrue("enable_nat_gateway", false)) return [];
  if (inputs.isTrue("single_nat_gateway", false)) {
    const { at } = inputs.get("single_nat_gateway");
    const fixes = { "one-gateway": "Set `single_nat_gateway = false`." };
    return createNatGateways(inputs, 1).map((gateway) => ({ ...gateway, at, fixes }));
  }
  const tiers = SUBNET_TIERS.filter((tier) => tier !== "intra");
  const count = inputs.isTrue("one_nat_gateway_per_az", false)
    ? inputs.count("azs", ASSUMED_ZONES)
    : Math.max(...tiers.map((tier) => countSubnets(inputs, tier)));
  return createNatGateways(inputs, count);
}

const vpc: ModuleDefinition = {
  main: "aws_vpc.this",
  listResources: (inputs) =>
    inputs.isTrue("create_vpc", true)
      ? [
          { address: "aws_vpc.this", attributes: {} },
          ...SUBNET_TIERS.flatMap((tier) => createSubnets(inputs, tier, countSubnets(inputs, tier), "azs")),
          ...listVpcNatGateways(inputs),
        ]
      : [],
  outputs: {
    azs: (inputs) => inputs.get("azs"),
    vpc_cidr_block: (inputs) => inputs.get("cidr", "10.0.0.0/16"),
    ...Object.fromEntries(
      SUBNET_TIERS.flatMap((tier) => [
        [`${tier}_subnets`, (inputs: ModuleInputs) => listSubnets(inputs, tier)],
        [`${tier}_subnets_cidr_blocks`, (inputs: ModuleInputs) => inputs.get(`${tier}_subnets`, [])],
      ]),
    ),
  },
};

/** Without a list of zones, the module uses all of the region's. */
const countDynamicZones = (inputs: ModuleInputs): number =>
  Math.min(
    inputs.count("availability_zones", ASSUMED_ZONES) || 3,
    Number(inputs.get("max_subnet_count").text) || Number.POSITIVE_INFINITY,
  );

const dynamicSubnets: ModuleDefinition = {
  main: "aws_subnet.private[0]",
  listResources(inputs) {
    const zones = countDynamicZones(inputs);
    const hasGateways = inputs.isTrue("nat_gateway_enabled", !inputs.isTrue("nat_instance_enabled", false));
    return [
      ...["private", "public"].flatMap((tier) => createSubnets(inputs, tier, zones, "availability_zones")),
      ...createNatGateways(inputs, hasGateways ? Math.min(zones, Number(inputs.get("max_nats").text) || zones) : 0),
    ];
  },
  outputs: {
    private_subnet_ids: (inputs) => listSubnets(inputs, "private", countDynamicZones(inputs)),
    public_subnet_ids: (inputs) => listSubnets(inputs, "public", countDynamicZones(inputs)),
  },
};

const BALANCER = "aws_lb.this";
const getTargetGroupAddress = (key: string): string => `aws_lb_target_group.this["${key}"]`;
const getListenerAddress = (name: string, key: string): string => `aws_lb_listener.${name}["${key}"]`;

function listTargetGroups(inputs: ModuleInputs): ModuleResource[] {
  const attach = (name: string, key: string, target: TranslatedValue): ModuleResource => ({
    address: `aws_lb_target_group_attachment.this["${name}"]`,
    attributes: { target_group_arn: inputs.refer(getTargetGroupAddress(key), "arn"), target_id: target },
  });
  return [
    ...inputs.each("target_groups").flatMap(([key, group]) => [
      {
        address: getTargetGroupAddress(key),
        at: group.call.at,
        attributes: {
          protocol: group.get(["protocol", "backend_protocol"], inputs.get("default_protocol", "HTTP")),
          health_check: [group.get("health_check")],
        },
      },
      ...[group.get("target_id"), ...findNestedValues(group.get("targets"), "target_id")]
        .filter(({ exists }) => exists)
        .map((target, i) => attach(`${key}.${i}`, key, target)),
    ]),
    ...inputs
      .each("additional_target_group_attachments")
      .map(([name, entry]) => attach(name, entry.get("target_group_key").text ?? "", entry.get("target_id"))),
  ];
}

/** Versions before 9 have lists of listeners and of rules, which refer to target groups by index. */
const LISTENER_INPUTS = [
  ["listeners", undefined],
  ["https_listeners", "https_listener_rules"],
  ["http_tcp_listeners", "http_tcp_listener_rules"],
] as const;

function listListeners(inputs: ModuleInputs): ModuleResource[] {
  const groups = new Set(inputs.each("target_groups").map(([key]) => key));
  return LISTENER_INPUTS.flatMap(([name, rulesName]) => {
    const { entries, items, text } = inputs.get(name);
    const rules = rulesName ? inputs.get(rulesName).items : [];
    return inputs.each(name).map(([key, listener], i) => {
      const nodes = [entries[i] ?? items[i] ?? [], i === 0 ? rules : []].flat();
      const find = (attribute: string) => nodes.flatMap((node) => findNestedValues(node, attribute));
      const forwardsByIndex =
        rulesName &&
        !listener.get("target_group_index").exists &&
        listener.get("action_type", "forward").text === "forward";
      const keys = [...find("target_group_key"), ...find("target_group_index")].map((node) => node.text ?? "");
      const targets = [
        ...(text === undefined ? [...keys, ...(forwardsByIndex ? [key] : [])] : [...groups])
          .filter((group) => groups.has(group))
          .map((group) => inputs.refer(getTargetGroupAddress(group), "arn")),
        ...find("target_group_arn"),
      ];
      return {
        address: getListenerAddress(name, key),
        at: listener.call.at,
        attributes: {
          load_balancer_arn: inputs.refer(BALANCER, "arn"),
          default_action: targets.map((target_group_arn) => ({ type: "forward", target_group_arn })),
        },
      };
    });
  });
}

const listArns = (inputs: ModuleInputs, name: string, getAddress: (key: string) => string): [string, string][] =>
  inputs.each(name).map(([key]) => [key, inputs.refer(getAddress(key), "arn")]);

const toObjects = (arns: [string, string][]): TranslatedValue =>
  Object.fromEntries(arns.map(([key, arn]) => [key, { arn, id: arn, arn_suffix: arn, name: arn }]));

const listListenerArns = (inputs: ModuleInputs, name: string) =>
  listArns(inputs, name, (key) => getListenerAddress(name, key));

const alb: ModuleDefinition = {
  main: BALANCER,
  listResources: (inputs) =>
    inputs.isTrue("create_lb", true)
      ? [
          {
            address: BALANCER,
            attributes: {
              ...inputs.pick("name", "internal", "subnets", "subnet_mapping"),
              load_balancer_type: inputs.get("load_balancer_type", "application"),
              security_groups: listSecurityGroups(inputs, "security_groups"),
            },
          },
          createSecurityGroup(inputs),
          ...listTargetGroups(inputs),
          ...listListeners(inputs),
        ]
      : [],
  outputs: {
    target_groups: (inputs) => toObjects(listArns(inputs, "target_groups", getTargetGroupAddress)),
    listeners: (inputs) => toObjects(listListenerArns(inputs, "listeners")),
    target_group_arns: (inputs) => listArns(inputs, "target_groups", getTargetGroupAddress).map(([, arn]) => arn),
    https_listener_arns: (inputs) => listListenerArns(inputs, "https_listeners").map(([, arn]) => arn),
    http_tcp_listener_arns: (inputs) => listListenerArns(inputs, "http_tcp_listeners").map(([, arn]) => arn),
  },
};

const API = "aws_apigatewayv2_api.this";

export const AWS_NETWORK_MODULES: ModuleDefinitions = {
  "terraform-aws-modules/vpc": vpc,
  "cloudposse/dynamic-subnets": dynamicSubnets,
  "terraform-aws-modules/alb": alb,
  "terraform-aws-modules/elb": defineWrapper(
    "aws_elb.this",
    (inputs) => ({
      ...inputs.pick("name", "internal", "subnets", "security_groups", "instances"),
      health_check: [inputs.get("health_check")],
    }),
    "create_elb",
  ),
  "terraform-aws-modules/security-group": {
    main: SECURITY_GROUP,
    listResources: (inputs) => [createSecurityGroup(inputs)],
  },
  "terraform-aws-modules/cloudfront": defineWrapper(
    "aws_cloudfront_distribution.this",
    (inputs) => ({
      ...inputs.pick("aliases", "default_cache_behavior", "ordered_cache_behavior"),
      origin: inputs.each("origin").map(([key, origin]) => ({
        origin_id: origin.get("origin_id", key),
        domain_name: origin.get("domain_name"),
      })),
      origin_group: inputs.each("origin_group").map(([key, group]) => ({
        origin_id: group.get("origin_id", key),
        member: group.get(
          "member",
          ["primary", "secondary"].map((role) => ({ origin_id: group.get(`${role}_member_origin_id`) })),
        ),
      })),
    }),
    "create_distribution",
  ),
  "terraform-aws-modules/route53//records": {
    main: "aws_route53_record.this",
    listResources: (inputs) =>
      inputs.each("records").map(([key, record]) => ({
        address: `aws_route53_record.this["${key}"]`,
        at: record.call.at,
        attributes: { ...record.pick("name", "records"), alias: [record.get("alias")] },
      })),
  },
  "terraform-aws-modules/apigateway-v2": {
    main: API,
    listResources: (inputs) => [
      { address: API, attributes: inputs.pick("name", "protocol_type", "body", "target") },
      ...[...inputs.each("routes"), ...inputs.each("integrations")].map(([key, route]) => ({
        address: `aws_apigatewayv2_integration.this["${key}"]`,
        at: route.call.at,
        attributes: {
          api_id: inputs.refer(API),
          integration_uri: route.get(["lambda_arn", "integration_uri"], route.get("integration").get("uri")),
        },
      })),
    ],
  },
};
