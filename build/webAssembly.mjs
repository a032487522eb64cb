// Compiles the simulation engine to WebAssembly with AssemblyScript, from the same sources that also run as JavaScript.
import { createHash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { posix, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { assertFunctionsExist, assertNoIntegerDivision, PatchTracker } from "./guards.mjs";

const ENTRY = "src/solvers/simulation/engine/entry.ts";
const PORTABLE = "src/kernel/portable.ts";
const OPTIONS = "--runtime stub --debug --noAssert --uncheckedBehavior always --memoryBase 1024 --importMemory";

/**
 * Node does not inline WebAssembly, and a call costs about twenty instructions, so the build inlines every function except these.
 * They are rarely called and would bloat the hot paths. Each pattern matches the end of a name, and `*` matches any text.
 */
const NO_INLINE = `
  __alloc __realloc #push #indexOf withRoom* deterministicMath/ldexp RandomStream#*SlowPath KeyedRandomStreams#reseed PendingEventHeap#grow PendingEventHeap#insertFront
  HistogramInsertBuffer#flush LogLinearHistogramBins#allocateOctave histogramBins/rejectDuration histogramBins/updateBinMin ActivityTimerSet#createTimer ActivityTimerSet#removeImmediate ActivityTimerSet#endImmediate
  SimulationEventLoop#reset SimulationEventLoop#runHandler SimulationEventLoop#measureRewards SimulationEventLoop#drawByHost SimulationEventLoop#applyRandomAge RewardIntegrator#finish RewardIntegrator#advance RewardIntegrator#shouldOverrun RewardIntegrator#notifyTrackers RewardIntegrator#chargeYears
  OutageTracker*#countViolation OutageTracker*#countViolatedYear OutageTracker*#onDataLost OutageTracker*#onRareMark`
  .trim()
  .split(/\s+/);

const readText = (file) => readFileSync(file, "utf8").replaceAll("\r", "");

const relativePortablePath = (file) => `./${posix.relative(posix.dirname(file), PORTABLE).replace(/\.ts$/, "")}`;

/** Rewrites of TypeScript that AssemblyScript does not support, as [pattern, replacement]. They preserve line numbers. */
const REWRITES = {
  imports: [
    /import (?:type )?(\{[^}]*\} from "[^"]*)\.js"/g,
    (_, clause) => `import ${clause.replaceAll("type ", "")}"`,
  ],
  destructuring: [
    /const \{([^}]*)\} =(\s+)([\w.]+);/g,
    (_, names, space, object) => {
      const bindings = names.replace(/,(\s*)$/, "$1").replaceAll(/\w+/g, (name) => `${name} = ${object}.${name}`);
      return `const${bindings}${space};`;
    },
  ],
  classes: [/^(export )?class /gm, "@unmanaged $&"],
  interfaces: ["export interface ", "@unmanaged export declare class "],
  "typed arrays": [/new (Int32|Float64)Array\(/g, (_, kind) => `new Numbers<${kind === "Int32" ? "i32" : "f64"}>(`],
  "typed array imports": [/import \{(?=[^}]*\} from "[^"]*\/portable")/g, "$& Numbers, Float64Array, Int32Array,"],
};

const toAssemblyScript = (source, patches) =>
  Object.entries(REWRITES).reduce((text, [name, rewrite]) => patches.replace(name, text, ...rewrite), source);

