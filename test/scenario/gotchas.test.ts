import { existsSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { describe, expect, it } from "vitest";

const root = resolve(import.meta.dirname, "../..");
const read = (file: string) => readFileSync(join(root, file), "utf8");
const rows = read("scenarios/gotchas.md")
  .split("\n")
  .filter((line) => /^\| \d+ \|/.test(line));

/** Folders whose scenarios are all run through `hasim verify` by test/cli/scenarios/essay.deep.test.ts and test/cli/drill.test.ts. */
const VERIFIED = /^scenarios\/(essay|drills)\//;

it("the gotchas table has all 22 entries", () => {
  expect(rows.map((row) => Number(row.split("|")[1]))).toEqual(Array.from({ length: 22 }, (_, i) => i + 1));
});

describe.each(rows.map((row) => [row.split("|")[2]!.trim(), row] as const))("%s", (_, row) => {
  const commands = [...row.matchAll(/`npx hasim (run|drill) (\S+?)(?: --details)?`/g)];
  const tests = [...row.matchAll(/`(test\/[^`]+)`/g)].map(([, file]) => file!);

  it("is demonstrated by verified scenarios, each with the right command", () => {
    expect(commands.length).toBeGreaterThan(0);
    for (const [, command, file] of commands) {
      expect(file).toMatch(VERIFIED);
      expect(read(file!)).toMatch(/^expect:$/m);
      expect(/^(experiment|drill):/m.test(read(file!)), file).toBe(command === "drill");
    }
  });

  it("names tests that exist", () => {
    expect(tests.length).toBeGreaterThan(0);
    expect(tests.filter((file) => !existsSync(join(root, file)))).toEqual([]);
  });
});
