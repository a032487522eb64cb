// @module-tag deep

import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { afterEach, expect, it, vi } from "vitest";
import { sampleCases } from "../../sampling.js";
import { createTempFolder, runHasim } from "../runCli.js";

const B = resolve("scenarios/bench/problem-b.yaml");
const run = (replications: number) => ["run", B, "--method", "monte-carlo", "--runs", `${replications}`, "--json"];
const sweep = (nodes: string) => `sweep --arch n+1 --vary nodes=${nodes} --max-events 20000 --json`.split(" ");
const PLAN = "plan --rto 48h --environment none --architectures single,backup-and-restore --json".split(" ");

const blockFolder = (keep: string) => join(keep, readdirSync(keep)[0]!);

afterEach(() => vi.unstubAllEnvs());

it("worker threads compute blocks without changing the output", async () => {
  vi.stubEnv("HASIM_DEBUG", "1");
  const one = await runHasim([...run(20_000), "--workers", "1"]);
  const three = await runHasim([...run(20_000), "--workers", "3"]);
  expect(three.stdout).toBe(one.stdout);
  expect(one.stderr).toContain('"elsewhere":0');
  expect(three.stderr).toMatch(/"elsewhere":[1-9].*"failed":0/);
});

it.each(sampleCases(3, [run(2_000), sweep("3..5"), PLAN]))("%s recomputes only damaged blocks", async (...args) => {
  const keep = createTempFolder();
  const { stdout } = await runHasim(args);
  const kept = () => runHasim([...args, "--keep", keep]);
  expect(await kept()).toMatchObject({ stdout, stderr: expect.stringMatching(/ [1-9]\d* computed/) });
  expect(await kept()).toMatchObject({ stdout, stderr: expect.stringContaining(" 0 computed") });
  const files = readdirSync(blockFolder(keep)).map((name) => join(blockFolder(keep), name));
  const another = readFileSync(files[0]!);
  for (const [i, file] of files.entries())
    writeFileSync(file, [readFileSync(file).subarray(0, -1), another, ""][i % 3]!);
  expect(await kept()).toMatchObject({ stdout, stderr: expect.stringMatching(/\d+ damaged and recomputed/) });
});

it("a changed command computes only new blocks, and another seed all of them", async () => {
  const keep = createTempFolder();
  const counts = async (args: string[]) => {
    const { stdout, stderr } = await runHasim([...args, "--keep", keep]);
    expect(stdout).toBe((await runHasim(args)).stdout);
    return /(\d+) tasks? read from the cache, (\d+) computed/.exec(stderr)!.slice(1).map(Number);
  };
  const [, blocks] = await counts(run(1_000));
  // The last block of the shorter run was partial.
  expect((await counts(run(2_000)))[0]).toBe(blocks! - 1);
  expect((await counts([...run(1_000), "--seed", "2"]))[0]).toBe(0);
});

it.each([
  [["--workers", "0"], "--workers"],
  [["--workers", "9999"], 'try "auto"'],
  [["--keep", B], "cannot be used as the --keep cache"],
  [["--keep", "/proc/hasim"], "cannot be used as the --keep cache"],
])("rejects %j", async (flags, message) => {
  expect(await runHasim([...run(2), ...flags])).toMatchObject({
    code: 2,
    stdout: "",
    stderr: expect.stringContaining(message),
  });
});

it.each([
  [
    ["--workers", "two", "--keep", B, "--queue", "ftp://x"],
    ["--workers", "--queue", B],
  ],
  [
    ["--precision", "z", "--max-events", "1", "--max-time", "0s"],
    ["--precision", "--max-events", "--max-time"],
  ],
  [
    ["--workers", "two", "--csv", "a.txt", "--precision", "z", "--nodes", "x"],
    ["--nodes", "--precision", "a.txt", "--workers"],
  ],
])("names every invalid flag in %j", async (flags, locations) => {
  const { code, stderr } = await runHasim([...run(2), ...flags]);
  expect([code, stderr.match(/^[^:]+(?=:)/gm)]).toEqual([2, locations]);
});

it.each([
  ["compare", "--arch", "single,n+2x"],
  ["sweep", "--arch", "n+2x", "--vary", "nodes=3..4"],
])("%s reports invalid designs, method flags and thread counts at once", async (...args) => {
  const { code, stderr } = await runHasim([...args, "--precision", "z", "--workers", "0"]);
  expect([code, stderr.match(/^--\w+/gm)]).toEqual([2, ["--arch", "--precision", "--workers"]]);
});

it("an invalid scenario leaves no cache folder behind", async () => {
  const parent = createTempFolder();
  expect((await runHasim([...run(2), "--nodes", "x", "--keep", join(parent, "a", "b")])).code).toBe(2);
  expect(readdirSync(parent)).toEqual([]);
});
