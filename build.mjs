// Builds `dist/` in a few seconds where a source has changed, and else in no time. With `--types` it also looks at types and writes the
// declarations, which tests do without. Several may build at once, as each writes the same files, and whole ones.
import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { engineModule } from "./build/webAssembly.mjs";

process.chdir(import.meta.dirname);

const SOURCES = ["src", "models", "package.json", "build.mjs", "build", "tsconfig.json", "tsconfig.build.json"];

/** Loaded only when a picture is drawn or somebody is asked: they stay where they were installed. */
const SELDOM = /^(vega|vega-lite|@resvg\/resvg-js|@clack\/prompts)$/;

const PACKAGE = /^[^?]*node_modules\/(?:@[^/]+\/)?[^/]+/;

const COMMAND = "dist/bin/hasim.js";
const ENGINE = "dist/solvers/simulation/engine/compiled.js";
const LICENSES = "dist/bin/LICENSES.txt";

/** A folder changes with the names in it. */
function changed(path) {
  const found = statSync(path);
  const within = found.isDirectory() ? readdirSync(path).map((name) => changed(join(path, name))) : [];
  return Math.max(found.mtimeMs, ...within);
}

const filesIn = (folder) =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name));

/** Whoever reads the file meanwhile finds the old text or the new one. */
function put(file, text) {
  if (existsSync(file) && readFileSync(file, "utf8") === text) return;
  mkdirSync(dirname(file), { recursive: true });
  const draft = `${file}.${process.pid}`;
  writeFileSync(draft, text, { mode: file === COMMAND ? 0o755 : 0o644 });
  renameSync(draft, file);
}

/** One module for each of `src/`, as `tsc` would write it with `useDefineForClassFields: false`. */
async function modules() {
  const { transformSync } = await import("rolldown/utils");
  const sources = new Set(filesIn("src").filter((file) => /\.tsx?$/.test(file)));
  for (const file of sources) {
    const { code, errors } = transformSync(file, readFileSync(file, "utf8"), {
      tsconfig: false,
      target: "es2022",
      jsx: { importSource: "preact" },
      assumptions: { setPublicClassFields: true },
      typescript: { onlyRemoveTypeImports: true, removeClassFieldsWithoutInitializer: true },
    });
    if (errors.length > 0) throw new Error(errors.map((error) => error.codeframe ?? error.message).join("\n"));
    const module = file.replace(/^src/, "dist").replace(/\.tsx?$/, ".js");
    if (module !== join(ENGINE)) put(module, code);
  }
  put(ENGINE, await engineModule(ENGINE));
  // Its lists and their memory are those of AssemblyScript.
  const notices = ["NOTICE", "LICENSE"].map((name) => readFileSync(join("node_modules/assemblyscript", name), "utf8"));
  put(join(dirname(ENGINE), "LICENSES.txt"), notices.join("\n"));
  // What has no source any more is taken away, so that nothing goes on importing it.
  for (const file of filesIn("dist").filter((file) => /\.[jt]s$/.test(file) && !file.startsWith(join("dist/bin/")))) {
    const source = file.replace(/^dist/, "src").replace(/(\.d)?\.[jt]s$/, ".ts");
    if (!sources.has(source) && !sources.has(`${source}x`)) rmSync(file);
  }
}

/** The command line, the scripts of threads and what they need, in a few files instead of hundreds: it starts in a third of the time. */
async function command() {
  const [{ rolldown }, { default: licenses }] = await Promise.all([
    import("rolldown"),
    import("rollup-plugin-license"),
  ]);
  // Yargs asks import.meta for configuration files, of which hasim has none.
  const checks = { emptyImportMeta: false, pluginTimings: false };
  const plugins = [licenses({ thirdParty: { output: LICENSES } }), QUICK_START];
  const input = ["dist/cli/hasim.js", ...filesIn("dist/parallel/scripts").filter((file) => file.endsWith(".js"))];
  const bundle = await rolldown({ input, platform: "node", external: SELDOM, plugins, checks });
  const names = { entryFileNames: "[name]-[hash].cjs", chunkFileNames: "[name]-[hash].cjs" };
  const { output } = await bundle.generate({ dir: "dist/bin", format: "cjs", strict: true, comments: false, ...names });
  await bundle.close();
  const texts = [
    ["compiled.js", readFileSync("dist/cli/compiled.js", "utf8")],
    ...output.map(({ fileName, code }) => [fileName, inAscii(code)]),
    ...output.filter(({ isEntry }) => isEntry).map(({ name, fileName }) => [`${name}.js`, loading(fileName)]),
  ];
  const files = new Map(texts.map(([name, text]) => [join("dist/bin", name), text]));
  for (const [file, text] of files) put(file, text);
  const isStale = (file) => /\.(c?js|cache)$/.test(file) && !files.has(file.replace(/(?<=\.cjs)\..*/, ""));
  for (const file of filesIn("dist/bin").filter(isStale)) rmSync(file, { force: true });
  // Should it fail, there is no cache, and the command starts more slowly.
  spawnSync(process.execPath, ["--input-type=module", "--eval", REHEARSAL], { stdio: "ignore" });
}

/** Such a text is read without decoding, into half the memory. What begins with `String.raw` would mean something else with escapes in it. */
const inAscii = (code) =>
  code.replaceAll(/String\.raw`[^`]*`|[^\0-\x7f]/g, (found) =>
    found.length > 1 ? found : `\\u${found.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );

const loading = (file) => `#!/usr/bin/env node
import { join } from "node:path";
import { load } from "./compiled.js";
load(join(import.meta.dirname, "${file}"));
`;

