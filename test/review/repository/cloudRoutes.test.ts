// @module-tag deep
import { describe, expect, it } from "vitest";
import { MINUTE } from "../../../src/input/units/timeConstants.js";
import { checkAsJson, reviewWithoutFigures, writeRepository } from "./repositoryHelpers.js";
import { importTexts, writeEcsService, writeEcsTask } from "./systemHelpers.js";

const DATABASE = 'aws_db_instance.orders { engine = "postgres"; instance_class = "db.t3.small" }\n';
const writeModule = (name: string, source: string, inputs = ""): string =>
  `module "${name}" {\nsource = "${source}"\n${inputs}\n}\n`;

describe("a gateway", () => {
  const api = "aws_api_gateway_rest_api.api { }\n";
  const integrate = (settings: string): string =>
    `${api}aws_api_gateway_integration.all { rest_api_id = aws_api_gateway_rest_api.api.id; ${settings} }\n`;

  it("reaches a load balancer through a VPC link", () => {
    const { entries, edges, find } = importTexts(
      `${integrate('uri = "http://shop.internal"; connection_id = aws_api_gateway_vpc_link.link.id')}
aws_api_gateway_vpc_link.link { target_arns = [aws_lb.web_lb.arn] }${writeEcsService("web", {}, true)}`,
    );
    expect({ entries, edges }).toEqual({ entries: ["api"], edges: ["api -> web_lb", "web_lb -> web"] });
    expect(find("api").otherUses).toEqual([]);
  });

  it.each([
    ["EXPRESS", "api -> step"],
    ["STANDARD", "api ~> step"],
  ])("that starts a workflow of the type %s has the edge %s", (type, edge) => {
    const text = `${integrate("request_templates = {json = aws_sfn_state_machine.flow.arn}")}
aws_sfn_state_machine.flow { type = "${type}"; definition = aws_lambda_function.step.arn }
aws_lambda_function.step { }`;
    expect(importTexts(text).edges).toEqual([edge]);
  });

  it("does not depend on what only triggers its deployment", () => {
    const text = `${api}aws_lambda_function.old { }
aws_api_gateway_deployment.now { rest_api_id = aws_api_gateway_rest_api.api.id; triggers = {hash = aws_lambda_function.old.arn} }`;
    expect(importTexts(text).system.services.flatMap(({ dependsOn = [] }) => dependsOn)).not.toContainEqual(
      expect.objectContaining({ origin: "hash" }),
    );
  });
});

it.each([
  [
    "a record",
    'aws_route53_record.lb { name = "lb.${aws_route53_zone.main.name_servers[0]}"; alias { name = aws_lb.web_lb.dns_name; } }',
  ],
  [
    "the module for records",
    writeModule(
      "dns",
      "terraform-aws-modules/route53/aws//modules/records",
      'records = [{name = "lb", alias = {name = aws_lb.web_lb.dns_name}}]',
    ),
  ],
])("finds the origin of a CDN through %s in an unknown domain", (_, record) => {
  const text = `variable "domain" {}\naws_route53_zone.main { }\n${record}
aws_cloudfront_distribution.cdn { origin { domain_name = "lb.\${var.domain}"; } }
${writeEcsService("web")}${writeEcsService("shop")}`;
  expect(importTexts(text).edges).toContain("cdn -> web_lb");
});

