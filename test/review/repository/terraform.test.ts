import { join, relative } from "node:path";
import { describe, expect, it } from "vitest";
import { readRepository } from "../../../src/cli/repository/readRepository.js";
import { describeRole } from "../../../src/review/model/roles.js";
import { workload, writeRepository } from "./repositoryHelpers.js";

/** Imports a repository without simulating it, and describes its entry points, edges, findings and files in one line. */
async function check(files: Record<string, string>, paths = "."): Promise<string> {
  const folder = writeRepository(files);
  const { services, entryPoints, repository } = await readRepository(
    paths.split(" ").map((path) => join(folder, path)),
    {},
  );
  return [
    ...entryPoints.map(({ name, origin }) => `entry ${name} (${origin})`),
    ...services.flatMap(({ name, dependsOn = [], findings = [], auxiliaryRole }) => [
      ...(auxiliaryRole ? [`${name} (${describeRole(auxiliaryRole)})`] : []),
      ...dependsOn.map((edge) => `${name} ${edge.isSoft ? "~" : "─"} ${edge.name} (${edge.origin})`),
      ...findings.map(({ at, text, change }) => `${relative(folder, at.file)}:${at.line} ${text} ${change}`),
    ]),
    ...repository.skipped.map(({ reason }) => reason),
    `${repository.unreadable.length} unreadable`,
  ].join("; ");
}

/** Writes a resource whose arguments are separated by semicolons. */
const resource = (address: string, body = ""): string =>
  `resource "${address.replace(".", '" "')}" {\n${body.replaceAll(" { ", " {\n").replaceAll(";", "\n")}\n}\n`;

const database = (name: string): string =>
  resource(`aws_db_instance.${name}`, `identifier = "${name}"; multi_az = true; backup_retention_period = 7`);
const CLUSTER = resource("aws_eks_cluster.main");

describe("a fix in Terraform source", () => {
  it("names the variable that is set at its line, through modules", async () => {
    const text = await check({
      "main.tf": 'variable "db_ha" {}\nmodule "db" {\n source = "./db"\n standby = var.db_ha\n}',
      "terraform.tfvars": "db_ha = false",
      "db/main.tf": `variable "standby" {}\nvariable "days" { default = 0 }\n${resource("aws_db_instance.this", "multi_az = var.standby; backup_retention_period = var.days")}`,
    });
    expect(text).toMatch(/terraform\.tfvars:1 db has no standby.*Set `db_ha = true`/);
    expect(text).toMatch(/db\/main\.tf:2 db has no automatic backups.*Set `days = 7`/);
  });

  it("raises a maximum that would forbid a second instance", async () => {
    const group = resource("aws_autoscaling_group.web", "min_size = local.n; desired_capacity = local.n; max_size = 1");
    expect(await check({ "main.tf": `locals { n = 1 }\n${group}` })).toContain("Set `n = 2` and `max_size = 2`");
  });

  it("asks for replication, and no load balancer, for a database on a machine", async () => {
    expect(await check({ "main.tf": resource("aws_instance.postgres") })).toContain("Add a standby in another zone");
  });
});

describe("a cluster and its databases", () => {
  it("covers the only database of a platform without workloads, and says so", async () => {
    const text = await check({ "main.tf": CLUSTER + database("orders") });
    expect(text).toContain("no manifest shows what runs on it");
    expect(text).toMatch(/─ aws_db_instance\.orders/);
  });

  it("assumes no edge to a database whose user is known", async () => {
    const text = await check({
      "main.tf": CLUSTER + database("orders"),
      "web.yml": workload("web", 2, { API_URL: "http://api" }),
      "api.yml": workload("api", 2, { DB_HOST: "orders.abc.eu-west-1.rds.amazonaws.com" }),
    });
    expect(text.match(/─ aws_db_instance\.orders/g)).toHaveLength(1);
  });
});

describe("edges and entry points on AWS", () => {
  it("follows a CDN's origin through a DNS record, and no CORS origin", async () => {
    const text = await check({
      "main.tf":
        resource("aws_cloudfront_distribution.cdn", 'origin { domain_name = "lb.example.org";}') +
        resource("aws_route53_record.lb", 'name = "lb.example.org"; alias { name = aws_lb.app.dns_name;}') +
        resource("aws_lb.app") +
        resource(
          "aws_apigatewayv2_api.api",
          "cors_configuration { allow_origins = [aws_cloudfront_distribution.cdn.domain_name];}",
        ),
    });
    expect(text).toContain("─ aws_lb.app");
    expect(text).not.toContain("─ aws_cloudfront_distribution.cdn");
  });

  it("assumes that the back end uses the only database, and leaves out a build server", async () => {
    const text = await check({
      "main.tf":
        resource("aws_lb.public") +
        resource("aws_instance.frontend") +
        resource("aws_instance.backend") +
        resource("aws_instance.ec2", 'tags = { Name = "Jenkins-Server";}') +
        database("orders"),
    });
    expect(text).toContain("aws_instance.backend ─ aws_db_instance.orders");
    expect(text).toContain("aws_instance.ec2 (a build tool)");
  });
});

