import { type ImportedTextFile, UnparsableFileError } from "../../../../../input/configFiles/configFileText.js";
import { parseYamlConfigDocuments, type YamlConfigNode } from "../../../../../input/configFiles/yamlConfigTree.js";
import { isObject } from "../../../../../kernel/collections.js";
import { undefinedIfThrows } from "../../../../../kernel/undefinedIfThrows.js";
import { getFileName, getFolder, joinPath } from "../../../../model/paths.js";
import { convertNodeToValue, quoteMarkersInJson } from "../configNodes.js";
import { encodeJson, toJson, toKnownText, toMap, toText } from "../conversions.js";
import { evaluate } from "../evaluateExpression.js";
import { MAX_NESTING_DEPTH } from "../limits.js";
import type { FunctionTable, Scope } from "../scope.js";
import { removeMarkerBrackets } from "../syntax/ast.js";
import {
  containsMarker,
  createUnknown,
  createValue,
  type Data,
  deriveUnknown,
  isUnknown,
  NULL_VALUE,
  TOO_LARGE,
  UNKNOWN_OPERAND,
  type Value,
} from "../values.js";
import { failCall } from "./collections.js";

const MISSING_FILE = "it is read from a file that is not in the repository";
/** Parsing a character takes about as long as this many steps. */
const STEPS_PER_PARSED_CHARACTER = 0.5;

function readFile(path: Value | undefined, scope: Scope): Value | undefined {
  const source: ImportedTextFile | undefined = scope.readFile(toKnownText(path));
  return source && createValue(removeMarkerBrackets(source.text), { file: source.file, line: 1 });
}

/** Parses a text for a function, or returns undefined if it is invalid. */
function parseText<Result>(text: Value, scope: Scope, parse: () => Result): Result | undefined {
  scope.budget.spendSteps(toText(text).length * STEPS_PER_PARSED_CHARACTER, text.at!);
  try {
    return parse();
  } catch (error) {
    if (error instanceof UnparsableFileError) return undefined;
    throw error;
  }
}

/** Renders a template, which sees only the given variables. */
export function renderTemplate(template: Value, variables: Value, scope: Scope): Value {
  if (isUnknown(template)) return deriveUnknown([template, variables]);
  const expression = parseText(template, scope, () => scope.parser.parseTemplate(template.at!, toKnownText(template)));
  if (!expression) return deriveUnknown([variables], "a template has a syntax error");
  const map = toMap(variables);
  const rendered = evaluate(expression, { ...scope, lookup: (name) => map.get(name) });
  // Once a loop or a long value has moved the lines, they are not those of the template, so the call is cited.
  const countLines = ({ data }: Value): number => (typeof data === "string" ? data.split("\n").length : 0);
  const hasMoved = typeof rendered.data === "string" && countLines(rendered) !== countLines(template);
  return hasMoved && variables.at ? { ...rendered, at: variables.at } : rendered;
}

function convertJson(json: unknown, depth: number): Value {
  if (!isObject(json)) return createValue(json as string | number | boolean | null);
  if (depth > MAX_NESTING_DEPTH) return TOO_LARGE;
  if (Array.isArray(json)) return createValue(json.map((item) => convertJson(item, depth + 1)));
  return createValue(new Map(Object.entries(json).map(([key, item]) => [key, convertJson(item, depth + 1)])));
}

function decodeJson([text]: readonly Value[]): Value {
  const source = toText(text);
  const json: unknown = undefinedIfThrows(() => JSON.parse(quoteMarkersInJson(source)));
  if (json === undefined && containsMarker(source)) throw UNKNOWN_OPERAND;
  return json === undefined
    ? failCall("jsondecode")
    : { ...convertJson(json, 0), at: text!.at, references: text!.references };
}

/** Gives a scalar its type as `yamldecode` does, for which `yes` and `on` are true, and `010` is 10. */
function parseYamlScalar({ text = "", isQuoted }: Pick<YamlConfigNode, "text" | "isQuoted">): Data {
  if (isQuoted) return text;
  if (/^(?:[yY]|[yY]es|YES|[oO]n|ON|[tT]rue|TRUE)$/.test(text)) return true;
  if (/^(?:[nN]o?|NO|[oO]ff|OFF|[fF]alse|FALSE)$/.test(text)) return false;
  if (/^(?:[-+]?(?:\d+(?:\.\d*)?|\.\d+)(?:[eE][-+]?\d+)?|0x[\da-fA-F]+|0o[0-7]+)$/.test(text)) return Number(text);
  const isOther = /^\d{4}-\d\d?-\d\d?(?:[Tt ]\d[\d:.Z+-]*)?$|^[-+]?\.(?:inf|nan)$/i.test(text);
  return isOther ? createUnknown("hasim does not evaluate dates and infinity in YAML").data : text;
}

/** Matches the first word of a block scalar, if that is all of its line. */
const BLOCK_SCALAR = /[|>][-+\d]{0,2}[ \t]*(?:#.*)?\n[ \t]*(\S+)[ \t]*$/gm;

/** `yamldecode` reads a block scalar as a plain one, and then makes that a string: `on` becomes "true", and `0x10` "16". */
function createScalarParser(source: string): (scalar: YamlConfigNode) => Data {
  const isRewritten = (word: string): boolean =>
    /^(?:~|null|Null|NULL)$/.test(word) || String(parseYamlScalar({ text: word, isQuoted: false })) !== word;
  const doubtful = new Set([...source.matchAll(BLOCK_SCALAR)].map(([, word]) => word!).filter(isRewritten));
  return (scalar) =>
    scalar.isQuoted && doubtful.has(scalar.text!.trim())
      ? createUnknown("hasim does not evaluate a YAML block scalar that looks like another type").data
      : parseYamlScalar(scalar);
}

/** The values of a YAML file keep their lines in it. */
function decodeYaml([text = NULL_VALUE]: readonly Value[], scope: Scope): Value {
  const source = toText(text);
  const at = text.at!;
  const documents = parseText(text, scope, () => parseYamlConfigDocuments({ file: at.file, text: source }));
  if (!documents && containsMarker(source)) throw UNKNOWN_OPERAND;
  if (!documents || documents[1]) failCall("yamldecode");
  if (!documents[0]) return NULL_VALUE;
  return {
    ...convertNodeToValue(documents[0], scope.budget, createScalarParser(source), at.line === 1 ? undefined : at),
    references: text.references,
  };
}

/** Returns its argument, because what matters in user data and secrets is what they refer to. */
const keepText = ([text]: readonly Value[]): string => toText(text);

export const FILE_AND_ENCODING_FUNCTIONS: FunctionTable = {
  abspath: ([path]) => joinPath(".", toKnownText(path)),
  base64encode: keepText,
  base64gzip: keepText,
  basename: ([path]) => getFileName(joinPath(".", toKnownText(path))),
  dirname: ([path]) => getFolder(toKnownText(path)),
  file: ([path], scope) => readFile(path, scope) ?? createUnknown(MISSING_FILE),
  fileexists: ([path], scope) => readFile(path, scope) !== undefined,
  jsondecode: decodeJson,
  jsonencode: ([value = NULL_VALUE]) => (isUnknown(value) ? value : encodeJson(value)),
  templatefile: ([path, variables = NULL_VALUE], scope) =>
    renderTemplate(readFile(path, scope) ?? createUnknown(MISSING_FILE), variables, scope),
  templatestring: ([template = NULL_VALUE, variables = NULL_VALUE], scope) =>
    renderTemplate(template, variables, scope),
  yamldecode: decodeYaml,
  // JSON is valid YAML.
  yamlencode: ([value = NULL_VALUE]) => toJson(value),
};
