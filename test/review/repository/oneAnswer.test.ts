// @module-tag deep
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "vitest";
import { formatRoughDuration } from "../../../src/input/units/duration.js";
import { sampleCases } from "../../sampling.js";
import { checkAsJson, commitAll, runIn, workload, writeRepository } from "./repositoryHelpers.js";

const SCENARIOS = fileURLToPath(new URL("../../../scenarios", import.meta.url));

const COMPOSE = `services:
  web: {image: shop/web, restart: always, ports: ["80:8080"], environment: {DATABASE_URL: "postgres://postgres/shop"}}
  postgres: {image: postgres, restart: always}
`;

const BALANCER = `provider "aws" { region = "us-east-1" }
resource "aws_subnet" "a" { availability_zone = "us-east-1a" }
resource "aws_subnet" "b" { availability_zone = "us-east-1b" }
resource "aws_lb" "front" { subnets = [aws_subnet.a.id, aws_subnet.b.id] }
resource "aws_lb_target_group" "app" {}
resource "aws_lb_listener" "http" {
  load_balancer_arn = aws_lb.front.arn
  default_action { target_group_arn = aws_lb_target_group.app.arn }
}
`;

const FARGATE = `${BALANCER}
resource "aws_ecs_task_definition" "app" {
  container_definitions = jsonencode([{ name = "app", environment = [{ name = "DB_HOST", value = aws_db_instance.db.address }] }])
}
resource "aws_ecs_service" "app" {
  launch_type = "FARGATE"
  desired_count = 3
  task_definition = aws_ecs_task_definition.app.arn
  network_configuration { subnets = [aws_subnet.a.id, aws_subnet.b.id] }
  load_balancer { target_group_arn = aws_lb_target_group.app.arn }
}
resource "aws_db_instance" "db" { multi_az = true }
`;

const SCALING_GROUP = `${BALANCER}
resource "aws_launch_template" "app" { user_data = "\${aws_db_instance.db.address} \${aws_elasticache_cluster.cache.cluster_address}" }
resource "aws_autoscaling_group" "app" {
  min_size = 2
  health_check_type = "ELB"
  vpc_zone_identifier = [aws_subnet.a.id, aws_subnet.b.id]
  target_group_arns = [aws_lb_target_group.app.arn]
  launch_template { id = aws_launch_template.app.id }
}
resource "aws_db_instance" "db" {}
resource "aws_elasticache_cluster" "cache" { engine = "redis" }
`;

const PODS = `${workload("web", 2, { API_URL: "http://api" })}---\n${workload("api", 1)}`;
const PATRONI = readFileSync(join(SCENARIOS, "files/patroni.yml"), "utf8");

const runAsJson = async (folder: string, input: string) =>
  JSON.parse((await runIn(folder, `run ${input} --json`)).stdout);

/** `check` estimates each cluster to about 10%, and downtime under a few seconds is not shown. */
const expectClose = (actual: number, expected: number, what: string) =>
  expect(Math.abs(actual - expected), what).toBeLessThan(0.1 * expected + 2);

