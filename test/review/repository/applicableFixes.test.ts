import { expect, it } from "vitest";
import { writeApp } from "../graphHelpers.js";
import { importTexts, writeEcsTask } from "./systemHelpers.js";

const CAUTION = "If the service keeps state in memory or in local files";

const findFix = (files: Parameters<typeof importTexts>[0], code: string): string | undefined =>
  importTexts(files)
    .system.services.flatMap(({ findings = [] }) => findings)
    .find((finding) => finding.code === code)?.change;

it.each([
  ["a pod", { "all.yaml": writeApp("web") }, true],
  ["a swarm service", { "stack.yaml": { services: { web: { image: "shop", deploy: { placement: {} } } } } }, true],
  ["an ECS task", writeEcsTask("web").replace("desired_count = 2", "desired_count = 1"), true],
  ["a database", { "all.yaml": writeApp("db", { image: "postgres" }) }, false],
])("names the condition for a second replica of %s", (_, files, hasCaution) => {
  expect(findFix(files, "single-replica")!.includes(CAUTION)).toBe(hasCaution);
});

it.each([
  ["[multi_az]", true],
  ["all", true],
  ["[password]", false],
])("says whether ignoring changes to %s keeps a fix from being applied", (name, isIgnored) => {
  const database = `aws_db_instance.db { engine = "postgres"; lifecycle { ignore_changes = ${name}; } }`;
  expect(findFix(database, "no-standby")!.includes("Terraform will not apply that")).toBe(isIgnored);
});

it.each([
  ["us-east1", "Add zones to `node_locations`."],
  ["us-east1-b", "Set `location` to a region instead of a zone, or add zones to `node_locations`."],
])("advises a region for a GKE cluster in %s only if it has none", (location, fix) => {
  const cluster = `google_container_cluster.main { location = "${location}"; node_locations = ["us-east1-b"]; initial_node_count = 3 }`;
  expect(findFix(cluster, "one-zone")).toBe(fix);
});

it.each([
  ["", /needs a vCore or Premium tier/],
  ['sku_name = "GP_Gen5_2"', /^Set `zone_redundant = true`\.$/],
])("names the tiers that can span zones unless the database has one: %j", (sku, fix) => {
  expect(findFix(`azurerm_mssql_database.db { name = "db"; ${sku} }`, "one-zone")).toMatch(fix);
});

it("heeds a comment that says what several replicas would break", () => {
  const single = writeApp("web").replace("spec:\n", "spec:\n  replicas: 1 # multiple replicas cause file conflicts\n");
  expect(findFix({ "all.yaml": single }, "single-replica")).toMatch(/^A comment there says/);
});
