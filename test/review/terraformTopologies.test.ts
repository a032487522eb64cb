// @module-tag deep
import { describe, expect, it } from "vitest";
import { loadPresetCatalog } from "../../src/api/presetCatalog.js";
import { overridePreset } from "../../src/input/presets/catalog.js";
import { cloudFormationProjectFormat } from "../../src/review/formats/cloudformation/project.js";
import type { ParameterizedTemplateFile } from "../../src/review/formats/cloudformation/template.js";
import { ImportDiagnostics } from "../../src/review/model/configValueReader.js";
import type { RepositoryFiles } from "../../src/review/model/project.js";
import { fillInPresetValues } from "../../src/review/scenario/presetValues.js";
import { importTexts } from "./repository/systemHelpers.js";
import { read } from "./terraformSystemHelpers.js";

const DATABASE = "aws_db_instance.db { multi_az = true; backup_retention_period = 7 }";

const service = (name: string, variables: string, more = "desired_count = 2") => `
  aws_ecs_service.${name} { task_definition = aws_ecs_task_definition.${name}.arn; ${more} }
  aws_ecs_task_definition.${name} { container_definitions = jsonencode([{environment = [${variables}]}]) }`;

const site = (name: string, variables: string, count = "2") => `
  ${service(name, variables, `desired_count = ${count}; load_balancer { target_group_arn = aws_lb_target_group.${name}.arn;}`)}
  aws_lb.${name}_lb { }
  aws_lb_listener.${name} { load_balancer_arn = aws_lb.${name}_lb.arn; default_action { target_group_arn = aws_lb_target_group.${name}.arn;} }
  aws_lb_target_group.${name} { }`;

const listNeeds = ({ services }: ReturnType<typeof read>, name: string) =>
  services.find((other) => other.name === name)!.dependsOn!.flatMap((edge) => [edge.name, ...(edge.fallbacks ?? [])]);

describe("a system in two regions", () => {
  const regions = (standby: { count: number; weight: number }, healthChecks = false) =>
    read({
      "app/main.tf": [
        ["east", "us-east-1", 2, 100],
        ["west", "us-west-2", standby.count, standby.weight],
      ]
        .map(([name, region, tasks, weight]) =>
          `module "${name}" { source = "./region"; region = "${region}"; tasks = ${tasks}; weight = ${weight};}`.replace(
            "{ ",
            "{;",
          ),
        )
        .join("\n"),
      "app/region/main.tf": `provider "aws" {;region = var.region;}
        ${site("web", '{name = "API_URL", value = "http://api.shop.internal"}', "var.tasks")}
        ${service("api", '{name = "REDIS_HOST", value = data.aws_elasticache_cluster.shared.address}', "desired_count = 2; service_registries { registry_arn = aws_service_discovery_service.api.arn;}")}
        aws_service_discovery_service.api { name = "api" }
        data "aws_elasticache_cluster" "shared" {;cluster_id = "sessions";}
        aws_route53_record.www { name = "shop.example.com"; set_identifier = var.region; weighted_routing_policy { weight = var.weight;}; alias { name = aws_lb.web_lb.dns_name; evaluate_target_health = ${healthChecks};} }`,
      "account/main.tf": `aws_elasticache_cluster.a { cluster_id = "sessions"; region = "us-east-1" }
        aws_elasticache_cluster.b { cluster_id = "sessions"; region = "us-west-2" }`,
    });

  it("resolves private names and data sources within each region", () => {
    const system = regions({ count: 2, weight: 100 });
    expect(listNeeds(system, "west.web")).toEqual(["west.api"]);
    expect(listNeeds(system, "east.api")).toEqual(["aws_elasticache_cluster.a"]);
    expect(listNeeds(system, "west.api")).toEqual(["aws_elasticache_cluster.b"]);
    expect(system.exposed).toEqual(["www"]);
  });

  it.each([
    { count: 2, weight: 0 },
    { count: 0, weight: 100 },
  ])("does not count on a standby with $count tasks and weight $weight", (standby) => {
    const { services } = regions(standby);
    expect(services.filter(({ exposedBy }) => exposedBy).map(({ name }) => name)).toEqual(["east.web_lb"]);
  });

  it("fails over to a record of weight 0 if the other has a health check", () => {
    expect(regions({ count: 2, weight: 0 }, true).exposed).toEqual(["www"]);
  });
});

