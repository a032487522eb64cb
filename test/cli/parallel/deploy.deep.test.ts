// @module-tag deep

import { execFileSync } from "node:child_process";
import { mkdirSync, readdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { beforeAll, beforeEach, expect, test } from "vitest";
import { parse, parseAllDocuments } from "yaml";
import { sampleCases } from "../../sampling.js";
import { createTempFolder, runHasim } from "../runCli.js";

const COMMAND = "sweep scenario.yaml --vary nodes=3..5 --vary mttr=4h,24h";
/** The `hasim` that the scripts find adds these flags to a sweep. */
const FEW_RUNS = "--method monte-carlo --runs 2";
const SCENARIO = `architecture: n+1
nodes: 3
horizon: 1y
node: {failures: {hardware: {mtbf: {exponential: 100h}, mttr: 10h}}}
`;

const read = (...path: string[]) => readFileSync(join(...path), "utf8");
const bin = createTempFolder();
let folder = "";
let expected = {};

beforeAll(async () => {
  const hasim = `exec "${process.execPath}" "${resolve("bin/hasim.js")}" "$@"`;
  writeFileSync(join(bin, "hasim"), `#!/bin/sh\n[ "$1" = sweep ] && ${hasim} ${FEW_RUNS}\n${hasim}\n`, { mode: 0o755 });
  // Fake schedulers that record their arguments and print the number of the call.
  for (const name of ["sbatch", "aws"])
    writeFileSync(
      join(bin, name),
      `#!/bin/sh\nprintf '%s\\t' "$@" | tr -d '\\n' >>calls; echo >>calls; grep -c . calls\n`,
      { mode: 0o755 },
    );
  const home = createTempFolder();
  const { stdout } = await runHasim(
    `${COMMAND} ${FEW_RUNS} --csv a.csv`.split(" "),
    { "scenario.yaml": SCENARIO },
    home,
  );
  expected = { text: stdout, csv: read(home, "a.csv") };
});

beforeEach(() => {
  folder = createTempFolder();
  mkdirSync(join(folder, "parts"));
  writeFileSync(join(folder, "scenario.yaml"), SCENARIO);
});

const run = ([program, ...args]: string[], env: object = {}) =>
  execFileSync(program!, args, {
    cwd: folder,
    env: { PATH: `${bin}:${process.env.PATH}`, ...env },
    encoding: "utf8",
    stdio: "pipe",
  });

const inShell = (line: string) => ["sh", "-c", line];

/** Runs a script and returns its calls to the scheduler, each as a map from an argument to the next one. */
function recordCalls(script: string, env?: object) {
  run(["sh", resolve("deploy", script)], env);
  const calls = read(folder, "calls").trim().split("\n");
  return calls.map((call) => Object.fromEntries(call.split("\t").map((word, i, all) => [word, all[i + 1]!])));
}

function runMerge(command: string[]) {
  const text = run(command);
  const csv = readdirSync(folder, { recursive: true, encoding: "utf8" }).find((name) => name.endsWith("answer.csv"));
  return { text, csv: read(folder, csv!) };
}

const SCHEDULERS = {
  Slurm() {
    const [array, merge] = recordCalls("slurm.sh");
    const [from, to] = array!["--array"]!.split("-").map(Number);
    for (let i = from!; i <= to!; i++) run(inShell(array!["--wrap"]!), { SLURM_ARRAY_TASK_ID: i });
    expect(merge!["--dependency"]).toBe("afterany:1");
    expect(runMerge(inShell(merge!["--wrap"]!))).toEqual(expected);
  },

  Kubernetes() {
    const [, array, merge] = parseAllDocuments(read("deploy/kubernetes.yaml")).map((document) => document.toJS().spec);
    const [shard, merger] = [array, merge].map(({ template }) => template.spec.containers[0]);
    for (let i = 0; i < array.completions; i++) run([...shard.command, ...shard.args], { JOB_COMPLETION_INDEX: i });
    expect(runMerge([...merger.command, ...merger.args])).toEqual(expected);
  },

  "AWS Batch"() {
    const [definition, array, merge] = recordCalls("aws-batch.sh", { IMAGE: "image", QUEUE: "queue", EFS: "fs-1" });
    const [shard, merger] = [array, merge].map((call) => JSON.parse(call!["--container-overrides"]!).command);
    const size = Number(array!["--array-properties"]!.replace("size=", ""));
    for (let i = 0; i < size; i++) run(shard, { AWS_BATCH_JOB_ARRAY_INDEX: i });
    expect(JSON.parse(definition!["--container-properties"]!).image).toBe("image");
    expect(merge!["--depends-on"]).toBe("jobId=2");
    expect(runMerge(merger)).toEqual(expected);
  },

  "GitHub Actions"() {
    const { shards, merge } = parse(read("deploy/github-actions.yml")).jobs;
    const hasimLine = (steps: { run?: string }[]) => steps.find((step) => step.run?.startsWith("hasim"))!.run!;
    const matrix: number[] = shards.strategy.matrix.shard;
    for (const shard of matrix) {
      const values: Record<string, number> = { "matrix.shard": shard, "strategy.job-total": matrix.length };
      const filled = (text: string) => text.replace(/\$\{\{ (\S+) \}\}/g, (_, name) => String(values[name]));
      run(inShell(filled(hasimLine(shards.steps))));
      const uploaded = filled(shards.steps.at(-1).with.path);
      renameSync(join(folder, uploaded), join(folder, "parts", uploaded));
    }
    expect(runMerge(inShell(hasimLine(merge.steps)))).toEqual(expected);
  },
};

test.each(sampleCases(4, Object.entries(SCHEDULERS)))("the shards of %s merge into the whole sweep", (_, check) =>
  check(),
);
