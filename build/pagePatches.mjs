// The patches that remove from the web page's bundles what the page never uses, to make them smaller and start sooner.
import { readFileSync } from "node:fs";

/** A statement that marks the end of the core engine in its bundle. The minifier cannot merge it with its neighbors. */
export const END_OF_CORE = "try{END_OF_CORE()}catch{}";

const STRING = /"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|`(?:[^`\\]|\\.)*`/.source;
const ZOD_SCHEMAS = /zod.v4.classic.schemas\.js$/;
/** The methods of zod's schemas that hasim does not call. */
const UNUSED_ZOD_METHODS = `and catch prefault nonoptional readonly superRefine multipleOf step lowercase uppercase
  includes startsWith endsWith normalize slugify keyof merge required validate (?:safe)?(?:[eE]n|[dD]e)code \\w+Async`;

/** Inlines the presets as JSON, which parses faster than code. Only `hasim models` shows their notes. */
function inlinePresets() {
  const presets = JSON.parse(readFileSync("dist/presets.json", "utf8")).map(({ note: _, ...preset }) => preset);
  return `
    const catalog = { presets: new Map(JSON.parse(${JSON.stringify(JSON.stringify(presets))}).map((one) => [one.id, one])) };
    export const loadPresetCatalog = () => catalog;`;
}

const emptyExports = (id) =>
  [...readFileSync(id, "utf8").matchAll(/^export (?:const|function) (\w+)/gm)]
    .map(([, name]) => `export const ${name} = () => {};`)
    .join("\n");

/** Modules that are replaced: the files, and a function from a file's path to its new code. */
const REPLACED_MODULES = {
  presets: [/api.presetCatalog\.js$/, inlinePresets],
  // The page's Content Security Policy forbids compiling code.
  "no WebAssembly": [/engine.compiled\.js$/, () => 'export const ENGINE_WASM_BASE64 = "";'],
  // The page refers CloudFormation templates to the command line.
  "no CloudFormation": [
    /cloudformation.importer\.js$/,
    () => "export const cloudFormationImporter = { recognizes() {} };",
  ],
  // Only a folder has a hasim.yaml, or Terraform source with remote modules.
  "no repository settings": [/settings.(applySettings|validateSettings)\.js$/, emptyExports],
  "no remote modules": [/terraform.remote(Modules|Services)\.js$/, emptyExports],
  "no JSON Schema": [/zod.v4.core.(to-json-schema|json-schema-processors)\.js$/, emptyExports],
  // This index is built from the JSON Schema. Without it, an error still names an unknown key, but not where it belongs.
  "no key paths": [/scenario.schemaKeyPaths\.js$/, () => "export const findSchemaPathsForKey = () => [];"],
  // hasim reads the attributes of XML elements as text, and ignores what is between the tags.
  "no XML numbers": [/strnum.strnum\.js$/, () => "export default (text) => text;"],
  // hasim does not expand XML entities, so the parser never decodes or vets one.
  "no XML entity checks": [/is-unsafe.src.index\.js$/, () => "export let isUnsafe, HTML, XML;"],
  // The path of an XML element is only for callbacks and stop nodes, of which hasim has none.
  "no XML paths": [
    /path-expression-matcher.src.index\.js$/,
    () => `export class Expression {} export class ExpressionSet { size = 0 }
      export class Matcher { push() {} pop() {} reset() {} updateCurrent() {} getCurrentTag() {} readOnly() { return this } }`,
  ],
  "no XML entities": [
    /@nodable.entities.src.index\.js$/,
    () => `export let XML, CURRENCY, COMMON_HTML, ENTITY_ACTION;
      export class EntityDecoder { reset() {} setXmlVersion() {} addInputEntities() {} }`,
  ],
};

/** Modules that are edited: the files, a pattern and its replacement. */
const EDITED_MODULES = {
  "end of core": [/dist.web.engine.worker\.js$/, /$/g, END_OF_CORE],
  // Only `hasim schema` and the docs show these descriptions.
  "no schema descriptions": [
    { exclude: /node_modules/ },
    RegExp(`\\.describe\\(\\s*(?:${STRING})(?:\\s*\\+\\s*(?:${STRING}))*\\s*\\)`, "g"),
    "",
  ],
  "no metric descriptions": [/dist.metrics.\w+\.js$/, /\bdescription: "(?:[^"\\]|\\.)*"/g, 'description: ""'],
  "no setting descriptions": [/dist.planner.settings.\w+\.js$/, /\b(?:varies|costs): "[^"]*",/g, ""],
  "no importer descriptions": [/dist.importers.\w+.importer\.js$/, /^\t(?:files|extracts): ".*",$/gm, ""],
  // A finding shows only the title of its rule.
  "no rule descriptions": [/configReview.ruleDescriptions\.js$/, /(\[\s*".*",)\s*".*",\s*".*"\s*\]/g, "$1]"],
  // Only `hasim drill --platform` shows these.
  "no drill notes": [/dist.platforms./, /\b(does|affected|oldLeader): "(?:[^"\\]|\\.)*"/g, '$1: ""'],
  // No schema checks a string format such as `email`, and circular YAML is rejected before any schema sees it.
  "no string formats": [ZOD_SCHEMAS, /^ {4}\w+\(params\) \{\s*return this\.check\(core\._\w+\(Zod.*\s*\},/gm, ""],
  "no unused schema methods": [
    ZOD_SCHEMAS,
    RegExp(`^ {4}(?:async )?(?:${UNUSED_ZOD_METHODS.replace(/\s+/g, "|")})[(:].*\\{\\n.*\\n {4}\\},`, "gm"),
    "",
  ],
  "no cyclic input": [ZOD_SCHEMAS, "core.config({ memoizer: core.memoizer() });", ";"],
  "no compiled schemas": [ZOD_SCHEMAS, "core.$ZodObjectJIT.", () => "core.$ZodObject."],
};

export const PAGE_PATCH_NAMES = Object.keys({ ...REPLACED_MODULES, ...EDITED_MODULES });

/** Creates the bundler's plugins, which report their matches to a `PatchTracker`. */
export const createPagePlugins = (patches) => [
  ...Object.entries(REPLACED_MODULES).map(([name, [id, generate]]) => ({
    name,
    load: {
      filter: { id },
      handler(path) {
        patches.markMatched(name);
        return generate(path);
      },
    },
  })),
  ...Object.entries(EDITED_MODULES).map(([name, [id, pattern, replacement]]) => ({
    name,
    transform: { filter: { id }, handler: (code) => patches.replace(name, code, pattern, replacement) },
  })),
];
