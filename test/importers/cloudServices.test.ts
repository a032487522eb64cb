import { describe, expect, it } from "vitest";
import { read } from "./terraformSystemHelpers.js";

describe("Cognito", () => {
  const POOL = `aws_cognito_user_pool.users { }
    aws_cognito_user_pool_client.site { user_pool_id = aws_cognito_user_pool.users.id }\n`;
  const FUNCTION =
    "aws_lambda_function.orders { environment { variables = { CLIENT = aws_cognito_user_pool_client.site.id }; } }\n";

  it("is needed by a function that has the id of its client", () => {
    expect(read(POOL + FUNCTION).edges).toEqual(["orders -> users: CLIENT"]);
  });

  it("is needed once by a gateway with an authorizer, and does not count as its backend", () => {
    const { edges } = read(`${POOL + FUNCTION}aws_api_gateway_rest_api.api { }
      aws_api_gateway_authorizer.login { rest_api_id = aws_api_gateway_rest_api.api.id; provider_arns = [aws_cognito_user_pool.users.arn] }`);
    expect(edges).toEqual(["api -> orders: assumed: its only likely target", "api -> users: signs its users in"]);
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

it("links a shared account's SQL permission only to the services that have a database setting", () => {
  const run = (name: string, variable: string) =>
    `google_cloud_run_v2_service.${name} { template { service_account = google_service_account.run.email; containers { env { name = "${variable}"; value = "x"; }; }; } }`;
  const { edges } = read(`google_service_account.run { }
    google_project_iam_member.sql { role = "roles/cloudsql.client"; member = google_service_account.run.member }
    google_sql_database_instance.db { }
    ${run("orders", "DB_NAME")}
    ${run("portal", "THEME")}`);
  expect(edges.map((edge) => edge.split(":")[0])).toEqual(["orders -> db"]);
});

it("assumes that a service with a database setting uses the only database, even if it calls others", () => {
  const { edges } = read(`aws_db_instance.db { }
    aws_lambda_function.orders { environment { variables = { DB_SECRET_NAME = "orders", NEXT = aws_lambda_function.mail.arn }; } }
    aws_lambda_function.mail { }`);
  expect(edges).toContain("orders -> db: assumed: it is the only database");
});
