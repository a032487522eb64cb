import { describe, expect, it } from "vitest";
import { importTexts } from "./repository/systemHelpers.js";
import { read } from "./terraformSystemHelpers.js";

const DATABASE = "aws_db_instance.db { multi_az = true; backup_retention_period = 7 }";
const module = (name: string, source: string, more = "") => `
module "${name}" {
  source = "${source}"
  ${more}
}`;

describe("remote modules", () => {
  it("takes a module named after Lambda for a function, with its URL and its policy", () => {
    const { edges } = read(`
      ${module("api", "github.com/acme/modules//lambda", "policy = aws_iam_policy.api.arn")}
      aws_lambda_function_url.api { function_name = module.api.function_name }
      aws_cloudfront_distribution.cdn { origin { domain_name = aws_lambda_function_url.api.function_url;} }
      aws_iam_policy.api { policy = aws_dynamodb_table.links.arn }
      aws_dynamodb_table.links { }`);
    expect(edges.toSorted()).toEqual([
      "api -> links: aws_iam_policy.api gives access to it",
      "cdn -> api: domain_name",
    ]);
  });

  it("finds an application by its inputs, and routes to it through its target group", () => {
    const { edges, names } = read(`${DATABASE}
      ${module("shop", "acme/thing/aws", 'image = "shop"; target_group_arn = aws_lb_target_group.a.arn; db = aws_db_instance.db.address')}
      ${module("base", "acme/network/aws")}
      aws_lb.front { }
      aws_lb_listener.a { load_balancer_arn = aws_lb.front.arn; default_action { target_group_arn = aws_lb_target_group.a.arn;} }
      aws_lb_target_group.a { }`);
    expect(names).not.toContain("base");
    expect(edges.toSorted()).toEqual(["front -> shop: target of aws_lb_target_group.a", "shop -> db: db"]);
  });

  it("takes a module named after ECS with a number of tasks for an ECS service", () => {
    const { values, findings } = read(module("shop", "github.com/acme/modules//ecs", "desired_count = 1"));
    expect(values).toMatchObject({ managed: "aws-ecs-fargate", nodes: 1 });
    expect(findings.map(({ change }) => change)).toEqual(["Set `desired_count = 2`."]);
  });

  it.each([
    ["rds", 'engine = "aurora-mysql"; instances = 1', "aws-aurora", ["Set `instances = 2`."]],
    ["rds", 'engine = "aurora-mysql"; instance_count = 2', "aws-aurora", []],
    ["database", "multi_az = false", "aws-rds", ["Set `multi_az = true`."]],
    ["postgres", 'resource_group_name = "a"; high_availability = true', "azure-postgresql-ha", []],
    ["cloud-sql", "high_availability = true", "gcp-cloud-sql-ha", []],
  ])("reads a remote module %s with %s", (name, inputs, managed, fixes) => {
    const { values, findings } = read(module("db", `github.com/acme/modules//${name}`, inputs));
    expect(values).toMatchObject({ managed });
    expect(findings.map(({ change }) => change)).toEqual(fixes);
  });

  it("does not take a folder with other variables for the module of another repository", () => {
    const { services } = read({
      "app/main.tf": module("users", "github.com/acme/modules//rds", 'username = "a"'),
      "rds/main.tf": DATABASE,
    });
    expect(services.find(({ name }) => name.includes("users"))?.stub?.isUnmodeled).toBe(true);
  });
});

describe("unfamiliar resources", () => {
  it("reads Azure Managed Redis, which has a replica by default", () => {
    const redis = (more: string) => read(`azurerm_managed_redis.a { sku_name = "Balanced_B0"; ${more} }`);
    expect(redis("").values).toMatchObject({ managed: "azure-redis-zone-redundant", nodes: 2 });
    expect(redis("high_availability_enabled = false").codes).toEqual(["no-standby"]);
  });

  it("draws a store of an unknown type that is used, and names the rest", () => {
    const { edges, omissions } = read(`
      aws_instance.app { user_data = aiven_kafka.events.service_uri }
      aiven_kafka.events { }
      aiven_kafka_topic.orders { }
      aiven_valkey.spare { }
      google_cloud_tasks_queue.jobs { }
      data "azurerm_kubernetes_cluster" "shared" {}`);
    expect(edges).toEqual(["app -> events: user_data"]);
    expect(omissions.join()).toMatch(/google_cloud_tasks_queue.*spare.*azurerm_kubernetes_cluster\.shared/);
    expect(omissions.join()).not.toMatch(/topic|orders/);
  });

  it("reports the single NAT gateway of a remote module", () => {
    const network = module("net", "github.com/acme/modules//vpc", "single_nat_gateway = true");
    expect(read(`${network}\naws_ecs_service.app { desired_count = 2 }`).codes).toEqual(["one-gateway"]);
  });
});