describe("a container's variable", () => {
  it("leads to the only database of its kind if its secret is not in the files", () => {
    const text = `data "aws_ssm_parameter" "url" {\nname = "/url"\n}\n${DATABASE}
${writeEcsService("web", { POSTGRES_URL: "data.aws_ssm_parameter.url.arn" })}${writeEcsService("shop")}`;
    expect(importTexts(text).edges).toEqual(["shop_lb -> shop", "web -> orders", "web_lb -> web"]);
  });

  it("with a host name that cannot resolve is only a possible dependency", () => {
    const { unknown, find } = importTexts(writeEcsService("web", { REDIS_HOST: '"redisback"' }));
    expect(unknown).toEqual([]);
    expect(find("web").otherUses).toMatchObject([{ origin: "REDIS_HOST" }]);
  });

  it("is followed through remote modules for the task and its containers, which are no services", () => {
    const source = "git::https://example.org/acme/terraform-aws-ecs-service.git//modules/";
    const { edges, unknown } = importTexts(
      DATABASE +
        DATABASE.replace("orders", "other") +
        writeModule("proxy", `${source}nginx`) +
        writeModule(
          "app",
          `${source}container_definition`,
          "environment = {DB_HOST = aws_db_instance.orders.address}",
        ) +
        writeModule(
          "task",
          `${source}task_definition`,
          "container_definitions = [module.app.container_definition, module.proxy.container_definition]",
        ) +
        writeModule("web", `${source}service`, "desired_task_count = 2\ntask_definition_arn = module.task.arn"),
    );
    expect({ edges, unknown }).toEqual({ edges: ["web -> orders"], unknown: [] });
  });
});

it("lists the consumer of a queue as background work", () => {
  const variables = { QUEUE_URL: "aws_sqs_queue.jobs.url" };
  const text = `aws_sqs_queue.jobs { }${writeEcsService("web", variables)}${writeEcsTask("pdf", variables)}`;
  expect(importTexts(text).background).toEqual(["pdf"]);
});

it("runs an ECS service on the machines in the module of its cluster", () => {
  const { edges } = importTexts({
    "cluster/main.tf": `aws_ecs_cluster.this { }\noutput "id" {\nvalue = aws_ecs_cluster.this.id\n}
aws_instance.host { user_data = "ECS_CLUSTER=name" }`,
    "main.tf": `${writeModule("a", "./cluster")}${writeModule("b", "./cluster")}
aws_ecs_service.web { desired_count = 2; cluster = module.b.id }`,
  });
  expect(edges).toEqual(["web -> b.host"]);
});

describe("the code that is evaluated", () => {
  it.each([
    ["", ["db.orders"]],
    ['provider "aws" {}\n', ["db.orders", "old"]],
  ])("leaves out an uncalled module among a root's modules, unless it has a provider: %s", (provider, names) => {
    const { needed } = importTexts({
      "main.tf": writeModule("db", "./db"),
      "db/main.tf": DATABASE,
      "docdb/main.tf": provider + DATABASE.replace("orders", "old"),
    });
    expect(needed).toEqual(names);
  });

  it("is production's if Terragrunt's environment variable defaults to development", () => {
    const { codes } = importTexts({
      "db/main.tf": `variable "env" {}\n${DATABASE.replace(" }", '; multi_az = var.env == "production" }')}`,
      "live/terragrunt.hcl": 'terraform {\nsource = "../db"\n}\ninputs = {env = get_env("APP_ENV", "development")}',
    });
    expect(codes).not.toContain("no-standby");
  });

  it("takes the production entry of a CloudFormation mapping for an environment without a default", () => {
    const template = {
      Parameters: { Environment: { Type: "String" } },
      Mappings: { Sizes: { dev: { Tasks: 1 }, production: { Tasks: 6 } } },
      Resources: {
        Web: {
          Type: "AWS::ECS::Service",
          Properties: { DesiredCount: { "Fn::FindInMap": ["Sizes", { Ref: "Environment" }, "Tasks"] } },
        },
      },
    };
    expect(importTexts({ "template.yaml": template }).find("Web").fields.nodes?.value).toBe(6);
  });
});

