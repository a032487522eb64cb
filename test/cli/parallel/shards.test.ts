// @module-tag deep
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, test } from "vitest";
import { parseShardFlag } from "../../../src/cli/flags/shardFlags.js";
import { toCanonicalJson } from "../../../src/cli/parallel/shardResultFile.js";
import { sha256Hex } from "../../../src/parallel/serializedTask.js";
import { createTempFolder, runHasim } from "../runCli.js";
import { expectMergeMatchesRun, type Files, runShards } from "./shardHelpers.js";

const SCENARIO = "title: Zürich\ndrill: {platform: rds, fault: hostLoss, trials: 60}\n";
const files = { "s.yaml": SCENARIO };
const DRILL = "drill s.yaml";

test("a merged drill has the same output and exit code as an unsharded one", () =>
  expectMergeMatchesRun(`${DRILL} --threshold ttr<1s`, ["--junit a.xml", "--json"], { files, code: 1 }));

test("a sweep may have more shards than points", () =>
  expectMergeMatchesRun("sweep n+1 --vary nodes=3,4 --method monte-carlo --runs 2", ["--csv a.csv"], { shards: 3 }));

describe("shard files", () => {
  let first = "";
  let second = "";
  let unsharded = "";
  beforeAll(async () => {
    [first = "", second = ""] = Object.values(await runShards(DRILL, 2, files));
    unsharded = (await runHasim(DRILL.split(" "), files)).stdout;
  });
  const merge = (parts: Files, ...flags: string[]) => runHasim(["merge", ...Object.keys(parts), ...flags], parts);
  const mergeError = async (parts: Files, ...flags: string[]) => {
    const done = await merge(parts, "--junit", "a.xml", ...flags);
    expect(done).toMatchObject({ code: 2, stdout: "", files: Object.keys(parts) });
    return done.stderr;
  };
  /** Changes a shard file and recomputes its checksum. */
  const changed = (text: string, changes: object) => {
    const part = { ...JSON.parse(text), ...changes, sha256: undefined };
    return JSON.stringify({ ...part, sha256: sha256Hex(toCanonicalJson(part)) });
  };
  const reversed = (_: string, value: unknown) =>
    value?.constructor === Object ? Object.fromEntries(Object.entries(value).reverse()) : value;

  test.each<[string, (text: string) => string | Buffer]>([
    ["BOM and CRLF", (text) => `\uFEFF${text.replaceAll("\n", "\r\n")}`],
    ["UTF-16", (text) => Buffer.from(`\uFEFF${text}`, "utf16le")],
    ["one line, in ASCII", (text) => JSON.stringify(JSON.parse(text)).replace("ü", "\\u00fc")],
    ["keys in another order", (text) => JSON.stringify(JSON.parse(text), reversed, 4)],
  ])("survive being saved again: %s", async (_, saved) => {
    const folder = createTempFolder();
    writeFileSync(join(folder, "a"), saved(first));
    expect(await runHasim(["merge", "a", "b"], { b: second }, folder)).toMatchObject({
      code: 0,
      stdout: unsharded,
      stderr: "",
    });
  });

  test.each([".", "part-*.json", "part-?.json", "ci", "ci/*", "ci/*/*.json"])("are found by %s", async (word) => {
    const folder = createTempFolder();
    for (const name of ["ci/1", "ci/2"]) mkdirSync(join(folder, name), { recursive: true });
    const parts = { "part-1.json": first, "part-2.json": second, "ci/1/p.json": first, "ci/2/p.json": second };
    const done = await runHasim(["merge", word], { ...parts, "answer.json": "", "other.json": "{}" }, folder);
    expect(done).toMatchObject({ code: 0, stdout: unsharded, stderr: "" });
  });

  test.each([".", "part-*.json"])("are reported as missing in %s", async (word) =>
    expect((await runHasim(["merge", word], { "other.json": "{}" })).stderr).toContain(`${word}: no shard files found`),
  );

  test("in a folder are not overwritten", async () => {
    const done = await runHasim(["merge", ".", "--evidence", "a.json"], { "a.json": first, "b.json": second });
    expect(done.stderr).toContain("a.json: is an input file, and --evidence would overwrite it");
  });

  test("count once if duplicated", async () =>
    expect(await merge({ a: first, b: second, c: second })).toMatchObject({
      code: 0,
      stdout: unsharded,
      stderr: "c: skipped, because b is also shard 2/2\n",
    }));

  test("may come from a scenario with different line endings", async () => {
    const parts = await runShards(DRILL, 2, { "s.yaml": SCENARIO.replaceAll("\n", "\r\n") });
    expect((await merge({ ...parts, "part-1.json": first })).stdout).toBe(unsharded);
  });

  test("that are unusable are all reported at once", async () => {
    const foreign = await runShards(`${DRILL} --seed 7`, 1, { "s.yaml": `${SCENARIO}# later\n` });
    const message = await mergeError({
      a: first,
      b: second.slice(0, -200),
      c: first.replace('"shard": 1', '"shard": 2'),
      d: changed(second, { build: "0.1.9+abc" }),
      e: changed(second, { format: "part 2.0" }),
      f: changed(second, { shards: 1e12 }),
      g: "",
      h: SCENARIO,
      i: foreign["part-1.json"]!,
    });
    expect(message.trim().split("\n")).toEqual(
      [
        "g: is empty",
        "b: is damaged",
        "c: is damaged",
        "d: was written by hasim 0.1.9+abc",
        "e: uses shard format 2.0",
        "f: is damaged",
        "h: is empty or is not a shard file",
        'i: belongs to another job, because it differs from a in the number of shards ("1" instead of "2"), the text of the scenario, --seed ("7" instead of none)',
        "shard 2/2 is missing; run it with --shard 2/2",
      ].map((line) => expect.stringContaining(line)),
    );
  });

  test("accept only the flags of their command", async () =>
    expect(await mergeError({ a: first, b: second }, "--csv", "a.csv", "--since", "2024-01-01")).toMatch(
      /--csv: does not apply to drill.*\n--since: /,
    ));

  test.each(["own", "own/out/of/reach.yaml"])("cannot name a file to be read or written: %s", async (name) => {
    const flags = {
      junit: "x.xml",
      evidence: "x.json",
      report: "x.html",
      chart: "x.svg",
      keep: "x",
      out: "x.json",
      history: "own",
      scenario: "own",
      files: ["own"],
      save: "c.xml",
    };
    const changes = {
      question: { command: "drill", flags, scenario: { name, text: SCENARIO } },
      printed: { json: false, details: false, ...flags },
      words: ["drill", "own", "--report", "x.html"],
    };
    const input = { a: changed(first, changes), b: changed(second, changes), own: "neither scenario nor history" };
    expect(await runHasim(["merge", "a", "b", "--junit", "c.xml"], input)).toEqual({
      code: 0,
      stdout: unsharded,
      stderr: "",
      files: ["a", "b", "c.xml", "own"],
    });
  });
});

