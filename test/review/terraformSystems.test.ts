// @module-tag deep
import { describe, expect, it } from "vitest";
import { loadPresetCatalog } from "../../src/api/presetCatalog.js";
import { HOUR } from "../../src/input/units/timeConstants.js";
import { terraformImporter } from "../../src/review/formats/terraform/importer.js";
import { ImportDiagnostics } from "../../src/review/model/configValueReader.js";
import { type ImportedSystem, importSystemFromFiles } from "../../src/review/repository/importSystem.js";
import { classifyServices } from "../../src/review/study/classifyServices.js";
import { createSystemEstimator, type SystemEstimate } from "../../src/review/study/systemEstimator.js";
import { importChecked } from "./importHelpers.js";
import { importTexts } from "./repository/systemHelpers.js";
import { read, render } from "./terraformSystemHelpers.js";

const estimateSystem = createSystemEstimator(loadPresetCatalog());
const estimate = (text: string) =>
  estimateSystem(importSystemFromFiles(render(text), loadPresetCatalog()) as ImportedSystem) as SystemEstimate;

const SUBNETS = `
  aws_subnet.a { availability_zone = "eu-west-1a" }
  aws_subnet.b { availability_zone = "eu-west-1b" }`;
const BOTH = "[aws_subnet.a.id, aws_subnet.b.id]";
const fargate = (name: string, count: number, more = "", subnets = BOTH) => `
  aws_ecs_service.${name} { launch_type = "FARGATE"; desired_count = ${count}; network_configuration { subnets = ${subnets};}; ${more} }`;
const DATABASE = `
  aws_db_instance.db { multi_az = true; backup_retention_period = 7; vpc_security_group_ids = [aws_security_group.db.id] }`;
const BALANCER = `
  aws_lb.front { }
  aws_lb_listener.http { load_balancer_arn = aws_lb.front.arn; default_action { target_group_arn = aws_lb_target_group.web.arn;} }
  aws_lb_target_group.web { }`;
const BEHIND_BALANCER = "load_balancer { target_group_arn = aws_lb_target_group.web.arn;}";

