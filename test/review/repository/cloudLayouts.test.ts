// @module-tag deep
import { describe, expect, it } from "vitest";
import { reviewWithoutFigures, writeRepository } from "./repositoryHelpers.js";
import { importTexts, writeEcsService, writeEcsTask } from "./systemHelpers.js";

describe("an address that the files do not hold", () => {
  const cache = 'aws_elasticache_cluster.cache { engine = "memcached" }\nvariable "host" {}\n';
  const linked = { CACHE_HOST: "aws_elasticache_cluster.cache.cluster_address" };

  it("is an unknown database even if the service has a cache", () => {
    expect(importTexts(cache + writeEcsService("web", { ...linked, MYSQL_HOST: "var.host" })).unknown).toEqual([
      "MySQL",
    ]);
  });

  it("means a store of its kind that the service has", () => {
    expect(importTexts(cache + writeEcsService("web", { ...linked, MEMCACHED_URL: "var.host" })).unknown).toEqual([]);
  });
});

it.each([
  ["shared", 1],
  ["other", 2],
])("draws the load balancers that root modules look up as shared and %s as %d", (second, count) => {
  const writeRoot = (name: string, balancer: string): string => `data "aws_lb" "main" { name = "${balancer}" }
aws_lb_target_group.${name} { port = 80 }
aws_lb_listener.${name} { load_balancer_arn = data.aws_lb.main.arn; default_action { target_group_arn = aws_lb_target_group.${name}.arn; } }
${writeEcsTask(name, {}, `load_balancer { target_group_arn = aws_lb_target_group.${name}.arn; }`)}`;
  const { entries, needed } = importTexts({
    "a/main.tf": writeRoot("shop", "shared"),
    "b/main.tf": writeRoot("blog", second),
  });
  expect(entries).toHaveLength(count);
  expect(needed).toEqual(expect.arrayContaining(["blog", "shop"]));
});

it("does not give a store to a cluster if one of its pods is seen to use it", () => {
  const { edges } = importTexts({
    "base/main.tf": "azurerm_kubernetes_cluster.aks { }\nazurerm_postgresql_flexible_server.db { }",
    "apps/main.tf": `variable "host" {}
kubernetes_deployment.api { metadata { name = "api"; }; spec { replicas = 2; template { spec { container { image = "shop"; env { name = "POSTGRES_HOST"; value = var.host; }; }; }; }; } }`,
  });
  expect(edges).toContain("api -> db");
  expect(edges).not.toContain("aks -> db");
});

describe("entry points", () => {
  it("include a WebSocket API, which others need only optionally", () => {
    const { entries, edges } =
      importTexts(`${writeEcsService("web", { CHAT_URL: "aws_apigatewayv2_api.chat.api_endpoint" })}
aws_apigatewayv2_api.chat { protocol_type = "WEBSOCKET" }`);
    expect(entries).toEqual(["chat", "web_lb"]);
    expect(edges).toContain("web ~> chat");
  });

  it.each(["fastly_service_vcl", "heroku_app", "cloudfoundry_app"])("are a %s, and not the queue beside it", (type) => {
    const { entries, unknown } = importTexts(`${type}.site { }\naws_sqs_queue.jobs { }`);
    expect({ entries, unknown }).toEqual({ entries: ["site"], unknown: ["site"] });
  });

  it("do not include a machine that runs a message broker", () => {
    expect(importTexts("aws_instance.rabbitmq { }\naws_instance.shop { }").entries).toEqual(["shop"]);
  });
});

it("reads the quoted names of Terraform 0.11", async () => {
  const text = `resource "aws_db_instance" "db" {
  "engine" = "postgres"
  "multi_az" = true
  tags {
    "kubernetes.io/role" = "db"
  }
  "timeouts" {
    create = "1h"
  }
}`;
  const { services, findings } = await reviewWithoutFigures(writeRepository({ "main.tf": text }));
  expect(services[0].understood).toContain("Multi-AZ");
  expect(findings.map(({ code }) => code)).not.toContain("cannot-be-read");
});

it("says that a finding rests on an example file", () => {
  const { find } = importTexts({
    "main.tf": 'variable "days" {}\naws_db_instance.db { engine = "postgres"; backup_retention_period = var.days }',
    "terraform.tfvars.example": "days = 0",
  });
  expect(find("db").findings.find(({ code }) => code === "no-backups").text).toContain("values of the example file");
});

