// @module-tag deep
import { execFileSync } from "node:child_process";
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, beforeAll, describe, expect, it } from "vitest";

const folder = mkdtempSync(join(tmpdir(), "hasim-prepare-"));
const clone = join(folder, "clone");
const project = join(folder, "project");

/** A package whose build only records how much hasim's would build. It has no dependencies, so npm needs no registry. */
const FILES = {
  "package.json": JSON.stringify({
    name: "sample",
    version: "1.0.0",
    bin: "command.mjs",
    scripts: { prepare: "node build.mjs", build: "node build.mjs" },
  }),
  "command.mjs": "#!/usr/bin/env node\n",
  "build.mjs": `import { writeFileSync } from "node:fs";
    import { isPreparingClone } from "./prepare.mjs";
    writeFileSync("built.txt", isPreparingClone(process.env, import.meta.dirname) ? "command" : "everything");`,
};

/** Runs npm as from a shell, without the settings of the npm that runs the tests. */
function npm(cwd: string, ...args: string[]): void {
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^npm_/i.test(name)));
  const flags = ["--no-audit", "--no-fund", "--no-update-notifier", "--cache", mkdtempSync(join(folder, "cache-"))];
  execFileSync("npm", [...flags, ...args], { cwd, env, stdio: "pipe" });
}

const readBuilt = (path: string): string => readFileSync(join(path, "built.txt"), "utf8");

beforeAll(() => {
  for (const path of [clone, project]) mkdirSync(path);
  writeFileSync(join(project, "package.json"), "{}");
  for (const [name, text] of Object.entries(FILES)) writeFileSync(join(clone, name), text);
  copyFileSync(join(import.meta.dirname, "../../build/prepare.mjs"), join(clone, "prepare.mjs"));
  npm(clone, "install", "--package-lock-only", "--ignore-scripts");
  const author = ["-c", "user.name=Test", "-c", "user.email=test@example.com", "-c", "commit.gpgsign=false"];
  for (const args of [["init"], ["add", "."], [...author, "commit", "-m", "Add the package"]])
    execFileSync("git", args, { cwd: clone, stdio: "pipe" });
});

afterAll(() => rmSync(folder, { recursive: true, force: true }));

describe("what npm builds", () => {
  it.each([
    ["ci", "command"],
    ["exec sample", "command"],
    ["run build", "everything"],
    ["pack", "everything"],
  ])("in a clone, npm %s builds: %s", (command, built) => {
    // npm exec need not build at all, but the others must.
    writeFileSync(join(clone, "built.txt"), command.startsWith("exec") ? "command" : "nothing");
    npm(clone, ...command.split(" "));
    expect(readBuilt(clone)).toBe(built);
  });

  it("a git dependency has everything, also when npm ci installs it", () => {
    for (const args of [["install", `git+${pathToFileURL(clone)}`], ["ci"]]) {
      npm(project, ...args);
      expect(readBuilt(join(project, "node_modules/sample"))).toBe("everything");
    }
  });
});
