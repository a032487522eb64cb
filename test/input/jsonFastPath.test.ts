// @module-tag deep
import fc from "fast-check";
import { expect, it } from "vitest";
import { parseYaml } from "../../src/input/yaml/parseYaml.js";

const words = fc.oneof(
  fc.string({ maxLength: 6 }),
  fc.constantFrom(
    "<<",
    "__proto__",
    " nodes",
    "nodes ",
    "$5,000/h",
    "1.000",
    "{a:1}",
    "“x”",
    "€5",
    "# no",
    "//",
    "/*",
    "*a",
    "\u00a0a",
    "",
  ),
);
const { value } = fc.letrec((tie) => ({
  value: fc.oneof(
    { maxDepth: 3 },
    words,
    fc.double({ noNaN: true, noDefaultInfinity: true }),
    fc.constantFrom(true, false, null, 1, 0),
    fc.array(tie("value"), { maxLength: 3 }),
    fc.dictionary(words, tie("value"), { maxKeys: 3 }),
  ),
}));

it("the JSON fast path gives the same result as the YAML parser", () => {
  fc.assert(
    fc.property(fc.dictionary(words, value, { minKeys: 1, maxKeys: 4 }), (block) => {
      const text = JSON.stringify(block);
      // A trailing newline forces the YAML parser.
      const [quick, parsed] = [text, `${text}\n`].map((one) => parseYaml(one, "file"));
      const finding = { path: Object.keys(block).slice(0, 1), message: "is wrong" };
      expect([quick.data, quick.problems, quick.locate(finding)]).toEqual([
        parsed.data,
        parsed.problems,
        parsed.locate(finding),
      ]);
    }),
    { numRuns: 500 },
  );
});
