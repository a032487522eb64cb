// @module-tag deep

import { describe, expect, test } from "vitest";
import { COMMAND_NAMES, loadCommand } from "../../../src/cli/commandRegistry.js";
import { describeCommandFlags } from "../../../src/cli/help/flagCatalog.js";
import { readRequest } from "../readRequest.js";
import { runHasim } from "../runCli.js";

const hasim = (line: string, files = {}) => runHasim(line.split(" "), files);

async function readJson(line: string, files = {}) {
  const { stdout, stderr } = await hasim(`${line} -o json`, files);
  expect(stdout, stderr).not.toBe("");
  return JSON.parse(stdout);
}

describe("other names of flags and values", () => {
  test.each([
    [
      "solve --design active-passive --mttr 3h --failover-time 7s --failover-success 90% --environment none",
      "solve --arch active-passive --repair 3h --failover 7s --coverage 90% --environment none",
    ],
    ["run single --Runs 3 --method RareEvent", "run single --replications 3 --method rare-event"],
  ])("hasim %s", async (line, other) => {
    const request = await readRequest(line);
    expect(request).toEqual(await readRequest(other));
    expect(request).not.toEqual(await readRequest("run single"));
  });

  test("a drill takes --runs for its trials", async () =>
    expect((await readJson("drill etcd --fault kill --runs 5")).trials.ttr.count).toBe(5));

  test("a sweep varies a setting under the name of its flag or of its key", async () => {
    const sweep = (names: string[]) =>
      hasim(
        `sweep active-passive --safeguards false --method exact --json --vary ${names[0]}=1h,9h --vary ${names[1]}=5s`,
      );
    const byFlag = await sweep(["mttr", "failover-time"]);
    const byKey = await sweep(["repair", "failover"]);
    const listAvailabilities = (json: string) => json.match(/"availability": \{\s*"mean": [\d.]+/g);
    expect(new Set(listAvailabilities(byFlag.stdout)).size).toBeGreaterThan(1);
    expect(listAvailabilities(byFlag.stdout)).toEqual(listAvailabilities(byKey.stdout));
  });

  test.each([
    ["run --arch single --design n+1", /^--design: is another name for --arch, .*\("single" and "n\+1"\); keep one/],
    ["run single --mttr 4h --repair 2h", /^--mttr: is given 2 times \("4h" and "2h"\); keep one/],
    ["sweep single --vary arch=n+1 --vary design=quorum", /^--vary: varies "design" twice/],
    ["sweep single --vary mttr=1h --vary repair=2h", /^--vary: varies "repair" twice/],
    ["run single --takeover 1s", /^--takeover: unknown flag .*--failover-time/],
    ["trace single --origin os", /^--origin: unknown flag .*--cause/],
    ["run single --method crude", /^--method: "crude" is not one of .*"monte-carlo"/],
    ["plan --rto 1h --chart c.svg --draw front", /^--draw: "front" is not one of .*"pareto"/],
    ["run single --mttr soon", /^--mttr: "soon"/],
    ["run single --repair soon", /^--repair: "soon"/],
    ["run single --runs 1", /^--runs: "1"/],
    ["run single --replications 1", /^--replications: "1"/],
  ])("hasim %s is an error about the name that was typed", async (line, message) =>
    expect(await hasim(line)).toMatchObject({ code: 2, stderr: expect.stringMatching(message) }),
  );
});

test("a saved question may name its method as results do", async () => {
  const ask = (method) =>
    readJson("run q.yaml", { "q.yaml": `{architecture: single, simulation: {method: ${method}, runs: 3}}` });
  expect(await ask("crude")).toEqual(await ask("monte-carlo"));
});

describe("--mtbf", () => {
  test("with --mttr, a single server has the availability MTBF / (MTBF + MTTR)", async () => {
    expect((await readJson("solve single --safeguards false --mtbf 1000h --mttr 4h")).availability.mean).toBeCloseTo(
      1000 / 1004,
      12,
    );
    const { low, high } = (await readJson("run single --mtbf 1000h --mttr 4h --method monte-carlo --runs 200"))
      .availability;
    expect(Math.abs((low + high) / 2 - 1000 / 1004)).toBeLessThan(high - low);
  });

  test("alone, it keeps the default repair time, so the odds of being down are inversely proportional to it", async () => {
    const odds = async (mtbf: string) =>
      1 / (await readJson(`solve single --safeguards false --mtbf ${mtbf}`)).availability.mean - 1;
    expect((await odds("1000h")) / (await odds("2000h"))).toBeCloseTo(2, 8);
  });

  test("replaces a scenario's own failure modes, and says so", async () => {
    const files = { "s.yaml": "architecture: single\nnode: {failures: {os: {mtbf: 30d}}}\n" };
    const { availability, warnings } = await readJson("solve s.yaml --mtbf 1000h --mttr 4h", files);
    expect(availability.mean).toBeCloseTo(1000 / 1004, 12);
    expect(JSON.stringify(warnings)).toContain("replaces the scenario's failure modes (os)");
  });
});

describe("--format", () => {
  test("is a flag of every command that has --json", async () => {
    for (const name of COMMAND_NAMES) {
      const keys = describeCommandFlags(await loadCommand(name)).map(({ key }) => key);
      expect(keys.includes("format"), name).toBe(keys.includes("json"));
    }
  });

  test.each(["--format json", "-o JSON", "-o=json", "-ojson", "--json -o json"])("%s is --json", async (flags) =>
    expect(await hasim(`nines ${flags}`)).toEqual(await hasim("nines --json")),
  );

  test("text is the default, and markdown has a Markdown table", async () => {
    expect(await hasim("nines -o text")).toEqual(await hasim("nines"));
    expect((await hasim("nines -o md")).stdout).toMatch(/^\|.*\|\n\|[-:| ]+\|$/m);
  });

  const file = "is a file name, not an output format (text, json, markdown or answer)";
  test.each([
    ["nines --json --format markdown", '--format: "markdown" conflicts with --json; keep one of them'],
    ["nines -o jsn", '-o: "jsn" is not an output format (text, json or markdown); try "json"'],
    ["run single -o csv", '-o: "csv" is not an output format (text, json, markdown or answer); try "--csv result.csv"'],
    ["run single -o report.html", `-o: "report.html" ${file}; try "--report report.html"`],
    ["run single -o out.json", `-o: "out.json" ${file}; try "-o json > out.json"`],
    ["plan -o design.yaml", `-o: "design.yaml" ${file}; try "--out design.yaml"`],
  ])("hasim %s is an error", async (line, message) =>
    expect(await hasim(line)).toMatchObject({ code: 2, stderr: `${message}\n` }),
  );
});

describe("--zones and --regions", () => {
  const domains = (kind: string, counts: number[], prefix = "") =>
    counts.map((nodes, i) => ({ name: `${prefix}${kind}-${i + 1}`, kind, nodes }));
  const asFile = (scenario: object) => ({ "s.yaml": JSON.stringify(scenario) });
  const regionsOfZones = [1, 2].map((i) => ({
    name: `region-${i}`,
    kind: "region",
    inside: domains("zone", [1, 1], `region-${i}-`),
  }));

  test.each([
    ["--zones 3", { architecture: "quorum" }, domains("zone", [1, 1, 1])],
    ["--zones 3", { architecture: "active-passive" }, domains("zone", [1, 1, 0])],
    ["--zones 2", { architecture: "n+2" }, domains("zone", [4, 3])],
    ["--zones 2", { architecture: "quorum", sites: [{ name: "rack", nodes: 5 }] }, domains("zone", [3, 2])],
    ["--regions 2", { architecture: "pilot-light", nodes: 6 }, domains("region", [3, 3])],
    ["--regions 2 --zones 2", { architecture: "multi-site" }, regionsOfZones],
  ])("%s on %j equals the sites written out", async (flags, scenario, sites) => {
    const spread = await readRequest(`run s.yaml ${flags}`, scenario);
    const written = await readRequest("run s.yaml", { ...scenario, sites });
    expect(spread.scenario.spec).toEqual(written.scenario.spec);
  });

  test.each(["zone", "region"])("a plan chooses among that many of the kind %s", async (kind) => {
    const needs = {
      objectives: { rto: { [kind]: "10m" } },
      constraints: { architectures: ["single", "active-passive"] },
    };
    const sites = domains(kind, [0, 0]).map(({ name }) => ({ name, kind }));
    const request = await readRequest(`plan s.yaml --${kind}s 2`, { needs });
    const written = await readRequest("plan s.yaml", { needs, sites });
    expect(request.sites).toMatchObject(sites);
    expect([request.needs, request.scenario.spec]).toEqual([written.needs, written.scenario.spec]);
  });

  test.each([
    ["run single --zones 0", '--zones: "0" is not a whole number from 1 to 50'],
    ["run single --regions two", '--regions: "two" is not a whole number from 1 to 50'],
    ["run s.yaml --zones 2", "--zones: applies only to a single cluster"],
    ["plan --rto 1h --zones 2 --regions 2", "--zones: cannot be combined with --regions in a plan"],
    ["capacity --regions 2", "--regions: hasim capacity sizes the cluster of one region"],
  ])("hasim %s is an error", async (line, message) => {
    const stack = asFile({ stack: { services: { db: { architecture: "single" } } } });
    expect(await hasim(line, stack)).toMatchObject({ code: 2, stderr: expect.stringContaining(message) });
  });
});
