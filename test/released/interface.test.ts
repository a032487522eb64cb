// @module-tag deep
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import * as library from "../../src/index.js";
import { runHasim } from "../cli/runCli.js";
import { describeFlags, describeJsonKeys, listExports } from "./describeInterface.mjs";
import { INTERFACE_FOLDER, readLines } from "./releaseFolders.mjs";

const HOW_TO_BREAK = "see test/released/README.md if this break is deliberate";

const print = async (args: string[]) => (await runHasim(args)).stdout;

function readRecord(file: string): string[] {
  const lines = readLines(join(INTERFACE_FOLDER, file));
  expect(lines).not.toEqual([]);
  return lines;
}

describe("a program for the latest release", () => {
  it("finds every command, flag and choice", async () => {
    const offered = await describeFlags(print);
    const lost = readRecord("flags.txt").flatMap((line) => {
      const [flag, ...commands] = line.split(/ +/);
      return commands.filter((command) => !offered.get(flag)?.includes(command)).map((command) => `${command} ${flag}`);
    });
    expect(lost, HOW_TO_BREAK).toEqual([]);
  });

  it("finds every export", () => {
    const source = readFileSync(join(import.meta.dirname, "../../src/index.ts"), "utf8");
    const types = listExports(source).filter((name) => name.startsWith("type "));
    const offered = new Set([...Object.keys(library), ...types]);
    const lost = readRecord("exports.txt").filter((name) => !offered.has(name));
    expect(lost, HOW_TO_BREAK).toEqual([]);
  });

  it("finds every JSON key, with no type that it does not know", async () => {
    const objects = await describeJsonKeys(print);
    const broken = readRecord("json-keys.txt").flatMap((line) => {
      const [path, ...keys] = line.split(/ +/);
      return keys.flatMap((entry) => {
        const [key, ...released] = entry.split(/[:|]/);
        const types = objects.get(path)?.get(key);
        if (!types) return `${path}.${key} is gone`;
        const added = types.filter((type) => !released.includes(type) && !released.includes("any"));
        return added.map((type) => `${path}.${key} can now be ${type}`);
      });
    });
    expect(broken, HOW_TO_BREAK).toEqual([]);
  });
});
