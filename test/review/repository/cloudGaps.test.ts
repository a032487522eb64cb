import { describe, expect, it } from "vitest";
import { readRepository } from "../../../src/cli/repository/readRepository.js";
import { read } from "../terraformSystemHelpers.js";
import { writeRepository } from "./repositoryHelpers.js";

const listOtherUses = (text: string): string[] =>
  read(text).services.flatMap(({ otherUses = [] }) => otherUses.map(({ origin }) => origin));

describe("what a service uses besides the services of the system", () => {
  it("is named by its variable, unless it is linked, telemetry or only shown", () => {
    const uses = listOtherUses(
      `
      variable "issuer" {}
      variable "orders" {}
      data "azurerm_linux_web_app" "other" { name = "other" }
      azurerm_redis_cache.cache { sku_name = "Standard" }
      azurerm_linux_web_app.app { app_settings = { ${[
        'BILLING_URL = "https://user:hunter2@billing.example.com/v1"',
        "CASES = data.azurerm_linux_web_app.other.default_hostname",
        "ORDERS_URL = var.orders",
        "OIDC_ISSUER = var.issuer",
        'SESSION_SECRET = "@Microsoft.KeyVault(SecretUri=x)"',
        "REDIS_HOST = azurerm_redis_cache.cache.hostname",
        'SENTRY_DSN = "https://key@sentry.example.com/1"',
        'PRIVACY_URL = "https://example.com/privacy"',
        'CORS_ORIGIN = "https://example.com"',
        'USE_QUEUE = "true"',
      ].join(", ")} } }`.replace("app_settings = { ", "app_settings = {"),
    );
    expect(uses).toEqual(["BILLING_URL", "CASES", "ORDERS_URL", "OIDC_ISSUER", "Key Vault"]);
  });

  it("is named by the product that an IAM action is for, even an unknown one", () => {
    const uses = listOtherUses(`
      aws_iam_role.api { }
      aws_sqs_queue.jobs { }
      aws_iam_role_policy.api { role = aws_iam_role.api.id; policy = jsonencode({Statement = [{Action = ["dynamodb:GetItem", "logs:PutLogEvents", "textract:*", "sqs:SendMessage"], Resource = aws_sqs_queue.jobs.arn}]}) }
      aws_lambda_function.api { role = aws_iam_role.api.arn }`);
    expect(uses).toEqual(["DynamoDB", "the textract API"]);
  });

  it("includes the load balancers, backends and identity providers that are defined elsewhere", () => {
    const uses = listOtherUses(`
      aws_s3_bucket.site { }
      aws_cloudfront_distribution.own { origin { domain_name = aws_s3_bucket.site.bucket_regional_domain_name;} }
      aws_cloudfront_distribution.cdn { origin { domain_name = "shop.example.com";} }
      aws_apigatewayv2_api.api { }
      aws_apigatewayv2_authorizer.jwt { api_id = aws_apigatewayv2_api.api.id; jwt_configuration { issuer = "https://id.example.com";} }
      aws_ecs_service.app { load_balancer { target_group_arn = "arn:aws:elasticloadbalancing:other";} }`);
    expect(uses.sort()).toEqual([
      "a backend that hasim could not identify",
      "a load balancer that is defined elsewhere",
      "an identity provider",
    ]);
  });

  it("comes from project roles", () => {
    const text = `
      google_service_account.app { }
      google_project_iam_member.ai { role = "roles/aiplatform.user"; member = google_service_account.app.member }
      google_cloud_run_v2_service.app { template { service_account = google_service_account.app.email;} }`;
    expect(listOtherUses(text)).toEqual(["Vertex AI"]);
  });
});

describe("resources that requests need", () => {
  it("include a bucket that anyone may read", () => {
    const { exposed } = read(`
      google_storage_bucket.files { name = "files" }
      google_storage_bucket.other { name = "other" }
      google_storage_bucket_iam_member.all { bucket = google_storage_bucket.files.name; member = "allUsers" }`);
    expect(exposed).toEqual(["files"]);
  });

  it("include the database behind a Private Service Connect endpoint, which is no load balancer", () => {
    const { names, edges } = read(`
      google_sql_database_instance.db { }
      google_compute_forwarding_rule.psc { load_balancing_scheme = ""; target = google_sql_database_instance.db.psc_service_attachment_link }
      google_cloud_run_v2_service.app { template { containers { env { name = "DB_HOST"; value = google_compute_forwarding_rule.psc.ip_address;};};} }`);
    expect([names, edges]).toEqual([["db", "app"], ["app -> db: DB_HOST"]]);
  });
});

