// @module-tag deep
import { describe, expect, it } from "vitest";
import { toHcl } from "../terraformSystemHelpers.js";
import { reviewWithoutFigures, runIn, workload, writeRepository } from "./repositoryHelpers.js";

describe("a web app whose plan is not in the files", () => {
  const files = {
    "main.tf": toHcl(`azurerm_cosmosdb_account.data { }
azurerm_linux_web_app.shop { app_settings = { COSMOS_URL = azurerm_cosmosdb_account.data.endpoint }; }`),
  };
  const check = async (more = {}) =>
    (await runIn(writeRepository({ ...files, ...more }), "check .")).stdout.replace(/\s+/g, " ");

  it("may be a single point of failure", async () => {
    expect(await check()).toContain(
      "Single points of failure unknown, because the files do not show how many instances",
    );
  });

  it("is none if hasim.yaml gives it two instances", async () => {
    const output = await check({ "hasim.yaml": "services:\n  azurerm_linux_web_app.shop: {nodes: 2}" });
    expect(output).toContain("Single points of failure none found");
    expect(output).not.toContain("unknown-count");
  });
});

it("reports a cluster of one node as one host, and not as a workload without replicas", async () => {
  const review = await reviewWithoutFigures(
    writeRepository({
      "web.yaml": workload("web", 2),
      "main.tf": toHcl("aws_eks_node_group.main { scaling_config { desired_size = 1; min_size = 1; max_size = 1; }; }"),
    }),
  );
  expect(review.findings.filter(({ file }) => file === "main.tf").map(({ code }) => code)).toEqual(["one-host"]);
});

it("names the files that it read if none of them runs anything", async () => {
  const folder = writeRepository({ "map.yaml": "apiVersion: v1\nkind: Namespace\nmetadata: {name: shop}" });
  expect(await runIn(folder, "check .")).toMatchObject({
    code: 2,
    stderr: expect.stringContaining("map.yaml: defines nothing that runs"),
  });
});

it("does not take a bucket for the database of a function", async () => {
  const source = `aws_s3_bucket.files { }
aws_lambda_function.api { environment { variables = { BUCKET = aws_s3_bucket.files.id }; }; }`;
  const review = await reviewWithoutFigures(writeRepository({ "main.tf": toHcl(source) }));
  expect(review.endToEnd.lacksDatabase).toBe(true);
});

it.each([
  [2, []],
  [3, ["kafka"]],
])("counts three Kafka brokers with min.insync.replicas %i as %j", async (minimum, expected) => {
  const properties = `process.roles=broker,controller
controller.quorum.voters=1@a:9093,2@b:9093,3@c:9093
default.replication.factor=3
min.insync.replicas=${minimum}`;
  const review = await reviewWithoutFigures(writeRepository({ "server.properties": properties }));
  expect(review.endToEnd.singlePoints).toEqual(expected);
});

it.each([
  [1, ["files-rgw"]],
  [2, []],
])("counts a Rook object store with %i gateways as %j", async (instances, expected) => {
  const write = (kind: string, name: string, spec: string) =>
    `---\napiVersion: ceph.rook.io/v1\nkind: ${kind}\nmetadata: {name: ${name}}\nspec: ${spec}\n`;
  const review = await reviewWithoutFigures(
    writeRepository({
      "web.yaml": workload("web", 2, { S3_ENDPOINT: "http://rook-ceph-rgw-files" }),
      "ceph.yaml":
        write("CephCluster", "ceph", "{mon: {count: 3}}") +
        write("CephObjectStore", "files", `{gateway: {instances: ${instances}}}`),
    }),
  );
  expect(review.endToEnd.dependencies.map(({ from, to }) => `${from} -> ${to}`).sort()).toEqual([
    "files-rgw -> ceph",
    "web -> files-rgw",
  ]);
  expect(review.endToEnd.singlePoints).toEqual(expected);
});

const listSinglePoints = async (files) => (await reviewWithoutFigures(writeRepository(files))).endToEnd.singlePoints;

