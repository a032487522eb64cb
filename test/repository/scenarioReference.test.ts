// @module-tag deep
import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { runHasim } from "../cli/runCli.js";

const folder = new URL("../../docs/reference/", import.meta.url);
const ENTRY_PAGE = "scenario.md";
const topicPages = readdirSync(new URL("scenario/", folder)).map((file) => `scenario/${file}`);
const pages = [ENTRY_PAGE, ...topicPages];
const readPage = (page: string): string => readFileSync(new URL(page, folder), "utf8");

/** The text under each heading of each page, up to the next heading. */
const passages = pages.flatMap((page) =>
  readPage(page)
    .split(/^#+ /m)
    .slice(1)
    .map((text) => ({ page, heading: text.slice(0, text.indexOf("\n")), text })),
);

const findText = (page: string, heading: string): string =>
  passages.find((passage) => passage.page === page && passage.heading === heading)?.text ?? "";

const listExamples = (text: string): string[] => [...text.matchAll(/^```yaml\n(.*?)^```/gms)].map(([, yaml]) => yaml!);

const examples = passages.flatMap(({ page, heading, text }) =>
  listExamples(text).map((yaml) => ({ page, heading, yaml })),
);

/**
 * The sections of a scenario, each with the page that it links to. Their table is generated from the schema, so a new
 * section appears here by itself.
 */
const sections = [...findText(ENTRY_PAGE, "Sections").matchAll(/^\| \[`(\w+)`\]\(([^#)]*)/gm)].map(
  ([, name, page]) => ({ name: name!, page: page! }),
);

describe("the scenario reference", () => {
  it("lists the sections", () => {
    expect(sections.map(({ name }) => name)).toEqual(
      expect.arrayContaining(["node", "repairContracts", "platform", "drill", "stack"]),
    );
  });

  it("lists all of its pages", () => {
    expect(topicPages.filter((page) => !readPage(ENTRY_PAGE).includes(`](${page})`))).toEqual([]);
  });

  it.each(sections)("has an example and a table of keys for $name", ({ name, page }) => {
    const text = findText(page, name);
    expect(listExamples(text)[0]).toMatch(new RegExp(`^${name}:`, "m"));
    expect(text).toMatch(new RegExp(`<!-- table: \\w+ ${name}[ .]`));
  });

  it.each(examples)("has a valid example in $page under $heading", async ({ yaml }) => {
    const { code, stdout, stderr } = await runHasim(["check", "example.yaml"], { "example.yaml": yaml });
    expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
    expect(stdout).toContain("example.yaml is valid");
  });

  it.each(pages)("describes every key in %s", (page) => {
    expect(readPage(page).match(/^\| `[^|]*\| +\|$/gm)).toBeNull();
  });

  it.each(pages)("has no placeholder that names an unknown preset in %s", (page) => {
    expect(readPage(page).match(/\{[\w+-]+(\.[\w+-]+)+\}/g)).toBeNull();
  });
});
