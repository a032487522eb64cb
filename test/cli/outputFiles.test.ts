// @module-tag deep
import { execFile, execFileSync } from "node:child_process";
import {
  chmodSync,
  existsSync,
  linkSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { describe, expect, it } from "vitest";
import { sampleCases } from "../sampling.js";
import { createTempFolder, runHasim, spawnHasim } from "./runCli.js";

const entry = fileURLToPath(new URL("../../dist/bin/hasim.js", import.meta.url));
const PAIR = "architecture: active-passive # as it stands\n";
const NEEDS = "needs: {objectives: {rto: 15min}} # mine\n";
const DRILL = "drill: {platform: etcd, fault: kill, trials: 2}\n";
const run = ["run", "s.yaml", "--runs", "2"];
const toJson = (out: string) => ["export", "s.yaml", "--to", "json", "--out", out];

/** Creates a folder that contains `files`. */
function folderWith(files: Readonly<Record<string, string>>): string {
  const folder = createTempFolder();
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  return folder;
}

const contents = (folder: string) =>
  Object.fromEntries(readdirSync(folder).map((name) => [name, readFileSync(join(folder, name), "utf8")]));

describe("an output never overwrites a file that the same command reads or writes", () => {
  const cases: [what: string, words: string[], says: string][] = [
    [
      "the question",
      ["plan", "mine.yaml", "--out", "mine.yaml"],
      'mine.yaml: is an input file, and --out would overwrite it; try "--out mine-out-2.yaml"',
    ],
    ["by another path", ["plan", "mine.yaml", "--out", "./sub/../mine.yaml"], "--out would overwrite it"],
    ["by a link", ["plan", "mine.yaml", "--out", "link.yaml"], "--out would overwrite it"],
    ["by a hard link", ["plan", "mine.yaml", "--out", "twin.yaml"], "--out would overwrite it"],
    [
      "a previously saved plan",
      ["plan", "mine.yaml", "--diff", "old.json", "--save", "old.json"],
      "--save would overwrite",
    ],
    ["one of several", ["compare", "s.yaml", "t.csv", "--csv", "t.csv"], "--csv would overwrite it"],
    [
      "another output",
      [...run, "--chart", "a.html", "--report", "a.html"],
      'a.html: is given to both --report and --chart, so one output would overwrite the other; try "--chart a-chart.html"',
    ],
    [
      "another output, spelled differently",
      [...run, "--chart", "a.html", "--report", "./a.html"],
      "would overwrite the other",
    ],
    [
      "another output through a link",
      [...run, "--chart", "new.html", "--report", "a.html"],
      "would overwrite the other",
    ],
    [
      "a history as evidence",
      ["drill", "d.yaml", "--history", "e.json", "--evidence", "e.json"],
      "would overwrite the other",
    ],
    [
      "the properties beside a model",
      ["export", "s.props", "--to", "prism", "--out", "s.sm"],
      "--out would overwrite it",
    ],
  ];

  it.concurrent.each(sampleCases(8, cases))("%s", async (_, args, pattern) => {
    const folder = folderWith({
      "mine.yaml": NEEDS,
      "mine-out.yaml": "taken\n",
      "old.json": "{}",
      "s.yaml": PAIR,
      "s.props": PAIR,
      "t.csv": PAIR,
      "d.yaml": DRILL,
    });
    mkdirSync(join(folder, "sub"));
    symlinkSync("mine.yaml", join(folder, "link.yaml"));
    linkSync(join(folder, "mine.yaml"), join(folder, "twin.yaml"));
    symlinkSync("a.html", join(folder, "new.html"));
    const before = execFileSync("find", [folder, "-ls"], { encoding: "utf8" });
    const { code, stdout, stderr } = await runHasim(args, {}, folder);
    expect(stderr).toContain(pattern);
    expect({ code, stdout }).toEqual({ code: 2, stdout: "" });
    expect(execFileSync("find", [folder, "-ls"], { encoding: "utf8" })).toBe(before);
  });

  it.concurrent("nor the file that stdout is redirected to", async () => {
    const folder = folderWith({ "s.yaml": PAIR });
    const shell = `"${process.execPath}" "${entry}" export s.yaml --to json --out all.json > all.json`;
    const failure = await promisify(execFile)("sh", ["-c", shell], { cwd: folder }).catch((error) => error);
    expect(failure).toMatchObject({ code: 2, stderr: expect.stringContaining("already receives the standard output") });
  });
});

describe("a drill history file", () => {
  const drill = (folder: string, by = runHasim) => by(["drill", "d.yaml", "--history", "h.jsonl"], {}, folder);

  it.concurrent("keeps its earlier lines, and those of all concurrent drills", async () => {
    const folder = folderWith({ "d.yaml": DRILL });
    await drill(folder);
    const file = join(folder, "h.jsonl");
    // Remove the final newline, as some editors do.
    const first = readFileSync(file, "utf8").trimEnd();
    writeFileSync(file, first);
    const outcomes = await Promise.all(Array.from({ length: 3 }, () => drill(folder, spawnHasim)));
    expect(outcomes.map(({ code, stderr }) => ({ code, stderr }))).toEqual(
      outcomes.map(() => ({ code: 0, stderr: "" })),
    );
    const lines = readFileSync(file, "utf8")
      .split("\n")
      .filter((line) => line !== "");
    expect(lines).toHaveLength(4);
    expect(lines[0]).toBe(first);
    expect(lines.map((line) => JSON.parse(line).passed)).toEqual(lines.map(() => true));
  });

  it.concurrent("keeps a damaged line, with a warning", async () => {
    const folder = folderWith({ "d.yaml": DRILL });
    await drill(folder);
    const file = join(folder, "h.jsonl");
    const before = `${readFileSync(file, "utf8")}{"playedAt": "2026-0`;
    writeFileSync(file, before);
    const { code, stdout, stderr } = await drill(folder);
    expect(stderr).toMatch(/^h\.jsonl:2:1: is not a drill history entry\. The line is kept in the file/);
    expect(stdout).toContain("Trend: 2 recorded drills");
    expect(code).toBe(0);
    expect(readFileSync(file, "utf8").startsWith(`${before}\n{`)).toBe(true);
  });
});

describe("an existing output file", () => {
  it.concurrent("is rejected before the run if it is read-only", async () => {
    const folder = folderWith({ "s.yaml": PAIR, "a.csv": "mine\n" });
    chmodSync(join(folder, "a.csv"), 0o444);
    const { code, stdout, stderr } = await runHasim([...run, "--csv", "a.csv"], {}, folder);
    expect(stderr).toBe('a.csv: is read-only; try "chmod u+w a.csv"\n');
    expect({ code, stdout }).toEqual({ code: 2, stdout: "" });
    expect(contents(folder)["a.csv"]).toBe("mine\n");
  });

  it.concurrent("keeps its permissions, and a symbolic link stays a link", async () => {
    const folder = folderWith({ "s.yaml": PAIR, "private.json": "old, and longer than nothing\n" });
    chmodSync(join(folder, "private.json"), 0o600);
    symlinkSync("private.json", join(folder, "link.json"));
    symlinkSync("later.json", join(folder, "dangling.json"));
    for (const name of ["link.json", "dangling.json"])
      expect((await runHasim([...toJson(name), "--force"], {}, folder)).code).toBe(0);
    const { "private.json": written, "later.json": later } = contents(folder);
    expect(JSON.parse(written!)).toEqual(JSON.parse(later!));
    expect(statSync(join(folder, "private.json")).mode & 0o777).toBe(0o600);
    expect(lstatSync(join(folder, "link.json")).isSymbolicLink()).toBe(true);
    expect(lstatSync(join(folder, "dangling.json")).isSymbolicLink()).toBe(true);
  });

  it.concurrent("keeps its hard links, and nothing of its longer previous content", async () => {
    const folder = folderWith({ "s.yaml": PAIR, "a.json": "x".repeat(100_000) });
    linkSync(join(folder, "a.json"), join(folder, "twin.json"));
    await runHasim([...toJson("a.json"), "--force"], {}, folder);
    const { "a.json": a, "twin.json": twin } = contents(folder);
    expect(a).toBe(twin);
    expect(JSON.parse(a!)).toMatchObject({ architecture: "active-passive" });
  });
});

describe.skipIf(!existsSync("/dev/full"))("an output that is a device or a pipe", () => {
  it.concurrent("receives the output", async () => {
    const folder = folderWith({ "s.yaml": PAIR });
    const printed = await runHasim(toJson("/dev/stdout"), {}, folder);
    expect(JSON.parse(printed.stdout)).toMatchObject({ architecture: "active-passive" });
    expect(await runHasim(toJson("/dev/null"), {}, folder)).toMatchObject({ code: 0, stdout: "", stderr: "" });
    const program = `"${process.execPath}" "${entry}" ${toJson("p").join(" ")}`;
    const shell = `mkfifo p; timeout 60 cat p > got.json & sleep 0.1; ${program}; wait; rm p`;
    await promisify(execFile)("sh", ["-c", shell], { cwd: folder });
    expect(contents(folder)["got.json"]).toBe(printed.stdout);
  });

  it.concurrent("is reported after the result if it is full, and the other files are still written", async () => {
    const { code, stdout, stderr, files } = await runHasim([...run, "--csv", "/dev/full", "--report", "r.html"], {
      "s.yaml": PAIR,
    });
    expect(stdout).toContain("active-passive");
    expect(stderr).toMatch(/^\/dev\/full: cannot be written because the disk is full \(ENOSPC\)/);
    expect({ code, files }).toEqual({ code: 2, files: ["r.html", "s.yaml"] });
  });
});
