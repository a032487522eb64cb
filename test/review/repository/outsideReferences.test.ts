// @module-tag deep

import { describe, expect, it } from "vitest";
import { createVariableEvidence, isAssumedEvidence } from "../../../src/review/model/evidence.js";
import { importTexts, writeEcsService } from "./systemHelpers.js";

it("does not need the module that holds a service's image", () => {
  const { needed } = importTexts(`module "registry" { source = "git::https://example.org/registry.git" }
aws_s3_bucket.images { }
google_cloud_run_v2_service.web { template { containers { image = "\${module.registry.url}/\${aws_s3_bucket.images.id}"; }; }; }`);
  expect(needed).toEqual(["web"]);
});

it("needs an unknown store if its address is the output of a remote module", () => {
  const { unknown } = importTexts(
    `module "platform" { source = "git::https://example.org/platform.git" }\n${writeEcsService("web", { REDIS_HOST: "module.platform.cache" })}`,
  );
  expect(unknown).toEqual(["Redis"]);
});

it("does not take the user in a URL for a host", () => {
  const { edges } = importTexts(`aws_sqs_queue.orders { name = "shop-orders" }
${writeEcsService("web", { DATABASE_URL: '"postgres://shop-orders:secret@db.example.org/main"' })}`);
  expect(edges).toEqual(["web -> db.example.org", "web_lb -> web"]);
});

it("takes the services in a folder named config for the application", () => {
  expect(importTexts({ "config/main.tf": writeEcsService("web") }).needed).toEqual(["web", "web_lb"]);
});

it("finds a task definition of another root module by its family", () => {
  const { edges } = importTexts({
    "service/main.tf": 'aws_ecs_service.web { desired_count = 2; launch_type = "FARGATE"; task_definition = "shop"; }',
    "task/main.tf": `aws_sqs_queue.orders { }
aws_ecs_task_definition.web { family = "shop"; container_definitions = jsonencode([{image = "shop", environment = [{name = "QUEUE_URL", value = aws_sqs_queue.orders.url}]}]) }`,
  });
  expect(edges).toEqual([expect.stringMatching(/^web .> orders$/)]);
});

describe("a SAM function", () => {
  const write = (action: string) => `Transform: AWS::Serverless-2016-10-31
Resources:
  Search:
    Type: AWS::Serverless::Function
    Properties:
      FunctionUrlConfig: {AuthType: NONE}
      Policies: [{Statement: [{Effect: Allow, Action: ["${action}"], Resource: "*"}]}]`;

  it.each([
    ["es:ESHttpGet", ["Elasticsearch"]],
    ["rds-db:connect", ["database"]],
    ["es:DescribeDomain", []],
  ])("with the permission %s needs the unknown stores %j", (action, stores) => {
    expect(importTexts({ "template.yaml": write(action) }).unknown).toEqual(stores);
  });

  it("is read in a folder named docs if a stack nests it", () => {
    const { entries } = importTexts({
      "template.yaml": `${write("s3:GetObject").replace("Search", "Main")}
  Docs: {Type: AWS::Serverless::Application, Properties: {Location: ./docs/template.yaml}}`,
      "docs/template.yaml": write("s3:GetObject"),
    });
    expect(entries).toEqual(["Main", "Search"]);
  });
});

it("takes the workspace pro for production if the code has that key", () => {
  const { find } = importTexts(
    `locals { counts = { dev = 1, pro = 4 } }\n${writeEcsService("web").replace("desired_count = 2", "desired_count = local.counts[terraform.workspace]")}`,
  );
  expect(find("web").fields.nodes).toMatchObject({ value: 4 });
});

it("finds the routes of an included file beside other keys", () => {
  const { edges } = importTexts({
    "template.yaml": `Transform: AWS::Serverless-2016-10-31
Resources:
  Orders: {Type: AWS::Serverless::Function, Properties: {}}
  Api:
    Type: AWS::Serverless::Api
    Properties:
      DefinitionBody:
        paths: {/placeholder: {options: {}}}
        Fn::Transform: {Name: AWS::Include, Parameters: {Location: ./api.yaml}}`,
    "api.yaml": `paths:
  /orders: {get: {x-amazon-apigateway-integration: {uri: {"Fn::Sub": "arn:aws:apigateway:x:lambda:path/functions/\${Orders.Arn}:live/invocations"}}}}`,
  });
  expect(edges).toEqual(["Api -> Orders"]);
});

