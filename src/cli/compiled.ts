// Loads the bundle with the V8 code cache from build time, because compiling it takes as long as a short command. Node
// 20 has no such cache for ES modules, so the bundle is CommonJS and its files run as scripts.
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { Script } from "node:vm";

const nodeRequire = createRequire(import.meta.url);
// Importing `node:fs` would load everything it exports, including streams.
const { existsSync, readFileSync, renameSync, writeFileSync }: typeof import("node:fs") = nodeRequire("node:fs");

/** Defers loading Node modules that take milliseconds to load and that most commands never call. */
const lazyRequire = (name: string): unknown =>
  /^(node:)?(crypto|v8|zlib)$/.test(name)
    ? new Proxy({}, { get: (_, key) => nodeRequire(name)[key] })
    : nodeRequire(name);

const loaded = new Map<string, { readonly script: Script; exports: unknown }>();

/**
 * Returns the path of a file's code cache. Bundle files are named by content hash, so a cache is never stale, and the
 * path includes the V8 version and platform.
 */
const cachePath = (file: string): string => `${file}.${process.versions.v8}-${process.platform}-${process.arch}.cache`;

/** Loads a file of the bundle and returns its exports. */
export function loadBundledModule(file: string): unknown {
  const cached = loaded.get(file);
  if (cached) return cached.exports;
  const text = `(function (module, exports, require, importPackage, __filename) {${readFileSync(file, "utf8")}\n})`;
  const cachedData = existsSync(cachePath(file)) ? readFileSync(cachePath(file)) : undefined;
  const module = { script: new Script(text, { filename: file, cachedData }), exports: {} };
  loaded.set(file, module);
  const bundleRequire = (name: string) =>
    name.startsWith("./") ? loadBundledModule(join(dirname(file), name)) : lazyRequire(name);
  module.script.runInThisContext()(module, module.exports, bundleRequire, (name: string) => import(name), file);
  return module.exports;
}

/** Writes the code cache of every file loaded so far. The build calls this. */
export function saveV8CodeCaches(): void {
  for (const [file, { script }] of loaded) {
    const draft = `${cachePath(file)}.${process.pid}`;
    writeFileSync(draft, script.createCachedData());
    renameSync(draft, cachePath(file));
  }
}
