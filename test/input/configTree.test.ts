// @module-tag deep
import fc from "fast-check";
import { expect, it } from "vitest";
import { stringify } from "yaml";
import { createImportedTextFile, extractHost, splitConfigLines } from "../../src/input/configFiles/configFileText.js";
import { parseYamlConfigDocuments } from "../../src/input/configFiles/yamlConfigTree.js";

const trees = (text) => parseYamlConfigDocuments(createImportedTextFile("f", text));
const treeLeaves = (tree) =>
  tree.text === undefined ? [...tree.items, ...tree.entries].flatMap(treeLeaves) : [tree.text];
const valueLeaves = (value) =>
  typeof value === "object" ? Object.values(value ?? {}).flatMap(valueLeaves) : [String(value)];

it("a tree has the same scalars as JSON.parse, from JSON or YAML", () => {
  fc.assert(
    fc.property(fc.json({ maxDepth: 4 }), (json) => {
      const value = { top: JSON.parse(json) };
      for (const text of [JSON.stringify(value, null, "\t"), stringify(value)])
        expect(treeLeaves(trees(text)[0])).toEqual(valueLeaves(value));
    }),
  );
});

it("tracks lines, applies merge keys and keeps the last duplicate key", () => {
  const [first, second] = trees("base: &b {a: 1, b: 2}\nown:\n  b: 3\n  <<: *b\n  b: 4\n---\nx: y\n");
  expect(first.get("own").entries.map(({ key, text, at }) => [key, text, at.line])).toEqual([
    ["a", "1", 1],
    ["b", "4", 5],
  ]);
  expect(second.get("x", "absent")).toMatchObject({ exists: false, at: { line: 7 } });
  expect(trees('{"a": 1}\n\n{"a": 2}').map((tree) => tree.get("a").at.line)).toEqual([1, 3]);
});

it.each([
  ['{"a": [1, 2', "check whether the file is truncated"],
  ["[".repeat(50_000), "nested too deeply"],
  ["a:\n  b: 1\nc:\n\td: 2\n", "indented with a tab"],
])("names the syntax error in text %#", (text, cause) => {
  expect(() => trees(text)).toThrow(cause);
});

it("joins continued lines, also across comments", () => {
  expect(
    splitConfigLines(createImportedTextFile("f", "\na\\\n# not this\n b # nor this\nc")).map(({ text, at }) => [
      text,
      at.line,
    ]),
  ).toEqual([
    ["a b", 2],
    ["c", 5],
  ]);
});

it("extracts only the host from an address", () => {
  expect(["https://me:p@ss/w@DB1:2379/x", "[::1]:80", "a:2888:3888"].map(extractHost)).toEqual(["db1", "::1", "a"]);
});

it("accepts unindented flow collections, as Docker and kubectl do", () => {
  expect(treeLeaves(trees('a:\n  command: [\n  "x]",\n"y"\n]\n  b: 1\n')[0])).toEqual(["x]", "y", "1"]);
});

it.each([
  "a:\n  b: !If [x, !If [\n    y,\n    z\n  ]]\n",
  "a:\n  - &list [x,\n  y, z]\n",
  "a:\n  Fn::If: [x,\n  y, z]\n",
])("accepts an unindented flow collection after a tag, an anchor or a function's name (%#)", (text) =>
  expect(treeLeaves(trees(text)[0])).toEqual(["x", "y", "z"]),
);
