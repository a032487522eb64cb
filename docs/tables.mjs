// Generates the tables in these pages from the program: `npm run docs`. With --check it fails if one is out of date.

import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { posix, sep } from "node:path";
import { parse } from "csv-parse/sync";
import { loadPresetCatalog } from "../dist/api/presetCatalog.js";
import { ARCHITECTURES } from "../dist/architectures/registry.js";
import { FLAG_SYNONYMS } from "../dist/cli/flags/flagSynonyms.js";
import { INJECTED_FAULT_KINDS } from "../dist/cluster/faultInjection/injectedFault.js";
import { expandPresetPlaceholders } from "../dist/input/presets/catalog.js";
import { formatDuration } from "../dist/input/units/duration.js";
import { OPTIONAL_METRIC_DEFINITIONS } from "../dist/metrics/designSpecificMetrics.js";
import { METRIC_DEFINITIONS } from "../dist/metrics/metricRegistry.js";
import { DESIGN_VARIABLE_DOC_ROWS } from "../dist/planner/designs/designVariableDocs.js";
import { fitSettingsToCluster } from "../dist/platforms/clusterRules/clusterSize.js";
import { getCoordinatorRules } from "../dist/platforms/clusterRules/coordinators.js";
import { getDataRules } from "../dist/platforms/clusterRules/dataModes.js";
import { describeFailoverLimits, getFailoverLimits } from "../dist/platforms/clusterRules/failoverLimits.js";
import { getFullStopRules } from "../dist/platforms/clusterRules/fullStop.js";
import { findNodeRequirement } from "../dist/platforms/clusterRules/nodesNeeded.js";
import { getUnflushedWriteRule } from "../dist/platforms/clusterRules/unflushedWrites.js";
import { getVotingRules } from "../dist/platforms/clusterRules/voting.js";
import { PRODUCTS } from "../dist/platforms/products.js";
import { getPlatform, PLATFORM_REGISTRY } from "../dist/platforms/registry.js";
import { getPlatformDefaults, resolvePlatformSettings } from "../dist/platforms/shared/settings/platformDefaults.js";
import { getMaxRoundTrip } from "../dist/platforms/siteAbilities.js";
import { USUAL_DESIGNS } from "../dist/platforms/usualDesigns.js";
import { IMPORTERS } from "../dist/review/formats/registry.js";
import { RULES } from "../dist/review/model/rules.js";
import { getReactionCoverage } from "../dist/study/drill/unmodeledReactions.js";

const here = new URL(".", import.meta.url);
/** The text of each page, by its path from this folder. */
const pages = new Map(
  readdirSync(here, { recursive: true })
    .filter((file) => file.endsWith(".md"))
    .map((file) => file.replaceAll(sep, "/"))
    .map((page) => [page, readFileSync(new URL(page, here), "utf8")]),
);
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

/** The scenario schema without the older names of keys, which the pages list separately. */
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

/** The faults of an experiment, each with its heading in the table of modeled reactions. */
const REACTION_COLUMNS = [
  ...INJECTED_FAULT_KINDS.map((kind) => [`\`${kind}\``, { kind }]),
  ...["one-way", "bridge", "ring"].map((shape) => [shape, { kind: "partition", shape }]),
];
const COVERAGE_LABELS = { full: "yes", timing: "timing", none: "no" };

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

const joinKeys = (subschema) =>
  listObjects(subschema)
    .flatMap((block) => Object.keys(block.properties))
    .join();

/** Returns the schema of the values of a mapping with free names, such as `node.failures`. */
const getEntrySchema = (subschema) => resolveRef(subschema).additionalProperties || {};

/** Whether a top-level key has fields of its own, and therefore a heading in the scenario reference. */
const isSection = (name) =>
  name in schema.properties &&
  [schema.properties[name], getEntrySchema(schema.properties[name])].some((form) => listObjects(form).length > 0);

/** Finds the page that describes a section, which is the one that asks for the table of its fields. */
function findSectionPage(name) {
  const marker = new RegExp(`<!-- table: (fields|platformFields) ${name}(\\.\\*)? -->`);
  const found = [...pages.keys()].filter((page) => marker.test(pages.get(page)));
  if (found.length !== 1)
    throw new Error(
      `one page in docs/reference/scenario/ must have <!-- table: fields ${name} -->, not ${found.length}`,
    );
  return found[0];
}

const formatTopLevelKey = (name) =>
  isSection(name) ? `[${formatCode(name)}](/${findSectionPage(name)}#${name.toLowerCase()})` : formatCode(name);

/** Tables link to pages from the top of this folder, as in `/reference/platforms.md#faults`. This makes such links relative to a page. */
const makeLinksRelative = (text, page) =>
  text.replace(/(?<=\]\()\/[^)#]+/g, (target) =>
    target === `/${page}` ? "" : posix.relative(posix.dirname(`/${page}`), target),
  );

