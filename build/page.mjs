// Builds the web page as one self-contained HTML file.
import { createHash } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { writeAtomically } from "./files.mjs";
import { PatchTracker } from "./guards.mjs";

const PACKAGE_FOLDER = /^[^?]*node_modules\/(?:@[^/]+\/)?[^/]+/;
/** A statement that marks the end of the core engine in the bundle. The minifier cannot merge it with its neighbors. */
const END_OF_CORE = "try{END_OF_CORE()}catch{}";
/** A call of `.describe` with one string or template literal. */
const DESCRIBE_CALL = /\.describe\(\s*(?:"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|`[^`\\]*`)\s*\)/g;

/** Bundles a classic browser script with the presets inlined. Adds the folders of the bundled packages to `packages`. */
async function bundleScript(input, packages, patches) {
  const { rolldown } = await import("rolldown");
  const replaceModule = (name, id, code) => ({
    name,
    load: {
      filter: { id },
      handler() {
        patches.markMatched(name);
        return code;
      },
    },
  });
  // Only `hasim models` shows the notes of presets.
  const presets = JSON.parse(readFileSync("dist/presets.json", "utf8")).map(({ note: _, ...preset }) => preset);
  const presetsModule = `
    const catalogue = { presets: new Map(${JSON.stringify(presets)}.map((one) => [one.id, one])) };
    export const loadPresetCatalog = () => catalogue;`;
  const plugins = [
    replaceModule("presets", /api.presetCatalog\.js$/, presetsModule),
    // The page's Content Security Policy forbids compiling code.
    replaceModule("no WebAssembly", /engine.compiled\.js$/, 'export const ENGINE_WASM_BASE64 = "";'),
    // Only `hasim schema` needs the descriptions of metrics and keys, and zod's conversion to JSON Schema.
    {
      name: "no metric descriptions",
      transform: {
        filter: { id: /dist.metrics.\w+\.js$/ },
        handler: (code) =>
          patches.replace("no metric descriptions", code, /\bdescription: "(?:[^"\\]|\\.)*"/g, 'description: ""'),
      },
    },
    // Only the docs describe what a plan's settings vary and cost.
    {
      name: "no setting descriptions",
      transform: {
        filter: { id: /dist.planner.settings.\w+\.js$/ },
        handler: (code) => patches.replace("no setting descriptions", code, /\b(?:varies|costs): "[^"]*",/g, ""),
      },
    },
    // The page shows only the title of a rule, and not the docs' summaries of importers.
    {
      name: "no rule descriptions",
      transform: {
        filter: { id: /configReview.ruleDescriptions\.js$/ },
        handler: (code) => patches.replace("no rule descriptions", code, /(\[\s*".*",)\s*".*",\s*".*"\s*\]/g, "$1]"),
      },
    },
    {
      name: "no importer descriptions",
      transform: {
        filter: { id: /dist.importers.\w+.importer\.js$/ },
        handler: (code) => patches.replace("no importer descriptions", code, /^\t(?:files|extracts): ".*",$/gm, ""),
      },
    },
    // hasim does not expand XML entities, so the parser never decodes or vets one.
    replaceModule("no XML entity checks", /is-unsafe.src.index\.js$/, "export let isUnsafe, HTML, XML;"),
    replaceModule(
      "no XML entities",
      /@nodable.entities.src.index\.js$/,
      `export let XML, CURRENCY, COMMON_HTML, ENTITY_ACTION;
      export class EntityDecoder { reset() {} setXmlVersion() {} addInputEntities() {} }`,
    ),
    {
      name: "end of core",
      transform: {
        filter: { id: /dist.web.engine.worker\.js$/ },
        handler: (code) => patches.replace("end of core", code, /$/g, END_OF_CORE),
      },
    },
    {
      name: "no JSON Schema",
      load: {
        filter: { id: /zod.v4.core.(to-json-schema|json-schema-processors)\.js$/ },
        handler(id) {
          patches.markMatched("no JSON Schema");
          const exported = readFileSync(id, "utf8").matchAll(/^export (?:const|function) (\w+)/gm);
          return [...exported].map(([, name]) => `export const ${name} = () => {};`).join("\n");
        },
      },
    },
    {
      name: "no schema descriptions",
      transform: {
        filter: { id: { exclude: /node_modules/ } },
        handler: (code) => patches.replace("no schema descriptions", code, DESCRIBE_CALL, '.describe("")'),
      },
    },
  ];
  // The index of seedrandom adds six generators that hasim does not use.
  const resolve = { alias: { seedrandom: createRequire(import.meta.url).resolve("seedrandom/seedrandom.js") } };
  const bundle = await rolldown({ input, platform: "browser", resolve, plugins, checks: { pluginTimings: false } });
  const [{ code, moduleIds }] = (await bundle.generate({ format: "iife", minify: true, comments: false })).output;
  await bundle.close();
  for (const folder of moduleIds.flatMap((id) => PACKAGE_FOLDER.exec(id.replaceAll("\\", "/")) ?? []))
    packages.add(folder);
  return code;
}

/** Concatenates the style sheets without their comments. The shared ones come first, so that the others override them. */
function bundleStyles() {
  const names = new Set(["base.css", "layout.css", ...readdirSync("src/web/styles").sort()]);
  const sheets = [...names].map((name) => readFileSync(join("src/web/styles", name), "utf8"));
  return sheets.join("").replace(/(?:\/\*.*?\*\/|\s)+/gs, " ");
}

/** Reads a package's license file or, if it has none, the end of its README. */
function readLicense(folder) {
  const file = readdirSync(folder).find((name) => /^licen[cs]e/i.test(name));
  const text = readFileSync(join(folder, file ?? "README.md"), "utf8");
  return file ? text : text.slice(text.lastIndexOf("Copyright"));
}

/** Writes the page without a scenario, by filling the placeholders of `src/web/hasim.html`. */
export async function buildPage() {
  const patches = new PatchTracker([
    "presets",
    "no WebAssembly",
    "no metric descriptions",
    "no setting descriptions",
    "no rule descriptions",
    "no importer descriptions",
    "no XML entity checks",
    "no XML entities",
    "end of core",
    "no JSON Schema",
    "no schema descriptions",
  ]);
  const packages = new Set();
  const [loader, ...scripts] = await Promise.all(
    ["packing/loader", "main", "engine/fullWorker"].map((name) =>
      bundleScript(`dist/web/${name}.js`, packages, patches),
    ),
  );
  patches.assertAllMatched("build/page.mjs");
  // It imports modules of `dist/`, which the build has only just written.
  const { packScripts } = await import("./pack.mjs");
  const { view, core, extension } = packScripts(scripts, END_OF_CORE);
  const style = bundleStyles();
  const hash = (text) => `'sha256-${createHash("sha256").update(text).digest("base64")}'`;
  const licences = [...packages]
    .sort()
    .map((folder) => `${folder.split("node_modules/").at(-1)}\n${readLicense(folder)}`);
  const values = {
    loader,
    loaderHash: hash(loader),
    viewHash: hash(view),
    style,
    styleHash: hash(style),
    core,
    extension,
    licences: [`hasim\n${readLicense(".")}`, ...licences].join("\n"),
  };
  const placeholders = new PatchTracker(Object.keys(values));
  const html = readFileSync("src/web/hasim.html", "utf8").replace(/\{\{(\w+)\}\}/g, (placeholder, name) => {
    if (!(name in values)) throw new Error(`build/page.mjs has no value for the placeholder ${placeholder}`);
    placeholders.markMatched(name);
    return values[name];
  });
  placeholders.assertAllMatched("build/page.mjs");
  writeAtomically("dist/page/hasim.html", html);
}