/** Answers one question, and keeps what was compiled for it. */
const REHEARSAL = `
  import { keepCompiled } from "./dist/bin/compiled.js";
  process.on("exit", keepCompiled);
  process.argv.push(..."hasim run scenarios/five-services-one-spare.yaml --nodes 6 --max-events 50000 --workers 1".split(" "));
  await import("./${COMMAND}");`;

/** Changes to the bundle for the sake of its start. */
const QUICK_START = {
  name: "quick start",
  // Yargs measures the width of its help at every start. Of its three copies of string-width one knows ASCII without Unicode's tables…
  resolveId: {
    filter: { id: /^string-width$/ },
    handler(name, importer) {
      return /cliui|wrap-ansi/.test(importer) ? this.resolve(name, fileURLToPath(import.meta.resolve("yargs"))) : null;
    },
  },
  // …which then need not be loaded before another character is met.
  transform: {
    filter: { id: /string-width/ },
    handler(code) {
      const tables = [...code.matchAll(/const (\w+) = \/.*\/v;/g)].map(([, name]) => name);
      return tables
        .reduce((text, name) => text.replaceAll(RegExp(`(?<!const )\\b${name}\\b`, "g"), "$&()"), code)
        .replaceAll(/(const \w+ =) (\/.*\/v;)/g, "$1 () => $2")
        .replace("new Intl.Segmenter()", "{ segment: (text) => new Intl.Segmenter().segment(text) }");
    },
  },
  // A script that comes from a cache cannot import: `compiled.ts` does it. Nor is zod to compile schemas that are used once or twice.
  renderChunk: (code) =>
    code.replaceAll(/\bimport\((?=")/g, "importPackage(").replaceAll("globalConfig.jitless", "true"),
};

/** One classic script for a browser, with the presets in it. The folders of the packages that it holds are added to `packages`. */
async function script(input, packages) {
  const { rolldown } = await import("rolldown");
  const handler = () => `
    const catalogue = { presets: new Map(${readFileSync("dist/presets.json", "utf8")}.map((one) => [one.id, one])) };
    export const loadCatalogue = () => catalogue;`;
  const plugins = [
    { name: "presets", load: { filter: { id: /api.catalogue\.js$/ }, handler } },
    // The policy of the page lets no code be compiled.
    {
      name: "no WebAssembly",
      load: { filter: { id: /engine.compiled\.js$/ }, handler: () => 'export const COMPILED = "";' },
    },
    // The descriptions of keys are for `hasim schema`, which the page does not have.
    {
      name: "no schema descriptions",
      transform: {
        filter: { id: { exclude: /node_modules/ } },
        handler: (code) => code.replaceAll(/\.describe\(\s*"(?:[^"\\]|\\.)*"\s*\)/g, '.describe("")'),
      },
    },
  ];
  const bundle = await rolldown({ input, platform: "browser", plugins, checks: { pluginTimings: false } });
  const [{ code, moduleIds }] = (await bundle.generate({ format: "iife", minify: true })).output;
  await bundle.close();
  for (const folder of moduleIds.flatMap((id) => PACKAGE.exec(id.replaceAll("\\", "/")) ?? [])) packages.add(folder);
  return code;
}

/** The licence of a package: its file, or the end of its README. */
function licenceOf(folder) {
  const file = readdirSync(folder).find((name) => /^licen[cs]e/i.test(name));
  const text = readFileSync(join(folder, file ?? "README.md"), "utf8");
  return file ? text : text.slice(text.lastIndexOf("Copyright"));
}

/** The page without a scenario: `src/web/hasim.html` with its gaps filled. */
async function page() {
  const packages = new Set();
  const [view, engine] = await Promise.all(
    ["dist/web/main.js", "dist/web/engine/worker.js"].map((input) => script(input, packages)),
  );
  const style = readFileSync("src/web/page.css", "utf8").replace(/\s+/g, " ");
  const hash = (text) => `'sha256-${createHash("sha256").update(text).digest("base64")}'`;
  const licences = [...packages]
    .sort()
    .map((folder) => `${folder.split("node_modules/").at(-1)}\n${licenceOf(folder)}`);
  const gaps = {
    view,
    viewHash: hash(view),
    style,
    styleHash: hash(style),
    engine: JSON.stringify(engine).replace(/<(?=[/!])/g, "\\u003c"),
    licences: [`hasim\n${licenceOf(".")}`, ...licences].join("\n"),
  };
  put(
    "dist/page/hasim.html",
    readFileSync("src/web/hasim.html", "utf8").replace(/\{\{(\w+)\}\}/g, (_, gap) => gaps[gap]),
  );
}

/** The version and a hash of the sources, the same on every system. */
function nameOfBuild() {
  const files = ["src", "models"].flatMap(filesIn).filter((file) => /\.(ts|yaml)$/.test(file));
  const texts = files.map((file) => readFileSync(file, "utf8").replaceAll("\r", "")).sort();
  const hash = createHash("sha256").update(texts.join("")).digest("hex");
  return `${JSON.parse(readFileSync("package.json", "utf8")).version}+${hash.slice(0, 12)}`;
}

function run(...words) {
  const { status } = spawnSync(process.execPath, words, { stdio: "inherit" });
  if (status !== 0) process.exit(status ?? 1);
}

const youngest = String(Math.max(...SOURCES.map(changed)));

/** Does what has not been done since the youngest source was changed. */
async function once(stamp, work) {
  if (existsSync(stamp) && readFileSync(stamp, "utf8") === youngest) return;
  await work();
  put(stamp, youngest);
}

await once("dist/.built", async () => {
  await modules();
  put("dist/build.txt", nameOfBuild());
  run("dist/cli/compilePresets.js");
  await Promise.all([command(), page()]);
});
if (process.argv.includes("--types")) {
  await once("dist/.typed", () => run("node_modules/typescript/bin/tsc", "-b", "tsconfig.build.json"));
}
