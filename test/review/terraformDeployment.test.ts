import { describe, expect, it } from "vitest";
import { readRepository } from "../../src/cli/repository/readRepository.js";
import { createImportedTextFile } from "../../src/input/configFiles/configFileText.js";
import { cloudFormationImporter } from "../../src/review/formats/cloudformation/importer.js";
import { terraformImporter } from "../../src/review/formats/terraform/importer.js";
import { ImportDiagnostics } from "../../src/review/model/configValueReader.js";
import { writeRepository } from "./repository/repositoryHelpers.js";
import { read, render } from "./terraformSystemHelpers.js";

const call = (name: string, source: string) => `module "${name}" {\nsource = "${source}"\n}\n`;

const service = (name: string, container = "", more = "desired_count = 2") => `
  aws_ecs_task_definition.${name} { container_definitions = jsonencode([{image = "shop", ${container}}]) }
  aws_ecs_service.${name} { ${more}; task_definition = aws_ecs_task_definition.${name}.arn; network_configuration { security_groups = [aws_security_group.tasks.id];} }\n`;

const variable = (name: string, value: string) => `environment = [{name = "${name}", value = ${value}}]`;

describe("modules that are not read", () => {
  it("are services if their name shows one, and are otherwise named unless they only configure", () => {
    const { edges, omissions } = read(
      call("files", "acme/efs/aws") +
        call("widget", "acme/widget/aws") +
        call("role", "acme/iam-role/aws") +
        service("api", variable("DATA", "module.files.id")),
    );
    expect(edges).toEqual(["api -> files: DATA"]);
    expect(omissions).toEqual([expect.stringContaining("which hasim does not download: widget. To include")]);
  });

  it("get one piece of advice, which works for a vendored folder", async () => {
    const main = `${call("db", "./vendor/a//db")}${call("mail", "./vendor/b")}${call("far", "../far")}resource "aws_instance" "web" {}`;
    const folder = writeRepository({ "main.tf": main, ".gitignore": "vendor\n" });
    const { omissions } = await readRepository([folder], {});
    expect(omissions.flatMap(({ text }) => text.split("files that were read: ").slice(1)).sort()).toEqual([
      "db, mail. To include them, fetch the modules first, and make sure that .gitignore does not exclude their folder.",
      "far. To include them, run hasim on a parent folder that includes that source.",
    ]);
    writeRepository({ "vendor/a/db/main.tf": 'resource "aws_db_instance" "this" {}', ".gitignore": "" }, folder);
    const { services } = await readRepository([folder], {});
    expect(services.find(({ name }) => name === "db")?.summary).toMatch(/^RDS/);
  });
});

describe("a count that tests an empty variable", () => {
  const readWith = (name: string) =>
    read(`variable "${name}" { default = "" }
      aws_db_instance.db { }
      aws_instance.web { count = var.${name} != "" ? 1 : 0 }`).services.find((one) => one.name.includes("web"));

  it.each(["image", "api_image_tag", "artifact_key"])("is on if a deployment sets %s", (name) => {
    expect(readWith(name)?.assumptions).toContain(
      `A value is assumed not to be empty, although var.${name} is empty until a deployment sets it`,
    );
  });

  it("is on in CloudFormation too", () => {
    const text = `Parameters: {ImageUri: {Type: String, Default: ""}}
Conditions: {IsBuilt: !Not [!Equals [!Ref ImageUri, ""]]}
Resources:
  Api: {Type: "AWS::ECS::Service", Condition: IsBuilt}`;
    const [api] = cloudFormationImporter.parse([createImportedTextFile("app.yaml", text)], new ImportDiagnostics());
    expect(api!.assumptions).toContainEqual(expect.stringContaining("ImageUri is empty until a deployment sets it"));
  });

  it.each(["domain", "custom_image"])("stays off for %s", (name) => expect(readWith(name)).toBeUndefined());
});

