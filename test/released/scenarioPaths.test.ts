import { existsSync, lstatSync, mkdirSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { followRenamedExample } from "../../src/cli/renamedExamples.js";
import { createTempFolder, runHasim } from "../cli/runCli.js";
import { RELEASES, readLines } from "./releaseFolders.mjs";

const root = join(import.meta.dirname, "../..");

/** A symbolic link counts as missing, because npm leaves links out of the package. */
const isMissing = (path: string): boolean => !existsSync(path) || lstatSync(path).isSymbolicLink();

describe.each(RELEASES)("release %s", (release) => {
  const readPaths = (name: string) => {
    const paths = readLines(join(import.meta.dirname, release, name));
    expect(paths).not.toEqual([]);
    return paths.map((path) => join(root, path));
  };

  it("named scenarios and notebooks in its documentation, which still exist", () => {
    expect(readPaths("paths.txt").filter(isMissing)).toEqual([]);
  });

  it("shipped examples, which still exist or are in scenarios/renamed.json", () => {
    expect(readPaths("examples.txt").map(followRenamedExample).filter(isMissing)).toEqual([]);
  });
});

describe("the old path of a renamed example", () => {
  const solve = (cwd: string, ...files: string[]) => runHasim(["solve", ...files, "--json"], {}, cwd);

  it("gives the same result as the new one, from the repository, its own folder or an installed package", async () => {
    const current = await solve(root, "scenarios/stack/web-and-database-tiers.yaml");
    expect(current.code).toBe(0);
    const user = createTempFolder();
    mkdirSync(join(user, "node_modules"));
    symlinkSync(root, join(user, "node_modules/hasim"));
    for (const [cwd, file] of [
      [root, "scenarios/stack/tiers.yaml"],
      [join(root, "scenarios/stack"), "tiers.yaml"],
      [user, "node_modules/hasim/scenarios/stack/tiers.yaml"],
    ] as const)
      expect((await solve(cwd, file)).stdout).toBe(current.stdout);
  });

  it("is a missing file in a folder that lacks the new one", async () => {
    const cwd = createTempFolder();
    mkdirSync(join(cwd, "stack"));
    expect(await solve(cwd, "stack/tiers.yaml")).toMatchObject({
      code: 2,
      stderr: expect.stringContaining("stack/tiers.yaml: there is no such file"),
    });
  });
});