describe("one folder has one answer", () => {
  it.each(
    sampleCases(2, [
      [
        "Terraform",
        { "main.tf": SCALING_GROUP },
        ["aws_db_instance.db", "aws_elasticache_cluster.cache"],
        ["us-east-1", "us-east-1a"],
      ],
      ["Compose", { "compose.yaml": COMPOSE }, ["Docker host"], []],
      ["Kubernetes", { "app.yaml": PODS, "hasim.yaml": "availability: 99.99%" }, ["api"], []],
      ["Patroni with two etcd members", { "patroni.yml": PATRONI }, ["etcd"], []],
    ]),
  )("in check, run, and import then run: %s", async (_, files, singlePoints, singlePointSites) => {
    const folder = writeRepository(files);
    const { assessment, review } = await checkAsJson(folder);
    const run = await runAsJson(folder, ".");
    const text = (await runIn(folder, "run . --details")).stdout.replace(/\s+/g, " ");
    await runIn(folder, "import . --out imported.yaml");
    expect((await runAsJson(folder, "imported.yaml")).assessment).toEqual(run.assessment);

    const { scope, environment, annualCost } = run.assessment;
    expect(assessment).toMatchObject({ scope: "infrastructure", environment, annualCost: expect.closeTo(annualCost) });
    expect(scope).toBe("infrastructure");
    expect(review.endToEnd.downtimePerYear).toBeCloseTo(assessment.downtimePerYear.infrastructure, 0);
    for (const [name, seconds] of Object.entries<number>(run.assessment.downtimePerYear))
      expectClose(assessment.downtimePerYear[name], seconds, name);
    const listVerdicts = ({ targets }: { targets: { verdicts: object }[] }) => targets.map(({ verdicts }) => verdicts);
    expect(listVerdicts(assessment)).toEqual(listVerdicts(run.assessment));
    for (const { name, impactPerYear, ownDowntimePerYear } of review.endToEnd.services) {
      expectClose(impactPerYear, run.services[name].wouldSave, `the impact of ${name}`);
      expectClose(ownDowntimePerYear, run.services[name].own.downtimePerYear.mean, `${name} on its own`);
    }

    expect(review.endToEnd).toMatchObject({ singlePoints, singlePointSites });
    const listed = /Single points of failure (.*?) (?:Best possible|Annual cost|Pool )/.exec(text)![1]!;
    expect(listed.replace(/ \([^)]*\)/g, "").split(", ")).toEqual([...singlePoints, ...singlePointSites]);
  });

  it("has a container as a single point of failure only if nothing restarts it", async () => {
    const folder = writeRepository({ "compose.yaml": COMPOSE.replace("restart: always, ", "") });
    expect((await checkAsJson(folder)).review.endToEnd.singlePoints).toEqual(["Docker host", "web"]);
  });

  it("is judged in the same scope by check and run, whether a flag or hasim.yaml gives the environment", async () => {
    for (const [settings, flags, scope] of [
      ["{}", "--environment cloud", "production"],
      ["environment: cloud", "", "production"],
      ["scope: infrastructure", "--environment cloud", "infrastructure"],
      ["scope: production", "--environment cloud --scope cluster", "cluster"],
    ] as const) {
      const folder = writeRepository({ "app.yaml": PODS, "hasim.yaml": settings });
      for (const result of [await checkAsJson(folder, flags), await runAsJson(folder, `. ${flags}`.trim())])
        expect(result.assessment, `${settings} ${flags}`).toMatchObject({ scope, environment: "cloud" });
    }
  });
});

describe("one Docker host and a redundant cloud design", () => {
  it("rank the same by themselves and in a comparison", async () => {
    const folder = commitAll(writeRepository({ "compose.yaml": COMPOSE }));
    const before = (await checkAsJson(folder)).review.endToEnd;
    writeRepository({ "compose.yaml": null, "main.tf": FARGATE }, folder);
    const { review, comparison } = await checkAsJson(folder, "--base main");
    // The cloud design is spared the host's rack and facility (44m a year together), but has its region (31m).
    expect(before.downtimePerYear - review.endToEnd.downtimePerYear).toBeGreaterThan((44 - 31) * 60);
    expectClose(comparison.downtimePerYear.before, before.downtimePerYear, "the base");
    expect(comparison.costPerYear).toEqual({ before: before.costPerYear, after: review.endToEnd.costPerYear });
    const { stdout } = await runIn(folder, "check . --base main --format markdown");
    const saved = comparison.downtimePerYear.before - comparison.downtimePerYear.after;
    expect(stdout).toContain(`−${formatRoughDuration(saved)}/year of downtime`);
    expect(stdout).toContain("(infrastructure scope)");
  });
});

describe("a folder whose files show a cloud", () => {
  const HINT = "x-logs: logs.eu-west-1.compute.amazonaws.com\n";
  const ANNOTATED = PODS.replace("{name: web}", "{name: web, annotations: {eks.amazonaws.com/role-arn: web}}");

  it.each(
    sampleCases(2, [
      ["Kubernetes", { "app.yaml": ANNOTATED }],
      ["Compose", { "compose.yaml": HINT + COMPOSE }],
    ]),
  )("has the prices and repair times of one: %s", async (_, files) => {
    const folder = writeRepository(files);
    const { assessment, review } = await checkAsJson(folder);
    const { stdout: scenario } = await runIn(folder, "import .");
    expect(scenario).not.toContain("prices:");
    writeFileSync(join(folder, "stated.yaml"), `prices: cloud\n${scenario}`);
    const stated = await runAsJson(folder, "stated.yaml");
    expect(assessment).toMatchObject({
      environment: "cloud",
      annualCost: expect.closeTo(stated.assessment.annualCost),
    });
    // The figures that the effects of findings start from.
    for (const { name, downtimePerYear } of review.services)
      expectClose(downtimePerYear.mean, stated.services[name].own.downtimePerYear.mean, name);
  });

  it("is not moved there by the change that first shows it", async () => {
    const folder = writeRepository({ "app.yaml": ANNOTATED }, commitAll(writeRepository({ "app.yaml": PODS })));
    expect((await runIn(folder, "check . --base main")).stdout).toContain("no change in downtime, cost or findings");
  });
});
