// Builds the web page as one self-contained HTML file.
import { createHash } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { inspect } from "node:util";
import { dropUnusedDeclarations } from "./dropUnusedDeclarations.mjs";
import { writeAtomically } from "./files.mjs";
import { PatchTracker } from "./guards.mjs";
import { createPagePlugins, END_OF_CORE, PAGE_PATCH_NAMES } from "./pagePatches.mjs";

const PACKAGE_FOLDER = /^[^?]*node_modules\/(?:@[^/]+\/)?[^/]+/;

/** Bundles a classic browser script with the presets inlined. Adds the folders of the bundled packages to `packages`. */
async function bundleScript(input, define, packages, patches) {
  const { rolldown } = await import("rolldown");
  const plugins = createPagePlugins(patches);
  // The index of seedrandom adds six generators that hasim does not use.
  const resolve = { alias: { seedrandom: createRequire(import.meta.url).resolve("seedrandom/seedrandom.js") } };
  const options = { platform: "browser", resolve, plugins, transform: { define }, checks: { pluginTimings: false } };
  const bundle = await rolldown({ input, ...options });
  const [{ code, moduleIds }] = (await bundle.generate({ format: "iife", minify: false, comments: false })).output;
  await bundle.close();
  for (const folder of moduleIds.flatMap((id) => PACKAGE_FOLDER.exec(id.replaceAll("\\", "/")) ?? []))
    packages.add(folder);
  const { minifySync } = await import("rolldown/utils");
  return minifySync("script.js", await dropUnusedDeclarations(code)).code;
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

/** Writes the page without a scenario, by filling the placeholders of `src/web/hasim.html`. */
export async function buildPage() {
  const patches = new PatchTracker(PAGE_PATCH_NAMES);
  const packages = new Set();
  // These import modules of `dist/`, which the build has only just written.
  const { packScripts } = await import("./pack.mjs");
  const { computeFirstScreen } = await import("../dist/web/engine/firstScreen.js");
  const define = { FIRST_SCREEN: toLiteral(computeFirstScreen()) };
  const [loader, ...scripts] = await Promise.all(
    ["packing/loader", "main", "engine/fullWorker"].map((name) =>
      bundleScript(`dist/web/${name}.js`, define, packages, patches),
    ),
  );
  patches.assertAllMatched("build/pagePatches.mjs");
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
