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
  ...["bench", "docs", "scenarios", "src"].flatMap((folder) =>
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

  it.each(pages.filter((page) => /^(ARCH|src|docs.background.extending)/.test(page)))(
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

  it("have every page that the program, its presets or its templates name", () => {
    const texts = ["src", "models", "deploy"]
      .flatMap((folder) => readdirSync(join(root, folder), { recursive: true }).map((file) => `${folder}/${file}`))
      .filter((file) => /\.(tsx?|mjs|ya?ml|md)$/.test(file))
      .map((file) => readFileSync(join(root, file), "utf8"));
    const named = texts.flatMap((text) => text.match(/docs\/(guides|reference|background)\/[\w-]+\.md/g) ?? []);
    expect(named).toContain("docs/reference/rules.md");
    expect(named.filter((page) => !pages.includes(page))).toEqual([]);
  });

  it("list every page in the index of the manual", () => {
    const links = readProse(join(root, "docs/README.md")).matchAll(/\]\(([^)#]+\.md)/g);
    const listed = ["docs/README.md", ...[...links].map(([, link]) => join("docs", link!))];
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
