import { mkdirSync, readFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import fc from "fast-check";
import { describe, expect, it, vi } from "vitest";
import { parse, stringify } from "yaml";
import { capacity, check, plan, ScenarioError, simulate } from "../../../src/index.js";
import { parseYaml } from "../../../src/input/yaml/parseYaml.js";
import { sampleCases } from "../../sampling.js";
import { createTempFolder, runHasim } from "../runCli.js";
import { TABLES } from "./questions.js";

/** Returns a function that runs commands in one folder, and one that reads a file there. */
function createFolder(files: Record<string, string> = {}) {
  const folder = createTempFolder();
  return {
    folder,
    hasim: (line: string) => runHasim(line.split(" "), { ...TABLES, ...files }, folder),
    read: (name: string) => readFileSync(join(folder, name), "utf8"),
  };
}

const COMPANY = `# Reviewed in March
platform: patroni
needs:
  today: active-passive/3 # since 2021
  objectives: {rto: "node=2m,site=4h"}
  data: {size: 3TB}
  budget: $90k/y
prices: {server: $19k}
tables: {inventory: vms.csv, quotes: quotes.csv}
purchase: {growth: 10%}
`;

describe("--save", () => {
  it("writes what was stated, and no default or flag of the output", { tags: "deep" }, async () => {
    const { hasim, read } = createFolder();
    await hasim(
      "run --platform patroni --rto node=2m --mttr 4h --zones 3 --server-price $19k --details --workers 1 --save q.yaml",
    );
    expect(parse(read("q.yaml"))).toEqual({
      platform: "patroni",
      objectives: { rto: { node: "2m" } },
      mttr: "4h",
      zones: 3,
      prices: { server: "$19k" },
    });
  });

  it("keeps the comments of a scenario, and moves the paths of its tables", { tags: "deep" }, async () => {
    const { folder, hasim, read } = createFolder({ "q.yaml": COMPANY });
    mkdirSync(join(folder, "next"));
    await hasim("capacity q.yaml --growth 20% --save next/q.yaml");
    expect(read("next/q.yaml")).toMatch(/^# Reviewed in March\n.*# since 2021/s);
    expect(parse(read("next/q.yaml"))).toEqual({
      ...parse(COMPANY),
      tables: { inventory: "../vms.csv", quotes: "../quotes.csv" },
      purchase: { growth: "20%" },
    });
  });

  it("keeps the flags that a platform's drill ignores, unless they make the file invalid", {
    tags: "deep",
  }, async () => {
    const { hasim, read } = createFolder();
    await hasim("drill --platform etcd --backup-every 24h --save kept.yaml");
    const typed = await hasim("drill --platform etcd --checkpoint-every 30m --save q.yaml");
    expect(parse(read("kept.yaml")).backup).toEqual({ every: "24h" });
    expect(await hasim("drill q.yaml")).toMatchObject({ code: 0, stdout: `q.yaml\n${typed.stdout}` });
  });

  it.each(["--platform etcd --partitions 4/y", "--platform patroni --arch active-passive"])(
    "leaves out only the ignored flag that would change the drill: %s",
    async (flags) => {
      const { hasim, read } = createFolder();
      const typed = await hasim(`drill ${flags} --backup-every 24h --trials 50 --json --save q.yaml`);
      const again = await hasim("drill q.yaml --json");
      expect(JSON.parse(again.stdout).answer).toEqual(JSON.parse(typed.stdout).answer);
      expect(parse(read("q.yaml")).backup).toEqual({ every: "24h" });
    },
  );

  it("keeps a table that is for another job", async () => {
    const { hasim, read } = createFolder();
    await hasim("capacity vms.csv quotes.csv tiers.csv --save q.yaml");
    expect(parse(read("q.yaml")).tables).toEqual({ inventory: "vms.csv", quotes: "quotes.csv", tiers: "tiers.csv" });
  });

  it.each([
    ["run q.yaml --save q.yaml", "is an input file"],
    ["capacity q.yaml --out q.yaml", "is an input file"],
    ["capacity q.yaml --csv vms.csv", "is an input file"],
    ["run q.yaml --csv quotes.csv", "is an input file"],
    ["run --arch single --save q.json", "must end in .yaml"],
    ["run --arch single --nodes 3 --save q.yaml", "--nodes"],
  ])("loses nothing in %s", async (line, message) => {
    const { hasim, read } = createFolder({ "q.yaml": COMPANY });
    expect(await hasim(line)).toMatchObject({ code: 2, stderr: expect.stringContaining(message) });
    expect([read("q.yaml"), read("vms.csv")]).toEqual([COMPANY, TABLES["vms.csv"]]);
  });
});

describe("one file", () => {
  const FLAGS = "--platform patroni --rto node=2m,site=4h --data-size 3TB --server-price $19k";
  it.each(
    sampleCases(4, [
      ["run", `--arch active-passive --nodes 3 ${FLAGS}`, "needs.budget, tables and purchase"],
      ["drill", `--nodes 3 ${FLAGS}`, "needs.budget, tables and purchase"],
      ["compare --arch single,active-passive", FLAGS, "needs.today, needs.budget, tables and purchase"],
      [
        "capacity",
        "vms.csv --quotes quotes.csv --growth 10% --rto node=2m --budget $90k/y --server-price $19k",
        "platform, needs.today, needs.objectives.rto.site and needs.data",
      ],
    ]),
  )("answers %s as its flags do, and names the rest", { tags: "deep" }, async (job, flags, unused) => {
    const { hasim } = createFolder({ "q.yaml": COMPANY });
    const [name, ...own] = job.split(" ");
    const fromFile = await hasim([name, "q.yaml", ...own].join(" "));
    const typed = await hasim(`${job} ${flags}`);
    expect(fromFile.stderr).toBe(`Not used by hasim ${name}: ${unused}.\n`);
    expect(fromFile.code).toBe(typed.code);
    const listFigures = (text: string) => text.match(/[✓✗]|\d[\d.,]*/g);
    expect(listFigures(fromFile.stdout)).toEqual(listFigures(typed.stdout));
  });

  it("gives its nodes only to the designs that can have them", { tags: "deep" }, async () => {
    const { hasim } = createFolder({ "q.yaml": "architecture: active-passive\nnodes: 3" });
    const { stdout } = await hasim("compare q.yaml --arch single,active-passive");
    expect(stdout).toMatch(/single +1 .*active-passive +3 /s);
  });

  it.each([
    ["capacity", "purchase: {growth: 10%}", "purchase: {growth: fast}", /^q.yaml:10:20 purchase.growth: "fast"/],
    ["run", "growth:", "grwoth:", /^q.yaml:10:12 purchase.grwoth: unknown key; try "growth"/],
    ["run", "objectives:", "objective:", /^q.yaml:5:3 needs.objective: unknown key; try "objectives"/],
    ["capacity", "data:", "dta:", /^q.yaml:6:3 needs.dta: unknown key; try "data"/],
    ["drill", '"node=2m,site=4h"', "node=2m,site=4h", /^q.yaml:5:29 .* put quotes around/],
    ["run", "3TB", "3", /^q.yaml:6:16 needs.data.size: /],
    ["run", "$19k", "lots", /^q.yaml:8:18 prices.server: /],
    ["capacity", "vms.csv", "gone.csv", /^q.yaml:9:21 tables.inventory: there is no file gone.csv/],
    ["check", "vms.csv", "gone.csv", /^q.yaml:9:21 tables.inventory: there is no file gone.csv/],
  ])("has its errors at their lines in %s, with %s as %s", async (job, old, wrong, message) => {
    const { code, stderr } = await createFolder({ "q.yaml": COMPANY.replace(old, wrong) }).hasim(`${job} q.yaml`);
    expect({ code, stderr }).toEqual({ code: 2, stderr: expect.stringMatching(message) });
  });

  it.each([
    "objectives: {rto: 'node=30s,site=2h'}",
    "fencing: action=30s,success=99%",
    "stalls: 5s/week",
    "network: {partitions: '4/y,10m'}",
    "detection: {heartbeat: '1s,5'}",
    "prices: {exchange: 1EUR=1.1USD}",
    "needs: {today: active-passive/3/four-hour, constraints: {architectures: 'single,quorum'}}",
  ])("takes the notation of a flag in %s", (key) => {
    expect(check(`architecture: active-passive\n${key}`)).toEqual([]);
  });

  it("loses only the keys that are omitted from it, and moves no other", () => {
    const block = fc.letrec((tie) => ({
      block: fc.dictionary(fc.constantFrom("a", "b", "c"), fc.oneof({ maxDepth: 2 }, fc.nat(), tie("block")), {
        minKeys: 1,
      }),
    })).block;
    const listLeaves = (data, path = []) =>
      typeof data === "object" ? Object.entries(data).flatMap(([key, one]) => listLeaves(one, [...path, key])) : [path];
    fc.assert(
      fc.property(block, fc.boolean(), fc.nat(), (data, isFlow, mask) => {
        const before = parseYaml(stringify(data, { collectionStyle: isFlow ? "flow" : "block" }), "");
        const omitted = listLeaves(data).filter((_, i) => (mask >> i) % 2);
        const kept = listLeaves(data).filter((_, i) => (mask >> i) % 2 === 0);
        const after = parseYaml(before.omit(omitted, ["z: 1"]), "");
        expect(listLeaves(after.data)).toEqual([...kept, ["z"]]);
        for (const path of kept)
          expect(after.locate({ path, message: "" })).toEqual(before.locate({ path, message: "" }));
      }),
    );
  });
});

describe("a path in a scenario", () => {
  const FILES = {
    ".env": "user,hunter2\nadmin,hunter2\n",
    "secret.csv": "password=hunter2\n",
    "patroni.yml": "scope: hunter2\nbootstrap: {dcs: {ttl: 30}}\n",
    "secret.json": '{"hunter2": ',
  };
  it.each([
    "capacity inventory",
    "capacity quotes",
    "plan tiers",
    "run outages",
    "explore inventory",
    "explore quotes",
  ])("never shows a file that is no table: %s", async (line) => {
    const [job, key] = line.split(" ");
    for (const file of [...Object.keys(FILES), "link.csv", "/dev/null"]) {
      const tables = JSON.stringify({ inventory: "vms.csv", [key]: file });
      const { folder, hasim } = createFolder({ ...FILES, "q.yaml": `architecture: single\ntables: ${tables}` });
      symlinkSync(".env", join(folder, "link.csv"));
      const { code, stdout, stderr } = await hasim(`${job} q.yaml`);
      expect({ code, file, stderr }).toEqual({
        code: 2,
        file,
        stderr: expect.stringContaining(`tables.${key}: ${file} is not`),
      });
      expect(stdout + stderr).not.toContain("hunter2");
    }
  });

  it("is not followed for the MCP server, in a folder that is checked, or by the library", async () => {
    const question = "needs: {}\ntables: {inventory: gone.csv}";
    const { hasim } = createFolder({ "q.yaml": question });
    expect((await hasim("check .")).stderr).not.toContain("gone.csv");
    vi.stubEnv("HASIM_STDIN_NAME", "<text>");
    const { stderr } = await hasim("capacity q.yaml").finally(() => vi.unstubAllEnvs());
    expect(stderr).toContain("is not followed by the MCP server");
    expect(() => plan(question)).toThrow(ScenarioError);
  });

  it("does not keep the library from simulating the current setup", { tags: "deep" }, () => {
    expect(simulate(COMPANY)).toMatchObject({ architecture: "active-passive", nodes: 3 });
  });
});

describe("the same input", () => {
  it.each(
    sampleCases(2, [
      ["capacity quotes.csv vms.csv", "capacity vms.csv --quotes quotes.csv"],
      [
        "plan vms.csv tiers.csv --survive site quotes.csv",
        "plan vms.csv --tiers tiers.csv --quotes quotes.csv --survive site",
      ],
    ]),
  )("is recognized without its flag: %s", { tags: "deep" }, async (bare, flagged) => {
    const { hasim } = createFolder();
    expect(await hasim(bare)).toEqual(await hasim(flagged));
  });

  it("is named if a job has no use for its table", async () => {
    const { code, stderr } = await createFolder().hasim("capacity vms.csv quotes.csv tiers.csv");
    expect({ code, stderr }).toEqual({ code: 0, stderr: "Not used by hasim capacity: tiers.csv.\n" });
  });

  it("is rewritten for the job that has its flag", async () => {
    const { stderr } = await runHasim("run --platform patroni --slo 99.9% --today single --details".split(" "));
    expect(stderr).toContain('try "hasim plan --platform patroni --today single --details"');
  });

  it.each(
    sampleCases(4, [
      "--demand 2400/s --capacity-per-node 500/s --growth 12%",
      "--demand 2400/s --capacity-per-node 500/s --max-utilization 60% --zones 3 --host price=$9k",
      "vms.csv --quotes quotes.csv --growth 20%",
      "vms.csv --host cores=4,memory=96GB,price=$5k --growth 60% --max-utilization 70%",
    ]),
  )("gets one size, also from the file of --out: %s", { tags: "deep" }, async (flags) => {
    const { hasim, read } = createFolder();
    const first = await hasim(`capacity ${flags} --json --out c.yaml`);
    const again = await hasim("capacity c.yaml --json");
    expect(JSON.parse(again.stdout).purchase.hosts).toBe(JSON.parse(first.stdout).purchase.hosts);
    expect(capacity(read("c.yaml")).purchase.hosts).toBe(JSON.parse(first.stdout).purchase.hosts);
    expect((await hasim("check c.yaml")).code).toBe(0);
  });

  it("turns a cause off with never", { tags: "deep" }, async () => {
    const solve = async (...flags: string[]) =>
      JSON.parse((await runHasim(["solve", "--arch", "single", "--json", ...flags])).stdout).outagesPerYear.mean;
    const withYearly = await solve("--set", "failures.os.mtbf=1y");
    const without = await solve("--set", "failures.os.mtbf=never");
    expect(withYearly - without).toBeCloseTo(1, 2);
  });
});
