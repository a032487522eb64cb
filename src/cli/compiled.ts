// Loads the bundle with what the engine made of it when it was built: to compile it anew takes as long as a short answer. Node 20 has
// no such cache for modules, so the bundle is CommonJS and its files are run as scripts.
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { Script } from "node:vm";

const required = createRequire(import.meta.url);
// To import it would load all that it offers, streams among it.
const { existsSync, readFileSync, renameSync, writeFileSync }: typeof import("node:fs") = required("node:fs");

/** Some modules of Node take milliseconds to load, and most commands never call them. */
const whenUsed = (name: string): unknown =>
  /^(node:)?(crypto|v8|zlib)$/.test(name) ? new Proxy({}, { get: (_, key) => required(name)[key] }) : required(name);

const loaded = new Map<string, { readonly script: Script; exports: unknown }>();

/** A file of the bundle is named by its contents, so a cache is never that of another text. One of another engine is not found. */
const cacheOf = (file: string): string => `${file}.${process.versions.v8}-${process.platform}-${process.arch}.cache`;

/** What a file of the bundle exports. */
export function load(file: string): unknown {
  const known = loaded.get(file);
  if (known) return known.exports;
  const text = `(function (module, exports, require, importPackage, __filename) {${readFileSync(file, "utf8")}\n})`;
  const cachedData = existsSync(cacheOf(file)) ? readFileSync(cacheOf(file)) : undefined;
  const module = { script: new Script(text, { filename: file, cachedData }), exports: {} };
  loaded.set(file, module);
  const beside = (name: string) => (name.startsWith("./") ? load(join(dirname(file), name)) : whenUsed(name));
  module.script.runInThisContext()(module, module.exports, beside, (name: string) => import(name), file);
  return module.exports;
}

/** For the build: keeps what has been compiled so far. */
export function keepCompiled(): void {
  for (const [file, { script }] of loaded) {
    const draft = `${cacheOf(file)}.${process.pid}`;
    writeFileSync(draft, script.createCachedData());
    renameSync(draft, cacheOf(file));
  }
}
