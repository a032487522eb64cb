// @module-tag deep
import { expect, it } from "vitest";
import { loadPresetCatalog } from "../../src/api/presetCatalog.js";
import { check } from "../../src/index.js";
import { getValueAtPath } from "../../src/scenario/commandLineOverrides.js";
import { parseAndNormalizeScenario } from "../../src/scenario/parseNormalizedDocument.js";

const STACK = `
backup: {every: 24h}
stack:
  sites: [{name: east, kind: region, inside: [{name: a, kind: zone}, {name: b, kind: zone}]}]
  pools: {vmware: {hosts: 4, memory: 512GB}}
  services:
    front: {dependsOn: [{anyOf: [app v1.2, "7"]}, backup, erp]}
    app v1.2: {architecture: active-active, nodes: 3, dependsOn: [database]}
    "7": {availability: 99%}
    backup: {architecture: single}
    database: {architecture: active-passive, in: {a: 1, b: 1}, platform: {name: patroni}}
    erp: {pool: vmware, memory: 64GB}
`;
const apply = (overrides: Record<string, string>) =>
  parseAndNormalizeScenario(STACK, "app.yaml", loadPresetCatalog(), overrides);
const service = (...path: (string | number)[]) => ["stack", "services", ...path];

it.each([
  ["database.nodes", "3", service("database", "nodes"), 3],
  ["stack.services.database.nodes", "3", service("database", "nodes"), 3],
  ["platform.settings.database.nodes", "3", service("database", "nodes"), 3],
  ["database.nodes", "3", service("database", "in"), ["a", "b"]],
  ["database.nodes", "2", service("database", "in"), { a: 1, b: 1 }],
  ["database.mtbf", "900h", service("database", "node", "failures", "hardware", "mtbf"), "900h"],
  ["database.ttl", "40s", service("database", "platform", "settings", "ttl"), "40s"],
  ["app v1.2.need", "2", service("app v1.2", "service", "need"), 2],
  ["app-v1.2.failover-time", "9s", service("app v1.2", "failover"), "9s"],
  ["7.availability", "99.5%", service("7", "availability"), "99.5%"],
  ["front.failover", "15min", service("front", "dependsOn", 0, "failover"), "15min"],
  ["front.failoverSuccess", "90%", service("front", "dependsOn", 0, "failoverSuccess"), "90%"],
  ["front.dependsOn.0.failover", "1min", service("front", "dependsOn", 0, "failover"), "1min"],
  ["front.dependsOn.backup.hard", "false", service("front", "dependsOn", 1), { name: "backup", hard: false }],
  ["backup.every", "12h", ["backup", "every"], "12h"],
  ["backup.mttr", "2h", service("backup", "mttr"), "2h"],
  ["vmware.hosts", "5", ["stack", "pools", "vmware", "hosts"], 5],
  ["vmware.mtbf", "2y", ["stack", "pools", "vmware", "node", "failures", "hardware", "mtbf"], "2y"],
  ["b.mtbf", "3y", ["stack", "sites", 0, "inside", 1, "mtbf"], "3y"],
  ["detection", "4s", ["detection"], "4s"],
])("%s=%s sets %j", (path, text, field, value) => {
  expect(getValueAtPath(apply({ [path]: text }).data, field)).toEqual(value);
  expect(check(STACK, { [path]: text })).toEqual([]);
});

it.each([
  ["databse.nodes", /unknown service "databse"/, "database.nodes"],
  ["stack.services.databse.nodes", /unknown service "databse"/, "database.nodes"],
  ["ap v1.2.nodes", /unknown service "ap v1.2"/, "app v1.2.nodes"],
  ["front.dependsOn.bakup.hard", /unknown dependency "bakup"/, "front.dependsOn.backup.hard"],
  ["nodes", /applies to one service/, "app v1.2.nodes"],
  ["backup.nods", /unknown key/, "nodes"],
])("explains the mistake in %s", (path, message, suggestion) => {
  expect(check(STACK, { [path]: "3" })).toMatchObject([{ path, message: expect.stringMatching(message), suggestion }]);
});

it("rejects two paths to one key", () => {
  const problems = check(STACK, { "database.nodes": "3", "stack.services.database.nodes": "4" });
  expect(problems).toMatchObject([{ message: expect.stringContaining("sets the same key as database.nodes") }]);
});

it("still adds a service by its full path, and warns if the name looks like a typo", () => {
  const add = (name: string) => apply({ [`stack.services.${name}.availability`]: "99%" });
  expect(add("dns")).toMatchObject({ problems: [], warnings: [], data: { stack: { services: { dns: {} } } } });
  expect(add("databse").warnings).toMatchObject([{ message: "adds a new service, and does not change database" }]);
});
