import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { basename, dirname, join, relative, resolve, sep } from "node:path";
import { pathToFileURL } from "node:url";
import { defineConfig } from "vitest/config";
import { BaseSequencer, type TestSpecification } from "vitest/node";
import { defineTag, detectPrerequisites } from "./test/prerequisites.js";
import { corpusReporter, createSkipReporter, createTimeReporter, SummaryReporter } from "./test/reporters.js";

// Test files already run on all cores. Tests of worker threads pass `--workers` themselves.
process.env.HASIM_WORKERS ??= "1";
// The layout of the output must not depend on the terminal that runs the tests.
delete process.env.COLUMNS;
delete process.env.FORCE_COLOR;

// CI names these two files.
const report = process.env.TEST_REPORT;
const timeLog = process.env.TEST_TIMES;

const prerequisites = detectPrerequisites();
const tags = [
  { name: "deep", description: "slow: runs in `npm run test:deep` and in CI, not in `npm test`" },
  ...prerequisites.map(defineTag),
];

const reporters = [
  new SummaryReporter(),
  createSkipReporter(prerequisites),
  corpusReporter,
  ...(timeLog ? [createTimeReporter(timeLog)] : []),
];

/** Builds the project, and redirects imports of `src/` to `dist/`, so that tests run the code that users get. */
const built = {
  name: "tests-run-the-build",
  enforce: "pre" as const,
  buildStart() {
    execFileSync(process.execPath, [join(import.meta.dirname, "build.mjs")], { stdio: "inherit" });
  },
  resolveId(source: string, importer: string | undefined) {
    if (!importer || !source.startsWith(".")) return null;
    const file = resolve(dirname(importer), source);
    const inside = relative(join(import.meta.dirname, "src"), file);
    if (inside.startsWith("..") || !file.endsWith(".js")) return null;
    return { id: pathToFileURL(join(import.meta.dirname, "dist", inside)).href, external: true };
  },
};

/**
 * Node loads `dist/` itself. Vitest ignores the plugin's `external` flag, and would transform each of its modules at every start and turn
 * each use of an import into a getter call, which slows down simulations.
 */
const server = { deps: { external: [/\/dist\/.*\.js$/] } };

const sources = readdirSync(join(import.meta.dirname, "test"), { recursive: true, encoding: "utf8" })
  .map((file) => `test/${file.replaceAll(sep, "/")}`)
  .filter((file) => file.endsWith(".ts"))
  .map((file) => ({ file, text: readFileSync(join(import.meta.dirname, file), "utf8") }));
const listTestFiles = (matches: (text: string) => boolean): string[] =>
  sources.filter(({ file, text }) => file.endsWith(".test.ts") && matches(text)).map(({ file }) => file);

// Vitest would import a file only to skip all its tests, so each group leaves out the other's files by name.
const isTagged = (text: string) => text.startsWith("// @module-tag deep\n");
const taggedFiles = listTestFiles(isTagged);
/** A file has deep tests only if it contains the tag, or imports a helper that does. */
const signsOfDeepTests = [
  '"deep"',
  ...sources.filter(({ text }) => text.includes('"deep"')).map(({ file }) => `/${basename(file, ".ts")}.js"`),
];
const quickFiles = listTestFiles((text) => !isTagged(text) && !signsOfDeepTests.some((sign) => text.includes(sign)));
const isDeepRun = process.argv.includes("--tags-filter=deep");
const otherFiles = isDeepRun ? quickFiles : [];

/**
 * These check which tasks are computed and where, so they need empty caches. All other files share a process, which
 * saves loading and optimizing the code for each.
 */
const isolatedFiles = "test/**/parallel/*.deep.test.ts";

/** Starts long files early, so that no core is idle while the last file ends. */
class LongestFirstSequencer extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ project }: TestSpecification) => ["isolated", "fast", "deep"].indexOf(project.name);
    const isLong = ({ moduleId }: TestSpecification) => Number(moduleId.endsWith(".deep.test.ts"));
    // The files stay with their project, because a process serves only one.
    return (await super.sort(files)).sort((a, b) => rank(a) - rank(b) || isLong(b) - isLong(a));
  }
}

// Timeouts only catch hangs: CI machines are shared, and benchmarks measure speed.
const timeouts = { testTimeout: 300_000, hookTimeout: 300_000 };

const inSharedProcess = { isolate: false, setupFiles: ["test/setup.ts", "test/shareTasks.ts"] };

/** Solvers and parsers create many short-lived objects, which a larger young generation collects less often. */
const execArgv = ["--min-semi-space-size=64", "--max-semi-space-size=64"];

export default defineConfig({
  test: {
    maxWorkers: availableParallelism(),
    globalSetup: "test/globalSetup.ts",
    sequence: { sequencer: LongestFirstSequencer },
    projects: [
      { name: "fast", include: ["test/**/*.test.ts"], exclude: [...taggedFiles, ...otherFiles], ...inSharedProcess },
      { name: "deep", include: taggedFiles, exclude: [isolatedFiles, ...otherFiles], ...inSharedProcess },
      { name: "isolated", include: [isolatedFiles], exclude: otherFiles, setupFiles: "test/setup.ts" },
    ].map((project) => ({
      plugins: [built],
      test: { server, tags, execArgv, ...timeouts, ...project },
    })),
    reporters: report ? [...reporters, ["json", { outputFile: report }]] : reporters,
  },
});