describe("an Azure SQL failover group", () => {
  const check = (mode: string, host: string) =>
    read(`
      azurerm_mssql_server.main { }
      azurerm_mssql_database.db { server_id = azurerm_mssql_server.main.id; zone_redundant = true }
      azurerm_mssql_failover_group.group { databases = [azurerm_mssql_database.db.id]; read_write_endpoint_failover_policy { mode = "${mode}";} }
      azurerm_key_vault_secret.dsn { value = ${host} }`).codes;

  it("is reported if it is manual, or if clients bypass its listener", () => {
    const server = "azurerm_mssql_server.main.fully_qualified_domain_name";
    expect(check("Manual", server)).toEqual(["listener-bypassed", "manual-region-failover"]);
    expect(check("Automatic", "azurerm_mssql_failover_group.group.name")).toEqual([]);
  });
});

describe("variables", () => {
  const FILES = {
    "main.tf": `variable "environment" { default = "development" }
variable "with_cdn" { default = false }
resource "aws_cloudfront_distribution" "cdn" { count = var.with_cdn ? 1 : 0 }
resource "aws_db_instance" "db" { multi_az = var.environment == "production" }`,
  };

  it("select production if the code compares the environment with it", async () => {
    const { services, repository } = await readRepository([writeRepository(FILES)], {});
    expect(repository.environment?.name).toBe("prod");
    expect(repository.skipped).toEqual([]);
    expect(services[0]!.fields.nodes?.value).toBe(2);
    expect(services[0]!.assumptions).toContain('var.environment is assumed to be "production"');
  });

  it("are named if they turn a main resource off", async () => {
    const { omissions } = await readRepository([writeRepository(FILES)], {});
    expect(omissions.map(({ text }) => text)).toContain(
      "Resources that are not created with these settings: aws_cloudfront_distribution.cdn (turned off by `with_cdn`).",
    );
  });

  it("are named in a finding that their default decides", () => {
    const { findings } = read(`variable "ha" {default = false}
      azurerm_postgresql_flexible_server.db { dynamic "high_availability" {;for_each = var.ha ? [1] : []; content { mode = "ZoneRedundant";};} }`);
    expect(findings[0]!.text).toMatch(/This assumes the default of the variable `ha`\.$/);
    expect(findings[0]!.caveats).toEqual([{ kind: "decidingVariable", subject: "ha" }]);
  });
});

describe("CloudFormation", () => {
  const API = `Resources:
  Table: { Type: "AWS::DynamoDB::Table" }
  Api:
    Type: AWS::Serverless::Api
    Properties:
      DefinitionBody:
        Fn::Transform: { Name: "AWS::Include", Parameters: { Location: ./api.yaml } }
`;
  const listEdges = async (files: Record<string, string>): Promise<string[]> =>
    (await readRepository([writeRepository(files)], {})).services.flatMap(({ name, dependsOn = [] }) =>
      dependsOn.map((edge) => `${name} -> ${edge.name}`),
    );

  it("links an API to the table that its included definition calls", async () => {
    const definition = "paths: { /: { get: { x-amazon-apigateway-integration: { table: !Ref Table } } } }";
    expect(await listEdges({ "template.yaml": API, "api.yaml": definition })).toEqual(["Api -> Table"]);
  });

  it("names a definition that it could not read", async () => {
    const { omissions } = await readRepository([writeRepository({ "template.yaml": API })], {});
    expect(omissions.map(({ text }) => text).join()).toContain("OpenAPI definition of Api");
  });

  it("evaluates production if a condition compares the environment with it", async () => {
    const template = `Parameters: { Environment: { Type: String, Default: dev } }
Conditions: { IsLive: !Equals [!Ref Environment, prod] }
Resources:
  Db: { Type: "AWS::RDS::DBInstance", Properties: { MultiAZ: !If [IsLive, true, false] } }`;
    const [database] = (await readRepository([writeRepository({ "template.yaml": template })], {})).services;
    expect(database!.fields.nodes?.value).toBe(2);
    expect(database!.assumptions).toContain("The parameter Environment is prod, and not its default");
  });

  it("links stacks through the Parameter Store", async () => {
    const edges = await listEdges({
      "data.yaml": `Resources:
  Orders: { Type: "AWS::DynamoDB::Table" }
  Name: { Type: "AWS::SSM::Parameter", Properties: { Name: /shop/orders, Value: !Ref Orders } }`,
      "app.yaml": `Parameters:
  Table: { Type: "AWS::SSM::Parameter::Value<String>", Default: /shop/orders }
Resources:
  Handler: { Type: "AWS::Serverless::Function", Properties: { Environment: { Variables: { TABLE: !Ref Table } } } }`,
    });
    expect(edges).toEqual(["Handler -> Orders"]);
  });
});

it.each([
  "aws_db_instance.db { backup_retention_period = var.backups }",
  "google_sql_database_instance.db { settings { backup_configuration { enabled = var.backups; }; } }",
])("says that it assumes backups if their setting cannot be evaluated: %s", (database) => {
  const { services, codes } = read(`variable "backups" {}\n${database}`);
  expect(services[0]!.assumptions).toContainEqual(
    expect.stringMatching(/^backups are on \(.* is unknown, because var\.backups/),
  );
  expect(codes).not.toContain("no-backups");
});
