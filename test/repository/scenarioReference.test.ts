// @module-tag deep
import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { runHasim } from "../cli/runCli.js";

const page = readFileSync(new URL("../../docs/reference/scenario.md", import.meta.url), "utf8");

/** The text under each heading, up to the next heading. */
const textByHeading = new Map(
  page
    .split(/^#+ /m)
    .slice(1)
    .map((text) => [text.slice(0, text.indexOf("\n")), text]),
);

const examples = [...textByHeading].flatMap(([heading, text]) =>
  [...text.matchAll(/^```yaml\n(.*?)^```/gms)].map(([, yaml]) => ({ heading, yaml: yaml! })),
);

/** The sections of a scenario. Their table is generated from the schema, so a new section appears here by itself. */
const sections = [...textByHeading.get("Sections")!.matchAll(/^\| \[`(\w+)`\]/gm)].map(([, name]) => name!);

describe("the scenario reference", () => {
  it("lists the sections", () => {
    expect(sections).toEqual(expect.arrayContaining(["node", "repairContracts", "platform", "drill", "stack"]));
  });

  it.each(sections)("has an example and a table of keys for %s", (name) => {
    expect(examples.find(({ heading }) => heading === name)?.yaml).toMatch(new RegExp(`^${name}:`, "m"));
    expect(textByHeading.get(name)).toMatch(new RegExp(`<!-- table: \\w+ ${name}[ .]`));
  });

  it.each(examples)("has a valid example under $heading", async ({ yaml }) => {
    const { code, stdout, stderr } = await runHasim(["check", "example.yaml"], { "example.yaml": yaml });
    expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
    expect(stdout).toContain("example.yaml is valid");
  });

  it("describes every key", () => {
    expect(page.match(/^\| `[^|]*\| +\|$/gm)).toBeNull();
  });

  it("has no placeholder that names an unknown preset", () => {
    expect(page.match(/\{[\w+-]+(\.[\w+-]+)+\}/g)).toBeNull();
  });
});