describe("entry points", () => {
  it("are both of two sites that link to each other, even if a job calls one", () => {
    const { exposed, edges } = read(`
      ${site("shop", '{name = "ADMIN_HOST", value = aws_lb.admin_lb.dns_name}')}
      ${site("admin", '{name = "SHOP_HOST", value = aws_lb.shop_lb.dns_name}')}
      ${service("sync", '{name = "SHOP_HOST", value = aws_lb.shop_lb.dns_name}')}`);
    expect(exposed).toEqual(["admin_lb", "shop_lb"]);
    expect(edges.filter((edge) => edge.includes("_HOST"))).toEqual(["sync -> shop_lb: SHOP_HOST"]);
  });

  it("do not include the staging copy of an application, or a gateway that only redirects", () => {
    const { exposed } = read(`${site("shop_prod", "")}${site("shop_staging", "")}
      azurerm_application_gateway.www { frontend_ip_configuration { name = "a";}; request_routing_rule { redirect_configuration_name = "a";} }`);
    expect(exposed).toEqual(["shop_prod_lb"]);
  });

  it("include a shared Front Door, before a remote module on an App Service plan", () => {
    const { exposed, edges, codes } = read(`
      data "azurerm_cdn_frontdoor_profile" "shared" {;name = "shared";}
      azurerm_cdn_frontdoor_origin_group.web { cdn_frontdoor_profile_id = data.azurerm_cdn_frontdoor_profile.shared.id }
      azurerm_cdn_frontdoor_origin.web { cdn_frontdoor_origin_group_id = azurerm_cdn_frontdoor_origin_group.web.id; host_name = module.web.hostname }
      azurerm_service_plan.apps { worker_count = 1 }
      module "web" {;source = "github.com/acme/modules//app-service"; service_plan_id = azurerm_service_plan.apps.id;}`);
    expect(exposed).toEqual(["shared"]);
    expect(edges).toEqual(["shared -> web: target of azurerm_cdn_frontdoor_origin_group.web"]);
    expect(codes).toEqual(["single-replica"]);
  });
});

describe("edges", () => {
  it("lead to a read replica only if it is configured", () => {
    const replica = `${DATABASE}\naws_db_instance.reader { replicate_source_db = aws_db_instance.db.identifier }`;
    const writer = '{name = "DB_HOST", value = aws_db_instance.db.address}';
    const used = read(
      replica + service("shop", `${writer}, {name = "READ_HOST", value = aws_db_instance.reader.address}`),
    );
    expect(used.edges).toEqual(["shop -> db: DB_HOST", "shop -> reader: READ_HOST"]);
    expect(used.codes).toEqual(["no-standby"]);
    expect(read(replica + service("shop", writer)).names).toEqual(["db", "shop"]);
  });

  it("lead from AppSync to its data sources", () => {
    const { edges } = read(`
      aws_appsync_graphql_api.graph { }
      aws_appsync_datasource.a { api_id = aws_appsync_graphql_api.graph.id; dynamodb_config { table_name = aws_dynamodb_table.notes.name;} }
      aws_appsync_datasource.b { api_id = aws_appsync_graphql_api.graph.id; lambda_config { function_arn = aws_lambda_function.search.arn;} }
      aws_dynamodb_table.notes { name = "notes" }
      aws_lambda_function.search { }`);
    expect(edges).toEqual(["graph -> notes: table_name", "graph -> search: function_arn"]);
  });

  it("pass through a module that writes a container definition", () => {
    const { edges } = read(`${DATABASE}
      module "json" {;source = "cloudposse/ecs-container-definition/aws"; map_environment = {DB_HOST = aws_db_instance.db.address};}
      aws_ecs_service.shop { task_definition = aws_ecs_task_definition.shop.arn }
      aws_ecs_task_definition.shop { container_definitions = jsonencode([module.json.json_map_object]) }`);
    expect(edges).toEqual(["shop -> db: DB_HOST"]);
  });

  it("cite the line that passes a variable to a module, and not the module's JSON or output", () => {
    const { services } = read({
      "main.tf": `module "db" {;source = "./db";}
        module "shop" {;source = "./service"; variables = {;LEVEL = "info";DB_URL = module.db.url;};}`,
      "db/main.tf": `${DATABASE}\noutput "url" {;value = "postgres://\${aws_db_instance.db.address}";}`,
      "service/main.tf": service("task", "for name, value in var.variables : {name = name, value = value}"),
    });
    expect(services.at(-1)!.dependsOn).toMatchObject([{ origin: "DB_URL", at: { file: "main.tf", line: 8 } }]);
  });
});

