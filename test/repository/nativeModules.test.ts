import { createRequire } from "node:module";
import { expect, it } from "vitest";
import { simulate } from "../../src/index.js";

it("tests get the modules that Node loads from dist/, not Vitest's slower transformed copies", () => {
  expect(simulate).toBe(createRequire(import.meta.url)("../../dist/index.js").simulate);
});