it.each([
  ["s3:GetObject", "SOURCE_BUCKET: !Ref Name", ["object storage"]],
  ["dynamodb:GetItem", "SESSION_TABLE: !Ref Name", ["DynamoDB"]],
  ["s3:GetObject", "MODE: fast", []],
  ["s3:GetObject", "SOURCE_BUCKET: !Ref Name, DB_HOST: !Ref Name", ["database", "object storage"]],
])("needs a store of another stack, given %s and %s", (action, variables, stores) => {
  const { unknown } = importTexts({
    "template.yaml": `Transform: AWS::Serverless-2016-10-31
Parameters: {Name: {Type: String}}
Resources:
  Main:
    Type: AWS::Serverless::Function
    Properties:
      FunctionUrlConfig: {AuthType: NONE}
      Environment: {Variables: {${variables}}}
      Policies: [{Statement: [{Effect: Allow, Action: ["${action}"], Resource: "*"}]}]`,
  });
  expect(unknown).toEqual(stores);
});

it("links a service to the function that lets its role invoke it", () => {
  const { edges } = importTexts(`aws_iam_role.web { }
aws_lambda_function.submit { }
aws_lambda_permission.web { action = "lambda:InvokeFunction"; function_name = aws_lambda_function.submit.function_name; principal = aws_iam_role.web.arn; }
${writeEcsService("web").replace("container_definitions", "task_role_arn = aws_iam_role.web.arn; container_definitions")}`);
  expect(edges).toContain("web ~> submit");
});

it("draws a remote gateway module", () => {
  const { edges } =
    importTexts(`module "hosting" { source = "github.com/acme/terraform-azurerm-container-apps-hosting"; image = "shop"; }
module "edge" { source = "github.com/acme/terraform-azurerm-front-door-app-gateway-waf"; domain = module.hosting.fqdn; }`);
  expect(edges).toEqual(["edge -> hosting"]);
});

it.each([
  ["Allow", ["DynamoDB"]],
  ["Deny", []],
])("counts a table only if a policy's effect is to allow queries: %s", (effect, stores) => {
  const { unknown } = importTexts(`aws_iam_role.web { }
aws_iam_role_policy.web { role = aws_iam_role.web.id; policy = jsonencode({Statement = [{Effect = "${effect}", Action = ["dynamodb:Query"]}]}); }
${writeEcsService("web").replace("container_definitions", "task_role_arn = aws_iam_role.web.arn; container_definitions")}`);
  expect(unknown).toEqual(stores);
});

it.each([
  ["{Count: 1, environment: dev}", "{Count: 6, environment: production}", 6],
  ["{Count: 4}", "{Count: 6}", 4],
  ["{Count: 1}", "{Count: 6}", 2],
])("reads a mapping by account with the rows %s and %s as %d tasks", (first, second, count) => {
  const { find } = importTexts({
    "template.yaml": `Mappings: {Accounts: {"111": ${first}, "222": ${second}}}
Resources:
  Web:
    Type: AWS::ECS::Service
    Properties: {LaunchType: FARGATE, DesiredCount: !FindInMap [Accounts, !Ref AWS::AccountId, Count]}`,
  });
  expect(find("Web").fields.nodes).toMatchObject({ value: count });
});

it("routes only to the remote modules that have a listener", () => {
  const writeModule = (name: string, listens: boolean) =>
    `module "${name}" { source = "github.com/acme/modules//service"; containers = [{image = "shop"}]; aws_lb_arn = module.alb.arn; create_listener = ${listens}; }`;
  const { edges } = importTexts(
    `module "alb" { source = "github.com/acme/modules//alb"; }\n${writeModule("shop", true)}\n${writeModule("mailer", false)}`,
  );
  expect(edges).toEqual(["alb -> shop"]);
});

it("cites the line that sets a variable, and not its parameter", () => {
  const { find } = importTexts({
    "template.yaml": `Parameters: {Host: {Type: String}}
Resources:
  Main:
    Type: AWS::Serverless::Function
    Properties:
      Environment:
        Variables: {DB_HOST: !Ref Host}`,
  });
  expect(find("Main").dependsOn).toMatchObject([{ name: "database", at: { line: 7 } }]);
});

