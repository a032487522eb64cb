import { describe, expect, it } from "vitest";
import { toHcl } from "../importers/terraformSystemHelpers.js";
import { checkAsJson, runIn, workload, writeRepository } from "./repositoryHelpers.js";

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
  const { review } = await checkAsJson(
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
  const { review } = await checkAsJson(writeRepository({ "main.tf": toHcl(source) }));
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
  const { review } = await checkAsJson(writeRepository({ "server.properties": properties }));
  expect(review.endToEnd.singlePoints).toEqual(expected);
});

it.each([
  [1, ["files-rgw"]],
  [2, []],
])("counts a Rook object store with %i gateways as %j", async (instances, expected) => {
  const write = (kind: string, name: string, spec: string) =>
    `---\napiVersion: ceph.rook.io/v1\nkind: ${kind}\nmetadata: {name: ${name}}\nspec: ${spec}\n`;
  const { review } = await checkAsJson(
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
