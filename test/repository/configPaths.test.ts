// @module-tag deep
// A rule whose path matches no file is silently switched off, which is easy to miss after moving a folder.
import { readdirSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join, posix, resolve } from "node:path";
import { describe, expect, it } from "vitest";

interface BiomeConfig {
  overrides: { includes: string[]; linter?: { rules?: { style?: { noRestrictedGlobals?: object } } } }[];
}

interface ModuleSelector {
  path?: string | string[];
  pathNot?: string | string[];
}

const root = resolve(import.meta.dirname, "../..");
const readJson = <T>(file: string): T => JSON.parse(readFileSync(join(root, file), "utf8"));

/** Lists the files in a folder and its subfolders, relative to the root. Skips installed, generated and hidden entries. */
function listFiles(folder: string): string[] {
  return readdirSync(join(root, folder), { withFileTypes: true })
    .filter(({ name }) => !/^(\.|node_modules$|dist$)/.test(name))
    .flatMap((entry) => {
      const path = posix.join(folder, entry.name);
      return entry.isDirectory() ? listFiles(path) : path;
    });
}

const files = listFiles(".");

const findStaleGlobs = (globs: readonly string[]): string[] =>
  globs.filter((glob) => !files.some((file) => posix.matchesGlob(file, glob.replace(/^!|!$/, ""))));

const findStalePatterns = (patterns: readonly string[]): string[] =>
  patterns.filter((pattern) => !files.some((file) => RegExp(pattern).test(file)));

describe("paths in the lint configuration", () => {
  const biome = readJson<BiomeConfig>("biome.json");

  it("are reported when they match no file", () => {
    expect(findStaleGlobs(["src/kernel/**", "src/missing/**"])).toEqual(["src/missing/**"]);
    expect(findStalePatterns(["^src/kernel/", "^src/missing/"])).toEqual(["^src/missing/"]);
  });

  it("each match a file in the overrides of biome.json", () => {
    expect(findStaleGlobs(biome.overrides.flatMap(({ includes }) => includes))).toEqual([]);
  });

  it("each match a file in knip.json", () => {
    const { entry, project } = readJson<{ entry: string[]; project: string[] }>("knip.json");
    expect(findStaleGlobs([...entry, ...project])).toEqual([]);
  });

  it("each match a file in .dependency-cruiser.cjs", () => {
    const rules: { from: ModuleSelector; to: ModuleSelector }[] = createRequire(import.meta.url)(
      join(root, ".dependency-cruiser.cjs"),
    ).forbidden;
    const patterns = rules.flatMap(({ from, to }) => [from.path, from.pathNot, to.path, to.pathNot].flat());
    const local = patterns.filter((pattern): pattern is string => pattern?.includes("node_modules/") === false);
    expect(local).toContain("^src/kernel/");
    expect(findStalePatterns([...new Set(local)])).toEqual([]);
  });

  it("apply Biome's determinism rules to every layer below src/api", () => {
    const override = biome.overrides.find(({ linter }) => linter?.rules?.style?.noRestrictedGlobals);
    const layers = new Set(files.flatMap((file) => /^src\/([^/]+)\//.exec(file)?.[1] ?? []));
    const uncovered = [...layers].filter((layer) => !override?.includes.includes(`src/${layer}/**`));
    expect(uncovered.sort()).toEqual(["api", "cli", "parallel", "web"]);
  });
});