/** Returns the schema at a dotted path. `*` stands for a free name, as in `stack.services.*`. */
const findSchema = (path) =>
  path
    .split(".")
    .reduce(
      (parent, name) => (name === "*" ? getEntrySchema(parent) : listObjects(parent)[0].properties[name]),
      schema,
    );

/**
 * Returns a table row for each field of a schema, with dotted paths for nested fields. `ancestors` holds the keys of
 * the enclosing objects, so that a recursive field is not expanded again.
 */
function listFieldRows(subschema, path = "", ancestors = [joinKeys(subschema)]) {
  const fields = Object.entries(Object.assign({}, ...listObjects(subschema).map((block) => block.properties)));
  const isInherited = ([name, value]) =>
    name in schema.properties && getDescription(value) === getDescription(schema.properties[name]);
  const inherited = fields.filter(isInherited).map(([name]) => formatTopLevelKey(name));
  const rows = fields
    .filter((field) => !isInherited(field))
    .flatMap(([name, value]) => {
      const key = formatCode(path + name);
      const description = describeField(value);
      const keys = joinKeys(value);
      if (keys === "") return [[key, description]];
      if (ancestors.includes(keys)) return [[key, `${description} They have the keys in this table.`]];
      if (isSection(name) && keys === joinKeys(schema.properties[name]))
        return [[key, `${description} See ${formatTopLevelKey(name)}.`]];
      return [[key, description], ...listFieldRows(value, `${path}${name}.`, [...ancestors, keys])];
    });
  return inherited.length === 0 ? rows : [...rows, [inherited.join(", "), "Same as at the top level."]];
}

/** The fields of `platform` and `drill` whose schema differs between platforms. The platform reference lists them. */
const PLATFORM_SPECIFIC_FIELDS = {
  name: "The name of a [supported platform](/reference/platforms.md#faults-and-settings).",
  platform: "The name of a [supported platform](/reference/platforms.md#faults-and-settings).",
  settings:
    "The [platform's settings](/reference/platforms.md#faults-and-settings) that differ from its defaults. Optional.",
  fault: "The [fault](/reference/platforms.md#faults) to inject into the primary (the leader or active node).",
};

/** Returns the table rows of a section that has one variant for each platform. */
function listPlatformFieldRows(name) {
  const fields = Object.entries(listObjects(schema.properties[name])[0].properties).map(([key, value]) => [
    key,
    key in PLATFORM_SPECIFIC_FIELDS ? {} : value,
  ]);
  return listFieldRows({ properties: Object.fromEntries(fields) }).map(([key, description]) => [
    key,
    PLATFORM_SPECIFIC_FIELDS[key.slice(1, -1)] ?? description,
  ]);
}

/** Returns the table of the top-level keys that are sections, or of those that are not. */
const tabulateTopLevelKeys = (sections) =>
  table(
    ["Key", "Description"],
    Object.entries(schema.properties)
      .filter(([name]) => isSection(name) === sections)
      .map(([name, subschema]) => [formatTopLevelKey(name), (sections ? getDescription : describeField)(subschema)]),
  );

const tabulateMetrics = (definitions) =>
  table(
    ["JSON key", "Description"],
    Object.entries(definitions).map(([key, { description }]) => [formatCode(key), description]),
  );

