// @module-tag deep
import { readdirSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { describe, expect, it } from "vitest";
import { findNondeterminism } from "./findNondeterminism.js";

const src = resolve(import.meta.dirname, "../../src");
const sources = readdirSync(src, { recursive: true, encoding: "utf8" })
  .map((file) => file.replaceAll("\\", "/"))
  .filter((file) => file.endsWith(".ts"));
const EXEMPT_PATHS = [
  "cli/",
  // The package's presets are read in one place, so that the library has them too.
  "api/presetCatalog.ts",
  // Task scheduling uses the clock but affects no result, as test/parallel checks.
  "parallel/",
  // The web page limits its rough first estimates by the clock.
  "web/engine/worker.ts",
];
const pure = sources.filter((file) => !EXEMPT_PATHS.some((path) => file.startsWith(path)));

describe("code below the command line does not depend on the date, the machine or the JavaScript engine", () => {
  it.each([
    ["randomness", "const u = Math.random();", "Math", "keyed stream"],
    ["a logarithm", "const h = -Math.log(u);", "Math", "log of src/kernel/math/deterministicMath.ts"],
    ["a power", "const p = Math.pow(x, 2);", "Math", "pow of src/kernel/math/deterministicMath.ts"],
    ["a sine", "f(`${Math.sin(x)}`);", "Math", "sin of src/kernel/math/deterministicMath.ts"],
    ["Math by another name", "const { exp } = Math;", "Math", "in full"],
    ["Math by index", 'Math["exp"](1);', "Math", "in full"],
    ["a fractional exponent", "y = x ** 0.5;", "x ** 0.5", "pow"],
    ["an exponent that varies", "y **= k;", "y **= k", "pow"],
    ["a negative exponent", "y = 10 ** -3;", "10 ** -3", "pow"],
    ["the date", "const now = new Date();", "Date", "argument"],
    ["the clock", "const t = Date.now();", "Date", "argument"],
    ["a timer", "performance.now();", "performance", "count events"],
    ["printing", 'console.log("x");', "console", "return text"],
    ["the environment", "const n = process.env.SEED;", "process", "argument"],
    ["access through globalThis", "globalThis.Date.now();", "globalThis", "argument"],
    ["a node module", 'import { readFileSync } from "node:fs";', '"node:fs"', "src/cli"],
    ["a node module without its prefix", 'export { join } from "path";', '"path"', "src/cli"],
    ["a dynamically imported node module", 'await import("node:os");', '"node:os"', "src/cli"],
    ["the locale", "n.toLocaleString();", "toLocaleString", "locale"],
    ["locale-dependent sorting", "a.localeCompare(b);", "localeCompare", "locale"],
    ["Intl", 'new Intl.NumberFormat("de");', "Intl", "locale"],
  ])("detects %s: %s", (_, text, found, instead) => {
    const seen = findNondeterminism(`\n${text}`);
    expect(seen).toEqual([{ line: 2, found, instead: expect.stringContaining(instead) }]);
  });

  it.each([
    ["exact mathematics", "Math.sqrt(Math.abs(x)) + Math.imul(a, b) + Math.PI"],
    ["whole powers", "2 ** 32 + x ** 2 + 2 ** -53"],
    ["comments", "/* Math.random() */ 1; // new Date() and x ** 0.5"],
    ["strings", 'const text = "Math.log of Date, process.env"; const more = `console ** 0.5`;'],
    ["regular expressions", "const r = /Date|Math.random()/;"],
    ["members that share a name", "const o = { process: 1 }; o.process; interface I { Date: string; console(): void }"],
    ["packages", 'import { z } from "zod"; import { log } from "../kernel/maths.js";'],
  ])("allows %s", (_, text) => {
    expect(findNondeterminism(text)).toEqual([]);
  });

  it("exempts only paths that match a file", () => {
    expect(EXEMPT_PATHS.filter((path) => !sources.some((file) => file.startsWith(path)))).toEqual([]);
  });

  it("holds in every file of the layers below src/cli", () => {
    expect(pure.length).toBeGreaterThan(30);
    const seen = pure.flatMap((file) =>
      findNondeterminism(readFileSync(join(src, file), "utf8"), file).map(
        ({ line, found, instead }) => `src/${file}:${line} ${found}: ${instead}`,
      ),
    );
    expect(seen).toEqual([]);
  });
});