it("finds a nested template that is uploaded as .template, and reads one of two roots that nest it", () => {
  const root =
    "Resources: {Web: {Type: AWS::CloudFormation::Stack, Properties: {TemplateURL: https://example.org/web.template}}}";
  const { system } = importTexts({
    "shop.yaml": root,
    "shop-existing-vpc.yaml": root,
    "web.yaml":
      "Resources: {Site: {Type: AWS::Serverless::Function, Properties: {FunctionUrlConfig: {AuthType: NONE}}}}",
  });
  expect(system.services).toHaveLength(1);
  expect(system.omissions).toMatchObject([{ at: { file: "shop-existing-vpc.yaml" } }]);
});

it("finds a container app by its name in the domain of its environment", () => {
  const write = (name: string, env = "") =>
    `azurerm_container_app.${name} { name = "${name}"; ingress { external_enabled = ${env !== ""}; }; template { container { image = "shop"; ${env} }; }; }`;
  const { find } = importTexts(`azurerm_container_app_environment.main { }
${write("parser")}
${write("web", 'env { name = "PARSER_URL"; value = "http://parser.internal.${azurerm_container_app_environment.main.default_domain}"; };')}`);
  expect(find("web").dependsOn).toMatchObject([{ origin: "PARSER_URL" }]);
});

it.each(["__environment__", "#{Environment}#"])("takes the pipeline's token %s for production", (token) => {
  const { find } = importTexts({
    "terraform.tfvars": `environment = "${token}"`,
    "main.tf": `variable "environment" {}
locals { label = "prod"; sizes = { test = { count = 1 }, production = { count = 5 } }; }
${writeEcsService("web").replace("desired_count = 2", "desired_count = local.sizes[var.environment].count")}`,
  });
  expect(find("web").fields.nodes).toMatchObject({ value: 5 });
});

it("connects the API and the handler of a template that Chalice merges", () => {
  const { edges } = importTexts({
    "cloudformation.yaml": `Transform: AWS::Serverless-2016-10-31
Resources:
  Site: {Type: AWS::S3::Bucket}
  APIHandler: {Properties: {MemorySize: 512}}
  RestAPI: {Properties: {DefinitionBody: {info: {title: shop}}}}`,
  });
  expect(edges).toEqual(["RestAPI -> APIHandler"]);
});

it("does not give a Cloud Run service the permissions of those that may call it", () => {
  const write = (name: string) => `google_service_account.${name} { }
google_cloud_run_v2_service.${name} { template { service_account = google_service_account.${name}.email; containers { image = "shop"; }; }; }`;
  const { find, unknown } = importTexts(`${write("web")}
${write("cache")}
${write("search")}
google_firestore_database.db { }
google_project_iam_member.db { role = "roles/datastore.user"; member = google_service_account.web.member; }
google_cloud_run_v2_service_iam_member.call { name = google_cloud_run_v2_service.cache.name; role = "roles/run.invoker"; member = google_service_account.web.member; }`);
  const users = ["web", "cache", "search"].filter((one) =>
    find(one).otherUses?.some(({ name }) => name === "Firestore"),
  );
  expect([users, unknown]).toEqual([["web"], []]);
});

it("does not read production's row of a mapping for another environment", () => {
  const files = {
    "params/dev.json": '[{"ParameterKey": "Name", "ParameterValue": "a"}]',
    "params/prod.json": '[{"ParameterKey": "Name", "ParameterValue": "b"}]',
    "template.yaml": `Parameters: {Name: {Type: String}}
Mappings: {Accounts: {"111": {Count: 3, environment: dev}, "222": {Count: 6, environment: production}}}
Resources:
  Web:
    Type: AWS::ECS::Service
    Properties: {LaunchType: FARGATE, DesiredCount: !FindInMap [Accounts, !Ref AWS::AccountId, Count]}`,
  };
  expect(["prod", "dev"].map((name) => importTexts(files, name).find("Web").fields.nodes!.value)).toEqual([6, 3]);
});

describe("a remote module", () => {
  const importModule = (source: string, inputs = "") =>
    importTexts(`${writeEcsService("api")}\nmodule.site { source = "acme/${source}/aws"; ${inputs} }`);

  it.each([
    ["fargate-service", "public = true;", true],
    ["open-next", 'custom_domain = { domain_name = "shop.example.org" };', true],
    ["fargate-service", 'domain = "shop.example.org"; public = false;', false],
    ["fargate-service", 'domain = "shop.example.org"; internal = true;', false],
  ])("%s with %s is an entry point: %s", (source, inputs, isEntry) => {
    expect(importModule(source, inputs).entries.includes("site")).toBe(isEntry);
  });

  it("that creates Terraform's backend is no application", () => {
    const { entries } = importTexts(`aws_db_instance.main { }
module.backend { source = "github.com/acme/tofu-modules-aws-backend"; }`);
    expect(entries).toEqual(["main"]);
  });
});