describe("machines that serve no requests", () => {
  it("include the source of an image, and a target without weight", async () => {
    const target = (name: string): string =>
      resource(`aws_instance.${name}`) +
      resource(`aws_lb_target_group.${name}`) +
      resource(
        `aws_lb_target_group_attachment.${name}`,
        `target_group_arn = aws_lb_target_group.${name}.arn; target_id = aws_instance.${name}.id`,
      );
    const weigh = (name: string, weight: number): string =>
      `target_group { arn = aws_lb_target_group.${name}.arn; weight = ${weight};};`;
    const text = await check({
      "main.tf":
        resource("aws_lb.front") +
        resource(
          "aws_lb_listener.http",
          `load_balancer_arn = aws_lb.front.arn; default_action { forward { ${weigh("blue", 100)}${weigh("green", 0)}};}`,
        ) +
        target("blue") +
        target("green") +
        resource("aws_instance.seed") +
        resource("aws_ami_from_instance.app", "source_instance_id = aws_instance.seed.id"),
    });
    expect(text).toContain("aws_instance.seed (the source of a machine image)");
    expect(text).toMatch(/─ aws_instance\.blue .*~ aws_instance\.green /);
  });
});

describe("files beside Terraform source", () => {
  it("skips a committed state, which would count each resource twice", async () => {
    const text = await check({ "main.tf": database("orders"), "terraform.tfstate": '{"terraform_version": "1.9.0"}' });
    expect(text).toMatch(/a state or plan beside its source code.*0 unreadable/);
  });

  it("reads neither Packer templates nor the Compose file of what ECS runs", async () => {
    const text = await check({
      "main.tf": resource("aws_ecs_service.api", "desired_count = 2"),
      "image.pkr.hcl": 'variable "region" {\n}\n',
      "compose.prod.yml": "services:\n  api:\n    image: shop/api\n",
    });
    expect(text).toContain("0 unreadable");
    expect(text).toContain("another way to run the system");
  });

  it("evaluates a .tf file that is named beside a folder, and refuses a lone variable file", async () => {
    const files = { "k8s/web.yml": workload("web", 2), "db.tf": database("orders"), "prod.tfvars": "" };
    expect(await check(files, "k8s db.tf")).toContain("─ aws_db_instance.orders");
    await expect(check(files, "k8s prod.tfvars")).rejects.toMatchObject({
      problems: [{ message: expect.stringContaining("--env selects") }],
    });
  });
});

describe("the environment", () => {
  it("is the only one with cloud resources, if the shared code has none", async () => {
    const text = await check({
      "bootstrap/main.tf": resource("aws_s3_bucket.state"),
      "global/ecr/main.tf": resource("aws_ecr_repository.app"),
      "global/iam/main.tf": resource("aws_iam_role.app"),
      "live/dev/main.tf": database("orders"),
    });
    expect(text).toContain("entry aws_db_instance.orders");
  });
});

describe("Terragrunt units", () => {
  it("reads registry modules, dependencies and variable files", async () => {
    const text = await check({
      "modules/app/main.tf": `variable "db" {}\nvariable "n" {}\n${resource("aws_autoscaling_group.this", "min_size = var.n; launch_configuration = aws_launch_configuration.this.id")}${resource("aws_launch_configuration.this", "user_data = var.db")}`,
      "live/prod/sizes.tfvars": "n = 1",
      "live/prod/app/terragrunt.hcl": `terraform {
          source = "../../../modules/app"
          extra_arguments "sizes" { required_var_files = [find_in_parent_folders("sizes.tfvars")] }
        }
        dependency "db" { config_path = "../orders" }
        inputs = { n = 5, db = dependency.db.outputs.db_instance_address }`,
      "live/prod/orders/terragrunt.hcl":
        'terraform { source = "tfr:///terraform-aws-modules/rds/aws?version=6.0.0" }\ninputs = { multi_az = false }',
    });
    expect(text).toMatch(/─ orders [^(]*\(user_data\)/);
    expect(text).toMatch(/orders\/terragrunt\.hcl:2 orders has no standby/);
    expect(text).toMatch(/sizes\.tfvars:1 app runs a single instance/);
  });
});
