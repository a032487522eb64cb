// @module-tag deep

import { describe, expect, it } from "vitest";
import { sampleCases } from "../../sampling.js";
import { toHcl } from "../terraformSystemHelpers.js";
import { checkAsJson, reviewWithoutFigures, runIn, workload, writeRepository } from "./repositoryHelpers.js";
import { writeEcsService } from "./systemHelpers.js";

const write = (settings: string, ...manifests: string[]) =>
  writeRepository({ "app.yaml": manifests.join("---\n"), "hasim.yaml": settings });
const check = (settings: string, ...manifests: string[]) => reviewWithoutFigures(write(settings, ...manifests));

const WEB = workload("web", 2);

describe("a service that hasim.yaml describes", () => {
  it.each([
    ["architecture: single", "single-replica"],
    ["architecture: Standalone", "single-replica"],
    ["architecture: single, nodes: 1", "single-replica"],
    ["architecture: backup-and-restore", "single-replica"],
    ["managed: aws-rds", "no-standby"],
    ["managed: AWS RDS", "no-standby"],
    ["managed: gcp-memorystore", "no-standby"],
  ])("is a single point of failure with %s", async (kind, code) => {
    const { endToEnd, findings } = await check(`services:\n  web: {dependsOn: [db]}\n  db: {${kind}}`, WEB);
    expect(endToEnd.singlePoints).toEqual(["db"]);
    expect(findings.find(({ service }) => service === "db")).toMatchObject({ code, file: "hasim.yaml", line: 3 });
  });

  it.each(sampleCases(2, ["managed: aws-rds", "architecture: single"]))(
    "with %s gets a fix that halves its downtime",
    async (kind) => {
      const { findings } = (await checkAsJson(write(`services:\n  web: {dependsOn: [db]}\n  db: {${kind}}`, WEB)))
        .review;
      const { effect } = findings.find(({ service }) => service === "db");
      expect(effect.mended.mean).toBeLessThan(effect.now.mean / 2);
    },
  );

  it.each(["architecture: active-passive", "managed: aws-rds-multi-az", "availability: 99.9%"])(
    "is none with %s",
    async (kind) => {
      const { endToEnd } = await check(`services:\n  web: {dependsOn: [db]}\n  db: {${kind}}`, WEB);
      expect(endToEnd).toMatchObject({ singlePoints: [], lacksDatabase: false });
    },
  );
});

describe("a dependency that hasim.yaml states", () => {
  const listEdges = ({ endToEnd }) => endToEnd.dependencies.map(({ from, to }) => `${from} -> ${to}`).sort();
  const store = workload("store", 1, {}, "postgres");

  it("replaces the guess about who uses a store", async () => {
    const services = [
      workload("web", 2, { A_URL: "http://orders", B_URL: "http://users" }),
      workload("orders", 2),
      workload("users", 2),
      store,
    ];
    expect(listEdges(await check("", ...services))).toContain("users -> store");
    const corrected = await check("services: {orders: {dependsOn: [store]}}", ...services);
    expect(listEdges(corrected)).toEqual(["orders -> store", "web -> orders", "web -> users"]);
  });

  it("keeps that guess if the stated user is only a worker", async () => {
    const review = await check("services: {worker: {dependsOn: [store]}}", WEB, workload("worker", 1), store);
    expect(listEdges(review)).toEqual(["web -> store", "worker -> store"]);
  });

  it("makes a tool a part of the application", async () => {
    const { endToEnd } = await check("services: {web: {dependsOn: [grafana]}}", WEB, workload("grafana", 1));
    expect(endToEnd.services).toContainEqual({ name: "grafana", isNeeded: true, status: "needed", role: null });
  });
});

it("does not call the diagram incomplete for what the listed entry points leave out", async () => {
  const other = [workload("blog", 1, { DB_HOST: "store" }), workload("store", 1, {}, "postgres")];
  const { endToEnd } = await check("entryPoints: [shop]", workload("shop", 2), ...other);
  expect(endToEnd.gaps).toEqual([]);
});

it("counts shards, which are all needed, as a single point of failure", async () => {
  const { endToEnd } = await check("services: {web: {need: 2}}", WEB);
  expect(endToEnd.singlePoints).toEqual(["web"]);
});

it("corrects a function that runs in the background", async () => {
  const folder = writeRepository({
    "main.tf": toHcl(`${writeEcsService("web")}aws_db_instance.db { engine = "postgres" }
aws_lambda_function.nightly { }
aws_cloudwatch_event_target.timer { arn = aws_lambda_function.nightly.arn }`),
    "hasim.yaml": "services: {aws_lambda_function.nightly: {dependsOn: [aws_db_instance.db]}}",
  });
  expect((await reviewWithoutFigures(folder)).endToEnd.backgroundWork).toMatchObject([
    { uses: ["aws_db_instance.db"] },
  ]);
});

it("names the unreadable file that may define an unknown service", async () => {
  const folder = writeRepository({
    "main.tf": 'resource "aws_instance" "web" {',
    "hasim.yaml": "entryPoints: [aws_instance.web]",
  });
  expect((await runIn(folder, "check .")).stderr).toMatch(/main\.tf:1.*not valid HCL.*unknown service/s);
});

it("asks for no redundancy within the alternatives that hasim.yaml names", async () => {
  const folder = writeRepository({
    "main.tf": toHcl(`${writeEcsService("web")}aws_instance.dns_main { }\naws_instance.dns_spare { }`),
    "hasim.yaml":
      "services: {aws_ecs_service.web: {dependsOn: [{anyOf: [aws_instance.dns_main, aws_instance.dns_spare]}]}}",
  });
  expect((await reviewWithoutFigures(folder)).findings.map(({ code }) => code)).not.toContain("single-replica");
});

it("counts a bucket that was left out once hasim.yaml names its user", async () => {
  const folder = writeRepository({
    "main.tf": toHcl(`${writeEcsService("web")}aws_s3_bucket.media { }`),
    "hasim.yaml": "services: {aws_ecs_service.web: {dependsOn: [aws_s3_bucket.media]}}",
  });
  const { services } = (await reviewWithoutFigures(folder)).endToEnd;
  expect(services).toContainEqual({ name: "aws_s3_bucket.media", isNeeded: true, status: "needed", role: null });
});

it("keeps a missing standby in view when hasim.yaml gives that service an availability", async () => {
  const folder = writeRepository({
    "main.tf": toHcl(`${writeEcsService("web", { SEARCH_URL: "aws_opensearch_domain.search.endpoint" })}
aws_opensearch_domain.search { cluster_config { instance_count = 1; } }`),
  });
  const before = await reviewWithoutFigures(folder);
  writeRepository({ "hasim.yaml": "services: {aws_opensearch_domain.search: {availability: 99.5%}}" }, folder);
  for (const { findings, endToEnd } of [before, await reviewWithoutFigures(folder)]) {
    expect(findings.map(({ code }) => code)).toContain("no-standby");
    expect(endToEnd.singlePoints).toEqual(["aws_opensearch_domain.search"]);
  }
});

it("does not charge for a second container on the same Docker host", async () => {
  const files = { "compose.yaml": 'services: {web: {image: shop, ports: ["80:80"], restart: always}}' };
  const getCost = async (settings: string) =>
    (await checkAsJson(writeRepository({ ...files, "hasim.yaml": settings }))).review.endToEnd.costPerYear;
  expect(await getCost("services: {web: {replicas: 2}}")).toBe(await getCost(""));
});
