// Generates the tables in these pages from the program: `npm run docs`. With --check it fails if one is out of date.

import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { parse } from "csv-parse/sync";
import { loadPresetCatalog } from "../dist/api/presetCatalog.js";
import { ARCHITECTURES } from "../dist/architectures/registry.js";
import { fitSettingsToCluster } from "../dist/platforms/clusterRules/clusterSize.js";
import { findNodeRequirement } from "../dist/platforms/clusterRules/nodesNeeded.js";
import { getVotingRules } from "../dist/platforms/clusterRules/voting.js";
import { PLATFORM_REGISTRY } from "../dist/platforms/registry.js";
import { getPlatformDefaults, resolvePlatformSettings } from "../dist/platforms/shared/settings/platformDefaults.js";
import { IMPORTERS } from "../dist/review/formats/registry.js";
import { RULES } from "../dist/review/model/rules.js";

const here = new URL(".", import.meta.url);
const isCheck = process.argv.includes("--check");
/** The pages to fill, by their paths from this folder. */
const pages = readdirSync(here, { recursive: true }).filter((file) => file.endsWith(".md"));
const hasim = (...args) =>
  execFileSync(process.execPath, [new URL("../dist/bin/hasim.js", here).pathname, ...args], {
    encoding: "utf8",
    maxBuffer: 1 << 26,
  });
/** Each platform by its name, with the default settings from its presets. */
const PLATFORMS = Object.fromEntries(
  Object.entries(PLATFORM_REGISTRY).map(([name, platform]) => [
    name,
    { ...platform, defaults: getPlatformDefaults(name, loadPresetCatalog()) },
  ]),
);

/** The scenario schema without the older names of keys. */
const schema = JSON.parse(hasim("schema"), (_, value) =>
  value?.$comment?.startsWith("older name of ") ? undefined : value,
);

/** The number of recorded trials on real daemons, by platform and then by case: a combination of settings and fault. */
const trialsByPlatform = new Map();
for (const name of ["failovers", "loopback", "standbys", "voters"]) {
  const text = readFileSync(new URL(`../test/fixtures/${name}.csv`, here), "utf8");
  for (const record of parse(text, { columns: true, comment: "#" })) {
    const platform = record.platform ?? record.system.split(" ")[0].replace("redis_", "");
    const key = [record.system, record.setting, record.fault, record.lasts].join();
    const cases = trialsByPlatform.get(platform) ?? new Map();
    const trials = record.seconds?.split(" ").length ?? 1;
    trialsByPlatform.set(platform, cases.set(key, (cases.get(key) ?? 0) + trials));
  }
}

/** Formats a Markdown table row, escaping the pipes in its cells. */
const row = (...cells) => `| ${cells.map((cell) => String(cell).replaceAll("|", "\\|")).join(" | ")} |`;
const table = (heads, rows) =>
  [row(...heads), `|${"---|".repeat(heads.length)}`, ...rows.map((one) => row(...one))].join("\n");

/** Resolves a schema's `$ref`. The schema's own keywords override those of the target. */
function resolveRef(subschema) {
  if (subschema.$ref === undefined) return subschema;
  const { $ref, ...own } = subschema;
  return { ...resolveRef(schema.$defs[$ref.split("/").pop()]), ...own };
}

/** The schema definitions of distributions, which are accepted for any duration and have their own table. */
const DISTRIBUTION_DEFS = ["law", "life", "lasting", "lawKind", "detection", "restore"];
const isDistribution = ({ $ref = "" }) => DISTRIBUTION_DEFS.includes($ref.split("/").pop());

/** Lists the alternatives of a schema, except distributions. */
function listAlternatives(subschema) {
  if (isDistribution(subschema)) return [];
  const whole = resolveRef(subschema);
  const several = whole.anyOf ?? whole.oneOf;
  return several === undefined ? [whole] : several.flatMap(listAlternatives);
}

/** Lists the object schemas among a schema's alternatives and array items. */
function listObjects(subschema) {
  return listAlternatives(subschema).flatMap((form) => {
    if (form.type === "array") return listObjects(form.items ?? {});
    return form.properties === undefined ? [] : [form];
  });
}

const listEnumValues = (subschema) =>
  listAlternatives(subschema).flatMap((form) => form.enum ?? (form.const === undefined ? [] : [form.const]));

/** Formats the YAML in a description, such as {every: 1s} or [a, b], as code. */
function formatInlineYaml(text) {
  let depth = 0;
  return text.replace(/[{[\]}]/g, (bracket) => {
    if ("{[".includes(bracket)) return depth++ === 0 ? `\`${bracket}` : bracket;
    return --depth === 0 ? `${bracket}\`` : bracket;
  });
}

const getDescription = (subschema) => formatInlineYaml(resolveRef(subschema).description ?? "");
const formatCode = (name) => `\`${name}\``;