describe("cloud resources as services", () => {
  it.each<[string, string, object, string[]]>([
    [
      "RDS with the provider's defaults",
      'aws_db_instance.a { instance_class = "db.t3.micro"; availability_zone = "eu-west-1b" }',
      { managed: "aws-rds", size: "db.t3.micro", in: ["eu-west-1b"] },
      ["no-standby", "no-backups"],
    ],
    [
      "a Multi-AZ DB cluster",
      'aws_rds_cluster.a { db_cluster_instance_class = "db.m6gd.large" }',
      { managed: "aws-rds-multi-az", nodes: 3 },
      [],
    ],
    ["ElastiCache of the default size", "aws_elasticache_replication_group.a { }", { nodes: 1 }, ["no-standby"]],
    [
      "three shards with a replica each",
      "aws_elasticache_replication_group.a { num_node_groups = 3; replicas_per_node_group = 1; automatic_failover_enabled = true }",
      { managed: "aws-elasticache-multi-az", nodes: 6 },
      [],
    ],
    ["tasks in one subnet", fargate("a", 2, "", "[aws_subnet.b.id]") + SUBNETS, { in: ["eu-west-1b"] }, ["one-zone"]],
    [
      "tasks that scale down to one",
      `${fargate("a", 2, 'name = "web"')}${SUBNETS}
       aws_appautoscaling_target.a { resource_id = "service/x/\${aws_ecs_service.a.name}"; min_capacity = 1 }`,
      { nodes: 1, in: ["eu-west-1"] },
      ["single-replica"],
    ],
    [
      "tasks behind the only NAT gateway",
      `${fargate("a", 2)}${SUBNETS}\naws_nat_gateway.a { subnet_id = aws_subnet.b.id }`,
      { nodes: 2 },
      ["one-gateway"],
    ],
    [
      "a GKE pool with a total size",
      'google_container_cluster.a { location = "us-east1"; node_pool { autoscaling { total_min_node_count = 2;};} }',
      { nodes: 2 },
      [],
    ],
    [
      "machines with numbered keys",
      'aws_instance.a { for_each = toset(["web-1", "web-2"]); availability_zone = "eu-west-1a" }',
      { nodes: 2 },
      ["one-zone"],
    ],
    [
      "Basic Redis",
      'google_redis_instance.a { memory_size_gb = 2; location_id = "us-central1-a" }',
      { managed: "gcp-memorystore", in: ["us-central1-a"] },
      ["no-standby"],
    ],
    [
      "Azure SQL in one zone",
      'azurerm_mssql_database.a { sku_name = "GP_Gen5_2" }',
      { managed: "azure-sql" },
      ["one-zone"],
    ],
  ])("reads %s", (_, text, values, codes) => {
    expect(importChecked(...render(text))).toMatchObject({ values, codes });
  });

  it("keeps machines with unrelated keys apart, and says so", () => {
    const { services } = read('aws_instance.a { for_each = toset(["web", "mail"]) }');
    expect(services.map(({ name }) => name)).toEqual(['aws_instance.a["mail"]', 'aws_instance.a["web"]']);
    expect(services[0]!.assumptions!.join()).toContain("for_each");
  });

  it("turns unknown values into assumptions and notes, and not into warnings", () => {
    const { services, codes } = read(`variable "x" {}
      aws_db_instance.db { multi_az = var.x; backup_retention_period = var.x; instance_class = var.x; availability_zone = var.x }
      aws_autoscaling_group.web { min_size = var.x; vpc_zone_identifier = var.x }
      aws_instance.gpu { count = 2; instance_type = "p5.48xlarge" }`);
    expect(codes).toEqual(["unknown-count", "unknown-count"]);
    expect(JSON.stringify(services)).not.toMatch(/[⟦⟧]/);
    expect(services.flatMap(({ assumptions }) => assumptions)).toEqual(
      expect.arrayContaining([
        "multi_az is false, because var.x has no default",
        "min_size is 2, because var.x has no default",
        "the default instance size for the price, because hasim has no price for p5.48xlarge",
      ]),
    );
  });

  it("yields no services for a network, and says what it saw", () => {
    expect(read("aws_vpc.a { }\naws_iam_role.a { }")).toMatchObject({
      services: [],
      omissions: [expect.stringContaining("aws_iam_role")],
    });
  });
});

