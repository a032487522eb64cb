// Compiles the engine of simulations to WebAssembly, by AssemblyScript, from the same sources that also run as JavaScript.
import { createHash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { posix, resolve } from "node:path";
import { pathToFileURL } from "node:url";

const ENTRY = "src/solvers/simulation/engine/entry.ts";
const PORTABLE = "src/kernel/portable.ts";
const OPTIONS = "--runtime stub --debug --noAssert --uncheckedBehavior always --memoryBase 1024 --initialMemory 128";

/**
 * Node does not inline WebAssembly, and a call costs it some twenty instructions. So every function is written into those that call it, but
 * for these, named by the ends of their names, which are seldom called and would only be in the way of the others.
 */
const SELDOM = `
  __alloc __realloc #push #indexOf withRoom* maths/scaled Stream#*Outside KeyedStreams#reseed Agenda#grow Agenda#insertFront
  Batch#counted Bins#open bins/refuse bins/addToLeast Timers#name Timers#leave Timers#endImmediate
  Runner#reset Runner#learn Runner#measured Runner#sampled Runner#aged Sums#finish Sums#follow Sums#goesOn Sums#account Sums#chargeYears
  Paths*#violated Paths*#yearViolated Paths*#dataLost Paths*#heardSeldom`;

const textOf = (file) => readFileSync(file, "utf8").replaceAll("\r", "");

const portableFrom = (file) => `./${posix.relative(posix.dirname(file), PORTABLE).replace(/\.ts$/, "")}`;

/** What AssemblyScript does not know of TypeScript, in words that it does. Lines keep their numbers. */
const translated = (text) =>
  text
    .replaceAll(
      /import (?:type )?(\{[^}]*\} from "[^"]*)\.js"/g,
      (_, what) => `import ${what.replaceAll("type ", "")}"`,
    )
    .replaceAll(/const \{([^}]*)\} =(\s+)([\w.]+);/g, (_, names, space, of) => {
      const each = names.replace(/,(\s*)$/, "$1").replaceAll(/\w+/g, (name) => `${name} = ${of}.${name}`);
      return `const${each}${space};`;
    })
    .replaceAll(/^(export )?class /gm, "@unmanaged $&")
    .replaceAll("export interface ", "@unmanaged export declare class ")
    .replaceAll(/new (Int32|Float64)Array\(/g, (_, kind) => `new Numbers<${kind === "Int32" ? "i32" : "f64"}>(`)
    .replace(/import \{(?=[^}]*\} from "[^"]*\/portable")/, "$& Numbers, Float64Array, Int32Array,");

/** Of a module that is not portable: its numbers, tables of numbers and typed arrays, as they are once it has run. */
async function constantsOf(file) {
  const exported = await import(pathToFileURL(resolve(file.replace(/^src/, "dist").replace(/ts$/, "js"))));
  // A large whole number is a float, as its products would not fit an integer.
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
  return [`import { Numbers } from "${portableFrom(file)}";`, ...Object.entries(exported).map(constant)].join("\n");
}

/** The sources of a module and of all that it imports, by file. */
async function gathered(file, sources = new Map([[PORTABLE, textOf("build/portable.as.ts")]])) {
  if (sources.has(file)) return sources;
  const text = textOf(file);
  const imports = [...text.matchAll(/from "(\.[^"]*)\.js"/g)].map(([, path]) => posix.join(file, "..", `${path}.ts`));
  const isPortable = imports.includes(PORTABLE);
  const source = isPortable ? translated(text) : await constantsOf(file);
  sources.set(file, file === ENTRY ? `${source}export { used } from "${portableFrom(file)}";` : source);
  for (const other of isPortable ? imports : []) await gathered(other, sources);
  return sources;
}

async function compiled(sources) {
  const { default: asc } = await import("assemblyscript/asc");
  const written = [];
  const { error, stderr } = await asc.main([ENTRY, ...OPTIONS.split(" "), "--outFile", "engine.wasm"], {
    readFile: (name) => sources.get(name) ?? null,
    writeFile: (_, contents) => void written.push(contents),
  });
  if (error) throw new Error(`a portable module (src/solvers/README.md) is no AssemblyScript:\n${stderr}`);
  return written[0];
}

/** Functions keep their names, for profiles. */
async function optimised(bytes) {
  const { default: binaryen } = await import("assemblyscript/binaryen");
  const module = binaryen.readBinary(bytes);
  const { BulkMemory, BulkMemoryOpt, NontrappingFPToInt, SignExt, MutableGlobals } = binaryen.Features;
  module.setFeatures(BulkMemory | BulkMemoryOpt | NontrappingFPToInt | SignExt | MutableGlobals);
  binaryen.setDebugInfo(true);
  binaryen.setOptimizeLevel(3);
  binaryen.setShrinkLevel(0);
  binaryen.setLowMemoryUnused(true);
  binaryen.setAlwaysInlineMaxSize(5000);
  binaryen.setAllowInliningFunctionsWithLoops(true);
  for (const name of SELDOM.trim().split(/\s+/)) {
    binaryen.setPassArgument("no-inline", `*${name}`);
    module.runPasses(["no-inline"]);
  }
  module.optimize();
  module.optimize();
  return module.emitBinary();
}

/** The module that holds the engine: the one in `file` while the sources are the same, as to compile them takes seconds. */
export async function engineModule(file) {
  const sources = await gathered(ENTRY);
  const hash = createHash("sha256")
    .update([...sources.values(), textOf(import.meta.filename)].join(""))
    .digest("hex");
  if (existsSync(file) && textOf(file).includes(hash)) return textOf(file);
  const bytes = await optimised(await compiled(sources));
  return `// Of the sources ${hash}.\nexport const COMPILED = "${Buffer.from(bytes).toString("base64")}";\n`;
}
