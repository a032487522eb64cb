import { expect, it } from "vitest";
import { loadPresetCatalog } from "../../src/api/presetCatalog.js";
import { parsePlanRequest } from "../../src/planner/request/planRequest.js";
import { parseScenario } from "../../src/scenario/parseScenario.js";
import { buildScenarioJsonSchema } from "../../src/scenario/schema.js";
import { runHasim } from "../cli/runCli.js";
import { compileJsonSchema } from "../results/compileJsonSchema.js";

const catalog = loadPresetCatalog();
const parse = (text: string, overrides = {}) =>
  parseScenario(`architecture: single\n${text}`, "a.yaml", catalog, overrides);
const parseFlag = (value: string) => parse("", { "needs.survive": value });

it.each([
  "site,ransomware",
  "Ransomware, SITE",
  "site ransomware",
  "data center and cyber attack",
  "[ransomware, site]",
])("reads %s as a site and ransomware", (value) => {
  for (const { scenario } of [parseFlag(value), parse(`needs:\n  survive: ${value}`)])
    expect(scenario.needs).toEqual({ survive: "site", surviveRansomware: true });
});

it("gives a cluster the default model of ransomware, and no place to lose", () => {
  const { scenario } = parseFlag("ransomware");
  expect(scenario.needs).toEqual({ surviveRansomware: true });
  expect(JSON.stringify(scenario.spec)).toBe(JSON.stringify(parse("ransomware: {}").scenario.spec));
});

it.each([
  ["[site, ransomware]", "zone", { survive: "zone" }, undefined],
  ["site", "ransomware", { surviveRansomware: true }, {}],
])("replaces %s in a file with the flag %s", (inFile, flag, needs, ransomware) => {
  const text = `needs: {survive: ${inFile}}`;
  const plan = parsePlanRequest({ text, fileName: "a.yaml", catalog, overrides: { "needs.survive": flag } });
  expect([plan.needs, plan.document.ransomware]).toEqual([needs, ransomware]);
});

it.each([
  ["needs.survive", "site,ransomeware", "--survive", "site,ransomware"],
  ["needs.survive", "site,region", "--survive", "region"],
  ["needs.survive", "none,ransomware", "--survive", "ransomware"],
  ["recovery.startRate", "500", "--start-rate", "500/h"],
])("rejects %s=%s with a fix that works", (key, value, file, suggestion) => {
  expect(parse("", { [key]: value }).problems).toMatchObject([{ file, suggestion }]);
  expect(parse("", { [key]: suggestion }).problems).toBeUndefined();
});

it.each(["state: stateless", "ransomware: no"])("rejects ransomware beside %s", (text) => {
  expect(parse(`${text}\nneeds: {survive: ransomware}`).problems).toMatchObject([{ path: "needs.survive", line: 3 }]);
});

it("takes ransomware as the class corruption", () => {
  expect(parse("objectives: {rto: {ransomware: 1h}}").scenario.objectives.rto).toEqual({ corruption: 3600 });
});

it("leaves the services of a stack alone, and reports the requirement as not checked", async () => {
  const files = { "s.yaml": "stack: {services: {db: {architecture: single}}}" };
  const { code, stdout } = await runHasim("run s.yaml --survive ransomware --survive cyber --json".split(" "), files);
  expect(JSON.parse(stdout).warnings[0]).toMatchObject({ code: "requirement-not-checked", field: "needs.survive" });
  expect(stdout).not.toContain("dataThreats");
  expect(code).toBe(1);
});

it("sizes a load without ransomware, and reports the requirement as not checked", { tags: "deep" }, async () => {
  const question = "service: {demand: 500/s, capacityPerNode: 900/s}\nneeds: {survive: ransomware}";
  const args = "capacity a.yaml --mtbf 1y --availability 99% --environment none --json".split(" ");
  // Without a design, the requirement is one for the plan.
  expect((await runHasim(args, { "a.yaml": question })).stderr).toContain("Not used by hasim capacity: needs.survive.");
  const { stdout } = await runHasim(args, { "a.yaml": `architecture: active-active\nnodes: 2\n${question}` });
  expect(JSON.parse(stdout).warnings[0]).toMatchObject({ code: "requirement-not-checked", field: "needs.survive" });
  expect(stdout).not.toContain("ransomware.every");
});

it("judges the target for the site beside that for ransomware", { tags: "deep" }, async () => {
  const command = "plan --architectures single --mtbf 1y --survive site,ransomware --rto site=90d,ransomware=60d";
  const { code, stdout } = await runHasim(command.split(" "));
  expect(stdout).not.toContain("class-not-in-model");
  expect(code).toBe(0);
});

it("publishes the list in the JSON Schema", () => {
  const validate = compileJsonSchema(buildScenarioJsonSchema().properties.needs.properties.survive);
  const valid = ["none", "ransomware", "site, ransomware", ["ransomware", "zone"]];
  expect([...valid, "ransomeware", "site,region", []].filter((value) => validate(value))).toEqual(valid);
});
