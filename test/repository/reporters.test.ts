// @module-tag deep
import { spawnSync } from "node:child_process";
import { symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { createTempFolder } from "../cli/runCli.js";

const root = join(import.meta.dirname, "../..");

function runVitest(files: Record<string, string>, flags: string[]) {
  const cwd = createTempFolder();
  symlinkSync(join(root, "node_modules"), join(cwd, "node_modules"));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
  const args = [join(root, "node_modules/vitest/vitest.mjs"), "run", ...flags];
  return spawnSync(process.execPath, args, { cwd, encoding: "utf8", env: { ...process.env, NO_COLOR: "1" } });
}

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
    const { status, stdout, stderr } = runVitest({ "vitest.config.mjs": CONFIG, "a.test.js": TESTS }, flags);
    expect([status, stdout.trim().split("\n")], stderr).toEqual([0, lines]);
  });
});

describe("the summary", () => {
  const files = {
    "vitest.config.mjs": `
      import { SummaryReporter } from ${JSON.stringify(join(root, "test/reporters.ts"))};
      const tags = [{ name: "deep" }];
      export default { test: { globals: true, tags, reporters: [new SummaryReporter()] } };`,
    "a.test.js": `
      it("is quiet", () => {});
      it("breaks", () => expect.unreachable());
      it("is slow", { tags: "deep" }, () => {});
      describe("expensive", { tags: "deep" }, () => it.each([..."abcdefgh"])("%s", () => {}));`,
  };

  it.each([
    ["--tags-filter=!deep", 1, "1 failed | 1 passed (2)"],
    ["--tags-filter=deep", 0, "9 passed (9)"],
  ])("of a run with %s names its failures, and counts only its own tests", (flags, code, counts) => {
    const { status, stdout, stderr } = runVitest(files, flags.split(" "));
    expect([status, /^ +Tests +(.*)/m.exec(stdout)?.[1]], stderr).toEqual([code, counts]);
    expect([stderr.includes("breaks"), stdout.includes("is quiet")]).toEqual([code === 1, false]);
  });
});