describe("redundancy", () => {
  it.each([
    ["google_memorystore_instance.cache { shard_count = 1 }", ["no-standby"]],
    ["google_redis_cluster.cache { shard_count = 3; replica_count = 1 }", []],
    [
      writeModule("db", "github.com/acme/terraform-aws-postgresql-rds", "multi_availability_zone = false"),
      ["no-standby"],
    ],
    [
      `azurerm_service_plan.plan { worker_count = 3; per_site_scaling_enabled = true; zone_balancing_enabled = true }
azurerm_linux_web_app.web { service_plan_id = azurerm_service_plan.plan.id; site_config { worker_count = 1; } }`,
      ["single-replica"],
    ],
  ])("of %s gives the findings %j", (text, codes) => {
    expect(importTexts(text).codes).toEqual(codes);
  });

  it("across regions removes the outages of a region from a store's downtime", async () => {
    const review = async (config: string) => {
      const text = `resource "google_spanner_instance" "main" {\nconfig = "${config}"\n}`;
      return (await checkAsJson(writeRepository({ "main.tf": text }))).review;
    };
    const regional = await review("regional-us-central1");
    const multiple = await review("nam6");
    const own = regional.services[0].downtimePerYear.mean;
    expect(regional.endToEnd.downtimePerYear - own).toBeCloseTo(30 * MINUTE, -1);
    expect(multiple.endToEnd.downtimePerYear / own).toBeCloseTo(1, 3);
  });
});

it("links a container app to the file share that it mounts, and raises both of its limits", () => {
  const { edges, find } = importTexts(`azurerm_storage_account.files { }
azurerm_container_app_environment_storage.share { access_key = azurerm_storage_account.files.primary_access_key }
azurerm_container_app.web { template { min_replicas = 1; max_replicas = 1; volume { storage_name = azurerm_container_app_environment_storage.share.id; }; } }`);
  expect(edges).toEqual(["web -> files"]);
  expect(find("web").findings![0]!.change).toContain("`min_replicas = 2` and `max_replicas = 2`");
});

it("takes a remote module that is given a port and a number of tasks for an ECS service, and one for Batch for none", () => {
  const source = "git::https://example.org/acme/modules.git//";
  const { needed, unknown } = importTexts(
    writeModule("api", `${source}fargate_autoscaling`, "container_port = 80\ndesired_count = 2") +
      writeModule("aurora_writer", `${source}compute_environment`),
  );
  expect({ needed, unknown }).toEqual({ needed: ["api"], unknown: [] });
});

it("does not count the copy of a site for development, although it shares a function with production", () => {
  const writeSite = (
    name: string,
  ): string => `aws_s3_bucket.${name}_files { website { index_document = "index.html"; } }
aws_cloudfront_distribution.${name} { origin { domain_name = aws_s3_bucket.${name}_files.website_endpoint; }; default_cache_behavior { lambda_arn = aws_lambda_function.edge.arn; } }
`;
  expect(importTexts(`aws_lambda_function.edge { }\n${writeSite("site")}${writeSite("site_dev")}`).entries).toEqual([
    "site",
  ]);
});

it("draws App Engine behind its endpoint group", () => {
  const { edges, unknown } =
    importTexts(`google_compute_url_map.lb { default_service = google_compute_backend_service.app.id }
google_compute_backend_service.app { backend { group = google_compute_region_network_endpoint_group.app.id; } }
google_compute_region_network_endpoint_group.app { app_engine { service = "default"; } }`);
  expect({ edges, unknown }).toEqual({ edges: ["lb -> app"], unknown: ["app"] });
});

it("lists a Cloud Run service that only a schedule calls as background work", () => {
  const { entries, background } = importTexts(`google_cloud_run_v2_service.web { invoker_iam_disabled = true }
google_cloud_run_v2_service.cleanup { }
google_cloud_scheduler_job.hourly { http_target { uri = google_cloud_run_v2_service.cleanup.uri; } }`);
  expect({ entries, background }).toEqual({ entries: ["web"], background: ["cleanup"] });
});

it.each([
  ['["a"]', ["one-zone"]],
  ['["a", "b"]', []],
])("gives a network load balancer in the subnets %s the findings %j", (subnets, codes) => {
  expect(importTexts(`aws_lb.front { load_balancer_type = "network"; subnets = ${subnets} }`).codes).toEqual(codes);
});