it.each([
  [2, ["db"]],
  [3, []],
])("finds the single points of %i instances that wait for one synchronous standby: %j", async (instances, points) => {
  const db = `apiVersion: postgresql.cnpg.io/v1\nkind: Cluster\nmetadata: {name: db}\nspec:\n  instances: ${instances}\n  postgresql: {synchronous: {method: any, number: 1}}\n`;
  expect(await listSinglePoints({ "db.yaml": db, "web.yaml": workload("web", 2, { DB_HOST: "db-rw" }) })).toEqual(
    points,
  );
});

it("counts the service that authorizes each request of an Ingress", async () => {
  const ingress = `apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: shop
  annotations: {nginx.ingress.kubernetes.io/auth-url: "http://gate.sso.svc.cluster.local/check"}
spec: {defaultBackend: {service: {name: web}}}
`;
  const gate = workload("gate", 1).replaceAll("metadata: {name: gate}", "metadata: {name: gate, namespace: sso}");
  expect(gate).toContain("namespace: sso");
  expect(await listSinglePoints({ "in.yaml": ingress, "web.yaml": workload("web", 2), "gate.yaml": gate })).toEqual([
    "gate",
  ]);
});

it.each([
  ["location", "google_container_cluster.main { location = var.x; initial_node_count = 1; }"],
  ["max_instance_count", "google_cloud_run_v2_service.web { template { scaling { max_instance_count = var.x; }; }; }"],
  [
    "zone_balancing_enabled",
    `azurerm_service_plan.plan { sku_name = "P1v3"; worker_count = 3; zone_balancing_enabled = var.x; }
azurerm_linux_web_app.web { service_plan_id = azurerm_service_plan.plan.id; }`,
  ],
])("names the variable that leaves %s unknown", async (setting, code) => {
  const folder = writeRepository({ "main.tf": toHcl(code), "variables.tf": 'variable "x" {}' });
  expect(JSON.stringify(await reviewWithoutFigures(folder))).toContain(
    `no loss of redundancy from ${setting}, which is unknown because var.x has no default`,
  );
});

it.each([
  ["db-pooler", ["db-pooler"]],
  ["db", []],
])("counts a Zalando pooler with one pod only if the client connects to it: %s", async (host, points) => {
  const db = `apiVersion: acid.zalan.do/v1\nkind: postgresql\nmetadata: {name: db}\nspec:\n  numberOfInstances: 2\n  connectionPooler: {numberOfInstances: 1}\n`;
  const review = await reviewWithoutFigures(
    writeRepository({ "db.yaml": db, "web.yaml": workload("web", 2, { DB_HOST: host }) }),
  );
  expect(review.endToEnd.singlePoints).toEqual(points);
  expect(review.endToEnd.entryPoints.map(({ name }) => name)).toEqual(["web"]);
  expect(review.endToEnd.dependencies).toContainEqual(
    expect.objectContaining({ from: "web", to: host, fallbacks: [] }),
  );
});

it.each([
  ['availability_zone_name = "us-east-1a";', ["zonal-storage"]],
  ["", []],
])("reports an EFS file system with `%s` as %j", async (setting, codes) => {
  const review = await reviewWithoutFigures(
    writeRepository({
      "main.tf": toHcl(`aws_efs_file_system.files { ${setting} }
aws_lambda_function.app { file_system_config { arn = aws_efs_file_system.files.arn; }; }`),
    }),
  );
  expect(review.findings.map(({ code }) => code)).toEqual(codes);
});

it.each([
  ["false", ["db", "db-pooler"]],
  ["true", []],
])("spreads a Zalando pooler as its fix says: enable_pod_antiaffinity %s", async (flag, unspread) => {
  const review = await reviewWithoutFigures(
    writeRepository({
      "db.yaml": `apiVersion: acid.zalan.do/v1\nkind: postgresql\nmetadata: {name: db}\nspec: {numberOfInstances: 2, enableConnectionPooler: true}\n`,
      "operator.yaml": `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: postgres-operator}\ndata: {enable_pod_antiaffinity: "${flag}"}\n`,
    }),
  );
  const found = review.findings.filter(({ code }) => code === "not-spread").map(({ service }) => service);
  expect(found.sort()).toEqual(unspread);
});