describe("dependencies between cloud resources", () => {
  it("lead from a CDN through a load balancer and a secret to the database", () => {
    const variables = `[{ name = "DATABASE_URL", valueFrom = aws_secretsmanager_secret.url.arn }], environment = [{ name = "CORS_ORIGIN", value = aws_cloudfront_distribution.cdn.domain_name }, { name = "JOBS", value = aws_sqs_queue.jobs.url }]`;
    const found = read(`${SUBNETS}${BALANCER}${DATABASE}
      ${fargate("web", 2, `${BEHIND_BALANCER}; task_definition = aws_ecs_task_definition.web.arn`)}
      aws_cloudfront_distribution.cdn { origin { domain_name = aws_lb.front.dns_name;}; logging_config { bucket = aws_s3_bucket.a.id;} }
      aws_ecs_task_definition.web { container_definitions = jsonencode([{ name = "web", secrets = ${variables} }]) }
      aws_secretsmanager_secret.url { }
      aws_secretsmanager_secret_version.url { secret_id = aws_secretsmanager_secret.url.id; secret_string = "postgres://me:hunter2@\${aws_db_instance.db.address}" }
      aws_sqs_queue.jobs { }
      aws_sqs_queue.jobs_dlq { }
      aws_s3_bucket.a { }
      aws_dynamodb_table.a { hash_key = "LockID" }`);
    expect(found.edges.sort()).toEqual([
      "cdn -> front: domain_name",
      "front -> web: target of aws_lb_target_group.web",
      "web -> db: DATABASE_URL",
      "web -> jobs: JOBS",
    ]);
    expect(found.names.sort()).toEqual(["cdn", "db", "front", "jobs", "web"]);
    expect(found.exposed).toEqual(["cdn"]);
    expect(JSON.stringify(found)).not.toContain("hunter2");
  });

  it("do not follow a shared security group to a cache if the settings name the other cache in its group", () => {
    const cache = (name: string) =>
      `aws_elasticache_cluster.${name} { engine = "redis"; security_group_ids = [aws_security_group.data.id] }`;
    const { edges } = read(`
      ${cache("used")}
      ${cache("spare")}
      aws_instance.one { vpc_security_group_ids = [aws_security_group.apps.id]; user_data = aws_elasticache_cluster.used.cluster_address }
      aws_instance.two { vpc_security_group_ids = [aws_security_group.apps.id] }
      aws_security_group.apps { ingress { from_port = 443; cidr_blocks = ["0.0.0.0/0"];} }
      aws_security_group.data { ingress { from_port = 6379; security_groups = [aws_security_group.apps.id];} }`);
    expect(edges).toEqual(["one -> used: user_data"]);
  });

  it("follow security groups, but not from a host that admits only logins", () => {
    const admit = (port: number, source: string) => `ingress { from_port = ${port}; ${source};}`;
    const { edges, services, exposed } = read(`${DATABASE}
      aws_instance.one { vpc_security_group_ids = [aws_security_group.one.id] }
      aws_instance.two { vpc_security_group_ids = [aws_security_group.two.id] }
      aws_security_group.one { ${admit(443, 'cidr_blocks = ["0.0.0.0/0"]')}; ${admit(22, "security_groups = [aws_security_group.two.id]")} }
      aws_security_group.two { ${admit(22, 'cidr_blocks = ["0.0.0.0/0"]')} }
      aws_security_group.db { ${admit(5432, "security_groups = [aws_security_group.one.id, aws_security_group.two.id]")} }`);
    expect(edges).toEqual(["one -> db: aws_security_group.db lets it connect"]);
    expect(exposed).toEqual(["one"]);
    expect(services.at(-1)).toMatchObject({ auxiliaryRole: "accessHost", findings: [] });
  });

  it("follow a gateway's integration and a function's IAM policy", () => {
    const { edges, names } = read(`
      aws_apigatewayv2_api.api { }
      aws_apigatewayv2_integration.a { api_id = aws_apigatewayv2_api.api.id; integration_uri = aws_lambda_function.get.invoke_arn }
      aws_lambda_function.get { role = aws_iam_role.get.arn }
      aws_lambda_function.nightly { }
      aws_iam_role.get { }
      aws_iam_role_policy.a { role = aws_iam_role.get.id; policy = jsonencode({ Resource = [aws_dynamodb_table.items.arn, aws_s3_bucket.photos.arn] }) }
      aws_dynamodb_table.items { }
      aws_s3_bucket.photos { }`);
    expect(edges.sort()).toEqual([
      "api -> get: integration_uri",
      "get -> items: aws_iam_role.get gives access to it",
      "get ~> photos: aws_iam_role.get gives access to it",
    ]);
    expect(names).not.toContain("nightly");
  });

  it("are assumed between the only balancer, application and database, and the balancer's not among several", () => {
    const base = `aws_lb.front { }\naws_db_instance.items { }${SUBNETS}${fargate("shop", 2)}`;
    expect(importTexts(base).edges).toEqual(["front -> shop", "shop -> items"]);
    expect(importTexts(base + fargate("blog", 2)).find("front").dependsOn).toEqual([]);
  });

  it("are not assumed for several databases, which stay unconfirmed", () => {
    const { edges, system } = importTexts(
      `aws_db_instance.a { }\naws_db_instance.b { }${SUBNETS}${fargate("shop", 2)}`,
    );
    const open = [...classifyServices(system)].flatMap(([name, { isOpen }]) => (isOpen ? name : []));
    expect([edges, open]).toEqual([[], ["aws_db_instance.a", "aws_db_instance.b"]]);
  });

  it("do not hide an AppSync API or a scaling schedule, which have no model", () => {
    const { exposed, omissions } = read(
      `aws_appsync_graphql_api.graph { }\naws_appautoscaling_scheduled_action.night { }${SUBNETS}${fargate("shop", 2)}`,
    );
    expect(exposed).toEqual(["graph"]);
    expect(omissions).toContainEqual(expect.stringMatching(/^Scheduled scaling/));
  });

  it("quote no value that is misplaced as an instance type", () => {
    const [{ assumptions }] = read('aws_db_instance.a { instance_class = "hunter2pass" }').services;
    expect(assumptions.join()).toContain("hasim has no price for this instance_class");
    expect(assumptions.join()).not.toContain("hunter2");
  });

  it("cross root modules through remote state and names", () => {
    const { edges } = read({
      "data/main.tf": `${DATABASE}\naws_dynamodb_table.carts { name = "shop-carts" }\naws_msk_cluster.events { }
        output "host" { value = aws_db_instance.db.address;}\noutput "brokers" { value = aws_msk_cluster.events.bootstrap_brokers;}`,
      "app/main.tf": `data "terraform_remote_state" "d" {}
        aws_lambda_function.api { environment { variables = { DB = data.terraform_remote_state.d.outputs.host, K = data.terraform_remote_state.d.outputs.brokers, CART_TABLE = "shop-carts" };} }`,
    });
    expect(edges.sort()).toEqual(["api -> carts: CART_TABLE", "api -> db: DB", "api -> events: K"]);
  });

  it("make the targets of DNS failover records interchangeable", () => {
    const record = (name: string, type: string) =>
      `aws_lb.${name} { }\naws_route53_record.to_${name} { name = "shop"; set_identifier = "${name}"; failover_routing_policy { type = "${type}";}; alias { name = aws_lb.${name}.dns_name;} }\n`;
    expect(read(record("a", "SECONDARY") + record("b", "PRIMARY"))).toMatchObject({
      edges: ["to_b -> b|a: DNS records of one name; aws_lb.a is the standby"],
      exposed: ["to_b"],
    });
  });

  it("are found by ids and addresses in a state", () => {
    const environment = [
      { variables: { DB_URL: "postgres://me:hunter2@db.x.rds.amazonaws.com:5432/a", APP: "files" } },
    ];
    const resources = Object.entries({
      aws_db_instance: { id: "db-1", address: "db.x.rds.amazonaws.com" },
      aws_s3_bucket: { id: "files", bucket: "files" },
      aws_lambda_function: { id: "api", environment },
    }).map(([type, attributes]) => ({ type, name: "a", instances: [{ attributes }] }));
    const text = JSON.stringify({ version: 4, terraform_version: "1.9.2", resources });
    const services = terraformImporter.parse([{ file: "state", text }], new ImportDiagnostics());
    expect(services.map(({ dependsOn }) => dependsOn)).toMatchObject([
      [],
      [{ name: "aws_db_instance.a", origin: "DB_URL" }],
    ]);
  });
});

