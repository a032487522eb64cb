import { describe, expect, it } from "vitest";
import { createImportedTextFile } from "../../src/input/configFiles/configFileText.js";
import { cloudFormationImporter } from "../../src/review/formats/cloudformation/importer.js";
import { recognizeUnsupportedFile } from "../../src/review/formats/recognized/unsupportedFiles.js";
import { ImportDiagnostics } from "../../src/review/model/configValueReader.js";
import { isConfigFileName } from "../../src/review/model/walkTree.js";
import { read } from "./terraformSystemHelpers.js";

const cloudRun = (name: string, env = "") =>
  `google_cloud_run_v2_service.${name} { invoker_iam_disabled = true; template { containers { image = "a"; ${env};};} }`;
const secret = (name: string) =>
  `env { name = "${name}"; value_source { secret_key_ref { secret = "stored"; version = "latest";};};}`;

describe("Terraform variables", () => {
  it("takes neither the name nor the version of a secret for a host", () => {
    const { services } = read(`google_sql_database_instance.db { }
      ${cloudRun("api", `${secret("REDIS_URL")}; ${secret("DATABASE_URL")}`)}`);
    const { calls = [] } = services.find(({ name }) => name.endsWith("api"))!;
    expect(new Set(calls.map(({ host, origin }) => `${origin} ${host}`))).toEqual(
      new Set(["REDIS_URL undefined", "DATABASE_URL undefined"]),
    );
  });

  it("names a chat webhook without needing it", () => {
    const [api] = read(
      cloudRun("api", 'env { name = "SLACK_WEBHOOK_URL"; value = "https://chat.example/a";}'),
    ).services;
    expect(api!.calls).toEqual([]);
    expect(api!.otherUses!.map(({ origin }) => origin)).toEqual(["SLACK_WEBHOOK_URL"]);
  });

  it("does not give a service the grants of an account that a variable names", () => {
    const { edges } = read(`${cloudRun("api", 'env { name = "WORKER"; value = google_service_account.worker.email;}')}
      google_service_account.worker { }
      google_storage_bucket.files { }
      google_storage_bucket_iam_member.a { bucket = google_storage_bucket.files.id; member = google_service_account.worker.email }`);
    expect(edges).toEqual([]);
  });
});

describe("Terraform resources beside the services", () => {
  it("names jobs and proxies, and does not call a redirect unreachable", () => {
    const { omissions } = read(`${cloudRun("api")}
      google_compute_url_map.http { default_url_redirect { https_redirect = true;} }
      cloudflare_record.www { proxied = true }
      aws_sqs_queue.mail { }
      aws_ecs_task_definition.digest { container_definitions = aws_sqs_queue.mail.url }
      aws_cloudwatch_event_target.daily { ecs_target { task_definition_arn = aws_ecs_task_definition.digest.arn;} }`);
    expect(omissions).toEqual([
      "Outages of Cloudflare's proxy, which receives the requests for cloudflare_record.www.",
      "Resources that are assumed not to serve users: google_compute_url_map.http (a redirect).",
      "Jobs that run on a schedule or on demand: aws_ecs_task_definition.digest. Their settings name aws_sqs_queue.mail.",
    ]);
  });

  it("says that an ECS service with the HTTP port of its machine needs more machines", () => {
    const { findings } = read(`
      aws_instance.host { user_data = "ECS_CLUSTER=a" }
      aws_ecs_task_definition.shop { container_definitions = jsonencode([{portMappings = [{hostPort = 80}]}]) }
      aws_ecs_service.shop { launch_type = "EC2"; desired_count = 1; task_definition = aws_ecs_task_definition.shop.arn }`);
    expect(findings.map(({ change }) => change).join()).toContain("each task needs its own machine");
  });

  it.each(["fly.toml", "web/wrangler.toml", "vercel.json", "amplify.yml"])("names %s as not read", (file) => {
    expect(isConfigFileName(file)).toBe(true);
    expect(recognizeUnsupportedFile(createImportedTextFile(file, "frontend: {}"))?.kind).toContain("hosting platform");
  });
});

describe("a SAM application", () => {
  const text = `
Transform: AWS::Serverless-2016-10-31
Resources:
  Api:
    Type: AWS::Serverless::Function
    Properties:
      DeploymentPreference: { Hooks: { PreTraffic: !Ref Check } }
      Policies: [{ DynamoDBCrudPolicy: { TableName: "{{resolve:ssm:/shop/table:1}}" } }]
      Events: { Get: { Type: Api } }
  Check:
    Type: AWS::Serverless::Function
    Properties: { Environment: { Variables: { TARGET: !Ref Api } } }
  Orders: { Type: AWS::DynamoDB::Table }
  TableName:
    Type: AWS::SSM::Parameter
    Properties: { Name: /shop/table, Value: !Ref Orders }
  FanoutApp:
    Type: AWS::Serverless::Application
    Properties: { Parameters: { Source: !GetAtt Orders.StreamArn } }
  Site:
    Type: AWS::S3::Bucket
    Properties: { WebsiteConfiguration: { IndexDocument: index.html } }
`;
  const notes = new ImportDiagnostics();
  const services = cloudFormationImporter.parse([createImportedTextFile("template.yml", text)], notes);

  it("leaves out deployment hooks, and publishes a website bucket", () => {
    expect(services.map(({ name }) => name).toSorted()).toEqual([
      "Api",
      "FanoutApp",
      "Orders",
      "ServerlessRestApi",
      "Site",
    ]);
    expect(services.find(({ name }) => name === "Site")!.exposedBy?.origin).toBe("hosts a website");
    expect(notes.omissions.map(({ text }) => text)).toContain("Check, a hook that runs only during a deployment.");
  });

  it("follows a dynamic reference to a stored parameter", () => {
    expect(services.find(({ name }) => name === "Api")!.dependsOn).toMatchObject([
      { name: "Orders", origin: "ApiRole gives access to it" },
    ]);
  });
});
