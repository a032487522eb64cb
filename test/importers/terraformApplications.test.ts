import { describe, expect, it } from "vitest";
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
    expect(edges.toSorted()).toEqual(["api -> links: allowed for aws_iam_policy.api", "cdn -> api: domain_name"]);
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

  it("does not take a folder with other variables for the module of another repository", () => {
    const { services } = read({
      "app/main.tf": module("users", "github.com/acme/modules//rds", 'username = "a"'),
      "rds/main.tf": DATABASE,
    });
    expect(services.find(({ name }) => name.includes("users"))?.stub?.isUnmodeled).toBe(true);
  });
});

describe("workloads that Terraform creates", () => {
  const CLUSTER = `${DATABASE}\naws_eks_cluster.main { }\naws_eks_fargate_profile.all { }`;

  it("reads the workloads, stores and Ingress of a Helm release, and skips add-ons", () => {
    const { edges, exposed, findings, names } = read(`${CLUSTER}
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
    expect(names.toSorted()).toEqual(["clickhouse", "db", "ingress", "web", "worker"]);
    expect(exposed).toEqual(["ingress"]);
    expect(edges).toEqual(
      expect.arrayContaining([
        "ingress -> web: ingress",
        "web -> db: postgresql.host",
        "web -> clickhouse: clickhouse",
      ]),
    );
    expect(findings.map(({ change }) => change)).toEqual(["Set `web.replicas` to 2 in the chart's values."]);
  });

  it("follows an Ingress to a Deployment, and a Secret to its database", () => {
    const { edges, exposed, codes } = read(`${DATABASE}
      kubernetes_secret.db { metadata { name = "db";}; data = { URL = aws_db_instance.db.address;} }
      kubernetes_deployment.shop { metadata { name = "shop";}; spec { template { metadata { labels = {app = "shop"};}; spec { container { env_from { secret_ref { name = kubernetes_secret.db.metadata[0].name;};};};};};} }
      kubernetes_service.shop { metadata { name = "store";}; spec { selector = {app = "shop"};} }
      kubernetes_ingress_v1.shop { spec { default_backend { service { name = "store";};};} }`);
    expect([exposed, codes]).toEqual([["shop"], ["single-replica"]]);
    expect(edges).toEqual([expect.stringMatching(/^shop -> db: (?!assumed)/)]);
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

  it("links container apps by their short names, and assumes that the exposed one calls the others", () => {
    const app = (name: string, more: string) =>
      `azurerm_container_app.${name} { name = "${name}"; container_app_environment_id = azurerm_container_app_environment.a.id; ${more} }`;
    const inner = "ingress { target_port = 80;}";
    const { edges } = read(`azurerm_container_app_environment.a { }
      ${app("door", "ingress { external_enabled = true;}")}
      ${app("orders", `${inner}; template { container { env { name = "TAX_URL"; value = "http://tax:80";};};}`)}
      ${app("tax", inner)}
      ${app("mailer", "")}`);
    expect(edges).toEqual([expect.stringMatching(/^door -> orders: assumed/), "orders -> tax: TAX_URL"]);
  });

  it.each([
    ["LRS", "ZRS"],
    ["RAGRS", "RAGZRS"],
  ])("advises against %s for storage that an app uses", (type, better) => {
    const { findings } = read(`azurerm_storage_account.files { account_replication_type = "${type}" }
      azurerm_linux_web_app.shop { app_settings = { KEY = azurerm_storage_account.files.primary_access_key;} }`);
    expect(findings.map(({ change }) => change)).toEqual([`Set \`account_replication_type = "${better}"\`.`]);
  });

  it("does not count a machine that ends itself, and models a serverless cache", () => {
    const { services, codes } = read(`
      aws_launch_template.a { user_data = "aws autoscaling update-auto-scaling-group --desired-capacity 0" }
      aws_autoscaling_group.first { min_size = 1; launch_template { id = aws_launch_template.a.id;} }
      aws_autoscaling_group.web { min_size = 2 }
      aws_elasticache_serverless_cache.sessions { engine = "memcached" }`);
    expect(codes).toEqual([]);
    expect(services.map(({ auxiliaryRole, stub }) => stub ?? auxiliaryRole)).toEqual([
      undefined,
      "a one-off task",
      undefined,
    ]);
  });
});