describe("the downtime of a cloud system", () => {
  // Seconds per year, from the presets.
  const REGION = (5 * HOUR) / 10;
  const ZONE = (3.8 * HOUR) / 10;
  const INCIDENTS = (3.4 * HOUR) / 9;

  it("has one incident rate for each product, however many services use it", () => {
    const tasks = ["a", "b", "c"].map((name) => fargate(name, 2, BEHIND_BALANCER.replace("web", name)));
    const rules = ["a", "b", "c"].map(
      (name) => `
      aws_lb_target_group.${name} { }
      aws_lb_listener_rule.${name} { listener_arn = aws_lb_listener.http.arn; action { target_group_arn = aws_lb_target_group.${name}.arn;} }`,
    );
    const { downtime } = estimate(SUBNETS + BALANCER + tasks.join("") + rules.join(""));
    expect(downtime! / (2 * INCIDENTS + REGION)).toBeCloseTo(1, 2);
  });

  it("includes a zone's outages for an instance, but not for a group that replaces it", { tags: "deep" }, () => {
    const instance = estimate(`${SUBNETS}\naws_instance.a { subnet_id = aws_subnet.a.id }`).downtime!;
    const group = estimate(`${SUBNETS}\naws_autoscaling_group.a { min_size = 1; vpc_zone_identifier = ${BOTH} }`)
      .downtime!;
    expect((instance - group) / ZONE).toBeCloseTo(1, 0);
  });
});
