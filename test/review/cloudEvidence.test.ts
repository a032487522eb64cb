import { describe, expect, it } from "vitest";
import { importTexts } from "./repository/systemHelpers.js";
import { read } from "./terraformSystemHelpers.js";

describe("a permission that names no database", () => {
  const writeProject = (role: string, more = "") => `
    google_service_account.api { }
    google_service_account.web { }
    google_project_iam_member.api { role = "${role}"; member = "serviceAccount:\${google_service_account.api.email}" }
    google_cloud_run_v2_service.orders { template { service_account = google_service_account.api.email;} }
    google_cloud_run_v2_service.search { template { service_account = google_service_account.web.email;} }
    google_sql_database_instance.db { database_version = "POSTGRES_16" }
    ${more}`;
  const listUsers = (text: string) => importTexts(text).edges.filter((edge) => edge.startsWith("orders"));

  it("leads to the only database", () => {
    expect(listUsers(writeProject("roles/cloudsql.client"))).toEqual(["orders -> db"]);
  });

  it("leads to an unknown database if there are several, and nowhere if it gives no access to data", () => {
    const second = 'google_sql_database_instance.other { database_version = "POSTGRES_16" }';
    expect(listUsers(writeProject("roles/cloudsql.client", second))).toEqual(["orders -> database"]);
    expect(listUsers(writeProject("roles/cloudsql.viewer", second))).toEqual([]);
  });
});

describe("a container service that keeps data", () => {
  const readTask = (container: string, more = "") =>
    read(`
      aws_ecs_task_definition.app { container_definitions = jsonencode([{${container}}]); ${more} }
      aws_ecs_service.app { launch_type = "FARGATE"; desired_count = 1; task_definition = aws_ecs_task_definition.app.arn }`);
  const getFix = ({ findings }: ReturnType<typeof read>) =>
    findings.find(({ code }) => code === "single-replica")!.change;
  const SQLITE = 'image = "acme/app", environment = [{name = "DATABASE_URL", value = "sqlite:///app.db"}]';

  it("must move its SQLite database before it gets a second task", () => {
    expect(getFix(readTask(SQLITE))).toMatch(/^More replicas would each have their own data\. First move its SQLite/);
    expect(getFix(readTask('image = "acme/app"'))).not.toContain("SQLite");
  });

  it("needs replication if it is a database", () => {
    expect(getFix(readTask('image = "postgres:17"'))).toContain("data replication");
  });

  it.each([
    [SQLITE, "", true],
    [SQLITE, 'volume { name = "data";}', false],
    ['image = "postgres:17"', "", true],
    ['image = "redis:7"', "", false],
    ['image = "acme/app"', "", false],
  ])("with %s %s loses its data: %s", (container, volume, isLost) => {
    expect(readTask(container, volume).codes.includes("data-not-kept")).toBe(isLost);
  });
});

it("root modules with the same service are named without the folders that they share", () => {
  const main = "aws_db_instance.db { }";
  const { services } = read({ "ci/build-17/orders/main.tf": main, "ci/build-17/users/main.tf": main });
  expect(services.map(({ name }) => name)).toEqual(["orders/aws_db_instance.db", "users/aws_db_instance.db"]);
});