it("reads a numbered folder for development as that environment", () => {
  expect(
    importTexts({ "prod/main.tf": DATABASE, "v2-dev1/main.tf": DATABASE.replace("orders", "copy") }).needed,
  ).toEqual(["orders"]);
});

it("does not take subnets whose count is unknown for one zone", () => {
  const { codes } = importTexts(`variable "zones" {}
aws_subnet.private { count = length(var.zones) }
aws_lb.front { load_balancer_type = "network"; subnets = aws_subnet.private[*].id }
${writeEcsTask("web", {}, "network_configuration { subnets = aws_subnet.private[*].id; }")}`);
  expect(codes).toEqual([]);
});

it("reports a network load balancer with one subnet mapping", () => {
  const text = `aws_subnet.a { }
aws_lb.front { load_balancer_type = "network"; subnet_mapping { subnet_id = aws_subnet.a.id; } }`;
  expect(importTexts(text).codes).toEqual(["one-zone"]);
});

it("needs one origin of an origin group, and no error page", () => {
  const names = ["main", "fallback", "error_page"];
  const origins = names.map(
    (name) => `origin { origin_id = "${name}"; domain_name = aws_s3_bucket.${name}.bucket_domain_name; }`,
  );
  const { edges } = importTexts(`${names.map((name) => `aws_s3_bucket.${name} { }\n`).join("")}
aws_cloudfront_distribution.cdn { ${origins.join("; ")}; origin_group { member { origin_id = "main"; }; member { origin_id = "fallback"; }; } }`);
  expect(edges).toEqual(["cdn -> main|fallback"]);
});

describe("services behind one load balancer", () => {
  const join = (group: string): string => `load_balancer { target_group_arn = aws_lb_target_group.${group}.arn; }`;

  it("are each other's redundancy if they share a target group", () => {
    const single = (text: string): string => text.replaceAll("desired_count = 2", "desired_count = 1");
    expect(importTexts(single(writeEcsService("web"))).codes).toEqual(["single-replica"]);
    expect(importTexts(single(writeEcsService("web") + writeEcsTask("copy", {}, join("web")))).codes).toEqual([]);
  });
});

it("cites a store's host rather than its port", () => {
  const variables = {
    DB_PORT: "aws_db_instance.orders.port",
    DB_HOST: "aws_db_instance.orders.address",
  };
  const { find } = importTexts(DATABASE + writeEcsService("web", variables));
  expect(find("web").dependsOn).toContainEqual(expect.objectContaining({ origin: "DB_HOST" }));
});

it("does not give every service on shared machines the stores that those may reach", () => {
  const importWith = (names: string[]) =>
    importTexts(`aws_security_group.hosts { }
aws_security_group.db { ingress { from_port = 5432; to_port = 5432; security_groups = [aws_security_group.hosts.id]; } }
${DATABASE.replace(" }", "; vpc_security_group_ids = [aws_security_group.db.id] }")}
aws_instance.host { user_data = "ECS_CLUSTER=main"; vpc_security_group_ids = [aws_security_group.hosts.id] }
${names.map((name) => `aws_ecs_service.${name} { desired_count = 2 }\n`).join("")}`)
      .find("host")
      .dependsOn!.filter(({ origin }) => origin.endsWith("lets it connect"));
  expect(importWith(["a", "b"])).toHaveLength(1);
  expect(importWith(["a", "b", "c", "d"])).toEqual([]);
});

it("runs a service with a placement strategy on EC2", () => {
  const text = 'aws_ecs_service.web { desired_count = 2; ordered_placement_strategy { type = "spread"; } }';
  expect(importTexts(text).find("web").summary).toContain("ECS on EC2");
});

it("follows the policies that the module for ECS services attaches", () => {
  const { edges } = importTexts(`aws_dynamodb_table.sessions { }\naws_dynamodb_table.other { }
aws_iam_policy.task { policy = aws_dynamodb_table.sessions.arn }
${writeModule("web", "terraform-aws-modules/ecs/aws//modules/service", "tasks_iam_role_policies = {task = aws_iam_policy.task.arn}")}`);
  expect(edges).toEqual(["web -> sessions"]);
});