it("shows the services of a shared module at the blocks that call it", () => {
  const { services } = read({
    "main.tf": 'module "a" {;source = "./site";}\nmodule "b" {;source = "./site";}',
    "site/main.tf": site("web", ""),
  });
  const { exposedBy, dependsOn } = services.find(({ name }) => name === "b.web_lb")!;
  expect([exposedBy, ...dependsOn!]).toMatchObject(Array(2).fill({ at: { file: "main.tf", line: 4 } }));
});

describe("pods", () => {
  const manifest = `kubernetes_manifest.shop { manifest = {kind = "Deployment", metadata = {name = "shop"}, spec = {replicas = 1, template = {spec = {containers = [{image = "shop", env = [{name = "DB_HOST", value = aws_db_instance.db.address}]}]}}}} }`;

  it.each([
    "google_container_cluster.main { enable_autopilot = true }",
    "azurerm_kubernetes_cluster.main { default_node_pool { node_count = 3;} }",
  ])("of a manifest run on the nodes of %s", (cluster) => {
    const { find, edges } = importTexts([DATABASE, cluster, manifest].join("\n"));
    expect(find("shop").pool).toMatchObject({ name: expect.stringContaining("main"), fields: { hosts: { value: 3 } } });
    expect(find("shop").findings?.at(-1)?.change).toContain("Set `replicas = 2`.");
    expect(edges).toEqual(["shop -> db"]);
  });
});

it.each([
  ["aws_mq_broker.a { }", ["no-standby"]],
  ['aws_mq_broker.a { deployment_mode = "CLUSTER_MULTI_AZ" }', []],
  ["aws_mq_broker.a { deployment_mode = var.mode }", []],
  ["aws_opensearch_domain.a { cluster_config { instance_count = 1;} }", ["no-standby"]],
  ["aws_opensearch_domain.a { cluster_config { instance_count = 3;} }", []],
  [
    'google_filestore_instance.a { tier = "BASIC_HDD" }\ngoogle_cloud_run_service.b { nfs = google_filestore_instance.a.id }',
    ["zonal-storage"],
  ],
])("checks the redundancy of %s, which has no figure", (text, codes) => {
  expect(read(text).codes).toEqual(codes);
});

it.each([
  ["prod.tfvars", []],
  ["dev.tfvars", ["no-backups"]],
])("applies %s with its own stage, whatever the default is", (file, codes) => {
  const { findings } = read({
    "main.tf": `variable "stage" {;default = "dev";}\nvariable "size" {}
      aws_db_instance.db { multi_az = true; instance_class = var.size; backup_retention_period = var.stage == "prod" ? 7 : 0 }`,
    [file]: 'size = "db.t3.small"',
  });
  expect(findings.map(({ code }) => code)).toEqual(codes);
});

it("takes the restart time of a task's cluster form from the presets", () => {
  const catalog = overridePreset(loadPresetCatalog(), "managed.containers.restart", "7min");
  const { standalone } = fillInPresetValues(read(service("shop", "")).services[0]!, catalog);
  expect(standalone!.fields["node.failures"]!.value).toMatchObject({ hardware: { mttr: "7min" } });
});

it("reads the parameters of each environment in samconfig.toml", () => {
  const texts = new Map([
    [
      "samconfig.toml",
      `[default.deploy.parameters]
parameter_overrides = "Standby=\\"false\\" Name=\\"a b\\""
tags = "Team=shop"
[prod.deploy.parameters]
parameter_overrides = [
  # "Name=old",
  "Standby=true",
]`,
    ],
    ["template.yaml", "Parameters: {Standby: {}, Name: {}}\nResources:\n  Db:\n    Type: AWS::RDS::DBInstance"],
  ]);
  const files = { paths: [...texts.keys()], read: (path) => texts.get(path) } as RepositoryFiles;
  const found = cloudFormationProjectFormat.find(files).projects.map(({ environment, render }) => {
    const [{ parameters }] = render(files, new ImportDiagnostics()) as [ParameterizedTemplateFile];
    return [environment, parameters!.entries.map(({ key, text, at }) => `${at.line}: ${key}=${text}`)];
  });
  expect(found).toEqual([
    [undefined, ["2: Standby=false", "2: Name=a b"]],
    ["prod", ["7: Standby=true"]],
  ]);
});

