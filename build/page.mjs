// Builds the web page as one self-contained HTML file.
import { createHash } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { inspect } from "node:util";
import { writeAtomically } from "./files.mjs";

const PACKAGE_FOLDER = /^[^?]*node_modules\/(?:@[^/]+\/)?[^/]+/;

/** Replaces the two modules that a browser cannot run. */
const browserModules = {
  name: "browser modules",
  load: {
    filter: { id: /dist.(api.presetCatalog|solvers.simulation.engine.compiled)\.js$/ },
    handler(id) {
      // The page's Content Security Policy forbids compiling WebAssembly.
      if (id.endsWith("compiled.js")) return 'export const ENGINE_WASM_BASE64 = "";';
      // Only `hasim models` shows the notes.
      const presets = JSON.parse(readFileSync("dist/presets.json", "utf8")).map(({ note: _, ...preset }) => preset);
      return `const presets = ${JSON.stringify(presets)};
        const catalog = { presets: new Map(presets.map((preset) => [preset.id, preset])) };
        export const loadPresetCatalog = () => catalog;`;
    },
  },
};

/** csv-stringify needs Buffer only for options that hasim does not pass, so its build for browsers, with a polyfill, is not needed. */
const withoutBufferForWriting = {
  name: "without Buffer for writing",
  transform: {
    filter: { id: /node_modules.csv-stringify.lib/, code: "Buffer." },
    handler: (code) => `const Buffer = { isBuffer: () => false, from: (bytes) => Uint8Array.from(bytes) };\n${code}`,
  },
};

/** In the engine, stands in for Vega and Vega-Lite, which `chartLibraries.ts` gives only to the worker that draws. */
const sharedChartLibraries = {
  name: "shared chart libraries",
  resolveId: { filter: { id: /^vega(-lite)?$/ }, handler: () => "\0chartLibraries" },
  load: {
    filter: { id: /chartLibraries$/ },
    handler: () => "export const { View, parse, textMetrics, compile } = self.chartLibraries ?? {};",
  },
};

/** Leaves out those transforms of Vega that no chart uses, such as those for maps, trend lines and the nearest point. */
const withoutUnusedTransforms = {
  name: "without unused transforms",
  resolveId: {
    filter: { id: /^vega-(crossfilter|force|geo|hierarchy|label|regression|voronoi|wordcloud)$/ },
    handler: () => "\0noTransforms",
  },
  load: { filter: { id: /noTransforms$/ }, handler: () => "export {};" },
};

/** Leaves out what Vega needs only for maps: projections, spherical geometry and TopoJSON. */
const withoutMaps = {
  name: "without maps",
  resolveId: { filter: { id: /^(vega-projection|d3-geo|topojson-client)$/ }, handler: () => "\0noMaps" },
  load: {
    filter: { id: /noMaps$/ },
    handler: () => "export let projection, geoArea, geoBounds, geoCentroid, feature, mesh;",
  },
};

/** fast-xml-parser screens entities only for HTML and XML, so the patterns that is-unsafe has for SQL, shells and others are left out. */
const withoutUnusedPatterns = {
  name: "without unused patterns",
  load: {
    filter: { id: /node_modules.is-unsafe.src.contexts.(?!html\.js|xml\.js)/ },
    handler: () => "export default [];",
  },
};

/** Empties the descriptions in hasim's schemas, which only the manual, `hasim schema` and `hasim models` show. */
const withoutSchemaDescriptions = {
  name: "without schema descriptions",
  transform: {
    filter: { code: ".describe(" },
    handler: (code) => code.replace(/\.describe\(\s*(?:"(?:[^"\\]|\\.)*\."|`[^`]*\.`),?\s*\)/g, '.describe("")'),
  },
};

/** Bundles a classic browser script. Adds the folders of the bundled packages to `packages`. */
async function bundleScript(input, define, packages, plugins = []) {
  const { rolldown } = await import("rolldown");
  // Its build for Node needs Buffer.
  const resolve = { alias: { "csv-parse/sync": "csv-parse/browser/esm/sync" } };
  const options = {
    platform: "browser",
    resolve,
    plugins: [browserModules, withoutBufferForWriting, ...plugins],
    checks: { pluginTimings: false },
  };
  const bundle = await rolldown({ input, transform: { define }, ...options });
  const [{ code, moduleIds }] = (
    await bundle.generate({ format: "iife", strict: true, minify: true, comments: false, codeSplitting: false })
  ).output;
  await bundle.close();
  for (const folder of moduleIds.flatMap((id) => PACKAGE_FOLDER.exec(id.replaceAll("\\", "/")) ?? []))
    packages.add(folder);
  return code;
}

/** Writes plain data as JavaScript. JSON would lose infinite numbers. */
function toLiteral(data) {
  const unlimited = { depth: null, maxArrayLength: null, maxStringLength: null, breakLength: Number.POSITIVE_INFINITY };
  return `(${inspect(structuredClone(data), unlimited)})`;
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

/** Either of these sequences would change where the HTML parser ends a script element. */
const escapeJson = (json) => json.replace(/<(?=!--|\/script)/gi, "\\u003c");

const PAGE = "dist/page/hasim.html";

/** Adds the answers to the examples of Compare, Decide and Buy. They take seconds, and a page without them computes them. */
export async function addExampleAnswers() {
  const { computeExampleAnswers } = await import("../dist/web/engine/exampleAnswers.js");
  const answers = escapeJson(await computeExampleAnswers());
  const html = readFileSync(PAGE, "utf8");
  const tag = '<script type="application/json" id="example-answers">';
  const start = html.lastIndexOf(tag) + tag.length;
  writeAtomically(PAGE, html.slice(0, start) + answers + html.slice(html.indexOf("</script>", start)));
}

/** Writes the page without a scenario, by filling the placeholders of `src/web/hasim.html`. */
export async function buildPage() {
  const packages = new Set();
  // This imports a module of `dist/`, which the build has only just written.
  const { computeFirstScreen } = await import("../dist/web/engine/firstScreen.js");
  const define = { FIRST_SCREEN: toLiteral(computeFirstScreen()) };
  const [view, engine, chartLibraries] = await Promise.all([
    bundleScript("dist/web/main.js", define, packages),
    bundleScript("dist/web/engine/worker.js", define, packages, [
      sharedChartLibraries,
      withoutSchemaDescriptions,
      withoutUnusedPatterns,
    ]),
    bundleScript("dist/web/engine/charts/chartLibraries.js", define, packages, [withoutUnusedTransforms, withoutMaps]),
  ]);
  const style = bundleStyles();
  const hash = (text) => `'sha256-${createHash("sha256").update(text).digest("base64")}'`;
  const licences = [...packages]
    .sort()
    .map((folder) => `${folder.split("node_modules/").at(-1)}\n${readLicense(folder)}`);
  const values = {
    view,
    viewHash: hash(view),
    style,
    styleHash: hash(style),
    engine: escapeJson(JSON.stringify(engine)),
    chartLibraries: escapeJson(JSON.stringify(chartLibraries)),
    licences: [`hasim\n${readLicense(".")}`, ...licences].join("\n"),
  };
  const html = readFileSync("src/web/hasim.html", "utf8").replace(/\{\{(\w+)\}\}/g, (placeholder, name) => {
    if (!(name in values)) throw new Error(`build/page.mjs has no value for the placeholder ${placeholder}`);
    return values[name];
  });
  writeAtomically(PAGE, html);
}
