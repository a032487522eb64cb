import { describe, expect, it } from "vitest";
import { parseYamlConfigDocuments, type YamlConfigNode } from "../../src/input/configFiles/yamlConfigTree.js";
import { terraformImporter } from "../../src/review/formats/terraform/importer.js";
import { getNestedTerraformAttribute } from "../../src/review/formats/terraform/parseResources.js";
import { translateRegistryModule } from "../../src/review/formats/terraform/registryModules/translateModule.js";
import {
  explainUnknownValue,
  formatUnknownValue,
  listResourceReferences,
} from "../../src/review/formats/terraform/valueMarkers.js";
import { ImportDiagnostics } from "../../src/review/model/configValueReader.js";

import { evaluateFiles } from "./terraformSource/sourceHelpers.js";

const UNKNOWN = formatUnknownValue("var.x has no default");

function call(source: string, inputs: object = {}) {
  const [root] = parseYamlConfigDocuments({ file: "main.tf", text: JSON.stringify(inputs, null, 1) });
  return translateRegistryModule({ address: "module.m", at: root!.at, source, readInput: (name) => root!.get(name) });
}

/** Calls a module; a bare name is one of terraform-aws-modules. */
function translate(source: string, inputs: object = {}) {
  const module = call(source.includes("/") ? source : `terraform-aws-modules/${source}/aws`, inputs)!;
  const resources = module.listResources();
  const list = (type: string) => resources.filter((resource) => resource.type === type);
  const get = (type: string, path: string) =>
    list(type).map(({ values }) => getNestedTerraformAttribute(values, ...path.split(".")));
  /** Returns the resources that a value refers to. */
  const follow = ({ text = "" }: YamlConfigNode) =>
    listResourceReferences(text).map(({ address }) => resources.find((resource) => resource.address === address));
  const texts = (type: string, path: string) => get(type, path).map(({ text }) => text);
  return { ...module, resources, list, get, follow, texts };
}

describe("the source of a registry module", () => {
  it.each([
    "terraform-aws-modules/ecs/aws//modules/service",
    "registry.terraform.io/terraform-aws-modules/ecs/aws//modules/service",
    "tfr:///terraform-aws-modules/ecs/aws//modules/service?version=5.0.0",
    "github.com/terraform-aws-modules/terraform-aws-ecs//modules/service",
    "git::https://github.com/terraform-aws-modules/terraform-aws-ecs.git//modules/service?ref=v5.0.0",
    "git@github.com:terraform-aws-modules/terraform-aws-ecs.git//modules/service/",
  ])("may be written %s", (source) => {
    expect(translate(source).resources[0]!.type).toBe("aws_ecs_service");
  });

  it.each(["acme/rds/aws", "app.terraform.io/acme/vpc/aws", "terraform-aws-modules/rds/aws//modules/other"])(
    "%s is unknown",
    (source) => expect(call(source)).toBeUndefined(),
  );

  it.each(["terraform-aws-modules/iam/aws//modules/iam-role", "cloudposse/label/null"])(
    "%s creates nothing",
    (source) => expect(translate(source).resources).toEqual([]),
  );
});

describe("a registry module's defaults, as its variables.tf has them", () => {
  const google = "terraform-google-modules";
  const service = "terraform-aws-modules/ecs/aws//modules/service";
  it.each([
    ["eks", { eks_managed_node_groups: { a: {} } }, "aws_eks_node_group", "scaling_config.desired_size", "1"],
    [service, {}, "aws_ecs_service", "launch_type", "FARGATE"],
    [service, { desired_count: 3 }, "aws_appautoscaling_target", "min_capacity", "1"],
    [service, { autoscaling_min_capacity: 3 }, "aws_appautoscaling_target", "min_capacity", "1"],
    [
      "elasticache",
      { multi_az_enabled: true },
      "aws_elasticache_replication_group",
      "automatic_failover_enabled",
      "true",
    ],
    ["cloudposse/rds-cluster/aws", {}, "aws_rds_cluster", "backup_retention_period", "5"],
    [
      `${google}/sql-db/google//modules/postgresql`,
      {},
      "google_sql_database_instance",
      "settings.availability_type",
      "ZONAL",
    ],
    [
      "GoogleCloudPlatform/sql-db/google//modules/mysql",
      {},
      "google_sql_database_instance",
      "settings.availability_type",
      "REGIONAL",
    ],
    [`${google}/memorystore/google`, {}, "google_redis_instance", "tier", "STANDARD_HA"],
    [`${google}/kubernetes-engine/google`, {}, "google_container_node_pool", "autoscaling.min_node_count", "1"],
    [`${google}/vm/google///modules/mig`, {}, "google_compute_region_instance_group_manager", "target_size", "1"],
    ["Azure/aks/azurerm", {}, "azurerm_kubernetes_cluster", "default_node_pool.node_count", "2"],
  ])("%s with %j gives %s.%s = %s", (source, inputs, type, path, expected) => {
    expect(translate(source, inputs).texts(type, path)).toEqual([expected]);
  });
});

