// Builds `dist/` if a source has changed. With `--types` it also checks types, writes the declaration files and answers the
// examples of the page, none of which the command needs. `npm ci` and `npx` leave these out in a clone.
// Concurrent builds are safe: each writes the same files, atomically.
import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { buildCli } from "./build/cli.mjs";
import { listFiles, writeAtomically } from "./build/files.mjs";
import { bundleLibrary, writeLibraryTypes } from "./build/library.mjs";
import { buildModules } from "./build/modules.mjs";
import { addExampleAnswers, buildPage } from "./build/page.mjs";
import { isPreparingClone } from "./build/prepare.mjs";
import { bundleVega } from "./build/vega.mjs";

process.chdir(import.meta.dirname);

const SOURCES = ["src", "models", "package.json", "build.mjs", "build", "tsconfig.json", "tsconfig.build.json"];

/** Returns the latest modification time under a path. A folder's own time counts, so that deleting a file is a change. */
function findLastModified(path) {
  const stats = statSync(path);
  const children = stats.isDirectory() ? readdirSync(path).map((name) => findLastModified(join(path, name))) : [];
  return Math.max(stats.mtimeMs, ...children);
}

/** Returns the version plus a hash of the sources, which is the same on every platform. */
function computeBuildId() {
  const files = ["src", "models"].flatMap(listFiles).filter((file) => /\.(ts|yaml)$/.test(file));
  const texts = files.map((file) => readFileSync(file, "utf8").replaceAll("\r", "")).sort();
  const hash = createHash("sha256").update(texts.join("")).digest("hex");
  return `${JSON.parse(readFileSync("package.json", "utf8")).version}+${hash.slice(0, 12)}`;
}

function runNode(...args) {
  const { status } = spawnSync(process.execPath, args, { stdio: "inherit" });
  if (status !== 0) process.exit(status ?? 1);
}

const lastModified = String(Math.max(...SOURCES.map(findLastModified)));

/** Runs a build step unless its stamp file shows that it ran after the last change to a source. */
async function runIfStale(stamp, step) {
  if (existsSync(stamp) && readFileSync(stamp, "utf8") === lastModified) return;
  await step();
  writeAtomically(stamp, lastModified);
}

await runIfStale("dist/.built", async () => {
  await buildModules();
  writeAtomically("dist/build.txt", computeBuildId());
  runNode("dist/cli/compilePresets.js");
  await Promise.all([buildCli(), bundleLibrary(), buildPage(), bundleVega()]);
});
if (process.argv.includes("--types") && !isPreparingClone(process.env, import.meta.dirname)) {
  await runIfStale("dist/.typed", async () => {
    runNode("node_modules/@typescript/native/bin/tsc", "-b", "tsconfig.build.json", "--checkers", "1");
    await writeLibraryTypes();
    await addExampleAnswers();
  });
}
