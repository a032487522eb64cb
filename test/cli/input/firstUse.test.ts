// @module-tag deep
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { COMMAND_NAMES, loadCommand } from "../../../src/cli/commandRegistry.js";
import { FLAG_SYNONYMS } from "../../../src/cli/flags/flagSynonyms.js";
import { describeCommandFlags } from "../../../src/cli/help/flagCatalog.js";
import { capacity } from "../../../src/index.js";
import { sampleCases } from "../../sampling.js";
import { readRequest } from "../readRequest.js";
import { createTempFolder, runHasim } from "../runCli.js";

const run = (line: string) => runHasim(line.split(" "));
const readJson = async (line: string) => JSON.parse((await run(`${line} --json`)).stdout);
const listPlaces = (stderr: string): string[] =>
  stderr
    .trimEnd()
    .split("\n")
    .map((line) => line.split(":")[0]!)
    .sort();

describe("what people type", () => {
  test.each(
    sampleCases(2, [
      ["--platform patroni", "--arch active-passive --nodes 3 --platform patroni"],
      ["--arch postgres", "--platform patroni"],
      ["postgresql --platform repmgr", "--platform repmgr"],
      ["--arch kafka --servers 5", "--arch quorum --nodes 5 --platform kafka"],
      ["raft --az 3 --sla 99.9%", "quorum --zones 3 --availability 99.9%"],
      ["single --prices aws", "single --prices cloud"],
      ["single --prices azure", "single --prices cloud"],
      ["single --downtime-cost 8000/h", "single --downtime-cost $8000/h"],
      ["active-active --rps 100 --per-node 60", "active-active --demand 100/s --capacity-per-node 60/s"],
    ]),
  )("%s builds the same model as %s", async (typed, full) => {
    const [one, other] = await Promise.all([typed, full].map((line) => run(`export --to json ${line}`)));
    const withoutWording = (json: string) => ({ ...JSON.parse(json), title: "", statedInputs: {} });
    expect([one!.code, other!.code]).toEqual([0, 0]);
    expect(withoutWording(one!.stdout)).toEqual(withoutWording(other!.stdout));
  });

  test.each([
    ["--arch postgres", /patroni.*\[assumed-input\]/],
    ["single --prices azure", /azure.*AWS.*\[assumed-input\]/],
    ["single --downtime-cost 2000/h", /\$2000\/h.*\[assumed-input\]/],
  ])("%s says what it assumes", async (typed, warning) =>
    expect((await run(`export --to json ${typed}`)).stderr).toMatch(warning),
  );

  test.each(["000/h", "0.5k/h", ",000/h", "k/h", "/h"])("the remains %s of an amount are refused", async (amount) =>
    expect(await run(`run single --downtime-cost ${amount}`)).toMatchObject({
      code: 2,
      stderr: expect.stringMatching(/the first digit; put the whole amount in single quotes\n$/),
    }),
  );

  test("every synonym belongs to a flag of some command", async () => {
    const commands = await Promise.all(COMMAND_NAMES.map(loadCommand));
    const flags = commands.flatMap(describeCommandFlags).map(({ key }) => key);
    expect(flags).toEqual(expect.arrayContaining(Object.keys(FLAG_SYNONYMS)));
  });

  test("--sites spreads a design, and lets a plan use that many", async () => {
    const { scenario } = await readRequest("run pair --sites 2");
    expect(scenario.spec.sites.map(({ kind }: { kind: string }) => kind)).toEqual(["site", "site"]);
    expect((await readRequest("plan --rto 2d --sites 2")).needs.sites.max).toBe(2);
  });

  test("a load needs no target and its growth no horizon, and the result says what is assumed", async () => {
    const short = await readJson("capacity --load 100/s --per-node 100/s --growth 5%");
    const full = await readJson(
      "capacity --demand 100/s --capacity-per-node 100/s --growth 5% --horizon 5y --availability 99.9%",
    );
    expect([short.steps, short.purchase]).toEqual([full.steps, full.purchase]);
    expect(short.warnings.map(({ code }: { code: string }) => code)).toEqual(["assumed-input", "assumed-input"]);
    expect(full.warnings).toEqual([]);
    expect(capacity({ demand: "100/s", capacityPerNode: "100/s", growth: "5%" })).toMatchObject({ steps: full.steps });
  });

  test("compare takes products, sizes and a repeated flag", async () => {
    const listDesigns = async (line: string) =>
      (await readJson(`compare ${line} --runs 2`)).results.map(
        ({ architecture, nodes }: Record<string, unknown>) => `${architecture}/${nodes}`,
      );
    expect(await listDesigns("single vs postgres")).toEqual(["single/1", "active-passive/3"]);
    expect(await listDesigns("--platform etcd --platform galera")).toEqual(["quorum/3", "active-active/3"]);
    expect(await listDesigns("quorum --nodes 3,5")).toEqual(["quorum/3", "quorum/5"]);
  });

  test("a drill of a design without a platform is the experiment that loses an active node", async () => {
    const experiment =
      "{architecture: n+1, safeguards: true, title: n+1, experiment: {faults: [{at: 1min, kind: shutdown, target: primary}]}}";
    const stated = await runHasim(["drill", "s.yaml", "--trials", "5", "--json"], { "s.yaml": experiment });
    expect(await readJson("drill --arch n+1 --nodes 6 --trials 5")).toEqual(JSON.parse(stated.stdout));
  });

  test("capacity answers for GPUs as run does", async () =>
    expect((await readJson("capacity --gpus 8 --horizon 1y")).gpuJob).toMatchObject({ gpus: 8, servers: 1 }));

  test("a report named .pdf is written as a page to print, and replaces no file", async () => {
    const folder = createTempFolder();
    const { code, stderr, files } = await runHasim(
      "solve single --report cio.pdf".split(" "),
      { "cio.html": "mine" },
      folder,
    );
    expect([code, files]).toEqual([0, ["cio-2.html", "cio.html"]]);
    expect(stderr).toMatch(/cio-2\.html.*cio\.pdf/);
    expect(readFileSync(join(folder, "cio.html"), "utf8")).toBe("mine");
  });

  test("without a terminal, init says that a folder is missing, and creates nothing", async () =>
    expect(await run("init missing/folder/")).toMatchObject({
      code: 2,
      files: [],
      stderr: expect.stringContaining("no such folder"),
    }));
});