describe("a CloudFormation template", () => {
  const template = `Parameters: {Environment: {Type: String, Default: dev}, Vpc: {Type: String}}
Conditions: {IsProduction: !Equals [!Ref Environment, production]}
Resources:
  Web:
    Type: AWS::ECS::Service
    Properties: {LaunchType: FARGATE, DeploymentController: {Type: CODE_DEPLOY}, DesiredCount: !If [IsProduction, 6, 1]}
  Task:
    Type: AWS::ECS::TaskDefinition
    Properties: {ContainerDefinitions: [{Image: shop, Environment: [{Name: JOBS_QUEUE_URL, Value: !Ref Jobs}]}]}
  Jobs: {Type: AWS::SQS::Queue}`;
  const writeConfig = (section: string): string => `[${section}.deploy.parameters]\nparameter_overrides = "Vpc=main"`;

  it.each([
    ["default", undefined, "6 tasks"],
    ["dev", "dev", "1 task"],
  ])("whose parameters for %s do not name the environment", (section, environment, tasks) => {
    const { find } = importTexts({ "template.yaml": template, "samconfig.toml": writeConfig(section) }, environment);
    expect(find("Web").summary).toContain(tasks);
  });

  it("is not read with the default parameters of a developer", () => {
    const config = writeConfig("default").replace("Vpc=main", "Environment=localdev");
    expect(importTexts({ "template.yaml": template, "samconfig.toml": config }).find("Web").summary).toContain(
      "6 tasks",
    );
  });

  it("takes the plain parameters of a Sceptre stack", () => {
    const writeStack = (name: string) =>
      `template: \n  path: app.yaml\nparameters:\n  Environment: ${name}\n  Vpc: !stack_output vpc::Id`;
    const files = {
      "templates/app.yaml": template,
      "config/prod/app.yaml": writeStack("production"),
      "config/dev/app.yaml": writeStack("dev"),
    };
    expect([undefined, "dev"].map((name) => importTexts(files, name).find("Web").summary)).toEqual([
      expect.stringContaining("6 tasks"),
      expect.stringContaining("1 task"),
    ]);
  });

  it("gives a service that CodeDeploy updates the only task definition", () => {
    expect(importTexts({ "template.yaml": template }).edges).toEqual(["Web -> Jobs"]);
  });
});

describe("a variable file", () => {
  const root =
    'variable "tasks" { default = 3 }\naws_ecs_service.web { launch_type = "FARGATE"; desired_count = var.tasks }';

  it("beside templates for new environments is not applied, and they are not errors", () => {
    const { find, system, skipped } = importTexts({
      "production/main.tf": root,
      "scaffold/main.tf.template": 'resource "aws_ecs_service" "web" {\n}',
      "scaffold/terraform.tfvars.template": "tasks = 1",
    });
    expect(find("web").summary).toContain("3 tasks");
    expect(system.repository.unreadable).toEqual([]);
    expect(skipped).toContain("scaffold/main.tf.template");
  });

  it("below another module is no environment of this one", () => {
    const { find, system } = importTexts({
      "base/main.tf": root,
      "base/vars/terraform.tfvars": "tasks = 4",
      "apps/main.tf": "aws_sqs_queue.jobs { }",
      "apps/terragrunt.hcl": "inputs = {}",
      "apps/vars/terraform.tfvars": "tasks = 1",
    });
    expect(find("web").summary).toContain("4 tasks");
    expect(system.repository.environment).toBeUndefined();
  });
});

it("reads the secret variables of a Cloud Function", () => {
  const { edges } = importTexts(`google_sql_database_instance.db { database_version = "POSTGRES_15" }
google_cloudfunctions2_function.other { }
google_cloudfunctions2_function.feeds { service_config { secret_environment_variables { key = "DATABASE_URL"; secret = "url"; version = "latest"; }; } }`);
  expect(edges).toEqual(["feeds -> db"]);
});

it("does not take a table for the database that a host name points to", () => {
  const variables = { USERS_TABLE: "aws_dynamodb_table.users.arn", DATABASE_HOST: "var.host" };
  const text = `variable "host" {}\naws_dynamodb_table.users { }${writeEcsService("web", variables)}`;
  expect(importTexts(text).unknown).toEqual(["database"]);
});

it("keeps a CDN that has another origin beside its maintenance page", () => {
  const { entries } = importTexts(`${writeEcsService("web")}aws_s3_bucket.maintenance { }
aws_cloudfront_distribution.cdn { origin { domain_name = "lb.shop.org"; custom_origin_config { http_port = 80; }; }; origin { domain_name = aws_s3_bucket.maintenance.bucket_regional_domain_name; } }`);
  expect(entries).toEqual(["cdn", "web_lb"]);
});

it("knows that an OpenSearch domain has one node by default", () => {
  const { codes } = importTexts(
    'aws_opensearch_domain.search { cluster_config { instance_type = "t3.small.search"; } }',
  );
  expect(codes).toEqual(["no-standby"]);
});

