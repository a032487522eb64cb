import { describe, expect, it } from "vitest";
import { importTexts, writeEcsService } from "./systemHelpers.js";

const writeFunction = (name: string, properties = "{}") =>
  `  ${name}: {Type: "AWS::Serverless::Function", Properties: ${properties}}\n`;
const importTemplate = (...resources: string[]) =>
  importTexts({ "template.yaml": `Transform: AWS::Serverless-2016-10-31\nResources:\n${resources.join("")}` });
const RECEIVER = writeFunction("Receiver", "{Events: {In: {Type: SNS, Properties: {Topic: messages}}}}");
const HOURLY = writeFunction("Job", "{Events: {Tick: {Type: Schedule, Properties: {Schedule: rate(1 hour)}}}}");

describe("a system of only functions", () => {
  it.each([
    ["a Schedule event", HOURLY],
    [
      "EventBridge Scheduler",
      `${writeFunction("Job")}  Tick: {Type: "AWS::Scheduler::Schedule", Properties: {Target: {Arn: !GetAtt Job.Arn}}}\n`,
    ],
    [
      "a state machine",
      `${writeFunction("Job")}  Flow: {Type: "AWS::Serverless::StateMachine", Properties: {DefinitionSubstitutions: {Step: !GetAtt Job.Arn}}}\n`,
    ],
  ])("has no entry point for a function that %s runs", (_, job) => {
    expect(importTemplate(RECEIVER, job)).toMatchObject({ entries: ["Receiver"], background: ["Job"] });
  });

  it("is its scheduled function if it has no other", () => {
    expect(importTemplate(HOURLY).entries).toEqual(["Job"]);
  });
});

it.each([
  ["AWS_IAM", ["web_lb"]],
  ["NONE", ["report", "web_lb"]],
])("beside a server, a function URL with %s gives the entry points %j", (authorization, entries) => {
  const system = importTexts(`${writeEcsService("web")}
aws_lambda_function.report { }
aws_lambda_function_url.report { function_name = aws_lambda_function.report.function_name; authorization_type = "${authorization}"; }`);
  expect(system.entries).toEqual(entries);
});

it.each(["CLOUD_TASKS_URL", "RENDERER_URL"])("a service whose address is in %s may be needed", (name) => {
  const { edges } = importTexts(`google_cloud_run_v2_service.renderer { }
google_cloud_run_v2_service.web { template { containers { env { name = "${name}"; value = google_cloud_run_v2_service.renderer.uri; }; }; }; }`);
  expect(edges).toEqual(["web -> renderer"]);
});

it.each([
  ["worker", false],
  ["search", true],
])("a security group that lets the site connect to %s makes it needed: %s", (name, isNeeded) => {
  const write = (service: string) => `network_configuration { security_groups = [aws_security_group.${service}.id]; }`;
  const { needed } = importTexts(`aws_security_group.web { }
aws_security_group.other { ingress { from_port = 3000; to_port = 3000; security_groups = [aws_security_group.web.id]; }; }
${writeEcsService("web").replace("desired_count", `${write("web")}; desired_count`)}
aws_ecs_service.${name} { desired_count = 2; launch_type = "FARGATE"; ${write("other")}; }`);
  expect(needed.includes(name)).toBe(isNeeded);
});

it.each([
  ["", ["site"]],
  ["min_replicas = 1;", ["indexer", "site"]],
  ['http_scale_rule { name = "http"; };', ["indexer", "site"]],
])("a container app that a queue scales, with `%s`, gives the entry points %j", (settings, entries) => {
  const system = importTexts(`azurerm_linux_web_app.site { }
azurerm_container_app.indexer { ingress { external_enabled = true; }; template { ${settings} custom_scale_rule { custom_rule_type = "azure-queue"; }; }; }`);
  expect(system.entries).toEqual(entries);
});

it("invents no table for a function that shares its role with the user of a known one", () => {
  const { unknown } = importTexts(`aws_dynamodb_table.orders { }
aws_iam_role.shared { }
aws_iam_role_policy.tables { role = aws_iam_role.shared.id; policy = jsonencode({Statement = [{Action = ["dynamodb:Query"], Resource = aws_dynamodb_table.orders.arn}]}); }
aws_lambda_function.orders { role = aws_iam_role.shared.arn; environment { variables = { TABLE = aws_dynamodb_table.orders.name }; }; }
aws_lambda_function.texts { role = aws_iam_role.shared.arn; }`);
  expect(unknown).toEqual([]);
});

it("skips the packaged copy of a template that has grown since", () => {
  const write = (...names: string[]) => `Resources:\n${names.map((name) => writeFunction(name)).join("")}`;
  expect(importTexts({ "template.yaml": write("A", "B", "C"), "output.yaml": write("A") }).entries).toEqual([
    "A",
    "B",
    "C",
  ]);
});
