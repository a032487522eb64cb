// @module-tag deep
import { spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it, vi } from "vitest";
import { createTempFolder } from "../cli/runCli.js";
import { slowFileReporter } from "../reporters.js";

const root = join(import.meta.dirname, "../..");

describe("the list of skipped tests", () => {
  const CONFIG = `
    import { createSkipReporter } from ${JSON.stringify(join(root, "test/reporters.ts"))};
    import { defineTag } from ${JSON.stringify(join(root, "test/prerequisites.ts"))};
    const tools = ["present", "absent", "unused"].map((tag) => ({ tag, isMissing: tag !== "present", remedy: "install " + tag }));
    const tags = [{ name: "deep" }, ...tools.map(defineTag)];
    export default { test: { globals: true, tags, reporters: [createSkipReporter(tools)] } };`;
  const TESTS = `
    const fail = () => expect.unreachable();
    describe("suite", { tags: "absent" }, () => {
      beforeAll(fail);
      it.each([1, 2])("case %i", fail);
      it("slow", { tags: "deep" }, fail);
    });
    it("needs both", { tags: ["absent", "present"] }, fail);
    it("passes", { tags: "present" }, () => {});
    it("gives up", { tags: "present" }, ({ skip }) => skip("one core"));
    it.skip("disabled", { tags: "deep" }, fail);`;
  const GIVES_UP = "skipped: a.test.js > gives up (one core)";
  const DISABLED = "skipped: a.test.js > disabled";

  it.each([
    [["--tags-filter=!deep"], ["skipped 3 tests: install absent", GIVES_UP]],
    [["--tags-filter=deep"], ["skipped 1 test: install absent", DISABLED]],
    [[], ["skipped 4 tests: install absent", GIVES_UP, DISABLED]],
  ])("has one line for a missing tool, and one for each other skip, with the flags %j", (flags, lines) => {
    const cwd = createTempFolder();
    writeFileSync(join(cwd, "vitest.config.mjs"), CONFIG);
    writeFileSync(join(cwd, "a.test.js"), TESTS);
    const args = [join(root, "node_modules/vitest/vitest.mjs"), "run", ...flags];
    const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd, encoding: "utf8" });
    expect([status, stdout.trim().split("\n")], stderr).toEqual([0, lines]);
  });
});

describe("the list of slow files", () => {
  type FileTimes = [path: string, importMs: number, testsMs: number];
  const ORDINARY: FileTimes[] = Array(100).fill(["ordinary", 100, 400]);

  /** Returns the files that are listed after a run of `files` and a hundred ordinary ones. */
  function listSlowFiles(files: FileTimes[], { slowdown = 1, filter = "!deep" } = {}): string[] {
    const log = vi.spyOn(console, "log").mockImplementation(() => {});
    try {
      slowFileReporter.onTestRunEnd(
        [...ORDINARY, ...files].map(([relativeModuleId, importMs, testsMs]) => ({
          relativeModuleId,
          project: { globalConfig: { tagsFilter: [filter] } },
          diagnostic: () => ({ collectDuration: importMs * slowdown, duration: testsMs * slowdown }),
        })),
      );
      return log.mock.calls.flatMap(([line]) => /^slow: (\S+)/.exec(line)?.[1] ?? []);
    } finally {
      log.mockRestore();
    }
  }

  it.each([0.1, 1, 10])("counts imports and tests, and is the same on a machine %d times as slow", (slowdown) => {
    const files: FileTimes[] = [
      ["middling", 100, 2000],
      ["tests", 100, 9000],
      ["imports", 12_000, 0],
    ];
    expect(listSlowFiles(files, { slowdown })).toEqual(["imports", "tests"]);
  });

  it("leaves out the end-to-end tests", () =>
    expect(listSlowFiles([["test/cli/everyCommand.test.ts", 0, 50_000]])).toEqual([]));

  it("is empty for the deep group", () =>
    expect(listSlowFiles([["tests", 0, 50_000]], { filter: "deep" })).toEqual([]));
});
