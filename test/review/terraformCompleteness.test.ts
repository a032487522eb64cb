import { describe, expect, it } from "vitest";
import { cloudFormationImporter } from "../../src/review/formats/cloudformation/importer.js";
import { terraformImporter } from "../../src/review/formats/terraform/importer.js";
import { ImportDiagnostics } from "../../src/review/model/configValueReader.js";
import { runIn, writeRepository } from "./repository/repositoryHelpers.js";
import { read, render } from "./terraformSystemHelpers.js";

const webApp = (name: string, settings = "", more = "") =>
  `azurerm_linux_web_app.${name} { name = "${name}"; app_settings = { ${settings} };${more} }\n`;

const lambda = (name: string, variables: string, region = "eu-west-1") =>
  `aws_lambda_function.${name} { region = "${region}"; environment { variables = { ${variables} };} }\n`;

describe("every resource is accounted for", () => {
  it("names an unknown type, but not configuration or the parts of a named type", () => {
    const { omissions } = read(`aws_instance.web { }
      aws_athena_data_catalog.a { }
      acme_widget.a { }
      acme_widget_handle.a { }
      aws_iam_role.a { }
      aws_route_table.a { }
      aws_s3_bucket_policy.a { }
      random_password.a { }`);
    expect(omissions).toEqual(["Outages and cost of acme_widget, aws_athena_data_catalog."]);
  });

  it("lists a worker pool as background work", () => {
    const notes = new ImportDiagnostics();
    const text = `google_redis_instance.cache { }
      google_cloud_run_v2_worker_pool.mail { env = google_redis_instance.cache.host }`;
    terraformImporter.parse(render(text), notes);
    expect(notes.backgroundWork).toMatchObject([{ name: "mail", uses: ["google_redis_instance.cache"] }]);
    expect(notes.omissions).toEqual([]);
  });

  it("draws a bucket that a variable names, whatever it is called, and lists the others", () => {
    const { edges, omissions } = read(
      `${lambda("api", "OUT = aws_s3_bucket.artifacts.id")}aws_s3_bucket.artifacts { }\naws_s3_bucket.logs { }`,
    );
    expect(edges).toEqual(["api ~> artifacts: OUT"]);
    expect(omissions).toEqual(["Resources that are assumed not to serve users: aws_s3_bucket.logs (logs)."]);
  });
});

describe("two regions", () => {
  it("are one entry point behind weighted records for custom domains", () => {
    const region = (name: string, weight: number) => `aws_api_gateway_rest_api.${name} { }
      aws_api_gateway_domain_name.${name} { domain_name = "api.example.com" }
      aws_api_gateway_base_path_mapping.${name} { api_id = aws_api_gateway_rest_api.${name}.id; domain_name = aws_api_gateway_domain_name.${name}.domain_name }
      aws_route53_record.to_${name} { name = "api"; set_identifier = "${name}"; weighted_routing_policy { weight = ${weight};}; alias { evaluate_target_health = true; name = aws_api_gateway_domain_name.${name}.regional_domain_name;} }\n`;
    expect(read(region("a", 0) + region("b", 100))).toMatchObject({
      exposed: ["to_b"],
      edges: ["to_b -> b|a: DNS records of one name; aws_api_gateway_rest_api.a is the standby"],
    });
  });

  it.each([
    ['replica { region_name = "eu-west-2";}', "", "eu-west-2"],
    [
      "",
      'aws_dynamodb_table_replica.copy { region = "eu-west-2"; global_table_arn = aws_dynamodb_table.t.arn }',
      "copy",
    ],
  ])("each use their own replica of a global table: %s%s", (block, resource, replica) => {
    const table = "TABLE = aws_dynamodb_table.t.name";
    const { edges } = read(`aws_dynamodb_table.t { name = "t"; region = "eu-west-1"; ${block} }
      ${resource}\n${lambda("a", table)}${lambda("b", table, "eu-west-2")}`);
    expect(edges).toEqual(["a -> t: TABLE", `b -> ${replica}: TABLE`]);
  });
});

describe("a private endpoint", () => {
  const endpoint =
    "azurerm_private_endpoint.e { private_service_connection { private_connection_resource_id = azurerm_linux_web_app.inner.id;} }\n";

  it.each([
    ["", []],
    ["public_network_access_enabled = true", ["inner"]],
  ])("makes a web app private unless it says otherwise: %s", (setting, exposed) => {
    expect(read(endpoint + webApp("inner", "", setting)).exposed).toEqual(exposed);
  });

  it("has a DNS record that stands for the resource of that name", () => {
    const { edges } = read(`${webApp("login", "DB_URL = azurerm_private_dns_a_record.r.fqdn")}${webApp("other")}
      azurerm_postgresql_server.db { name = "users" }
      azurerm_private_dns_a_record.r { name = "users"; zone_name = "privatelink.postgres.database.azure.com"; records = ["10.0.0.4"] }`);
    expect(edges).toEqual(["login -> db: DB_URL"]);
  });
});

