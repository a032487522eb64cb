// @module-tag deep
import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, it } from "vitest";
import { getOrCompute } from "../../src/kernel/memoize.js";
import { FILE_FORMAT_VERSION_HISTORY } from "../../src/results/formatVersions.js";
import { createTempFolder, runHasim } from "../cli/runCli.js";
import { compileJsonSchema } from "../results/compileJsonSchema.js";
import { listBrokenExports } from "./exportedTypes.mjs";
import { listLostTypes } from "./outputShapes.mjs";
import { RELEASES, readCommands, readFiles, readLines } from "./releaseFolders.mjs";

const root = join(import.meta.dirname, "../..");

/** The folder with this build's interface, recorded in the same form as a release's. */
const now = join(root, ".cache/released/now");
function node(...args: string[]): void {
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd: root, encoding: "utf8" });
  if (status !== 0) throw new Error(`node ${args.join(" ")}\n${stdout}${stderr}`);
}
beforeAll(() => {
  mkdirSync(now, { recursive: true });
  node("build.mjs", "--types");
  node("test/released/recordRelease.mjs", now);
  node("test/released/recordExports.mjs", now);
}, 300_000);

const readExports = (folder: string) => readLines(join(folder, "exports.jsonl")).map((line) => JSON.parse(line));

/** The validators by the text of their schema. Many commands, and some releases, have the same. */
const validators = new Map<string, ReturnType<typeof compileJsonSchema>>();

/** Lists each command with each of its flags, and each flag with each of its choices. */
function listFlags(folder: string): string[] {
  return readLines(join(folder, "flags.txt")).flatMap((line) => {
    const [command, ...flags] = line.split(" ");
    return flags.flatMap((flag) => {
      const [name, choices] = flag.split("=");
      return [`${command} ${name}`, ...(choices?.split("|").map((choice) => `${command} ${name} ${choice}`) ?? [])];
    });
  });
}

describe("formats that changed since the last release", () => {
  const last = join(import.meta.dirname, RELEASES.at(-1)!);
  const formats = readLines(join(last, "flags.txt")).find((line) => line.startsWith("schema "))!;
  const published = formats
    .split(" ")[1]!
    .replace("of=", "")
    .split("|") as (keyof typeof FILE_FORMAT_VERSION_HISTORY)[];

  it.each(published)("%s has a new format version if it changed", (format) => {
    const file = format === "scenario" ? "keys.txt" : `schemas/${format}.json`;
    const shape = (folder: string) => {
      const text = readFileSync(join(folder, file), "utf8");
      return file.endsWith(".json") ? JSON.parse(text) : text;
    };
    const { since } = FILE_FORMAT_VERSION_HISTORY[format].at(-1)!;
    const isReleased = RELEASES.includes(since);
    if (isReleased)
      expect(shape(now), `a new version of ${format} in src/results/formatVersions.ts is missing`).toEqual(shape(last));
  });
});

const outcomes = new Map<string, ReturnType<typeof runHasim>>();

/** Runs a command, unless an earlier release has run the same one on the same files. */
function runOnce(args: readonly string[], folder: string): ReturnType<typeof runHasim> {
  const files = readFiles(folder);
  const key = JSON.stringify(args.map((word) => [word, word === "repository" ? folder : files[word]]));
  if (!outcomes.has(key)) {
    const cwd = createTempFolder();
    cpSync(join(folder, "files"), cwd, { recursive: true });
    outcomes.set(key, runHasim(args, {}, cwd));
  }
  return outcomes.get(key)!;
}

/** The values that a corrected result no longer has, as the start of a command and of a path. */
const corrected = readLines(join(import.meta.dirname, "corrected.txt")).map((line) => line.split(/ {2,}/));

describe.each(RELEASES)("the interface of release %s", (release) => {
  const folder = join(import.meta.dirname, release);
  const commands = readCommands(folder);
  const shapes = new Map<string, unknown>(readLines(join(folder, "outputs.jsonl")).map((line) => JSON.parse(line)));

  it("still has every command, flag and choice", () => {
    const offered = new Set(listFlags(now));
    expect(listFlags(folder).filter((flag) => !offered.has(flag))).toEqual([]);
  });

  it("still has every scenario key", () => {
    const known = new Set(readLines(join(now, "keys.txt")));
    expect(readLines(join(folder, "keys.txt")).filter((key) => !known.has(key))).toEqual([]);
  });

  it("still has every export, with all its nested fields", () =>
    expect(listBrokenExports(readExports(folder), readExports(now))).toEqual([]));

  it("has every flag exercised by a command below", () => {
    const typed = new Set(commands.flatMap(({ words: args }) => args));
    const flags = new Set(listFlags(folder).map((flag) => flag.split(" ")[1]!));
    const untested = [...flags].filter((flag) => /^--(?!help|version)/.test(flag) && !typed.has(flag));
    expect(untested).toEqual([]);
  });

  const keepsWorking = async ({ exit, schema, words: args, typed }: (typeof commands)[number]) => {
    const { code, stdout, stderr } = await runOnce(args, folder);
    expect(code, stderr).toBe(exit);
    if (schema === "-") return;
    const output: unknown = JSON.parse(stdout);
    if (args[0] === "schema") return;
    expect(shapes.has(typed), "outputs.jsonl lacks this command").toBe(true);
    const isCorrected = (type: string) =>
      corrected.some(([of, command, path]) => of === release && typed.startsWith(command!) && type.startsWith(path!));
    const lost = listLostTypes(shapes.get(typed), output).filter((type) => !isCorrected(type));
    expect(lost, "values that the release printed are absent, null or of another type").toEqual([]);
    if (schema === "json") return;
    const published = readFileSync(join(folder, "schemas", `${schema}.json`), "utf8");
    const validate = getOrCompute(validators, published, () => compileJsonSchema(JSON.parse(published)));
    expect(validate(output), JSON.stringify(validate.errors)).toBe(true);
  };
  it.each(commands)("hasim $typed", keepsWorking);
});

it("the programs that use each release's whole library still compile and run", () => {
  const out = join(root, ".cache/released");
  const programs = RELEASES.map((name) => join(import.meta.dirname, name, "program.ts"));
  const options = "--ignoreConfig --strict --skipLibCheck --module nodenext --target es2022 --types node".split(" ");
  node("node_modules/typescript/bin/tsc", ...options, "--rootDir", import.meta.dirname, "--outDir", out, ...programs);
  for (const name of RELEASES) node(join(out, name, "program.js"));
});