/** Returns a field's description and its allowed values. */
function describeField(subschema) {
  const values = listEnumValues(subschema).map(formatCode);
  return [getDescription(subschema), values.length > 1 && `Values: ${values.join(", ")}.`].filter(Boolean).join(" ");
}

/** Lists the fields of all variants of a schema. A field that several variants have is taken from the first. */
function listFields(subschema) {
  const fields = listObjects(subschema).flatMap((block) => Object.entries(block.properties));
  return fields.filter(([name], index) => fields.findIndex(([other]) => other === name) === index);
}

const joinKeys = (subschema) =>
  listFields(subschema)
    .map(([name]) => name)
    .join();

/** Returns the schema of the values of a mapping with free names, such as `node.failures`. */
const getEntrySchema = (subschema) => resolveRef(subschema).additionalProperties || {};

/** Returns the schema that has a field's keys: that of the field itself, or that of its entries. */
const getBlockSchema = (subschema) => (joinKeys(subschema) === "" ? getEntrySchema(subschema) : subschema);

const isSection = (name) => joinKeys(getBlockSchema(schema.properties[name])) !== "";

/**
 * The headings of the list of keys, as pairs of a path and its schema: each section, and each mapping with free names
 * in a section, such as `stack.services`. A mapping whose entries have the keys of an earlier one gets no heading.
 */
const HEADINGS = Object.entries(schema.properties)
  .filter(([name]) => isSection(name))
  .flatMap(([name, section]) => [
    [name, section],
    ...listFields(section)
      .filter(([, field]) => joinKeys(getEntrySchema(field)) !== "")
      .map(([key, field]) => [`${name}.${key}`, field]),
  ])
  .filter(([path, field], _, all) => !path.includes(".") || findHeading(path, field, all) === path);

/** Finds the heading under which the keys of a field are listed, if there is one. */
function findHeading(name, field, headings = HEADINGS) {
  const isMapping = joinKeys(field) === "";
  const keys = joinKeys(getBlockSchema(field));
  return headings.find(
    ([path, other]) => (isMapping || path === name) && joinKeys(getBlockSchema(other)) === keys,
  )?.[0];
}

const linkToHeading = (path) => `[${formatCode(path)}](#${path.replace(".", "").toLowerCase()})`;

/** The descriptions of the fields whose schema differs between platforms. */
const PLATFORM_SPECIFIC_FIELDS = {
  "platform.name": "The name of a [supported platform](platforms.md).",
  "platform.settings": "The [platform's settings](platforms.md) that differ from its defaults. Optional.",
  "drill.platform":
    "The name of a [supported platform](platforms.md). Default: the drill is of the design that the scenario describes.",
  "drill.settings": "The [platform's settings](platforms.md) that differ from its defaults. Optional.",
  "drill.fault":
    "The fault to inject into the primary (the leader or active node). Without `platform`, any values of --fault.",
};

/**
 * Returns a table row for each field under a heading, with dotted paths for nested fields. `ancestors` holds the keys
 * of the enclosing objects, so that a recursive field is not expanded again.
 */
function listFieldRows(heading, subschema, path = "", ancestors = [joinKeys(subschema)]) {
  const fields = listFields(subschema);
  const isInherited = ([name, value]) =>
    name in schema.properties && getDescription(value) === getDescription(schema.properties[name]);
  const inherited = fields.filter(isInherited).map(([name]) => formatCode(path + name));
  const rows = fields
    .filter((field) => !isInherited(field))
    .flatMap(([name, value]) => {
      const key = formatCode(path + name);
      const specific = PLATFORM_SPECIFIC_FIELDS[`${heading}.${path}${name}`];
      if (specific) return [[key, specific]];
      const description = describeField(value);
      const keys = joinKeys(value);
      if (ancestors.includes(keys)) return [[key, `${description} They have the keys in this table.`]];
      const elsewhere = findHeading(name, value);
      if (elsewhere) return [[key, `${description} See ${linkToHeading(elsewhere)}.`]];
      return [[key, description], ...listFieldRows(heading, value, `${path}${name}.`, [...ancestors, keys])];
    });
  return inherited.length === 0 ? rows : [...rows, [inherited.join(", "), "Same as at the top level."]];
}

/** Lists all keys of a scenario: the plain ones at the top level, and then those under each heading. */
function listScenarioKeys() {
  const headings = HEADINGS.toSorted(([a], [b]) => (a.toLowerCase() < b.toLowerCase() ? -1 : 1));
  const plainKeys = Object.entries(schema.properties)
    .filter(([name]) => !isSection(name))
    .map(([name, field]) => [formatCode(name), describeField(field)]);
  return [
    `Sections: ${headings.map(([path]) => linkToHeading(path)).join(", ")}.`,
    "## Top-level keys",
    table(["Key", "Description"], plainKeys),
    ...headings.flatMap(([path, field]) => [
      `## ${path}`,
      getDescription(field),
      table(["Key", "Description"], listFieldRows(path, getBlockSchema(field))),
    ]),
  ].join("\n\n");
}