describe("resources that are named after another environment", () => {
  const listCopies = (text: Parameters<typeof read>[0]) =>
    read(text).services.flatMap(({ name, auxiliaryRole }) => (auxiliaryRole === "notProduction" ? name : []));

  it("do not count beside others of their kind", () => {
    const text =
      "aws_instance.api { }\naws_instance.dev { }\naws_db_instance.main { }\naws_db_instance.main_staging { }";
    expect(listCopies(text)).toEqual(["aws_db_instance.main_staging", "aws_instance.dev"]);
    expect(listCopies({ "envs/dev/main.tf": text })).toEqual([]);
  });

  it.each([
    "aws_instance.dev { }\naws_instance.bastion { }",
    "aws_instance.code_sandbox { }\naws_instance.api { }",
    "aws_instance.dev_portal { }\naws_instance.api { }",
    "aws_instance.api { user_data = aws_db_instance.staging.address }\naws_db_instance.staging { }\naws_db_instance.main { }",
  ])("count in %j", (text) => expect(listCopies(text)).toEqual([]));
});

describe("a security group that several containers share", () => {
  it("links each of them to a cache that admits it", () => {
    const { edges } = read(`${service("api")}${service("site")}
      aws_elasticache_cluster.cache { engine = "redis"; security_group_ids = [aws_security_group.cache.id] }
      aws_security_group.tasks { }
      aws_security_group.cache { ingress { from_port = 6379; security_groups = [aws_security_group.tasks.id];} }`);
    expect(edges).toEqual(["api", "site"].map((name) => `${name} -> cache: aws_security_group.cache lets it connect`));
  });
});

describe("events and schedules", () => {
  const scaler = (max: number) =>
    `aws_appautoscaling_target.a { resource_id = "service/a/\${aws_ecs_service.mail.name}"; min_capacity = 0; max_capacity = ${max} }\n`;

  it("make background work of a service that scales from zero", () => {
    const text = `aws_instance.web { }\naws_sqs_queue.jobs { }${service("mail", variable("JOBS", "aws_sqs_queue.jobs.url"), "desired_count = 0")}`;
    const notes = new ImportDiagnostics();
    terraformImporter.parse(render(text + scaler(5)), notes);
    expect(notes.backgroundWork).toMatchObject([{ name: "mail", uses: ["aws_sqs_queue.jobs"] }]);
    expect(notes.omissions.map(({ text }) => text).join()).not.toContain("scaled to 0");
    expect(read(text + scaler(0)).omissions).toContain("aws_ecs_service.mail (scaled to 0).");
  });

  it.each([
    "aws_appautoscaling_scheduled_action.night { resource_id = aws_appautoscaling_target.a.resource_id; scalable_target_action { max_capacity = SIZE;} }",
    "aws_scheduler_schedule.night { target { input = jsonencode({Service = aws_ecs_service.mail.name, DesiredCount = SIZE});} }",
  ])("are named if they scale a service to 0: %#", (schedule) => {
    const listNotes = (size: string) =>
      read(service("mail") + scaler(5) + schedule.replace("SIZE", size)).omissions.filter((text) =>
        /shutdown/.test(text),
      );
    expect(listNotes("0")).toEqual([expect.stringMatching(/shutdown of aws_ecs_service\.mail by aws_\w+\.night\./)]);
    expect(listNotes("2")).toEqual([]);
  });

  it("make a SAM function an entry point or background work, whatever their type", () => {
    const lambda = (type: string) =>
      `  On${type}:\n    Type: AWS::Serverless::Function\n    Properties: {Events: {A: {Type: ${type}}}}\n`;
    const text = `Transform: AWS::Serverless-2016-10-31\nResources:\n${["IoTRule", "CloudWatchLogs", "Future"].map(lambda).join("")}`;
    const notes = new ImportDiagnostics();
    const services = cloudFormationImporter.parse([createImportedTextFile("template.yaml", text)], notes);
    expect(services).toMatchObject([{ name: "OnIoTRule", exposedBy: { origin: "IoTRule event" } }]);
    expect(notes.backgroundWork.map(({ name }) => name).sort()).toEqual(["OnCloudWatchLogs", "OnFuture"]);
  });
});
