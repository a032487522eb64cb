// @module-tag deep
import { spawnSync } from "node:child_process";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { describe, expect, it } from "vitest";

const root = resolve(import.meta.dirname, "../..");
const pages = [
  "README.md",
  "ARCHITECTURE.md",
  "CONTRIBUTING.md",
  "CHANGELOG.md",
  ...["docs", "scenarios", "src"].flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true }).map((file) => `${folder}/${file}`),
  ),
].filter((file) => file.endsWith(".md"));

const layers = readdirSync(join(root, "src")).filter((name) => !name.includes("."));

/** Reads a Markdown file without its code blocks, whose comments look like headings. */
const readProse = (file: string): string => readFileSync(file, "utf8").replace(/^ *```.*?^ *```/gms, "");

/** Lists the anchors that GitHub gives to a file's headings. A repeated heading gets the suffix -1, -2 and so on. */
function listAnchors(file: string): string[] {
  const slugs = [...readProse(file).matchAll(/^#+ (.*)/gm)].map(([, heading]) =>
    heading!
      .replace(/\]\(.*?\)/g, "")
      .toLowerCase()
      .replace(/[^\p{L}\p{N} _-]/gu, "")
      .replaceAll(" ", "-"),
  );
  return slugs.map((slug, index) => {
    const repeats = slugs.slice(0, index).filter((earlier) => earlier === slug).length;
    return repeats === 0 ? slug : `${slug}-${repeats}`;
  });
}

describe("the docs", () => {
  it("have up-to-date generated tables", () => {
    const { status, stderr } = spawnSync(process.execPath, [join(root, "docs/tables.mjs"), "--check"], {
      encoding: "utf8",
    });
    expect({ status, stderr }).toEqual({ status: 0, stderr: "" });
  });

  // The package has no sources, so these cannot be links.
  it("name twelve files to read first, which exist", () => {
    const rows = readFileSync(join(root, "ARCHITECTURE.md"), "utf8").matchAll(/^\| \d+ \| `(.+?)`/gm);
    expect([...rows].filter(([, file]) => existsSync(join(root, "src", file!)))).toHaveLength(12);
  });

  it("give each layer a section of the architecture", () => {
    const sections = readFileSync(join(root, "ARCHITECTURE.md"), "utf8").matchAll(/^### `(\w+)\/`/gm);
    expect([...sections].map(([, name]) => name).sort()).toEqual(layers.toSorted());
  });

  it.each(pages.filter((page) => /^(ARCH|src|docs.extending)/.test(page)))(
    "%s names only sources that exist",
    (page) => {
      const paths = readProse(join(root, page)).matchAll(/`((\w+)\/(?:[\w/.]+(?:\.tsx?|\/))?)`/g);
      const named = [...paths].filter(
        ([, path, first]) => [...layers, "test"].includes(first) && !path.includes("NAME"),
      );
      const exists = (path) => [".", "src", dirname(page)].some((folder) => existsSync(join(root, folder, path)));
      expect(named.map(([, path]) => path).filter((path) => !exists(path))).toEqual([]);
    },
  );

  it("keep the pages that the messages and presets of released versions name", () => {
    const named = [
      "background/managed-services.md",
      "background/validation.md",
      "guides/history.md",
      "guides/pull-requests.md",
      "reference/hasim-yaml.md",
      "reference/inventories.md",
      "reference/rules.md",
    ];
    expect(named.filter((page) => !pages.includes(`docs/${page}`))).toEqual([]);
  });

  it("list every page in the index of the manual, of the review or of the scenario reference", () => {
    const indexes = ["docs/README.md", "docs/review.md", "docs/reference/scenario.md"];
    const listed = indexes.flatMap((index) =>
      [...readProse(join(root, index)).matchAll(/\]\(([^)#]+\.md)/g)].map(([, link]) => join(dirname(index), link!)),
    );
    expect(pages.filter((page) => page.startsWith("docs/") && !listed.includes(page))).toEqual([]);
  });

  it.each(pages)("%s has no broken relative links", (page) => {
    const links = [...readFileSync(join(root, page), "utf8").matchAll(/\]\((?!https?:|#)([^)#]+)/g)].map(
      ([, link]) => link!,
    );
    expect(links.filter((link) => !existsSync(resolve(root, dirname(page), link)))).toEqual([]);
  });

  it.each(pages)("%s links only to headings that exist", (page) => {
    const file = join(root, page);
    const broken = [...readProse(file).matchAll(/\]\((?!https?:)([^)#]*\.md)?#([^)]+)\)/g)].filter(
      ([, target, anchor]) => !listAnchors(target ? resolve(dirname(file), target) : file).includes(anchor!),
    );
    expect(broken.map(([, target = "", anchor]) => `${target}#${anchor}`)).toEqual([]);
  });
});