/** Runs a non-portable module and returns its exported numbers, objects of numbers and typed arrays as AssemblyScript constants. */
async function extractConstants(file) {
  const exported = await import(pathToFileURL(resolve(file.replace(/^src/, "dist").replace(/ts$/, "js"))));
  // Large integers become floats, because their products would overflow 32 bits.
  const number = (value) =>
    Number.isInteger(value) && Math.abs(value) < 1 << 16 ? value : `f64(${value.toExponential()})`;
  const constant = ([name, value]) => {
    if (typeof value === "number") return `export const ${name} = ${number(value)};`;
    if (value instanceof Int32Array || value instanceof Float64Array) {
      const type = value instanceof Int32Array ? "i32" : "f64";
      const data = `memory.data<${type}>([${Array.from(value, number)}])`;
      return `@lazy export const ${name} = changetype<Numbers<${type}>>(${data});`;
    }
    if (value?.constructor !== Object) return "";
    return `export namespace ${name} { ${Object.entries(value).map(constant).join(" ")} }`;
  };
  return [`import { Numbers } from "${relativePortablePath(file)}";`, ...Object.entries(exported).map(constant)].join(
    "\n",
  );
}

/** Collects the AssemblyScript source of a module and its transitive imports, keyed by path. */
async function collectSources(file, patches, sources = new Map([[PORTABLE, readText("build/portable.as.ts")]])) {
  if (sources.has(file)) return sources;
  const text = readText(file);
  const imports = [...text.matchAll(/from "(\.[^"]*)\.js"/g)].map(([, path]) => posix.join(file, "..", `${path}.ts`));
  const isPortable = imports.includes(PORTABLE);
  const source = isPortable ? toAssemblyScript(text, patches) : await extractConstants(file);
  sources.set(file, file === ENTRY ? `${source}export { used } from "${relativePortablePath(file)}";` : source);
  for (const other of isPortable ? imports : []) await collectSources(other, patches, sources);
  return sources;
}

async function compile(sources) {
  const { default: asc } = await import("assemblyscript/asc");
  const outputs = [];
  const { error, stderr } = await asc.main([ENTRY, ...OPTIONS.split(" "), "--outFile", "engine.wasm"], {
    readFile: (name) => sources.get(name) ?? null,
    writeFile: (_, contents) => void outputs.push(contents),
  });
  if (error) throw new Error(`a portable module (src/solvers/README.md) is not valid AssemblyScript:\n${stderr}`);
  return outputs[0];
}

/** Checks and optimizes the compiled module. Function names are kept for profiling. */
async function optimize(bytes) {
  const { default: binaryen } = await import("assemblyscript/binaryen");
  const module = binaryen.readBinary(bytes);
  const { BulkMemory, BulkMemoryOpt, NontrappingFPToInt, SignExt, MutableGlobals } = binaryen.Features;
  module.setFeatures(BulkMemory | BulkMemoryOpt | NontrappingFPToInt | SignExt | MutableGlobals);
  const wat = module.emitText();
  assertFunctionsExist(wat, NO_INLINE);
  assertNoIntegerDivision(wat);
  binaryen.setDebugInfo(true);
  binaryen.setOptimizeLevel(3);
  binaryen.setShrinkLevel(0);
  binaryen.setLowMemoryUnused(true);
  binaryen.setAlwaysInlineMaxSize(5000);
  binaryen.setAllowInliningFunctionsWithLoops(true);
  for (const name of NO_INLINE) {
    binaryen.setPassArgument("no-inline", `*${name}`);
    module.runPasses(["no-inline"]);
  }
  module.optimize();
  module.optimize();
  return module.emitBinary();
}

/** Returns a JavaScript module that exports the engine in base64. Compiling takes seconds, so `file` is reused if it is up to date. */
export async function buildEngineModule(file) {
  const patches = new PatchTracker(Object.keys(REWRITES));
  const sources = await collectSources(ENTRY, patches);
  patches.assertAllMatched("build/webAssembly.mjs");
  const hash = createHash("sha256")
    .update([...sources.values(), readText(import.meta.filename), readText("build/guards.mjs")].join(""))
    .digest("hex");
  if (existsSync(file) && readText(file).includes(hash)) return readText(file);
  const bytes = await optimize(await compile(sources));
  return `// Source hash: ${hash}.\nexport const ENGINE_WASM_BASE64 = "${Buffer.from(bytes).toString("base64")}";\n`;
}