it("links registry modules in source code, and words fixes as their arguments", () => {
  const { resources } = evaluateFiles({
    "main.tf": `
data "aws_availability_zones" "all" {}
module "vpc" {
  source             = "terraform-aws-modules/vpc/aws"
  azs                = slice(data.aws_availability_zones.all.names, 0, 2)
  private_subnets    = ["10.0.0.0/24", "10.0.1.0/24"]
  enable_nat_gateway = true
  single_nat_gateway = true
}
module "web" {
  source              = "terraform-aws-modules/autoscaling/aws"
  min_size            = 2
  vpc_zone_identifier = module.vpc.private_subnets
  user_data           = "DB_HOST=\${module.db.cluster_endpoint}"
}
module "db" {
  source    = "terraform-aws-modules/rds-aurora/aws"
  instances = { one = {} }
}`,
  });
  const configuration = Object.values(resources)[0]!.values.get("absent");
  const file = {
    file: "main.tf",
    text: "",
    inventory: { resources: Object.values(resources), configuration, changes: [] },
  };
  expect(terraformImporter.parse([file], new ImportDiagnostics())).toMatchObject([
    { name: "db", findings: [{ change: "Add a second entry to `instances`." }] },
    {
      name: "web",
      dependsOn: [{ name: "db" }],
      findings: [{ change: "Set `single_nat_gateway = false`.", at: { line: 8 } }],
    },
  ]);
});

describe("registry modules", () => {
  const vpc = {
    azs: ["a", "b"],
    private_subnets: ["1", "2", "3"],
    public_subnets: ["4", "5"],
    enable_nat_gateway: true,
  };

  it("assigns a VPC's subnets to its zones in turn", () => {
    const { readOutput, follow } = translate("vpc", vpc);
    const subnets = readOutput("private_subnets").items.flatMap(follow);
    expect(subnets.map((subnet) => subnet?.values.get("availability_zone").text)).toEqual(["a", "b", "a"]);
  });

  it.each([
    [{}, 3],
    [{ one_nat_gateway_per_az: true }, 2],
    [{ one_nat_gateway_per_az: true, single_nat_gateway: true }, 1],
    [{ enable_nat_gateway: false }, 0],
  ])("gives a VPC with %j %d NAT gateways", (inputs, count) => {
    expect(translate("vpc", { ...vpc, ...inputs }).list("aws_nat_gateway")).toHaveLength(count);
  });

  it.each([
    { subnets: ["s"], node_groups: { a: { desired_capacity: 4 } } },
    { subnets: ["s"], worker_groups: [{ asg_desired_capacity: 4 }] },
    { subnet_ids: ["s"], eks_managed_node_group_defaults: { desired_size: 4 }, eks_managed_node_groups: { a: {} } },
    { subnet_ids: ["other"], self_managed_node_groups: { a: { desired_size: 4, subnet_ids: ["s"] } } },
  ])("reads the EKS node group of %j", (inputs) => {
    const { texts, get, follow } = translate("eks", inputs);
    expect(texts("aws_eks_node_group", "scaling_config.desired_size")).toEqual(["4"]);
    expect(get("aws_eks_node_group", "subnet_ids")[0]!.items[0]!.text).toBe("s");
    expect(get("aws_eks_node_group", "cluster_name").flatMap(follow)[0]?.type).toBe("aws_eks_cluster");
  });

  it("links a load balancer's listeners to its target groups, by key or by index", () => {
    const listeners = { https: { forward: { target_group_key: "web" } } };
    const current = translate("alb", { listeners, target_groups: { idle: {}, web: {} } });
    const old = translate("alb", { https_listeners: [{ target_group_index: 1 }], target_groups: [{}, {}] });
    const outputs = [
      current.readOutput("target_groups").get("web", "arn"),
      old.readOutput("target_group_arns").items[1]!,
    ];
    for (const [i, { get, follow, list }] of [current, old].entries()) {
      const expected = [list("aws_lb_target_group")[1]];
      expect(get("aws_lb_listener", "default_action.target_group_arn").flatMap(follow)).toEqual(expected);
      expect(follow(outputs[i]!)).toEqual(expected);
    }
  });

  it("refers an output to the main resource, unless it describes something else", () => {
    const { readOutput, follow, resources } = translate("rds");
    expect(follow(readOutput("db_instance_address"))).toEqual(resources);
    expect(follow(readOutput("db_subnet_group_id"))).toEqual([]);
  });

  it("keeps an argument's line and name", () => {
    const [group] = translate("cloudposse/elasticache-redis/aws", { name: "a", cluster_size: 2 }).resources;
    expect(group!.values.get("num_cache_clusters")).toMatchObject({ text: "2", at: { line: 3 } });
    expect(group!.translatedFrom).toMatchObject({ name: "m", attributeNames: { num_cache_clusters: "cluster_size" } });
  });

  it("names what it assumes about an argument that cannot be evaluated", () => {
    const { resources, texts } = translate("eks", { eks_managed_node_groups: UNKNOWN });
    expect(resources[0]!.assumptions).toEqual([
      "`eks_managed_node_groups` of module.m has one entry, because var.x has no default",
    ]);
    expect(explainUnknownValue(texts("aws_eks_node_group", "scaling_config.desired_size")[0]!)).toBeDefined();
  });

  it.each([{ create: false }, { create_db_instance: false }])("creates nothing with %j", (inputs) => {
    expect(translate("rds", inputs).resources).toEqual([]);
  });
});