test.each([
  ["run n+1 --shard 1/2", /say how many --runs/],
  ["run n+1 --method exact --shard 1/2", /--method exact, which solves a single Markov chain/],
  ["run n+1 --shard 1/2 --csv a.csv --since 2024-01-01 --max-time 1s", /--csv.*merge\n--since.*merge\n--max-time/],
  ["run n+1 --out a.json", /applies only with --shard/],
  [`${DRILL} --shard 1/2 --out no/a.json`, /mkdir -p/],
  ["drill patroni --fault hostLoss --set ttl=1y --shard 1/2", /timing settings differ by too many orders of magnitude/],
])("rejects %s", async (call, message) =>
  expect(await runHasim(call.split(" "), files)).toMatchObject({
    code: 2,
    stderr: expect.stringMatching(message),
    files: ["s.yaml"],
  }),
);

const errorContaining = (text: string) =>
  expect.objectContaining({ problems: [expect.objectContaining({ message: expect.stringContaining(text) })] });
const slurm = (id: number, count: number) => ({ SLURM_ARRAY_TASK_ID: `${id}`, SLURM_ARRAY_TASK_COUNT: `${count}` });

test.each([
  ["3/8", slurm(5, 8), 3],
  ["3 of 8", {}, 3],
  ["auto", slurm(3, 8), 3],
  ["8", slurm(0, 8), 8],
  ["auto/8", slurm(3, 1), 3],
  ["auto/8", { JOB_COMPLETION_INDEX: "0" }, 1],
  ["auto/8", { AWS_BATCH_JOB_ARRAY_INDEX: "7", JOB_COMPLETION_INDEX: "" }, 8],
])("--shard %s with %j is shard %i", (input, env, shard) =>
  expect(parseShardFlag(input, env)).toEqual({ shard, shards: 8 }),
);

test.each<[string, NodeJS.ProcessEnv, string]>([
  ["0/8", {}, "from 1/8 to 8/8"],
  ["9/8", {}, "from 1/8 to 8/8"],
  ["auto/8", {}, "none of SLURM_ARRAY_TASK_ID"],
  ["3", slurm(3, 8), "such as auto/8"],
  ["auto/8", { JOB_COMPLETION_INDEX: "8" }, "not a valid index for 8 shards"],
  ["auto/8", { JOB_COMPLETION_INDEX: "-1" }, "not a valid index for 8 shards"],
  ["auto/8", { ...slurm(1, 8), JOB_COMPLETION_INDEX: "1" }, "differ"],
])("rejects --shard %s with %j", (input, env, message) =>
  expect(() => parseShardFlag(input, env)).toThrow(errorContaining(message)),
);

test.each(["", "auto", "1/0", "-1/8", "1.5/8", "3/", "1/10001", "$I/8"])("rejects the malformed --shard %j", (input) =>
  expect(() => parseShardFlag(input, {})).toThrow(errorContaining("is not a shard number and a total")),
);