it("does not take the type of a connection string for a host", () => {
  const { unknown } = importTexts(
    'azurerm_linux_web_app.web { connection_string { name = "SqlConnectionString"; type = "SQLAzure"; value = ""; }; }',
  );
  expect(unknown).toEqual([]);
});

describe("an azurerm_app_service_plan", () => {
  const importPlan = (settings: string) =>
    importTexts(`azurerm_app_service_plan.plan { ${settings}; }
azurerm_app_service.web { app_service_plan_id = azurerm_app_service_plan.plan.id; }`);

  it("gets a fix with its own arguments", () => {
    expect(importPlan('sku { size = "P1v2"; capacity = 1; }').find("web").findings?.[0].change).toBe(
      "Set `sku.capacity = 2` and `zone_redundant = true` on its plan.",
    );
  });

  it("is spread over zones by zone_redundant", () => {
    expect(importPlan('sku { size = "P1v2"; capacity = 3; }').codes).toEqual(["one-zone"]);
    expect(importPlan('zone_redundant = true; sku { size = "P1v2"; capacity = 3; }').codes).toEqual([]);
  });
});

it("recognizes a database whose image is copied to the user's registry", () => {
  const { find } = importTexts(`aws_ecr_repository.clickhouse { }
${writeEcsService("events").replace("desired_count = 2", "desired_count = 1").replace('"shop"', '"${aws_ecr_repository.clickhouse.repository_url}:25"')}`);
  expect(find("events").findings?.at(-1)?.change).toContain("would not share the data of clickhouse");
});

it("follows a Sceptre stack's output to another template", () => {
  const { edges } = importTexts({
    "config/prod/api.yaml":
      "template:\n  path: api.yaml\nparameters:\n  Table: !stack_output prod/data.yaml::TableName",
    "templates/data.yaml":
      "Resources:\n  Orders: {Type: AWS::DynamoDB::Table}\n  Users: {Type: AWS::DynamoDB::Table}\nOutputs:\n  TableName: {Value: !Ref Orders}",
    "templates/api.yaml": `Parameters:\n  Table: {Type: String}
Resources:\n  Api: {Type: AWS::Lambda::Function, Properties: {Environment: {Variables: {TABLE: !Ref Table}}}}`,
  });
  expect(edges).toEqual(["Api -> Orders"]);
});

it.each([
  ['scaling_mode = "MANUAL"; manual_instance_count = 1;', "Raise `manual_instance_count` to 2 or more."],
  ["max_instance_count = 1;", "Raise `max_instance_count` to 2 or more."],
  ["manual_instance_count = 1;", undefined],
])("reads the scaling of a whole Cloud Run service: %s", (settings, change) => {
  const { find } = importTexts(`google_cloud_run_v2_service.web { scaling { ${settings} }; }`);
  expect(find("web").findings?.[0]?.change).toBe(change);
});

it.each([
  ["web", ["web -> api"]],
  ["other", []],
])("links a Cloud Run service to one that the account %s may invoke: %j", (account, edges) => {
  const system = importTexts(`google_service_account.web { }
google_service_account.other { }
google_cloud_run_v2_service.web { template { service_account = google_service_account.web.email; }; }
google_cloud_run_v2_service.api { }
google_cloud_run_v2_service_iam_member.invoker { name = google_cloud_run_v2_service.api.name; role = "roles/run.invoker"; member = google_service_account.${account}.member; }`);
  expect(system.edges).toEqual(edges);
});

it("takes an Azure static website for an entry point", () => {
  const { entries } = importTexts(`azurerm_storage_account.site { static_website { index_document = "index.html"; }; }
azurerm_linux_web_app.api { }`);
  expect(entries).toEqual(["api", "site"]);
});