/** Says whether a disk fault on the primary leads to a failover. */
function describeDiskOutcome({ as, steps = [], source }) {
  const moves = as !== undefined || steps.some(({ ends, keeps }) => ["restored", "both"].includes(ends) && !keeps);
  return `${moves ? "failover" : "no failover"}${source ? "" : " (assumed)"}`;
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

const COORDINATOR_PLACES = {
  everyNode: "every node",
  besideNodes: "one on each node",
  shards: "the masters",
  elsewhere: "other machines",
};

function describeUsualDesign(name, defaults) {
  const {
    architecture,
    nodes,
    zones,
    members,
    coordinators = "elsewhere",
    hasTwoLayouts,
    holdsNoData,
    source,
  } = USUAL_DESIGNS[name];
  const { whenLost = "votes" } = getCoordinatorRules(name, defaults, nodes) ?? {};
  const second = hasTwoLayouts ? `, or ${coordinators === "elsewhere" ? "the nodes" : "other machines"}` : "";
  const unflushed = getUnflushedWriteRule(name, defaults);
  const loss = ["sync", "async"].includes(getDataRules(name).modes[0]?.kind) ? "nothing" : "depends on the application";
  return [
    `${formatCode(architecture)}, ${nodes} nodes${zones ? " in separate zones" : ""}`,
    members.standby ? `${members.active}, ${members.standby}` : `${members.active}; none is idle`,
    whenLost === "votes" ? "" : COORDINATOR_PLACES[coordinators] + second,
    holdsNoData ? "holds no data" : unflushed ? `up to ${formatDuration(unflushed.every)}` : loss,
    source,
  ];
}

const FAILOVER_TARGETS = { sync: "a sync replica", async: "an async replica", either: "either", none: "any node" };

function describeSiteAbilities(name) {
  const { acrossSites } = getPlatform(name);
  const { stretchesOver, maxRoundTrip, replication, remoteReplica = "", source, isAssumed } = acrossSites;
  const limit = `sites within ${1000 * getMaxRoundTrip(acrossSites)} ms${maxRoundTrip ? "" : " (assumed)"}`;
  return [
    stretchesOver === "nearby sites" ? limit : stretchesOver,
    FAILOVER_TARGETS[replication],
    remoteReplica,
    isAssumed ? `Assumed: ${source}` : source,
  ];
}

const DATA_MODES = { sync: "sync", async: "async", array: "on an array", nodes: "on the nodes" };

function describeDataModes(name) {
  const { modes, source } = getDataRules(name);
  const [usual, ...others] = modes.map((mode) => `${mode.name} (${DATA_MODES[mode.kind]}, ${mode.fewestNodes})`);
  return usual ? [usual, others.join("; "), source] : ["left to the application", "", ""];
}

const RESTART_RULES = { quorum: "its usual nodes", all: "all nodes, or an operator", operator: "an operator" };

function describeFullStop(name, defaults) {
  const rules = getFullStopRules(name, defaults);
  return rules
    ? [RESTART_RULES[rules.afterCleanStop], RESTART_RULES[rules.afterPowerCut], rules.source]
    : ["unknown", "unknown", ""];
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

/** The tables by name. A page asks for one with `<!-- table: NAME -->` or `<!-- table: NAME ARGUMENT -->`. */
const tables = {
  keys: () => tabulateTopLevelKeys(false),
  sections: () => tabulateTopLevelKeys(true),
  fields: (path) => table(["Key", "Description"], listFieldRows(findSchema(path))),
  platformFields: (name) => table(["Key", "Description"], listPlatformFieldRows(name)),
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
  usualDesigns: () =>
    tableByPlatform(["Design", "Members", "Coordinators", "A power cut loses", "Source"], describeUsualDesign),
  acrossSites: () =>
    tableByPlatform(
      ["One cluster spans", "Fails over to", "Replica in another cluster", "Source"],
      describeSiteAbilities,
    ),
  dataModes: () => tableByPlatform(["Default", "Other modes", "Source"], describeDataModes),
  fullStop: () => tableByPlatform(["After a clean stop", "After a power cut", "Source"], describeFullStop),
  products: () =>
    table(
      ["Product", "Platform"],
      PRODUCTS.map(([names, [platform]]) => [names.map(formatCode).join(", "), formatCode(platform)]),
    ),
  flagSynonyms: () =>
    table(
      ["Flag", "Also accepted"],
      Object.entries(FLAG_SYNONYMS).map(([flag, words]) => [
        formatCode(`--${flag}`),
        words.map((word) => formatCode(`--${word}`)).join(", "),
      ]),
    ),
  metrics: () => tabulateMetrics(METRIC_DEFINITIONS),
  designMetrics: () => tabulateMetrics(OPTIONAL_METRIC_DEFINITIONS),
  varied: () =>
    table(
      ["Choice", "Prices that apply", "To restrict it"],
      DESIGN_VARIABLE_DOC_ROWS.map(({ varies, costs, fixedBy }) => [
        varies,
        expandPresetPlaceholders(costs, loadPresetCatalog()),
        fixedBy,
      ]),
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
  reactions: () =>
    tableByPlatform(
      REACTION_COLUMNS.map(([head]) => head),
      (name, defaults) =>
        REACTION_COLUMNS.map(([, fault]) => COVERAGE_LABELS[getReactionCoverage(name, defaults, 3, fault)]),
    ),
  votes: () => tableByPlatform(["Who decides", "The quorum shrinks after", "Losses survived"], describeVotes),
  failoverLimits: () =>
    tableByPlatform(["Limit with three nodes, at the defaults", "Source"], (name, defaults) => {
      const limits = getFailoverLimits(name, defaults, 3);
      return (limits.failovers ?? limits.restarts)
        ? [describeFailoverLimits(limits), limits.source ?? "assumed"]
        : undefined;
    }),
  disks: () =>
    table(
      ["`--platform`", "`diskFull`", "`diskSlow`", "`diskLoss`"],
      Object.entries(PLATFORMS).map(([name, { disk, defaults }]) => {
        const { diskFull, diskSlow, diskLoss } = disk(defaults);
        return [formatCode(name), ...[diskFull, diskSlow, diskLoss].map(describeDiskOutcome)];
      }),
    ),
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
for (const [page, text] of pages) {
  const fresh = text.replace(
    /(<!-- table: (\w+)(?: (\S+))? -->\n)[\s\S]*?(<!-- end -->)/g,
    (_, begin, tableName, argument, end) => `${begin}${makeLinksRelative(tables[tableName](argument), page)}\n${end}`,
  );
  if (fresh === text) continue;
  stale.push(page);
  if (!process.argv.includes("--check")) writeFileSync(new URL(page, here), fresh);
}
if (process.argv.includes("--check") && stale.length > 0) {
  console.error(`out of date, run npm run docs: ${stale.join(", ")}`);
  process.exit(1);
}
