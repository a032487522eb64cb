// @module-tag deep
import { describe, expect, it } from "vitest";
import { runHasim } from "../cli/runCli.js";
import { listCodeBlocks, readPage } from "./pageParts.js";

const SCENARIO_PAGE = "docs/reference/scenario.md";
const KEYS_PAGE = "docs/reference/keys.md";

/** The text under each heading of a page, up to the next heading. */
const listPassages = (page: string) =>
  readPage(page)
    .split(/^#+ /m)
    .slice(1)
    .map((text) => ({ heading: text.slice(0, text.indexOf("\n")), text }));

const examples = listPassages(SCENARIO_PAGE).flatMap(({ heading, text }) =>
  listCodeBlocks(text)
    .filter(({ language }) => language === "yaml")
    .map(({ text: yaml }) => ({ heading, yaml })),
);

const passages = new Map(listPassages(KEYS_PAGE).map(({ heading, text }) => [heading, text]));

/** Lists the keys in the first column of the table under a heading of the list of keys. */
const listDocumentedKeys = (heading: string): string[] =>
  (passages.get(heading)?.match(/^\| `[^|]*/gm) ?? []).flatMap((cell) => cell.match(/(?<=`)[\w$.]+(?=`)/g) ?? []);

interface JsonSchema {
  readonly $ref?: string;
  readonly $comment?: string;
  readonly $defs?: Readonly<Record<string, JsonSchema>>;
  readonly anyOf?: readonly JsonSchema[];
  readonly oneOf?: readonly JsonSchema[];
  readonly items?: JsonSchema;
  readonly properties?: Readonly<Record<string, JsonSchema>>;
  readonly additionalProperties?: JsonSchema | false;
}

const schema: JsonSchema = JSON.parse((await runHasim(["schema"])).stdout);

/** Lists the keys of all forms of a value, or of its items or entries. It leaves out older names and distributions. */
function listFields(value: JsonSchema): [string, JsonSchema][] {
  const { $ref, anyOf = [], oneOf = [], items, properties = {}, additionalProperties } = value;
  if ($ref) return listFields(schema.$defs![$ref.split("/").at(-1)!]!);
  if ("lognormal" in properties) return [];
  return [
    ...Object.entries(properties).filter(([, field]) => !field.$comment?.startsWith("older name of ")),
    ...[...anyOf, ...oneOf, items, additionalProperties].flatMap((form) => (form ? listFields(form) : [])),
  ];
}

const topLevelKeys = listFields(schema).map(([name, field]) => ({ name, fields: listFields(field) }));
const sections = topLevelKeys.filter(({ fields }) => fields.length > 0);

/** The mappings with free names, which have headings of their own. */
const mappings = ["node.failures", "stack.services", "stack.pools"].map((path) => {
  const [section, key] = path.split(".");
  const [, field] = sections.find(({ name }) => name === section)!.fields.find(([name]) => name === key)!;
  return { name: path, fields: listFields(field) };
});

describe("the scenario reference", () => {
  it("has examples and sections to check", () => {
    expect(examples.length).toBeGreaterThan(0);
    expect(sections.map(({ name }) => name)).toEqual(
      expect.arrayContaining(["node", "repairContracts", "platform", "drill", "stack"]),
    );
  });

  it.each(examples)("has a valid example under $heading", async ({ yaml }) => {
    const { code, stdout, stderr } = await runHasim(["check", "example.yaml"], { "example.yaml": yaml });
    expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
    expect(stdout).toContain("example.yaml is valid");
  });

  it("lists every top-level key that is no section", () => {
    const plainKeys = topLevelKeys.filter(({ fields }) => fields.length === 0);
    expect(listDocumentedKeys("Top-level keys")).toEqual(plainKeys.map(({ name }) => name));
  });

  it.each([...sections, ...mappings])("describes $name and lists its keys", ({ name, fields }) => {
    expect(passages.get(name)).toMatch(/^.+\n\n\w.+\n\n\| Key /);
    expect(listDocumentedKeys(name)).toEqual(expect.arrayContaining(fields.map(([key]) => key)));
  });

  it.each([SCENARIO_PAGE, KEYS_PAGE])("describes every key in %s", (page) => {
    expect(readPage(page).match(/^\| `[^|]*\| +(\|$|See |Values: )/gm)).toBeNull();
  });

  it.each([SCENARIO_PAGE, KEYS_PAGE])("has no placeholder that names an unknown preset in %s", (page) => {
    expect(readPage(page).match(/\{[\w+-]+(\.[\w+-]+)+\}/g)).toBeNull();
  });
});