it("takes a cache cluster for the primary of the replication group that names it", () => {
  const { system, codes } = importTexts({
    "cache.yaml": `Resources:
  Primary: {Type: AWS::ElastiCache::CacheCluster, Properties: {Engine: redis, NumCacheNodes: 1}}
  Group: {Type: AWS::ElastiCache::ReplicationGroup, Properties: {PrimaryClusterId: !Ref Primary, ReplicasPerNodeGroup: 1}}`,
  });
  expect(system.services.map(({ name }) => name)).toEqual(["Group"]);
  expect(codes).toEqual(["no-automatic-failover"]);
});

it("does not take a variable that begins with `assumed` for an assumption", () => {
  expect(isAssumedEvidence(createVariableEvidence("assumed_role_url", { file: "a", line: 1 }))).toBe(false);
});

it.each([
  ["first", ["web -> api"]],
  ["second", []],
])("matches a host name with the random suffix %s: %j", (suffix, edges) => {
  const system = importTexts(`random_string.first { length = 4 }
random_string.second { length = 4 }
azurerm_linux_web_app.api { name = "api-\${random_string.first.result}" }
azurerm_linux_web_app.web { app_settings = { API_URL = "https://api-\${random_string.${suffix}.result}.azurewebsites.net" } }`);
  expect(system.edges).toEqual(edges);
});

it("does not advise a second task for one that holds a database", () => {
  const source = writeEcsService("web")
    .replace("desired_count = 2", "desired_count = 1")
    .replace("[{image", '[{image = "postgres"}, {image');
  expect(importTexts(source).find("web").findings?.at(-1)?.change).toContain("would not share the data of postgres");
});

it("takes the MongoDB of a service for the Cosmos DB that it refers to", () => {
  const { edges } = importTexts(`azurerm_cosmosdb_account.data { kind = "MongoDB" }
azurerm_container_app.api { secret { value = azurerm_cosmosdb_account.data.primary_mongodb_connection_string; }; template { container { env { name = "MONGODB_URI"; secret_name = "uri"; }; }; }; }`);
  expect(edges).toEqual(["api -> data"]);
});

it("keeps a CDN as an entry point if a service knows its address", () => {
  const { entries } = importTexts(`aws_s3_bucket.site { }
aws_cloudfront_distribution.cdn { origin { domain_name = aws_s3_bucket.site.bucket_regional_domain_name; }; }
${writeEcsService("web", { THUMBNAIL_URL_PREFIX: "aws_cloudfront_distribution.cdn.domain_name" })}`);
  expect(entries).toEqual(["cdn", "web_lb"]);
});

it("needs the database add-on of a Heroku app, and no other add-on", () => {
  const { edges } = importTexts(`heroku_app.api { }
heroku_addon.data { app = heroku_app.api.name; plan = "heroku-postgresql:basic"; }
heroku_addon.metrics { app = heroku_app.api.name; plan = "newrelic:wayne"; }`);
  expect(edges).toEqual(["api -> data"]);
});

it("resolves an export that has the form STACK::OUTPUT", () => {
  const { edges } = importTexts({
    "data.yaml": `Resources:\n  Orders: {Type: AWS::DynamoDB::Table}\n  Users: {Type: AWS::DynamoDB::Table}
Outputs:\n  Table: {Value: !Ref Orders, Export: {Name: !Sub "\${AWS::StackName}::Table"}}`,
    "api.yaml": `Resources:
  Api: {Type: AWS::Lambda::Function, Properties: {Environment: {Variables: {TABLE: !ImportValue "data::Table"}}}}`,
  });
  expect(edges).toEqual(["Api -> Orders"]);
});

it("reads one of two parent stacks if the larger is named after the other", () => {
  const parent = "Resources:\n  App: {Type: AWS::CloudFormation::Stack, Properties: {TemplateURL: app.yaml}}\n";
  const { entries } = importTexts({
    "app.yaml": "Resources:\n  Api: {Type: AWS::Lambda::Function}",
    "shop.yaml": parent,
    "shop-workshop.yaml": `${parent}  Logs: {Type: AWS::Logs::LogGroup}`,
  });
  expect(entries).toHaveLength(1);
});

it.each([
  ["min_instances = 3", 3, []],
  ["max_instances = 1", 1, ["single-replica"]],
])("reads a remote Cloud Run module with %s", (input, count, findings) => {
  const { find, codes } = importTexts(
    `module "api" { source = "github.com/acme/modules//cloud_run"; image = "shop"; ${input}; }`,
  );
  expect(find("api").fields).toMatchObject({ managed: { value: "gcp-cloud-run" }, nodes: { value: count } });
  expect(codes).toEqual(findings);
});
