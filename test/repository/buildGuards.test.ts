// @module-tag deep
import asc from "assemblyscript/asc";
import binaryen from "assemblyscript/binaryen";
import { describe, expect, it } from "vitest";
import { assertFunctionsExist, assertNoIntegerDivision, PatchTracker } from "../../build/guards.mjs";

const { binary } = await asc.compileString(
  {
    "src/portable.ts": "export function truncated(x: f64): i32 { return i32(x); }",
    "src/sample.ts": `import { truncated } from "./portable";
      export function implicit(a: i32): f64 { return a / 2; }
      export function nested(a: i32): i32 { return truncated((a / 2) * 3); }
      export function explicit(a: i32): i32 { return truncated(a / 2); }
      export function float(a: i32): f64 { const x: f64 = a; return x / 2; }`,
  },
  { debug: true },
);

const wat = binaryen.readBinary(binary).emitText();

describe("the build guards", () => {
  it("reject integer division, except as truncated(a / b)", () => {
    expect(() => assertNoIntegerDivision(wat)).toThrow("JavaScript: src/sample/implicit, src/sample/nested. Write");
  });

  it("name the listed functions that do not exist", () => {
    const patterns = ["sample/float", "sample/ex*", "sample/flo", "Gone#run"];
    expect(() => assertFunctionsExist(wat, patterns)).toThrow(/exist: sample\/flo, Gone#run$/);
  });

  it("name the patches that matched nothing", () => {
    const patches = new PatchTracker(["current", "stale"]);
    expect(patches.replace("current", "a a", "a", "b")).toBe("b b");
    patches.replace("stale", "a a", "c", "b");
    expect(() => patches.assertAllMatched("script")).toThrow(/them: stale$/);
    patches.markMatched("stale");
    expect(() => patches.assertAllMatched("script")).not.toThrow();
  });
});
