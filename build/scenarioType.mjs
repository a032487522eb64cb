// Generates the declaration of `ScenarioDocument` from the scenario schema and the shorthands that the parser expands.
import { loadPresetCatalog } from "../dist/api/presetCatalog.js";
import { ARCHITECTURE_ALIASES } from "../dist/architectures/registry.js";
import { getAcceptedInputShapes } from "../dist/input/document/acceptedInputShapes.js";
import { foldCaseAndSeparators } from "../dist/input/document/foldCaseAndSeparators.js";
import { SWITCHABLE_SECTIONS } from "../dist/input/document/normalizeSpelling.js";
import { toCurrentKey } from "../dist/input/document/olderKeys.js";
import { isShorthandKey } from "../dist/input/document/quantityFieldSchemas.js";
import { KEY_SYNONYMS, WORD_SYNONYMS } from "../dist/input/document/synonyms.js";
import { expandPresetPlaceholders } from "../dist/input/presets/catalog.js";
import { scenarioSchema } from "../dist/scenario/schema.js";

const quote = (value) => JSON.stringify(value);
const capitalize = (word) => word.replace(/^./, (letter) => letter.toUpperCase());
const toCamelCase = (words) => words.toLowerCase().replace(/ (\w+)/g, (_, word) => capitalize(word));

/** The declarations by name, and the name of each object shape that has one. */
const declarations = new Map();
const names = new Map();

/** Returns the metadata of a schema, such as its description, including what it inherits from the one that it wraps. */
function readMetadata(schema) {
  const { def } = schema._zod;
  const inner = def.innerType ?? def.in ?? def.getter?.();
  return { ...(inner && readMetadata(inner)), ...schema.meta() };
}

function listScalarTypes({ literals, synonyms, quantity, text, number, flag }, key) {
  // The schema leaves architectures to a later check, whose messages are better.
  if (text && /^architectures?$/.test(key)) return ["ArchitectureName"];
  const words = [...literals.values()].flatMap((word) => [word, ...(synonyms[word] ?? WORD_SYNONYMS[word] ?? [])]);
  const takes = (value) => quantity && "value" in quantity(value);
  const numberType = number || takes("0.5") || takes("2") ? "number" : takes("0") && "0";
  return [...words.map(quote), (text || quantity) && "string", numberType, flag && "boolean"];
}

/** Returns the type of a key's value. An interface is named after the schema's id, or else after `path`. */
function printType(schema, key, path) {
  const { id } = readMetadata(schema);
  const name = id ? `Scenario${capitalize(toCurrentKey(id))}` : path;
  const forms = getAcceptedInputShapes(schema);
  const { blocks, record, list } = forms;
  const types = listScalarTypes(forms, key);
  for (const block of blocks) {
    const [first, field] = Object.entries(block.shape)[0] ?? [];
    const firstForms = field && getAcceptedInputShapes(field);
    const tag =
      block.discriminator && [...getAcceptedInputShapes(block.shape[block.discriminator]).literals.values()][0];
    types.push(declareBlock(block, name + capitalize(toCamelCase(String(tag ?? "").replace(/\W+/g, " ")))));
    // A word stands for a block that has only its first key.
    if (!forms.any && field && isShorthandKey(first)) types.push(...listScalarTypes(firstForms, first));
    else if (!forms.any && field)
      types.push(...listScalarTypes({ literals: firstForms.literals, synonyms: firstForms.synonyms }));
    if (SWITCHABLE_SECTIONS.has(key)) types.push("boolean");
    if (key === "workingHours") types.push("string");
  }
  if (record) {
    const empty = getAcceptedInputShapes(record).blocks.length > 0 ? " | null" : "";
    types.push(`{ readonly [name: string]: ${printType(record, "", name)}${empty} }`);
  }
  if (list) types.push(`OneOrMany<${printType(list, key, name)}>`);
  return [...new Set(types.filter(Boolean))].join(" | ") || "unknown";
}

/** Declares the interface of a block, once, and returns its name. */
function declareBlock({ shape, keys }, wanted) {
  if (names.has(shape)) return names.get(shape);
  let name = wanted;
  for (let number = 2; declarations.has(name); number++) name = wanted + number;
  names.set(shape, name);
  declarations.set(name, "");
  const members = Object.entries(shape).flatMap(([key, schema]) => {
    const synonyms = (KEY_SYNONYMS[key] ?? [])
      .map(toCamelCase)
      .filter((one) => keys.get(foldCaseAndSeparators(one)) === key);
    const isRequired = schema._zod.optin !== "optional" && synonyms.length === 0;
    const type = printType(schema, key, name + capitalize(key.replace(/\W/g, "")));
    const description = expandPresetPlaceholders(readMetadata(schema).description ?? "", loadPresetCatalog());
    return [key, ...synonyms].map((one) => {
      const comment = one === key ? description.replaceAll("*/", "*\\/") : `Another name for \`${key}\`.`;
      return `  /** ${comment} */\n  readonly ${quote(one)}${isRequired ? `: ${type}` : `?: ${type} | undefined`};\n`;
    });
  });
  declarations.set(name, `interface ${name} {\n${members.join("")}}\n`);
  return name;
}

/** Returns declarations that replace the placeholder `type ScenarioDocument = object`, whose comment precedes them. */
export function printScenarioType() {
  const root = printType(scenarioSchema, "", "Scenario");
  const architectures = Object.entries(ARCHITECTURE_ALIASES).flat(2).map(quote);
  return `export type ScenarioDocument = ${root} & { readonly [dottedPathOrTemplate: \`\${string}.\${string}\` | \`x-\${string}\`]: unknown };
type ArchitectureName = ${architectures.join(" | ")} | \`n+\${2 | 3 | 4 | 5 | 6 | 7 | 8 | 9 | \`\${bigint}\${bigint}\`}\`;
type OneOrMany<Item> = Item | readonly Item[];
${[...declarations.values()].join("")}export {};\n`;
}