describe("the evidence of an edge", () => {
  it("names a variable in a list of any name", () => {
    const { edges } = read(`aws_db_instance.db { }
      aws_ecs_service.web { container_secrets = [{name = "DB_HOST", valueFrom = aws_db_instance.db.address}] }`);
    expect(edges).toEqual(["web -> db: DB_HOST"]);
  });

  it("names a backend pool and a route of an OpenAPI definition", () => {
    const { edges } = read({
      "main.tf": `${webApp("site")}aws_lambda_function.get { }
        azurerm_application_gateway.g { backend_address_pool { name = "shop"; fqdns = [azurerm_linux_web_app.site.default_hostname];}; backend_address_pool { name = "idle";} }
        aws_api_gateway_rest_api.api { body = templatefile("api.yaml", {get = aws_lambda_function.get.invoke_arn}) }`,
      "api.yaml": `paths:\n  /health:\n    get: {}\n  /orders/{id}:\n    get:\n      uri: \${get}\n`,
    });
    expect(edges).toEqual(["api -> get: route /orders/{id}", "g -> site: backend pool shop"]);
  });

  it("cites the call of a template whose lines have moved", () => {
    const { services } = read({
      "main.tf": `aws_db_instance.db { }
        aws_instance.web { user_data = templatefile("boot.sh", {text = "a\\nb\\nc\\n\${aws_db_instance.db.address}"}) }`,
      "boot.sh": `echo \${text}`,
    });
    expect(services.flatMap(({ dependsOn = [] }) => dependsOn)).toMatchObject([{ at: { file: "main.tf", line: 5 } }]);
  });

  it("names the request of a SAM event, and finds a bucket whose name is not known", () => {
    const text = `Transform: AWS::Serverless-2016-10-31
Resources:
  Documents:
    Type: AWS::S3::Bucket
    Properties: {BucketName: !Sub "\${AWS::StackName}-\${AWS::AccountId}"}
  Upload:
    Type: AWS::Serverless::Function
    Properties:
      Environment: {Variables: {BUCKET: !Ref Documents}}
      Events: {Root: {Type: Api, Properties: {Path: /doc, Method: post}}}`;
    const services = cloudFormationImporter.parse([{ file: "template.yaml", text }], new ImportDiagnostics());
    const edges = services.flatMap(({ dependsOn = [] }) => dependsOn.map((e) => [e.name, e.origin, e.isSoft]));
    expect(edges).toEqual([
      ["Documents", "BUCKET", undefined],
      ["Upload", "POST /doc", undefined],
    ]);
  });
});

it("takes the Cloud Map name of a remote module's own service for no other service", () => {
  const { services } = read(`module "web_ecs" {
    source = "github.com/acme/modules//ecs"
    service_name = "web"
    desired_count = 2
    service_discovery_namespace_id = "ns"
    container_environment = [{name = "REPORT_URL", value = "http://web.shop.local:8088"}]
  }`);
  expect(services).toMatchObject([{ aliases: ["web"], calls: [] }]);
});

it("takes a remote module that listens on a port for an entry point, although it has no edges", () => {
  const { exposed } = read(`azurerm_servicebus_namespace.bus { }
    module "hosting" {
      source = "github.com/acme/hosting"
      container_port = 8080
    }`);
  expect(exposed).toEqual(["hosting"]);
});

it("draws a branch for each of two regions that need different things", async () => {
  const region = (name: string, type: string) => `
resource "aws_dynamodb_table" "${name}" {}
resource "aws_appsync_graphql_api" "api_${name}" { table = aws_dynamodb_table.${name}.id }
resource "aws_route53_record" "to_${name}" {
  name = "shop"
  set_identifier = "${name}"
  failover_routing_policy { type = "${type}" }
  records = [aws_appsync_graphql_api.api_${name}.id]
}`;
  const folder = writeRepository({ "main.tf": region("a", "PRIMARY") + region("b", "SECONDARY") });
  const { stdout } = await runIn(folder, "check .");
  const rows = [...stdout.matchAll(/^(.*)─ \w+\.(\w+)/gm)].map(
    ([, indent, name]) => `${(indent!.length - 3) / 3} ${name}`,
  );
  expect(rows).toEqual(["0 api_a", "1 api_a", "2 a", "1 api_b", "2 b"]);
});

it("gives an address in a Key Vault only to the service that names its secret", () => {
  const use = (key: string, secret: string) =>
    `${key} = "@Microsoft.KeyVault(SecretUri=\${azurerm_key_vault.v.vault_uri}secrets/${secret})"`;
  const { edges } = read(`azurerm_key_vault.v { name = "v" }
    azurerm_redis_cache.cache { }
    azurerm_cosmosdb_account.db { }
    azurerm_key_vault_secret.a { name = "cache"; key_vault_id = azurerm_key_vault.v.id; value = azurerm_redis_cache.cache.hostname }
    azurerm_key_vault_secret.b { name = "db"; key_vault_id = azurerm_key_vault.v.id; value = azurerm_cosmosdb_account.db.endpoint }
    ${webApp("one", use("A", "cache"))}${webApp("two", use("B", "db"))}`);
  expect(edges).toEqual(["one -> cache: A", "two -> db: B"]);
});
