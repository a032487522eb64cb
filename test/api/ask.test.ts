import { mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { describe, expect, it } from "vitest";
import { type AskJob, ask, ScenarioError, simulate } from "../../src/index.js";
import { TABLES } from "../cli/question/questions.js";
import { createTempFolder, includeVariedDefaults, runHasim } from "../cli/runCli.js";
import { sampleCases } from "../sampling.js";

includeVariedDefaults();

const REQUESTS = Array.from({ length: 600 }, (_, i) => `${i / 2},${i < 60 || i > 100},0.02`);

const FILES = {
  ...TABLES,
  "odd.csv": "Name,Count,Size,Memory (GB)\nweb,6,4,8\ndb,2,8,64\n",
  "restores.csv": "Size (GB),Duration\n500,1h\n900,2h\n",
  "requests.csv": `time,success,latency\n${REQUESTS.join("\n")}\n`,
  "export/RVTools_tabvInfo.csv":
    "VM,Powerstate,CPUs,Memory,Cluster\nweb,poweredOn,4,8192,prod\ndb,poweredOn,8,65536,prod\nold,poweredOn,2,4096,lab\n",
  "stack.yaml":
    "stack:\n  services:\n    web: {architecture: active-active, nodes: 2, dependsOn: [db]}\n    db: {architecture: active-passive}\n",
  "pools.yaml":
    "stack:\n  pools: {p: {hosts: 3, cores: 16, memory: 64GB}}\n  services: {web: {architecture: active-active, nodes: 2, pool: p, cores: 2, memory: 4GB}}\n",
  "experiment.yaml":
    "architecture: active-passive\nexperiment: {lasts: 5min, trials: 20, faults: [{at: 30s, kind: shutdown, for: 1min}]}\n",
};

const HOST = "--host cores=32,memory=512GB,price=$18k";

function createFolder(): string {
  const folder = createTempFolder();
  mkdirSync(join(folder, "export"));
  return folder;
}

/** Runs the command on a question. Its file has the name that the library gives to every question. */
async function expectSameAnswer(job: AskJob, question: string): Promise<string> {
  const command = await runHasim([job, "scenario", "--json"], { ...FILES, scenario: question }, createFolder());
  expect(command.code, command.stderr).toBeLessThan(2);
  const { kind, result, areTargetsMet, unusedKeys } = await ask(job, question, FILES);
  expect(JSON.parse(JSON.stringify(result))).toEqual(JSON.parse(command.stdout));
  expect(areTargetsMet).toBe(command.code === 0);
  expect(unusedKeys).toEqual(/Not used by hasim \w+: (.*)\.\n/.exec(command.stderr)?.[1].split(/, | and /) ?? []);
  return kind;
}

async function expectSameAnswerWhenSaved(line: string, kind: string): Promise<void> {
  const [job, ...args] = line.split(" ");
  const folder = createFolder();
  const saved = await runHasim([job, ...args, "--save", "q.yaml"], FILES, folder);
  expect(saved.code, saved.stderr).toBeLessThan(2);
  expect(await expectSameAnswer(job as AskJob, readFileSync(join(folder, "q.yaml"), "utf8"))).toBe(kind);
}

const listProblems = (answer: Promise<unknown>) =>
  answer.then(
    () => [],
    (error) => {
      expect(error).toBeInstanceOf(ScenarioError);
      return error.problems;
    },
  );

describe("ask gives the command's answer", { timeout: 120_000 }, () => {
  it("for an inventory with quotes", () =>
    expectSameAnswerWhenSaved("capacity vms.csv --quotes quotes.csv", "inventoryCapacity"));

  it.each(
    sampleCases(10, [
      ["run --arch quorum --zones 3 --method monte-carlo --runs 20 --length 2y --rto 1s", "result"],
      ["run --arch single --history outages.csv --since 2024-01-01 --timezone Europe/Berlin --planned", "result"],
      ["run stack.yaml --runs 10", "stack"],
      ["run vms.csv --runs 4 --length 1y", "stack"],
      ["compare --arch single,active-passive --services 2 --method exact", "comparison"],
      ["compare --arch quorum --nodes 3,5", "comparison"],
      ["drill --platform etcd --fault kill --trials 20 --threshold ttr<1ms", "drill"],
      ["drill --arch active-passive --fault partition --for 20s --trials 20", "drill"],
      ["drill --arch quorum --sites 3 --fault site --trials 5", "drill"],
      ["drill --arch active-passive --fault all --rto 10s", "survival"],
      ["drill experiment.yaml --measured requests.csv --time-unit s --latency-unit s", "drill"],
      ["plan --rto 1h --architectures single,active-passive --max-nodes 2", "plan"],
      ["plan vms.csv --tiers tiers.csv --restores restores.csv --survive site", "recoveryPlan"],
      ["plan vms.csv --quotes quotes.csv --growth 10% --license $350/core/y", "inventoryCapacity"],
      ["plan vms.csv", "stackPlan"],
      ["plan stack.yaml --rto 1h", "stackPlan"],
      ["capacity --demand 2400/s --capacity-per-node 500/s --zones 3 --from 2027-01-15", "capacity"],
      ["capacity pools.yaml --growth 10%", "poolCapacity"],
      ["capacity load.csv --capacity-per-node 500/s --rto 5m", "capacity"],
      [`capacity export --cluster prod ${HOST} --storage san --array-price $45k`, "inventoryCapacity"],
      [`capacity odd.csv --columns cores=Size ${HOST} --downtime-cost $900/h`, "inventoryCapacity"],
    ]),
  )("for %s", { tags: "deep" }, expectSameAnswerWhenSaved);

  it.each(
    sampleCases(3, [
      ["q.yaml", "title: Training\ngpus: 64\n"],
      ["q.json", '{"title": "Training", "gpus": 64}'],
      ["scenario", "gpus: 64\n"],
    ]),
  )("for a training job in %s, which capacity passes on", { tags: "deep" }, async (file, question) => {
    const command = await runHasim(["capacity", file, "--json"], { [file]: question });
    const { result } = await ask("capacity", question);
    expect(result).toHaveProperty("purchase");
    expect(JSON.parse(JSON.stringify(result))).toEqual(JSON.parse(command.stdout));
  });

  it("for a file that was written for several jobs", { tags: "deep" }, async () => {
    const question = `tables: {inventory: vms.csv, quotes: quotes.csv, tiers: absent.csv}
purchase: {platform: gke, growth: 10%, measuredUse: false}
simulation: {runs: 10}
`;
    await expectSameAnswer("capacity", question);
    expect((await ask("capacity", question, FILES)).unusedKeys).toEqual(["tables.tiers", "simulation"]);
  });
});

describe("ask", () => {
  it("takes an object, and tables as bytes", async () => {
    const question = { tables: { inventory: "vms.csv", quotes: "quotes.csv" } };
    const bytes = { "./vms.csv": Buffer.from(TABLES["vms.csv"]), "quotes.csv": Buffer.from(TABLES["quotes.csv"]) };
    expect(await ask("capacity", question, bytes)).toEqual(await ask("capacity", question, TABLES));
  });

  it("reads a compressed request log", { tags: "deep" }, async () => {
    const write = (log: string) =>
      `${FILES["experiment.yaml"]}tables: {measured: ${log}}\ndrill: {timeUnit: s, latencyUnit: s}\n`;
    const plain = await ask("drill", write("requests.csv"), FILES);
    const packed = await ask("drill", write("requests.csv.gz"), { "requests.csv.gz": gzipSync(FILES["requests.csv"]) });
    expect(JSON.stringify(packed).replaceAll(".csv.gz", ".csv")).toBe(JSON.stringify(plain));
  });

  it("does not open a table that is named but not given", async () => {
    const folder = createTempFolder();
    await runHasim(["--version"], TABLES, folder);
    const path = join(folder, "vms.csv");
    const [problem, ...others] = await listProblems(ask("capacity", `tables:\n  inventory: ${path}\n`));
    expect(others).toEqual([]);
    expect(problem).toMatchObject({ file: "scenario", line: 2, path: "tables.inventory" });
    expect(problem.message).toContain(`{ ${JSON.stringify(path)}: contents }`);
  });

  it.each([
    ["run", "architecture: single\nsimulation: {runs: many}", "simulation.runs"],
    ["run", "architecture: single\nsimulation: {method: guess}", "simulation.method"],
    ["run", "architecture: single\ntables: {outages: outages.csv}\nhistory: {since: soon}", "history.since"],
    ["compare", "compare: {architectures: [single, quorum], services: 0}", "compare.services"],
    ["drill", "architecture: single\ndrill: {fault: flood}", "drill.fault"],
    ["capacity", "tables: {inventory: vms.csv}\npurchase: {overcommit: lots}", "purchase.overcommit"],
    ["capacity", "tables: {inventory: load.csv}", "tables.inventory"],
  ] as const)("reports a problem of %s at its key: %j", async (job, question, path) => {
    expect(await listProblems(ask(job, question, FILES))).toMatchObject([{ file: "scenario", path }]);
  });

  it("rejects arguments of the wrong type", async () => {
    expect(await listProblems(ask("sweep" as AskJob, {}))).toMatchObject([{ file: "job" }]);
    expect(await listProblems(ask("run", {}, { "vms.csv": 7 } as never))).toMatchObject([{ file: "tables" }]);
    expect(await listProblems(ask("run", {}, new Map() as never))).toMatchObject([{ file: "tables" }]);
  });

  it("is named by the functions that do not take a key", () => {
    expect(() => simulate({ architecture: "single", simulation: { runs: 10 } })).toThrow(
      /simulation\.runs.*function ask/,
    );
  });
});
