import { describe, expect, it } from "vitest";
import { describeGraph } from "./graphHelpers.js";
import { importTexts, writeEcsService } from "./repository/systemHelpers.js";
import { readRepository } from "./repositoryHelpers.js";
import { read, toHcl } from "./terraformSystemHelpers.js";

describe("Cognito", () => {
  const POOL = `aws_cognito_user_pool.users { }
    aws_cognito_user_pool_client.site { user_pool_id = aws_cognito_user_pool.users.id }\n`;
  const FUNCTION =
    "aws_lambda_function.orders { environment { variables = { CLIENT = aws_cognito_user_pool_client.site.id }; } }\n";

  it("is needed by a function that has the id of its client", () => {
    expect(read(POOL + FUNCTION).edges).toEqual(["orders -> users: CLIENT"]);
  });

  it("is needed once by a gateway with an authorizer", () => {
    const { edges } = read(`${POOL + FUNCTION}aws_api_gateway_rest_api.api { }
      aws_api_gateway_integration.orders { rest_api_id = aws_api_gateway_rest_api.api.id; uri = aws_lambda_function.orders.invoke_arn }
      aws_api_gateway_authorizer.login { rest_api_id = aws_api_gateway_rest_api.api.id; provider_arns = [aws_cognito_user_pool.users.arn] }`);
    expect(edges).toEqual(["api -> orders: uri", "api -> users: authenticates users"]);
  });

  it("is left out if nothing uses it", () => {
    expect(read(`${POOL}aws_instance.web { }`).names).toEqual(["web"]);
  });
});

describe("App Runner", () => {
  it.each([
    [1, ["single-replica"]],
    [5, []],
  ])("with at most %i instances has the findings %j", (max, codes) => {
    expect(
      read(`aws_apprunner_auto_scaling_configuration_version.limits { max_size = ${max} }
      aws_apprunner_service.web { auto_scaling_configuration_arn = aws_apprunner_auto_scaling_configuration_version.limits.arn }`),
    ).toMatchObject({ codes, exposed: ["web"] });
  });

  it("is no entry point if it is private", () => {
    expect(
      read(
        "aws_apprunner_service.web { network_configuration { ingress_configuration { is_publicly_accessible = false; }; } }",
      ).exposed,
    ).toEqual([]);
  });
});

it.each([
  [10, 1],
  [1, 10],
  [0, 1],
])("limits Cloud Run to one instance with a maximum of %i per revision and %i in all", (revision, service) => {
  const { codes } = read(
    `google_cloud_run_v2_service.web { scaling { max_instance_count = ${service}; }; template { scaling { max_instance_count = ${revision}; }; } }`,
  );
  expect(codes).toEqual(["single-replica"]);
});

it.each([
  "google_vertex_ai_index_endpoint",
  "aws_sagemaker_endpoint",
  "azurerm_cognitive_account",
  "azurerm_search_service",
])("names a %s that a variable refers to, without a figure", (type) => {
  const { edges, services } = read(`${type}.model { }
    aws_lambda_function.chat { environment { variables = { MODEL = ${type}.model.id }; } }`);
  expect(edges).toEqual(["chat -> model: MODEL"]);
  expect(services.find(({ name }) => name.endsWith("model"))!.stub?.isUnmodeled).toBe(true);
});

it("makes Firebase Hosting an entry point", () => {
  expect(read("google_firebase_hosting_site.site { }").exposed).toEqual(["site"]);
});

it("links a function to the topic that starts it, and to a function that it knows by name", () => {
  const { edges } = read(`aws_sns_topic.sms { }
    aws_sns_topic_subscription.sms { topic_arn = aws_sns_topic.sms.arn; endpoint = aws_lambda_function.reply.arn }
    aws_lambda_function.reply { environment { variables = { RENDER_FUNCTION = "render" }; } }
    aws_lambda_function.render { function_name = "render" }`);
  expect(edges).toEqual(["reply -> render: RENDER_FUNCTION", "reply -> sms: delivers its messages"]);
});

it.each([
  ["lifecycle { ignore_changes = all; }", ["web", "worker"]],
  ["", ["web"]],
])("keeps an ECS worker without tasks only if a pipeline sets their number: %s", (lifecycle, names) => {
  expect(
    read(`aws_ecs_service.web { desired_count = 2 }
    aws_ecs_service.worker { desired_count = 0; ${lifecycle} }`).names,
  ).toEqual(names);
});

it("takes a size of 0 as binding, whatever the variable that sets it is called", () => {
  const { find } = importTexts(`variable "n" {default = 0}
    ${writeEcsService("web").replace("desired_count = 2", "desired_count = var.n")}`);
  expect(find("web").findings).toMatchObject([{ code: "scaled-to-zero" }]);
});

it("links an app only to the database that it names on a shared Azure SQL server", () => {
  const { edges } = read(`azurerm_mssql_server.sql { }
    azurerm_mssql_database.orders { server_id = azurerm_mssql_server.sql.id }
    azurerm_mssql_database.reports { server_id = azurerm_mssql_server.sql.id }
    azurerm_linux_web_app.web { app_settings = { DB_HOST = azurerm_mssql_server.sql.fully_qualified_domain_name, DB_NAME = azurerm_mssql_database.orders.name } }`);
  expect(edges).toEqual(["web -> orders: DB_NAME"]);
});

it("warns about a database file in a container without a volume", () => {
  const { codes } = read(
    'google_cloud_run_v2_service.web { template { containers { env { name = "DB_PATH"; value = "/tmp/shop.db"; }; }; } }',
  );
  expect(codes).toEqual(["data-not-kept"]);
});

it("does not guess that an unknown address means a database in another cloud", () => {
  const system = readRepository({
    "aws/main.tf": toHcl(
      'aws_db_instance.db { engine = "postgres" }\naws_instance.api { user_data = aws_db_instance.db.address }',
    ),
    "gcp/main.tf": toHcl(
      'variable "url" {}\ngoogle_cloud_run_v2_service.site { template { containers { env { name = "POSTGRES_URL"; value = var.url; }; }; } }',
    ),
  });
  expect(describeGraph(system).edges).toContain("google_cloud_run_v2_service.site -> PostgreSQL");
});

it("names the database of a service that may use Firestore, if no file defines one", () => {
  const code = toHcl(`google_service_account.run { }
    google_project_iam_member.data { role = "roles/datastore.user"; member = google_service_account.run.member }
    google_cloud_run_v2_service.web { template { service_account = google_service_account.run.email; } }`);
  expect(describeGraph(readRepository({ "main.tf": code })).unknown).toEqual(["database"]);
});