describe("a load balancer", () => {
  it("calls neither the host that it redirects to nor the data source that looks it up", () => {
    const { edges, exposed } = read(`${site("forms_runner", "")}${service("admin", "")}
      aws_cloudfront_distribution.cdn { origin { domain_name = aws_lb.forms_runner_lb.dns_name;} }
      aws_lb_listener_rule.a { listener_arn = aws_lb_listener.forms_runner.arn; action { redirect { host = aws_cloudfront_distribution.cdn.domain_name;};} }
      data "aws_lb" "found" {;arn = aws_lb.forms_runner_lb.arn;}`);
    expect(edges.map((edge) => edge.split(":")[0])).toEqual([
      "cdn -> forms_runner_lb",
      "forms_runner_lb -> forms_runner",
    ]);
    expect(exposed).toEqual(["cdn"]);
  });

  it("names its targets as a gap if the files have no application", () => {
    const { edges, services } = read(DATABASE + site("shop", "").replace(/.*aws_ecs_.*/g, ""));
    expect(edges.map((edge) => edge.split(":")[0])).toEqual(["shop_lb -> targets"]);
    expect(services.at(-1)!.stub?.isUnmodeled).toBe(true);
  });

  it("that is before a cluster serves the Ingress of a release", () => {
    const { entries, edges } = importTexts(`
      azurerm_application_gateway.front { frontend_ip_configuration { name = "a";} }
      azurerm_kubernetes_cluster.main { ingress_application_gateway { gateway_id = azurerm_application_gateway.front.id;} }
      helm_release.shop { chart = "shop"; values = [yamlencode({replicas = 2, ingress = {enabled = true}})] }`);
    expect(entries).toContain("front");
    expect(edges).toEqual(["front -> shop"]);
  });
});

describe("what the files leave open", () => {
  it("names the origin of a CDN that is not in the files", () => {
    const { find } = importTexts(`${site("shop", "")}
      aws_cloudfront_distribution.cdn { origin { domain_name = "lb.example.com"; custom_origin_config { http_port = 80;};} }`);
    expect(find("cdn").otherUses).toMatchObject([{ kind: "unknownBackend" }]);
  });

  it.each([
    ['"orders"', ["db", "shop"]],
    ["var.name", ["db", "shop", "found"]],
    ['"other"', ["db", "shop", "found"]],
  ])("joins a data source that looks up %s to a database only if the name is the same", (name, expected) => {
    const { names } = read({
      "a/main.tf": 'aws_db_instance.db { identifier = "orders" }',
      "b/main.tf": `data "aws_db_instance" "found" {;db_instance_identifier = ${name};}
        ${service("shop", '{name = "DB_HOST", value = data.aws_db_instance.found.address}')}`,
    });
    expect(names).toEqual(expected);
  });

  it("reads the variable file that Terragrunt selects by the name of the environment", () => {
    const { findings } = read({
      "modules/db/main.tf": `variable "standby" {}\naws_db_instance.db { multi_az = var.standby; backup_retention_period = 7 }`,
      "env/production.tfvars": "\nstandby = false",
      "env/production/db/terragrunt.hcl": `terraform {;source = "../../../modules/db";}
        inputs = jsondecode(read_tfvars_file("../../\${get_env("ENVIRONMENT")}.tfvars"))`,
    });
    expect(findings).toMatchObject([{ code: "no-standby", at: { file: "env/production.tfvars", line: 2 } }]);
  });
});

it.each([
  ["", 1, ["single-replica"]],
  ['setting { name = "MinSize"; value = 3;}', 3, []],
  [
    'setting { name = "MinSize"; value = 3;}; setting { name = "EnvironmentType"; value = "SingleInstance";}',
    1,
    ["single-replica"],
  ],
  ['template_name = "saved"', 2, ["unknown-count"]],
])("counts the instances of an Elastic Beanstalk environment with `%s`", (settings, nodes, expected) => {
  const { services, codes, edges, exposed } = read(`${DATABASE}
    aws_elastic_beanstalk_environment.shop { setting { name = "DB_HOST"; value = aws_db_instance.db.address;}; ${settings} }`);
  expect(services[1]!.fields.nodes!.value).toBe(nodes);
  expect([codes, edges, exposed]).toEqual([expected, ["shop -> db: DB_HOST"], ["shop"]]);
});
