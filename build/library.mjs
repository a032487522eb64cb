// Writes the library that the package ships, in `dist/lib/`: one bundle, and the declarations that its entry point reaches.
import { readFileSync, rmSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { listFiles, writeAtomically } from "./files.mjs";
import { useBundledVega } from "./vega.mjs";

const FOLDER = "dist/lib";
const SCENARIO_TYPE = join("dist/scenario/scenarioDocument.d.ts");
const PLACEHOLDER = "export type ScenarioDocument = object;";

/** Returns the text of each declaration file that `dist/index.d.ts` imports, directly or not, by path. */
function readReachableDeclarations() {
  const files = new Map([[join("dist/index.d.ts"), ""]]);
  for (const file of files.keys()) {
    files.set(file, readFileSync(file, "utf8"));
    for (const [, path] of files.get(file).matchAll(/(?:from |import[ (])"(\.\.?\/[^"]+)\.js"/g)) {
      const imported = join(dirname(file), `${path}.d.ts`);
      if (!files.has(imported)) files.set(imported, "");
    }
  }
  return files;
}

/** Bundles the library without its dependencies. */
export async function bundleLibrary() {
  const { rolldown } = await import("rolldown");
  const { dependencies, optionalDependencies } = JSON.parse(readFileSync("package.json", "utf8"));
  const external = Object.keys({ ...dependencies, ...optionalDependencies })
    .filter((name) => !name.startsWith("vega"))
    .map((name) => RegExp(`^${name}(/|$)`));
  const bundle = await rolldown({
    input: "dist/index.js",
    platform: "node",
    external,
    plugins: [useBundledVega],
    checks: { pluginTimings: false },
  });
  const [{ code }] = (await bundle.generate({ format: "esm", comments: false, codeSplitting: false })).output;
  await bundle.close();
  writeAtomically(join(FOLDER, "index.js"), code);
}

/** Copies the library's declarations from those that `tsc` wrote, and adds the generated type of a scenario. */
export async function writeLibraryTypes() {
  const { printScenarioType } = await import("./scenarioType.mjs");
  const declarations = readReachableDeclarations();
  declarations.set(SCENARIO_TYPE, declarations.get(SCENARIO_TYPE).replace(PLACEHOLDER, printScenarioType));
  const files = new Map([...declarations].map(([file, text]) => [join(FOLDER, relative("dist", file)), text]));
  for (const [file, content] of files) writeAtomically(file, content);
  for (const file of listFiles(FOLDER)) if (file.endsWith(".ts") && !files.has(file)) rmSync(file, { force: true });
}