describe("all errors of a command are reported at once, each once", () => {
  test.each([
    [
      "run --arhc n+1 --mtbf x --method x --heartbeat x --workers x --csv no/a.csv --chart a.gif --report a.doc",
      "--arhc --heartbeat --method --mtbf --workers a.doc a.gif no/a.csv",
    ],
    ["run --mtbf x --seed 1 --seed 2 --format x", "--arch --format --mtbf --seed"],
    ["compare --foo --arch single --rto x --csv a.txt", "--foo --rto a.txt"],
    ["plan --rto x --foo 1 --budget 000/y --out no/a.yaml --save a.txt", "--budget --foo --rto a.txt no/a.yaml"],
    ["capacity --load x --availability 200% --csv a.txt", "--availability --capacity-per-node --load a.txt"],
    ["drill --platform etcd --trials x --junit a.txt --evidence b.txt --foo", "--foo --trials a.txt b.txt"],
  ])("hasim %s", async (line, places) => {
    const { code, stdout, stderr, files } = await run(line);
    expect([code, stdout, files]).toEqual([2, "", []]);
    expect(listPlaces(stderr)).toEqual(places.split(" "));
  });
});

test.each([
  ["--downtime-cost", "8000", "--downtime-cost '$8000/h'"],
  ["--downtime-cost", "$8000", "has no time unit"],
])("reports %s %s once for all designs", async (flag, value, fix) => {
  const { code, stderr } = await runHasim(["compare", "--arch", "single,quorum", flag, value]);
  expect([code, stderr.trimEnd().split("\n")]).toEqual([2, [expect.stringContaining(fix)]]);
});

test("names a running VM that has CPUs but no memory", async () => {
  const files = { "vms.csv": "Name,vCPU,Memory (GB),State\nweb,4,16,on\ndb2,16,,on\nold,2,,off\n" };
  const { stdout } = await runHasim(["capacity", "vms.csv", "--host", "cores=32,memory=512GB"], files);
  expect(stdout.replaceAll(/\s+/g, " ")).toMatch(/"db2" \(row 3\) has no memory\. No host/);
});

test("a quote in euros is bought in euros", async () => {
  const { stdout } = await runHasim("capacity --load 1200/s --per-node 500/s --host price=€7000".split(" "));
  expect(stdout).toMatch(/^You need 4 nodes .* for €28,000\./);
});
