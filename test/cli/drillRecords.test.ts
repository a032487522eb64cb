// @module-tag deep
import { mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "vitest";
import { compileJsonSchema } from "../results/compileJsonSchema.js";
import { runHasim } from "./runCli.js";

const shutdown = fileURLToPath(new URL("../../scenarios/drills/node-shutdown.yaml", import.meta.url));
const onCluster = ["drill", shutdown, "--trials", "2"];
const onPlatform = ["drill", "--platform", "etcd", "--fault", "kill", "--trials", "20"];
const tempFolder = () => mkdtempSync(join(tmpdir(), "hasim-records-"));
const json = (file: string) => JSON.parse(readFileSync(file, "utf8"));

const schema = async () => compileJsonSchema(JSON.parse((await runHasim(["schema", "drill"])).stdout));

describe.each([
  ["an experiment", onCluster, 2],
  ["a fault on a platform", onPlatform, 20],
])("%s", (_, args, trials) => {
  it.concurrent("writes evidence that matches the published schema, and a history that shows what changed", async () => {
    const [evidence, history] = ["evidence.json", "history.jsonl"].map((name) => join(tempFolder(), name));
    const first = await runHasim([...args, "--evidence", evidence, "--history", history, "--json"]);
    const second = await runHasim([...args, "--seed", "2", "--history", history]);
    const record = json(evidence);
    const validate = await schema();
    expect(first.stderr).toBe("");
    expect(record).toMatchObject({ trials, seed: "1", result: JSON.parse(first.stdout) });
    expect(record.scenario.sha256).toMatch(/^[0-9a-f]{64}$/);
    expect(validate(record.result), JSON.stringify(validate.errors)).toBe(true);
    expect(second.stdout).toContain("Trend: 2 recorded drills");
    expect(second.stdout).toMatch(/^Since the previous drill,[\s\S]*the\sflags\schanged\.$/m);
    expect(readFileSync(history, "utf8").match(/\n/g)).toHaveLength(2);
  });
});

it("a history file in PowerShell's UTF-16 is appended to in that encoding", async () => {
  const history = join(tempFolder(), "history.jsonl");
  await runHasim([...onPlatform, "--history", history]);
  writeFileSync(history, Buffer.from(`\uFEFF${readFileSync(history, "utf8")}`, "utf16le"));
  await runHasim([...onPlatform, "--history", history]);
  const third = await runHasim([...onPlatform, "--history", history]);
  expect(third).toMatchObject({ stderr: "", stdout: expect.stringContaining("Trend: 3 recorded drills") });
});

describe("hasim drill --chart", () => {
  it.concurrent("draws an experiment", async () => {
    const chart = join(tempFolder(), "drill.svg");
    await runHasim([...onCluster, "--chart", chart]);
    expect(readFileSync(chart, "utf8")).toMatch(/^<svg .*undetected.*<\/svg>\s*$/s);
    await runHasim([...onPlatform, "--chart", chart]);
    expect(readFileSync(chart, "utf8")).toMatch(/^<svg .*p95 .*<\/svg>\s*$/s);
  });
});

describe("hasim trace", () => {
  it.concurrent("traces an experiment: the state before, the events and the state after", async () => {
    const { code, stdout } = await runHasim(["trace", shutdown, "--json"]);
    const { before, story, after, outage, replication } = JSON.parse(stdout);
    expect({ code, outage, replication }).toEqual({ code: 0, outage: null, replication: 1 });
    expect([before.length, after.length].every((lines) => lines > 0)).toBe(true);
    expect(story.map(({ what }: { what: string }) => what)).toContain("fault");
  });

  it.concurrent("shows a failover by default, but the first outage with --json or --outage 1", async () => {
    const pair = ["trace", "--arch", "active-passive"];
    const [text, json, first] = await Promise.all([
      runHasim(pair),
      runHasim([...pair, "--json"]),
      runHasim([...pair, "--outage", "1"]),
    ]);
    expect(text.stdout).toMatch(/failover +node-2 starts to take over the service/);
    expect(text.stdout).toContain("To see another outage");
    expect(JSON.parse(json.stdout)).toMatchObject({ replication: 1, outage: 1 });
    expect(first.stdout).toContain("restarts in place");
    const replay = await runHasim([...pair, ...text.stdout.match(/--seed .*/)![0].split(" ")]);
    expect(replay.stdout.split("This is")[0]).toBe(text.stdout.split("This is")[0]);
  });

  it.concurrent("traces a chosen outage of a run", async () => {
    const { code, stdout } = await runHasim(["trace", "--arch", "n+1", "--nodes", "6", "--outage", "2"]);
    expect(code).toBe(0);
    expect(stdout).toContain("is down");
  });
});

const LINE = '{"playedAt": "2026-01-02T03:04:05Z"}\n';
const INVALID_CASES: [what: string, words: string[], files: Record<string, string>, says: RegExp][] = [
  [
    "evidence in a missing folder",
    [...onCluster, "--evidence", "no/e.json"],
    {},
    /^no\/e\.json: its folder does not exist/m,
  ],
  [
    "evidence in an image format",
    [...onPlatform, "--evidence", "e.svg"],
    {},
    /^e\.svg: must end in \.json; try "e\.json"$/m,
  ],
  [
    "evidence twice",
    [...onPlatform, "--evidence", "a.json", "--evidence", "b.json"],
    {},
    /^--evidence: is given 2 times/m,
  ],
  ["a folder as history", [...onPlatform, "--history", "."], {}, /^\.: is a folder, not a file; try "hasim"$/m],
  [
    "a truncated history",
    [...onPlatform, "--history", "h"],
    { h: `\n${LINE}` },
    /^h:2:1: is not a drill history entry/m,
  ],
  [
    "an outage of an experiment",
    ["trace", shutdown, "--outage", "1"],
    {},
    /^--outage: does not apply to an experiment/m,
  ],
  [
    "no such outage",
    ["trace", "--arch", "n+1", "--run", "1", "--outage", "9999"],
    {},
    /^--outage: there is no outage 9999/m,
  ],
  [
    "an unknown origin",
    ["trace", "--arch", "n+1", "--cause", "hardwear"],
    {},
    /^--cause: "hardwear" is not one of .*try "hardware"/m,
  ],
];

describe("invalid input leaves every file unchanged", () => {
  it.concurrent.each(INVALID_CASES)("%s", async (_, args, files, pattern) => {
    const { code, stdout, stderr, files: left } = await runHasim(args, files);
    expect(stderr).toMatch(pattern);
    expect(stderr).not.toMatch(/^\s+at /m);
    expect({ code, stdout, left }).toEqual({ code: 2, stdout: "", left: Object.keys(files) });
  });
});
