// @module-tag deep
import { describe, expect, it } from "vitest";
import { reviewWithoutFigures, runIn, workload, writeRepository } from "./repositoryHelpers.js";

async function describeServices(files: Record<string, string>, variables?: string, flags = {}): Promise<string> {
  const folder = writeRepository({ ...files, "hasim.yaml": variables ? `variables: {${variables}}` : "" });
  const { services } = await reviewWithoutFigures(folder, flags);
  return services.map(({ name, understood }) => `${name}: ${understood}`).join("\n");
}

const withReplicas = (text: string): string => workload("web", 1).replace("replicas: 1", `replicas: ${text}`);

describe("variables in hasim.yaml", () => {
  it("override Terraform's defaults and variable files, and have their types", async () => {
    const files = {
      "main.tf": `variable "tasks" { default = 1 }
variable "standby" {}
resource "aws_ecs_service" "web" {
  launch_type   = "FARGATE"
  desired_count = var.tasks
}
resource "aws_db_instance" "db" {
  engine   = "postgres"
  multi_az = var.standby == true
}`,
      "terraform.tfvars": "tasks = 2\nstandby = false",
    };
    expect(await describeServices(files)).toMatch(/without Multi-AZ.*2 tasks/s);
    expect(await describeServices(files, "tasks: 5, standby: TRUE")).toMatch(/with Multi-AZ.*5 tasks/s);
  });

  it.each([
    ["without a parameter file", {}],
    ["over a parameter file", { "params.json": '[{"ParameterKey": "Tasks", "ParameterValue": "2"}]' }],
  ])("set CloudFormation's parameters %s", async (_, others) => {
    const template = `Parameters: {Tasks: {Type: Number, Default: 1}}
Resources:
  Web: {Type: AWS::ECS::Service, Properties: {LaunchType: FARGATE, DesiredCount: !Ref Tasks}}`;
    expect(await describeServices({ "app.yaml": template, ...others }, "Tasks: 4")).toContain("4 tasks");
  });

  it.each(["${PODS}", "${PODS:-1}", "$PODS", "{{ PODS }}", "__PODS__"])("fill in %s in a manifest", async (text) => {
    expect(await describeServices({ "web.yaml": withReplicas(text) }, "PODS: 3")).toContain("3 pods");
  });

  it.each([
    ["${PODS:-3}", 'PODS: ""'],
    ["${IS_HA:+3}", "IS_HA: true"],
    ["${PODS:=1}", "PODS: 3"],
  ])("expand %s as a shell does with %s", async (text, variables) => {
    expect(await describeServices({ "web.yaml": withReplicas(text) }, variables)).toContain("3 pods");
  });

  it("override Compose's .env, but not an escaped dollar sign", async () => {
    const files = {
      "compose.yaml": `services:
  web: {image: shop, ports: ["80:80"], environment: {DB_HOST: "\${DB}", CACHE_URL: "redis://$$DB"}}
  old: {image: postgres}
  new: {image: postgres}`,
      ".env": "DB=old",
      "hasim.yaml": "variables: {DB: new}",
    };
    const { dependencies } = (await reviewWithoutFigures(writeRepository(files))).endToEnd;
    expect(
      dependencies.filter(({ to, kind, isAssumed }) => /old|new/.test(to) && kind === "call" && !isAssumed),
    ).toMatchObject([{ from: "web", to: "new", evidence: "DB_HOST" }]);
  });

  it("set a chart's values by their paths", { tags: "helm" }, async () => {
    const files = {
      "Chart.yaml": "apiVersion: v2\nname: shop\nversion: 1.0.0",
      "values.yaml": "web: {replicas: 1}",
      "templates/web.yaml": withReplicas("{{ .Values.web.replicas }}"),
    };
    expect(await describeServices(files, "web.replicas: 4", { render: true })).toContain("4 pods");
  });

  it("leave the arguments of a Terraform template alone", async () => {
    const files = {
      "main.tf": `variable "tasks" {}
resource "aws_ecs_service" "web" {
  launch_type   = "FARGATE"
  desired_count = yamldecode(templatefile("size.yaml", { tasks = var.tasks * 2 })).count
}`,
      "size.yaml": "count: ${tasks}",
    };
    expect(await describeServices(files, "tasks: 3")).toContain("6 tasks");
  });

  it("leave the names in a CloudFormation Sub alone", async () => {
    const template = `Parameters: {Tasks: {Type: Number}}
Resources:
  Web: {Type: AWS::ECS::Service, Properties: {LaunchType: FARGATE, DesiredCount: !Sub ["\${Tasks}", {Tasks: 6}]}}`;
    expect(await describeServices({ "app.yaml": template }, "Tasks: 3")).toContain("6 tasks");
  });

  it("are suggested if the only workload has a placeholder", async () => {
    const folder = writeRepository({ "api.yaml": workload("api", 1).replace("replicas: 1", "replicas: ${PODS}") });
    const { stderr, code } = await runIn(folder, "check .");
    expect(code).toBe(2);
    expect(stderr).toMatch(/api\.yaml:5:.*under variables in hasim\.yaml/);
  });

  it("are suggested for a placeholder", async () => {
    const folder = writeRepository({ "web.yaml": withReplicas("${PODS}"), "api.yaml": workload("api", 2) });
    expect((await runIn(folder, "check .")).stdout).toMatch(/under\s+`variables` in\s+hasim\.yaml/);
  });

  it.each([
    ["variables: {PDOS: hunter2}", /hasim\.yaml:1:13 .*PDOS.*is not used in any file/],
    ["variables: {PODS: [hunter2]}", /hasim\.yaml:1:\d+ .*PODS/],
    ['variables: {PODS: "hunter2\\nkind: Pod"}', /one line/],
    ["variables: hunter2", /must map each name/],
    ["variables: {'a b': hunter2}", /hasim\.yaml:1:\d+/],
  ])("are rejected without their value: %s", async (text, message) => {
    const folder = writeRepository({ "web.yaml": withReplicas("${PODS}"), "hasim.yaml": text });
    const { stderr, code } = await runIn(folder, "check .");
    expect(code).toBe(2);
    expect(stderr).toMatch(message);
    expect(stderr).not.toContain("hunter2");
  });
});

it("reports a file that variables would inflate, and reads the rest", async () => {
  const folder = writeRepository({
    "web.yaml": workload("web", 2),
    "big.yaml": `${workload("api", 2)}# ${"$X ".repeat(200)}`,
    "hasim.yaml": `variables: {X: ${"x".repeat(1000)}}`,
  });
  const { services, repository } = await reviewWithoutFigures(folder);
  expect(services.map(({ name }) => name)).toEqual(["web"]);
  expect(repository.unreadable).toMatchObject([{ file: "big.yaml" }]);
});