describe("counts and addresses", () => {
  it("notes a count that cannot be evaluated, except for a bastion", () => {
    const { findings } = read(`variable "n" {}
      aws_rds_cluster_instance.db { count = var.n }
      aws_instance.bastion { count = var.n }`);
    expect(findings.map(({ severity, text }) => `${severity}: ${text}`)).toEqual([
      "note: hasim cannot tell whether aws_rds_cluster_instance.db is redundant, because var.n has no default. The figures assume 1 instance.",
    ]);
  });

  const pair = (green: number) =>
    Object.entries({ blue: 2, green })
      .map(
        ([color, count]) => `
      aws_lb_target_group.${color} { }
      aws_ecs_service.${color} { desired_count = ${count}; task_definition = aws_ecs_task_definition.app.arn; load_balancer { target_group_arn = aws_lb_target_group.${color}.arn;}; service_registries { registry_arn = aws_service_discovery_service.app.arn;} }`,
      )
      .join("") +
    `
      aws_service_discovery_service.app { name = "app" }
      aws_ecs_task_definition.app { container_definitions = jsonencode([{environment = [{name = "OWN_HOST", value = "app.local"}]}]) }`;

  it("leaves out the idle half of a blue/green pair", () => expect(read(pair(0)).names).toEqual(["blue"]));

  it("does not take a service's own name for a call to its sibling", () => expect(read(pair(2)).edges).toEqual([]));

  it("finds the bucket of another root module that an origin names", () => {
    const { edges } = read({
      "storage/main.tf": 'aws_s3_bucket.site { bucket = "www.example.com" }',
      "edge/main.tf":
        'aws_cloudfront_distribution.cdn { origin { domain_name = "www.example.com.s3.eu-west-1.amazonaws.com";} }',
    });
    expect(edges).toEqual(["cdn -> site: domain_name"]);
  });

  it("doubts the number of machines only if their own count is unknown, or follows from one that is", () => {
    const { find } = importTexts(`variable "n" {}
      aws_subnet.a { count = var.n }
      aws_instance.web { count = length(aws_subnet.a) }
      aws_instance.api { subnet_id = aws_subnet.a[0].id }`);
    expect(["web", "api"].map((name) => find(name).findings?.[0]?.code)).toEqual(["unknown-count", "single-replica"]);
  });
});

describe("workloads that Terraform creates", () => {
  const CLUSTER = `${DATABASE}\naws_eks_cluster.main { }\naws_eks_fargate_profile.all { }`;

  it("reads the workloads, stores and Ingress of a Helm release, and skips add-ons", () => {
    const { edges, entries, unknown, find } = importTexts(`${CLUSTER}
helm_release.certs { name = "certs"; chart = "cert-manager" }
resource "helm_release" "shop" {
  name = "shop"
  chart = "shop"
  values = [<<EOT
web:
  replicas: 1
worker:
  replicas: 2
ingress:
  enabled: true
  className: alb
postgresql:
  host: "\${aws_db_instance.db.address}"
clickhouse:
  replicaCount: 3
EOT
  ]
}`);
    expect([entries, unknown]).toEqual([["shop.web"], ["shop.clickhouse"]]);
    expect(edges).toEqual(["web", "worker"].flatMap((one) => [`shop.${one} -> db`, `shop.${one} -> shop.clickhouse`]));
    expect(find("shop.web").findings).toMatchObject([{ settings: [{ name: "web.replicas", value: "2" }] }]);
  });

  it("takes a release of unknown pods for the user of the stores that it is given", () => {
    const { needed, unknown } = importTexts(`${CLUSTER}
      helm_release.shop { chart = "shop"; set { name = "db.host"; value = aws_db_instance.db.address;} }`);
    expect([needed, unknown]).toEqual([["db", "main", "shop"], ["shop"]]);
  });

  it("follows an Ingress to a Deployment, and a Secret to its database", () => {
    const { find, entries, codes } = importTexts(`${DATABASE}
      kubernetes_secret.db { metadata { name = "db";}; data = { URL = aws_db_instance.db.address;} }
      kubernetes_deployment.shop { metadata { name = "shop";}; spec { template { metadata { labels = {app = "shop"};}; spec { container { env_from { secret_ref { name = kubernetes_secret.db.metadata[0].name;};};};};};} }
      kubernetes_service.shop { metadata { name = "store";}; spec { selector = {app = "shop"};} }
      kubernetes_ingress_v1.shop { spec { default_backend { service { name = "store";};};} }`);
    expect([entries, codes]).toEqual([["shop"], ["single-replica"]]);
    expect(find("shop").dependsOn).toMatchObject([{ name: "aws_db_instance.db", basis: { kind: "variable" } }]);
  });
});

describe("containers", () => {
  it("puts the tasks of a definition for EC2 on the machine that joins the cluster", () => {
    const { edges } = read(`
      aws_ecs_task_definition.web { requires_compatibilities = ["EC2"] }
      aws_ecs_service.web { task_definition = aws_ecs_task_definition.web.arn; desired_count = 2 }
      aws_instance.host { user_data = "echo ECS_CLUSTER=shop" }`);
    expect(edges).toEqual(["web -> host: its tasks run there"]);
  });

  it("links container apps by their short names", () => {
    const app = (name: string, more: string) =>
      `azurerm_container_app.${name} { name = "${name}"; container_app_environment_id = azurerm_container_app_environment.a.id; ${more} }`;
    const inner = "ingress { target_port = 80;}";
    const { edges } = importTexts(`azurerm_container_app_environment.a { }
      ${app("door", "ingress { external_enabled = true;}")}
      ${app("orders", `${inner}; template { container { env { name = "TAX_URL"; value = "http://tax:80";};};}`)}
      ${app("tax", inner)}
      ${app("mailer", "")}`);
    expect(edges).toEqual(["orders -> tax"]);
  });

  it.each([
    ["LRS", "ZRS"],
    ["RAGRS", "RAGZRS"],
  ])("advises against %s for storage that an app uses", (type, better) => {
    const { findings } = read(`azurerm_storage_account.files { account_replication_type = "${type}" }
      azurerm_linux_web_app.shop { app_settings = { KEY = azurerm_storage_account.files.primary_access_key;} }`);
    expect(findings.map(({ code }) => code)).toEqual(["unknown-count", "zonal-storage"]);
    expect(findings.slice(1).map(({ change }) => change)).toEqual([`Set \`account_replication_type = "${better}"\`.`]);
  });

  it("models a serverless cache", () => {
    const { values, codes } = read('aws_elasticache_serverless_cache.sessions { engine = "memcached" }');
    expect([values?.managed, codes]).toEqual(["aws-elasticache-multi-az", []]);
  });
});
