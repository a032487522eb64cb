// @module-tag deep
import { spawnSync } from "node:child_process";
import { mkdirSync, realpathSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { createTempFolder } from "../cli/runCli.js";

/** The tests of each file, as a status and any tags: "passed deep". All have the same title. */
type Report = Record<string, string[]>;

/** Runs CI's counter in a project that has the files of both reports, and `otherFiles`. */
function count(fast: Report, deep: Report | undefined, otherFiles: string[] = []) {
  const cwd = realpathSync(createTempFolder());
  const getPath = (file: string) => join(cwd, "test", `${file}.test.ts`);
  mkdirSync(join(cwd, "test"));
  for (const file of [...Object.keys({ ...fast, ...deep }), ...otherFiles]) writeFileSync(getPath(file), "");
  for (const [group, report] of Object.entries(deep ? { fast, deep } : { fast })) {
    const testResults = Object.entries(report).map(([file, tests]) => ({
      name: getPath(file),
      status: tests.length === 0 || tests.some((test) => test.startsWith("failed")) ? "failed" : "passed",
      assertionResults: tests
        .map((test) => test.split(" "))
        .map(([status, ...tags]) => ({ fullName: "works", status, tags })),
    }));
    writeFileSync(join(cwd, `${group}.json`), JSON.stringify({ testResults }));
  }
  const script = join(import.meta.dirname, "../../.ci/count.mjs");
  const { status, stdout, stderr } = spawnSync(process.execPath, [script, "fast.json", "deep.json"], {
    cwd,
    encoding: "utf8",
  });
  return [status, stderr + stdout];
}

describe("CI's count of tests", () => {
  const FAST = { a: ["passed", "passed", "skipped deep"] };
  const DEEP = { a: ["skipped", "skipped", "passed deep"], b: ["passed deep"] };

  it("counts a test once, and not as skipped by the other group", () =>
    expect(count(FAST, DEEP)).toEqual([0, "4 passed, 0 failed, 0 skipped\n"]));

  it("counts a test that its own group skipped as one skip", () => {
    const skips = { c: ["skipped", "skipped deep", "todo"] };
    expect(count({ ...FAST, ...skips }, { ...DEEP, ...skips })).toEqual([0, "4 passed, 0 failed, 3 skipped\n"]);
  });

  it.each<[string, Report, Report, string]>([
    ["a test failed", { c: ["failed"] }, { c: ["skipped"] }, ""],
    ["a file could not be loaded", {}, { c: [] }, "test/c.test.ts: failed outside its tests\n"],
    ["a test ran twice", { c: ["passed"] }, { c: ["passed"] }, "test/c.test.ts > works: ran 2 times\n"],
    ["only the deep group saw a quick test", {}, { c: ["skipped"] }, "test/c.test.ts > works: is in no group\n"],
    ["only the quick group saw a deep test", { c: ["skipped deep"] }, {}, "test/c.test.ts > works: is in no group\n"],
    ["no group saw a file", {}, {}, "test/c.test.ts: is in no group\n"],
  ])("fails if %s", (_, fast, deep, message) =>
    expect(count({ ...FAST, ...fast }, { ...DEEP, ...deep }, ["c"])).toEqual([
      1,
      `${message}4 passed, 1 failed, 0 skipped\n`,
    ]),
  );

  it("fails once if a group left no report", () =>
    expect(count(FAST, undefined, ["b"])).toEqual([1, "deep.json: no test ran\n2 passed, 1 failed, 0 skipped\n"]));
});
