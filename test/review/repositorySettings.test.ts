// @module-tag deep
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { describe, expect, it } from "vitest";
import { parse } from "yaml";
import { loadPresetCatalog } from "../../src/api/presetCatalog.js";
import { readRepository } from "../../src/cli/repository/readRepository.js";
import { InputError } from "../../src/input/diagnostics/inputError.js";
import { formatInputError } from "../../src/input/diagnostics/inputProblem.js";
import type { SettingsTolerance } from "../../src/review/repository/repositorySettings.js";
import { convertSystemToScenario } from "../../src/review/study/systemToScenario.js";
import { parseScenario } from "../../src/scenario/parseScenario.js";
import { createTempFolder } from "../cli/runCli.js";
import { describeGraph, writeApp, writeEnv } from "./graphHelpers.js";

const SHOP = {
  "web.yaml": writeApp("web", { container: writeEnv({ API_URL: "http://api", SEARCH_URL: "http://search" }) }),
  "api.yaml": writeApp("api", { container: writeEnv({ DB_HOST: "orders-db" }) }),
  "search.yaml": writeApp("search"),
};

function read(settings: string, files: Record<string, string> = SHOP, tolerance?: SettingsTolerance) {
  const folder = createTempFolder();
  for (const [path, text] of Object.entries({ ...files, "hasim.yaml": settings })) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  return readRepository([folder], {}, undefined, tolerance);
}

/** Returns the scenario that `import` writes, and asserts that it is valid. */
async function readScenario(settings: string) {
  const { scenario } = convertSystemToScenario(await read(settings));
  expect(parseScenario(scenario, "imported.yaml", loadPresetCatalog())).not.toHaveProperty("problems");
  return parse(scenario);
}

const readErrors = (settings: string): Promise<string> =>
  read(settings).then(
    () => "",
    (error) => {
      if (!(error instanceof InputError)) throw error;
      return error.problems.map((problem) => formatInputError({ ...problem, file: "" })).join("\n");
    },
  );

describe("hasim.yaml", () => {
  it("changes nothing if it is empty", async () => {
    expect(describeGraph(await read("# nothing yet\n"))).toMatchObject({
      entries: ["web"],
      edges: ["api -> orders-db", "web -> api", "web -> search"],
      unknown: ["orders-db"],
    });
  });

  it("adds, softens and removes edges, which then carry their line", async () => {
    const system = await read(`services:
  web:
    dependsOn:
      - payments
      - {name: search, hard: false}
  api: {doesNotDependOn: orders-db}
  payments: {availability: 99.95%}
`);
    expect(describeGraph(system)).toMatchObject({
      edges: ["web -> api", "web -> payments", "web ~> search"],
      unknown: [],
    });
    const { dependsOn } = system.services.find(({ name }) => name === "web")!;
    expect(dependsOn!.slice(1).map(({ at }) => at.line)).toEqual([4, 5]);
  });

  it("does not make a service an entry point by removing the last edge to it", async () => {
    expect(describeGraph(await read("services: {web: {doesNotDependOn: [search]}}")).entries).toEqual(["web"]);
  });

  it("replaces the entry points, and ignores services and files", async () => {
    expect(describeGraph(await read("entryPoints: [api]")).needed).toEqual(["api", "orders-db"]);
    expect(describeGraph(await read("services: {api: {ignore: true}}"))).toMatchObject({
      edges: ["web -> search"],
      unknown: [],
    });
    expect(describeGraph(await read("ignore: ['search.*']")).unknown).toEqual(["orders-db", "search"]);
  });

  it("puts targets, services and nodes into the scenario", async () => {
    const { objectives, downtimeCost, stack } = await readScenario(`availability: 99.9%
objectives: {rto: 15min}
downtimeCost: $500/h
services:
  orders-db: {managed: aws-rds-multi-az}
  web: {replicas: 7, need: 2, price: $3k/y, priority: high}
  search: {availability: 99%}
pool: {hosts: 6, zones: 3}
`);
    expect({ objectives, downtimeCost }).toEqual({
      objectives: { availability: "99.9%", rto: "15min" },
      downtimeCost: "$500/h",
    });
    expect(stack.services).toMatchObject({
      "orders-db": { managed: "aws-rds-multi-az" },
      web: { replicas: 7, need: 2, price: "$3k/y", priority: "high" },
    });
    expect(stack.services.search).toEqual({ availability: "99%" });
    expect(Object.values(stack.pools)).toMatchObject([{ hosts: 6, in: { length: 3 } }]);
  });

  it("takes only the targets and the downtime cost of a scenario from hasim init", async () => {
    const needs =
      "needs:\n  objectives: {rto: 15min, rpo: 5min}\n  downtimeCost: $9/h\n  budget: $50k/y\nenvironment: cloud\n";
    const { objectives, downtimeCost } = await readScenario(needs);
    expect({ objectives, downtimeCost }).toEqual({ objectives: { rto: "15min" }, downtimeCost: "$9/h" });
  });

  it.each([
    ["entrypoint: [web]", /^:1:1 entrypoint: unknown key.*entryPoints/],
    [
      "services:\n  serch: {ignore: true}",
      /^:2:3 services.serch: unknown service "serch" \(defined: api, orders-db, search, web\); try "search"/,
    ],
    ["services:\n  serch: {availability: 99%}", /^:2:3 .*unknown service/],
    ["services:\n  web: {dependsOn: [stripe]}", /^:2:21 .*unknown service "stripe".*give it an availability/],
    ["services:\n  web: {dependsOn: [web]}", /cannot depend on itself/],
    ["services:\n  orders-db: {price: $9k/y}", /^:2:15 .*also set availability, managed or architecture/],
    ["services:\n  orders-db:\n    managed: aws-rds-mutli-az", /^:3:.*aws-rds-multi-az/],
    ["services:\n  web:\n    need: 4", /^:3:/],
    ["services:\n  search:\n    recoveryTime: 5min", /^:3:.*hard dependency/],
    ["services:\n  web:\n    mtbf: 1y", /^:3:.*does not apply to a service on a pool/],
    ["pool: {hosts: 2, zones: 3}", /too few to be spread over 3 zones/],
    ["\nenv: prod", /^:2:6 env: .*no environment named "prod"/],
    ["objectives: {availability: high}", /^:1:28 objectives.availability/],
    ["- web", /^:1:1/],
  ])("rejects %j", async (settings, message) => {
    expect(await readErrors(settings)).toMatch(message);
  });

  it("reports an unknown managed service once, at its line", async () => {
    const errors = await readErrors("services:\n  orders-db:\n    managed: aws-rdss");
    expect(errors.split("\n")).toEqual([expect.stringMatching(/^:3:\d+ services\.orders-db\.managed: unknown/)]);
  });

  it("selects an environment, and accepts the services of the others", async () => {
    const files = { "prod/web.yaml": writeApp("web"), "staging/web.yaml": writeApp("web") + writeApp("mock") };
    const settings = "services: {mock: {ignore: true}}\n";
    expect((await read(settings, files)).repository.environment?.name).toBe("prod");
    expect((await read(`${settings}env: staging`, files)).repository.environment?.name).toBe("staging");
  });

  it("can go past unknown names, or past any error", async () => {
    const { omissions } = await read("services: {gone: {ignore: true}}", SHOP, "names");
    expect(omissions.map(({ text }) => text).join()).toContain("gone, which is not a service");
    expect((await read("services: [", SHOP, "all")).services).toHaveLength(3);
  });
});
