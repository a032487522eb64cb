// Writes the tables of these pages that follow from the program: `npm run docs`; with --check it fails where one is out of date.

import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { loadCatalogue } from "../dist/api/catalogue.js";
import { FILE_FORMATS } from "../dist/importers/registry.js";
import { ARCHITECTURES, PLATFORMS } from "../dist/index.js";
import { quotingPresets } from "../dist/input/presets/presets.js";
import { FIGURES } from "../dist/metrics/list.js";
import { OWN } from "../dist/metrics/own.js";
import { VARIED } from "../dist/planner/varied.js";

const here = new URL(".", import.meta.url);
const hasim = (...words) =>
  execFileSync(process.execPath, [new URL("../dist/bin/hasim.js", here).pathname, ...words], { encoding: "utf8" });
const schema = JSON.parse(hasim("schema"));

/** One line of a table: a bar would end the cell. */
const row = (...cells) => `| ${cells.map((cell) => String(cell).replaceAll("|", "\\|")).join(" | ")} |`;
const table = (heads, rows) =>
  [row(...heads), `|${"---|".repeat(heads.length)}`, ...rows.map((one) => row(...one))].join("\n");

/** A part of the schema with what it refers to in its place; its own words win. */
function resolved(part) {
  if (part.$ref === undefined) return part;
  const { $ref, ...own } = part;
  return { ...resolved(schema.$defs[$ref.split("/").pop()]), ...own };
}

/** Laws may stand wherever time passes, and have a table of their own. */
const LAWS = ["law", "life", "lasting", "lawKind", "detection"];
const isLaw = ({ $ref = "" }) => LAWS.includes($ref.split("/").pop());

/** The forms that a value may have, laws left out. */
function forms(part) {
  if (isLaw(part)) return [];
  const whole = resolved(part);
  const several = whole.anyOf ?? whole.oneOf;
  return several === undefined ? [whole] : several.flatMap(forms);
}

/** The blocks in a value: itself, one of its forms, or the items of its list. */
function blocks(part) {
  return forms(part).flatMap((form) => {
    if (form.type === "array") return blocks(form.items ?? {});
    return form.properties === undefined ? [] : [form];
  });
}

const words = (part) => forms(part).flatMap((form) => form.enum ?? (form.const === undefined ? [] : [form.const]));

/** What a field means, and the words it may be. */
function told(part) {
  const known = words(part).map((word) => `\`${word}\``);
  return [resolved(part).description ?? "", known.length > 0 && `One of ${known.join(", ")}.`]
    .filter(Boolean)
    .join(" ");
}

const keysOf = (part) =>
  blocks(part)
    .flatMap((block) => Object.keys(block.properties))
    .join();

/** Does the same block stand at the top level, and is told there? */
const isTold = (name, part) => keysOf(part) !== "" && keysOf(part) === keysOf(schema.properties[name] ?? {});

/** The fields of a value, those of blocks in it behind a point. */
function fields(part, path = "", seen = []) {
  return blocks(part).flatMap((block) =>
    Object.entries(block.properties).flatMap(([name, value]) => {
      const id = value.$ref ?? value.items?.$ref;
      if (isTold(name, value))
        return [[`\`${path}${name}\``, `As [${name}](#${name.toLowerCase()}) at the top level.`]];
      const own = [`\`${path}${name}\``, told(value)];
      return id !== undefined && seen.includes(id) ? [own] : [own, ...fields(value, `${path}${name}.`, [...seen, id])];
    }),
  );
}

/** Keys with fields of their own; platforms have a page. */
const sections = Object.entries(schema.properties).filter(
  ([name, part]) => name !== "platform" && name !== "drill" && blocks(part).length > 0,
);

/** Whether a node with a bad disk loses its place. */
function outcome({ as, steps = [], source }) {
  const moves = as !== undefined || steps.some(({ ends, keeps }) => ["restored", "both"].includes(ends) && !keeps);
  return `${moves ? "replaced" : "stays"}${source ? "" : " (assumed)"}`;
}

const tables = {
  keys: () =>
    table(
      ["key", "what it says"],
      Object.entries(schema.properties).map(([name, part]) => [
        sections.some(([known]) => known === name) ? `[\`${name}\`](#${name.toLowerCase()})` : `\`${name}\``,
        resolved(part).description ?? "",
      ]),
    ),
  sections: () =>
    sections.map(([name, part]) => `### ${name}\n\n${table(["field", "what it says"], fields(part))}`).join("\n\n"),
  laws: () =>
    table(
      ["law", "what it is for"],
      Object.entries(resolved({ $ref: "lawKind" }).properties ?? {}).map(([name, part]) => [`\`${name}\``, told(part)]),
    ),
  architectures: () =>
    table(
      ["`--arch`", "design", "nodes unless told"],
      ARCHITECTURES.map(({ name, summary, defaultNodes }) => [`\`${name}\``, summary, defaultNodes]),
    ),
  figures: () =>
    table(
      ["key", "what it is"],
      Object.entries(FIGURES).map(([key, { means }]) => [`\`${key}\``, means]),
    ),
  own: () =>
    table(
      ["key", "what it is"],
      Object.entries(OWN).map(([key, { means }]) => [`\`${key}\``, means]),
    ),
  varied: () =>
    table(
      ["what", "what that costs", "kept as it is by"],
      VARIED.map(({ varies, costs, keptBy }) => [varies, quotingPresets(costs, loadCatalogue()), keptBy]),
    ),
  files: () =>
    table(
      ["of", "files", "what is read"],
      FILE_FORMATS.map(({ name, files, reads }) => [name, files, reads]),
    ),
  releases: () =>
    table(
      ["`--platform`", "defaults of", "checked against", "failovers measured"],
      Object.keys(PLATFORMS).map((name) => {
        const release = loadCatalogue().presets.get(`platforms.${name}.release`);
        if (!release) throw new Error(`models/platforms/: platforms.${name}.release is missing`);
        const { value, grade, source } = release;
        const [read, measured = ""] = grade === "measured" ? source.split("; ") : [source];
        return [`\`${name}\``, value, read, measured.replace(" failovers of", " of")];
      }),
    ),
  disks: () =>
    table(
      ["`--platform`", "`diskFull`", "`diskSlow`", "`diskLoss`"],
      Object.entries(PLATFORMS).map(([name, { disk, defaults }]) => {
        const { diskFull, diskSlow, diskLoss } = disk(defaults);
        return [`\`${name}\``, ...[diskFull, diskSlow, diskLoss].map(outcome)];
      }),
    ),
  platforms: () =>
    table(
      ["`--platform`", "`--fault`", "`--set`"],
      Object.entries(PLATFORMS).map(([name, { faults, passing = [], defaults }]) => [
        `\`${name}\``,
        [...faults, ...passing].join(", "),
        Object.keys(defaults)
          .filter((setting) => setting !== "clients")
          .join(", "),
      ]),
    ),
};

const stale = [];
for (const name of readdirSync(here).filter((file) => file.endsWith(".md"))) {
  const file = new URL(name, here);
  const text = readFileSync(file, "utf8");
  const fresh = text.replace(
    /(<!-- table: (\w+) -->\n)[\s\S]*?(<!-- end -->)/g,
    (_, begin, of, end) => `${begin}${tables[of]()}\n${end}`,
  );
  if (fresh === text) continue;
  stale.push(name);
  if (!process.argv.includes("--check")) writeFileSync(file, fresh);
}
if (process.argv.includes("--check") && stale.length > 0) {
  console.error(`out of date, run npm run docs: ${stale.join(", ")}`);
  process.exit(1);
}