it.each([
  ["a string whose closing quote is not indented", "Description: 'one\n    two\n    '"],
  ["a list item in double quotes", 'Notes:\n    - "one \\"\n    two"'],
  ["an apostrophe in a block before it", "Script: |\n      echo: 'open\n    Description: 'one\n    two'"],
])("reads a template with %s", (_, text) => {
  const { needed, system } = importTexts({
    "app.yaml": `Resources:\n  Web:\n    ${text}\n    Type: AWS::EC2::Instance\n`,
  });
  expect(system.repository.unreadable).toEqual([]);
  expect(needed).toEqual(["Web"]);
});

describe("CloudFormation", () => {
  const importResources = (text: string) => importTexts({ "app.yaml": `Resources:\n${text.replace(/^/gm, "  ")}` });

  it("gives a Beanstalk environment the options of its ConfigurationTemplate", () => {
    const { find } = importResources(`Settings:
  Type: AWS::ElasticBeanstalk::ConfigurationTemplate
  Properties: {OptionSettings: [{OptionName: MinSize, Value: 3}]}
Web: {Type: AWS::ElasticBeanstalk::Environment, Properties: {TemplateName: !Ref Settings}}`);
    expect(find("Web").fields.nodes.value).toBe(3);
  });

  it.each([
    ["{Type: PRIVATE}", false],
    ["PRIVATE", false],
    ["REGIONAL", true],
  ])("knows whether a SAM API with the endpoint %s is public", (endpoint, isPublic) => {
    const { find } = importResources(
      `Api: {Type: AWS::Serverless::Api, Properties: {EndpointConfiguration: ${endpoint}}}`,
    );
    expect(find("Api").exposedBy.origin).toBe(
      isPublic ? "reachable from the internet" : "a private API, whose callers are elsewhere",
    );
  });

  it("does not take two unknown imports for the same name", () => {
    const { edges } = importResources(`Balancer: {Type: AWS::ElasticLoadBalancingV2::LoadBalancer}
Record: {Type: AWS::Route53::RecordSet, Properties: {Name: !ImportValue Domain, AliasTarget: {DNSName: !GetAtt Balancer.DNSName}}}
Job: {Type: AWS::Lambda::Function, Properties: {Environment: {Variables: {BILLING_URL: !ImportValue Billing}}}}`);
    expect(edges).not.toContain("Job -> Balancer");
  });
});

it("finds a database in a container's command", () => {
  const text = `variable "host" {}${writeEcsService("web")}`.replace(
    'image = "shop"',
    'image = "shop", command = ["--db-url", "jdbc:postgresql://${var.host}/"]',
  );
  expect(importTexts(text).unknown).toEqual(["PostgreSQL"]);
});

it("leaves out all of a module named staging beside one named production", () => {
  const { needed } = importTexts({
    "main.tf": ["staging", "production"].map((name) => `module "${name}" {\nsource = "./env"\n}\n`).join(""),
    "env/main.tf": `aws_apigatewayv2_api.api { }\naws_lambda_function.code { }
aws_apigatewayv2_integration.all { api_id = aws_apigatewayv2_api.api.id; integration_uri = aws_lambda_function.code.arn }`,
  });
  expect(needed).toEqual(["production.api", "production.code"]);
});

it("does not take a web app that admits only a subnet for an entry point", () => {
  const { entries } = importTexts(`azurerm_linux_web_app.shop { }
azurerm_linux_web_app.orders { site_config { ip_restriction { virtual_network_subnet_id = "subnet"; }; } }`);
  expect(entries).toEqual(["shop"]);
});

it("reads the environment live if none is named production, and no JSON list of images as Compose", () => {
  const { system, needed } = importTexts({
    "envs/live/main.tf": "aws_instance.shop { }",
    "envs/dev/main.tf": "aws_instance.shop { }",
    "config/production.json": JSON.stringify({ services: { shop: { image: "shop", version: "1" } } }, null, 2),
  });
  expect(system.repository.environment.name).toBe("live");
  expect(needed).toEqual(["shop"]);
});

it("draws a Terragrunt environment whose modules are all elsewhere", () => {
  const writeUnit = (name: string, more = ""): [string, string] => [
    `production/${name}/terragrunt.hcl`,
    `terraform {\n  source = "git::https://example.org/acme/terraform-aws-${name}"\n}\n${more}`,
  ];
  const inputs = `dependency "alb" {\n  config_path = "../alb"\n}
inputs = { load_balancer_settings = { target_group_arn = dependency.alb.outputs.target_group_arn } }`;
  const files = Object.fromEntries([writeUnit("vpc"), writeUnit("alb"), writeUnit("s3"), writeUnit("ecs", inputs)]);
  expect(importTexts({ ...files, "root.hcl": "" }).edges).toContain("alb -> ecs");
});

