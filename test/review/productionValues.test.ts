import { describe, expect, it } from "vitest";
import { describeGraph, writeApp } from "./graphHelpers.js";
import { listFindings, readRepository } from "./repositoryHelpers.js";
import { read, toHcl } from "./terraformSystemHelpers.js";

const writeDatabase = (
  parameter: string,
  condition: string,
) => `Parameters: {${parameter}, Mode: {Type: String, Default: small}}
Conditions: {IsProd: !Equals [${condition}]}
Resources:
  Db: {Type: AWS::RDS::DBInstance, Properties: {Engine: postgres, MultiAZ: !If [IsProd, true, false]}}
`;

const writeFunction = (variables: string, head = "") => `${head}
Resources:
  Api:
    Type: AWS::Serverless::Function
    Properties: {FunctionUrlConfig: {AuthType: NONE}, Environment: {Variables: {${variables}}}}
`;

const listNames = (files: Record<string, string>) => readRepository(files).services.map(({ name }) => name);

describe("production in CloudFormation", () => {
  it.each([
    ["!Ref Stage, PROD", 0],
    ["!Ref Mode, PROD", 1],
  ])("replaces an unusual default only if a condition compares it: %s", (condition, count) => {
    const system = readRepository({ "db.yaml": writeDatabase("Stage: {Type: String, Default: CODE}", condition) });
    expect(listFindings(system, "no-standby")).toHaveLength(count);
  });

  it("gives all stacks the same environment, so that imports find their exports", () => {
    const parameter = "Env: {Type: String, Default: dev}";
    const name = "!Join ['-', [!Ref Env, db]]";
    const system = readRepository({
      "db.yaml": `${writeDatabase(parameter, "!Ref Env, prod")}Outputs: {Db: {Value: !Ref Db, Export: {Name: ${name}}}}`,
      "app.yaml": writeFunction(`ORDERS: {"Fn::ImportValue": ${name}}`, `Parameters: {${parameter}}`),
    });
    expect(system.services.find((one) => one.name === "Api")!.dependsOn).toMatchObject([
      { name: "Db", origin: "ORDERS" },
    ]);
  });

  it.each(["api.packaged.yaml", "packaged-api.yaml", "api.local.json"])(
    "finds the source of the nested template %s",
    (url) => {
      const root = `Resources:\n  ApiStack: {Type: AWS::CloudFormation::Stack, Properties: {TemplateURL: ${url}}}`;
      expect(describeGraph(readRepository({ "root.yaml": root, "api.yaml": writeFunction("") }))).toMatchObject({
        entries: ["Api"],
        unknown: [],
      });
    },
  );

  it("leaves out a template for sam local, unless there is nothing else", () => {
    const local = { "template.yaml": writeFunction("", "Description: Template for local testing") };
    expect(listNames({ ...local, "main.tf": toHcl("aws_instance.web { }") })).toEqual(["aws_instance.web"]);
    expect(listNames(local)).toEqual(["Api"]);
  });
});

it("takes Terraform's default workspace if the code calls it production", () => {
  const { codes } =
    read(`locals { is_prod = terraform.workspace == "default"; is_test = terraform.workspace == "test"; }
    aws_db_instance.db { multi_az = local.is_prod; backup_retention_period = 7 }`);
  expect(codes).toEqual([]);
});

it("combines production overlays only if they deploy different workloads", () => {
  const create = (second: string) => ({
    "README.md": "",
    "overlays/apps-prod/kustomization.yaml": "resources: [app.yaml]",
    "overlays/apps-prod/app.yaml": writeApp("web"),
    "overlays/data-prod/kustomization.yaml": "resources: [app.yaml]",
    "overlays/data-prod/app.yaml": writeApp(second),
  });
  expect(listNames(create("db")).sort()).toEqual(["db", "web"]);
  expect(readRepository(create("web"))).toMatchObject({ message: expect.stringContaining("several prod") });
});

it("does not take the environment from an example variable file", () => {
  const files = {
    "main.tf": toHcl(
      'variable "environment" {}\naws_db_instance.db { multi_az = var.environment == "prod"; skip_final_snapshot = var.environment == "dev" }',
    ),
    "terraform.tfvars.example": 'environment = "dev"',
  };
  expect(listFindings(readRepository(files), "no-standby")).toEqual([]);
  expect(listFindings(readRepository(files, "dev"), "no-standby")).toHaveLength(1);
});

it("heeds a comment in a variable file that forbids a second replica", () => {
  const system = readRepository({
    "main.tf": toHcl('variable "tasks" {}\naws_ecs_service.web { desired_count = var.tasks }'),
    "terraform.tfvars": "# May only run once.\ntasks = 1",
  });
  expect(listFindings(system, "single-replica")[0]!.change).toContain("it can run only once");
});