it("does not mix production with a folder that names two stages", () => {
  const { needed } = importTexts({
    "envs/eu-prod/main.tf": DATABASE,
    "envs/eu-prod-to-staging/main.tf": DATABASE.replace("orders", "copy"),
  });
  expect(needed).toEqual(["orders"]);
});

it("says that it found no database for a function", async () => {
  const folder = writeRepository({ "main.tf": 'resource "aws_lambda_function" "api" {}' });
  expect((await reviewWithoutFigures(folder)).endToEnd.lacksDatabase).toBe(true);
});

it("does not take the database of an analytics product for optional", () => {
  const text = DATABASE + writeEcsService("stats", { MATOMO_DATABASE_HOST: "aws_db_instance.orders.address" });
  expect(importTexts(text).edges).toContain("stats -> orders");
});

it("does not take a remote load balancer to need its log bucket, or an account's settings for a gateway", () => {
  const source = "git::https://example.org/acme/modules.git//";
  const { entries, edges } = importTexts(
    `aws_s3_bucket.bin { }\n${writeModule("front", `${source}alb`, "alb_log_bucket = aws_s3_bucket.bin.id")}` +
      writeModule("settings", `${source}api_gateway_account`),
  );
  expect({ entries, edges }).toEqual({ entries: ["front"], edges: [] });
});

it("names a CloudFormation resource that has no type", () => {
  const Resources = { Api: { Type: "AWS::Lambda::Function" }, Extra: { Properties: {} } };
  expect(importTexts({ "template.yaml": { Resources } }).system.omissions.map(({ text }) => text)).toContain(
    "Extra, because its `Type` is missing or is not text.",
  );
});

describe("an Auto Scaling group that starts with no instance", () => {
  const writeGroup = (color: string, size = 0, max = 8, ignored = "desired_capacity"): string => `
aws_lb_target_group.${color} { port = 80 }
aws_autoscaling_group.${color} { min_size = 0; desired_capacity = ${size}; max_size = ${max}; target_group_arns = [aws_lb_target_group.${color}.arn]; lifecycle { ignore_changes = [${ignored}]; } }`;
  const listener = `aws_lb.lb { }
aws_lb_listener.web { load_balancer_arn = aws_lb.lb.arn; default_action { target_group_arn = aws_lb_target_group.blue.arn; } }`;

  it("is needed if a listener forwards to it, and its size is said to be unknown", () => {
    const { edges, codes } = importTexts(listener + writeGroup("blue") + writeGroup("green"));
    expect(edges).toEqual(["lb -> blue"]);
    expect(codes).toContain("unknown-count");
    expect(codes).not.toContain("single-replica");
  });

  it("has no redundancy if its maximum is 1", () => {
    expect(importTexts(listener + writeGroup("blue", 0, 1)).codes).toContain("single-replica");
  });

  it.each([
    ["its maximum is 0", writeGroup("blue", 0, 0)],
    ["each apply restores that size", writeGroup("blue", 0, 8, "tags")],
  ])("is down if %s", (_, groups) => {
    expect(importTexts(listener + groups).codes).toContain("scaled-to-zero");
  });

  it("is left out if the other half of its pair is running", () => {
    expect(importTexts(listener + writeGroup("blue") + writeGroup("green", 2)).edges).not.toContain("lb -> blue");
  });
});

it("does not take a rule of a public load balancer's security group for a dependency", () => {
  const text = `${writeEcsService("web").replace("internal = false", "security_groups = [aws_security_group.lb.id]")}
aws_security_group.lb { ingress { from_port = 443; to_port = 443; security_groups = [aws_security_group.mirror.id]; } }
aws_security_group.mirror { }
aws_instance.mirror { vpc_security_group_ids = [aws_security_group.mirror.id] }`;
  expect(importTexts(text).edges).toEqual(["web_lb -> web"]);
});