/** Builds a table with one row for all platforms that have the same cells. Platforms without cells are left out. */
function tableByPlatform(heads, getCells) {
  const groups = new Map();
  for (const [name, { defaults }] of Object.entries(PLATFORMS)) {
    const cells = JSON.stringify(getCells(name, defaults));
    if (cells) groups.set(cells, [...(groups.get(cells) ?? []), formatCode(name)]);
  }
  return table(
    ["`platform`", ...heads],
    [...groups].map(([cells, names]) => [names.join(", "), ...JSON.parse(cells)]),
  );
}

function describeVotes(name, defaults) {
  const { nodesVote, outside, removesStopped, removesFailed } = getVotingRules(name, defaults, 3);
  const survived = [2, 3, 4, 5].map((nodes) => {
    const given = fitSettingsToCluster(name, {}, { nodes }, loadPresetCatalog());
    const { settings } = resolvePlatformSettings(name, given, loadPresetCatalog());
    return nodes - findNodeRequirement({ name, settings, nodes }).needed;
  });
  return [
    [nodesVote && "the nodes", outside?.name].filter(Boolean).join(" and ") || "nobody",
    [removesStopped && "graceful stop", removesFailed && "failure"].filter(Boolean).join(", "),
    survived.join(", "),
  ];
}

/** Lists the keys of `answer`. Those of the objects in a list or under a key follow it. */
function listAnswerKeys() {
  const { properties } = JSON.parse(hasim("schema", "result")).$defs.Answer;
  const describe = (field) => [field, ...(field.anyOf ?? [])].find(({ description }) => description).description;
  const rows = Object.entries(properties).flatMap(([name, field]) => {
    const inner = name === "rows" || name === "siteIsLost" ? undefined : (field.items ?? field.anyOf?.[0])?.properties;
    const prefix = field.items ? `${name}[]` : name;
    return [[name, field], ...Object.entries(inner ?? {}).map(([key, one]) => [`${prefix}.${key}`, one])];
  });
  return table(
    ["Key", "Meaning"],
    rows.map(([path, field]) => [formatCode(path), describe(field)]),
  );
}

/** The tables by name. A page asks for one with `<!-- table: NAME -->`. */
const tables = {
  keys: listScenarioKeys,
  answer: listAnswerKeys,
  distributions: () =>
    table(
      ["Distribution", "Description"],
      Object.entries(resolveRef({ $ref: "lawKind" }).properties ?? {}).map(([name, subschema]) => [
        formatCode(name),
        describeField(subschema),
      ]),
    ),
  architectures: () =>
    table(
      ["`--arch`", "Description", "Default nodes"],
      ARCHITECTURES.map(({ name, summary, defaultNodes }) => [formatCode(name), summary, defaultNodes]),
    ),
  files: () =>
    table(
      ["Software", "Files", "What hasim reads"],
      IMPORTERS.map(({ name, files, extracts }) => [name, files, extracts]),
    ),
  rules: () =>
    Object.entries(RULES)
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([code, { title, severity, isSinglePoint, description, remedy }]) => {
        const heading = `## ${code}\n\n**${title}** (${severity}${isSinglePoint ? ", single point of failure" : ""})`;
        return `\n${heading}\n\n${description}\n\nFix: ${remedy}\n`;
      })
      .join(""),
  releases: () =>
    table(
      ["`--platform`", "Defaults match", "Trials", "Largest case", "Sources"],
      Object.keys(PLATFORMS).map((name) => {
        const release = loadPresetCatalog().presets.get(`platforms.${name}.release`);
        if (!release) throw new Error(`models/platforms/: platforms.${name}.release is missing`);
        const cases = [...(trialsByPlatform.get(name)?.values() ?? [])];
        const trials = cases.length === 0 ? ["none", ""] : [cases.reduce((a, b) => a + b), Math.max(...cases)];
        return [formatCode(name), release.value, ...trials, release.source];
      }),
    ),
  votes: () => tableByPlatform(["Who decides", "The quorum shrinks after", "Losses survived"], describeVotes),
  platforms: () =>
    table(
      ["`--platform`", "`--fault`", "`--set`"],
      Object.entries(PLATFORMS).map(([name, { faults, passing = [], defaults }]) => [
        formatCode(name),
        [...faults, ...passing].join(", "),
        Object.keys(defaults)
          .filter((setting) => setting !== "clients")
          .join(", "),
      ]),
    ),
};

const stale = [];
for (const page of pages) {
  const text = readFileSync(new URL(page, here), "utf8");
  const fresh = text.replace(
    /(<!-- table: (\w+) -->\n)[\s\S]*?(<!-- end -->)/g,
    (_, begin, tableName, end) => `${begin}${tables[tableName]()}\n${end}`,
  );
  if (fresh === text) continue;
  stale.push(page);
  if (!isCheck) writeFileSync(new URL(page, here), fresh);
}
if (isCheck && stale.length > 0) {
  console.error(`out of date, run npm run docs: ${stale.join(", ")}`);
  process.exit(1);
}