describe("terraform.workspace", () => {
  const countTasks = (expression: string) =>
    importTexts(`aws_ecs_service.web { launch_type = "FARGATE"; desired_count = ${expression} }`).find("web").summary;

  it.each([
    ['terraform.workspace != "default" ? 1 : 3', "3 tasks"],
    ['terraform.workspace == "prod" ? 3 : 1', "3 tasks"],
    ['{dev = 1, prod = 3}[terraform.workspace == "default" ? "dev" : terraform.workspace]', "3 tasks"],
  ])("is that of production in %s", (expression, tasks) => {
    expect(countTasks(expression)).toContain(tasks);
  });
});

it("puts a remote module behind the load balancer that it is given, whatever its security groups", () => {
  const writeModule = (name: string, kind: string, inputs = "") =>
    `module "${name}" {\nsource = "git::https://example.org/acme/modules//${kind}"\n${inputs}\n}\n`;
  const inputs = "aws_lb_arn = module.balancer.arn\nadmitted_sg_ids = [module.jobs.sg_id]";
  const { edges } = importTexts(
    writeModule("balancer", "alb") + writeModule("shop", "ecs", inputs) + writeModule("jobs", "ecs"),
  );
  expect(edges).toContain("balancer -> shop");
  expect(edges).not.toContain("shop -> jobs");
});

it("takes the secret of a database for a sign of it", () => {
  expect(importTexts(`variable "arn" {}${writeEcsService("web", { DB_READER_SECRET: "var.arn" })}`).unknown).toEqual([
    "database",
  ]);
});

it("names a CDN's origin as a bucket even if that is not in the files", () => {
  const { find } = importTexts(
    'aws_cloudfront_distribution.cdn { origin { domain_name = "images.s3.amazonaws.com"; } }',
  );
  expect(find("cdn").otherUses).toMatchObject([{ origin: "a bucket that is defined elsewhere" }]);
});

it.each([
  ["production", ["Api -> Site"]],
  ["staging", ["Api -> Login", "Api -> Site"]],
])("counts a SAM authorizer only where a condition turns it on: %s", (stage, edges) => {
  const template = `Conditions: {IsGuarded: !Equals [${stage}, staging]}
Resources:
  Api:
    Type: AWS::Serverless::Api
    Properties:
      Auth: {DefaultAuthorizer: !If [IsGuarded, Basic, !Ref "AWS::NoValue"], Authorizers: {Basic: {FunctionArn: !GetAtt Login.Arn}}}
  Login: {Type: AWS::Serverless::Function}
  Site: {Type: AWS::Serverless::Function, Properties: {Events: {All: {Type: Api, Properties: {RestApiId: !Ref Api, Path: /}}}}}`;
  expect(importTexts({ "template.yaml": template }).edges).toEqual(edges);
});

it("says that a Compose file with only a database, beside cloud code, may be for development", () => {
  const { system } = importTexts({
    "main.tf": "aws_iam_role.ci { }",
    "compose.yaml": "services: {db: {image: postgres}}",
  });
  expect(system.repository.developmentCompose.reason).toContain("only data stores");
});

describe("a REST API", () => {
  const api = `aws_api_gateway_rest_api.api { endpoint_configuration { types = ["PRIVATE"]; } }
aws_api_gateway_integration.all { rest_api_id = aws_api_gateway_rest_api.api.id; uri = aws_lambda_function.code.arn }
aws_lambda_function.code { }`;

  it("that is private is an entry point if nothing in the files calls it", () => {
    expect(importTexts(api + writeEcsService("web")).needed).toEqual(["api", "code", "web", "web_lb"]);
  });

  it("does not call the function that forwards its logs", () => {
    const { edges } = importTexts(`${api}\naws_lambda_function.forwarder { }
aws_lambda_permission.logs { function_name = aws_lambda_function.forwarder.arn; principal = "logs.amazonaws.com"; source_arn = "arn:logs:\${aws_api_gateway_rest_api.api.id}" }`);
    expect(edges).toEqual(["api -> code"]);
  });
});

it("skips Terraform files that git-crypt has locked", async () => {
  const folder = writeRepository({ "main.tf": 'resource "aws_instance" "web" {}', "secrets.tf": "\0GITCRYPT\0{{" });
  const { unreadable, skipped } = (await reviewWithoutFigures(folder)).repository;
  expect({ unreadable, skipped }).toEqual({
    unreadable: [],
    skipped: [{ file: "secrets.tf", reason: "encrypted with git-crypt" }],
  });
});
