import { Document, LineCounter, parseDocument, visit } from "yaml";
import { undefinedIfThrows } from "../../kernel/undefinedIfThrows.js";
import {
  type FieldPathSegment,
  formatFieldPath,
  MAX_REPORTED_INPUT_ERRORS,
  type Problem,
  type ValidationFinding,
} from "../diagnostics/inputProblem.js";
import { escapeYamlIndicators, stripJsonComments, unwrapCodeFence } from "./cleanPastedText.js";
import { diagnoseYamlError } from "./diagnoseSyntaxError.js";
import { fixMisparsedYaml } from "./fixMisparsed.js";
import { repairYamlWhitespace } from "./invalidWhitespace.js";
import { findYamlFieldOffset, getYamlNodeOffset, getYamlScalarSourceText } from "./nodeLocations.js";
import { isolateYamlNode, omitYamlKeys } from "./omitKeys.js";
import { checkYamlSizeLimits, SCENARIO_YAML_SIZE_LIMITS, type YamlSizeLimits } from "./sizeLimits.js";
import { findYamlStructureErrors } from "./structureChecks.js";

/** A parsed YAML or JSON document: plain data, and the source location of each part. */
export interface ParsedYaml {
  /** Undefined if the text cannot be parsed, in which case there is at least one problem. */
  readonly data: unknown;
  /** If `data` is present, these are non-fatal errors (duplicate keys, NaN) that leave the rest checkable. */
  readonly problems: readonly Problem[];
  /** Resolves a finding to the line and column of its field, or else of the nearest enclosing block. */
  locate(finding: ValidationFinding): Problem;
  /** Returns the source text of a scalar, for a value that was parsed as a number or another non-string. */
  textAt(path: readonly FieldPathSegment[]): string | undefined;
  /** Returns the text without some keys, and with more at its top level. All others keep their lines and columns. */
  omit(paths: readonly (readonly FieldPathSegment[])[], added: readonly string[]): string;
  /** Returns the text of one block, in its original lines and columns. */
  isolate(path: readonly FieldPathSegment[]): string;
  /** Returns a copy of the syntax tree, with its comments. */
  copyDocument(): Document;
}

/** Parses one YAML document. An empty document is an empty block. Never throws because of the text's content. */
export function parseYaml(raw: string, file: string, limits: YamlSizeLimits = SCENARIO_YAML_SIZE_LIMITS): ParsedYaml {
  const data = parseCompactJson(raw);
  if (data === undefined) return parseWithRepairs(raw, file, limits);
  // The full parse is lazy: a plan reads hundreds of these and rarely needs a source location.
  let full: ParsedYaml | undefined;
  const getFull = () => (full ??= parseWithRepairs(raw, file, limits));
  return {
    data,
    problems: [],
    locate: (finding) => getFull().locate(finding),
    textAt: (path) => getFull().textAt(path),
    omit: (paths, added) => getFull().omit(paths, added),
    isolate: (path) => getFull().isolate(path),
    copyDocument: () => getFull().copyDocument(),
  };
}

/** A text this small is within every limit, however it is nested. */
const FAST_PATH_LIMITS = { characters: 4000, blocks: 60 } as const;
/** Matches special keys, keys that start or end with a space, escapes and unusual characters. */
const NEEDS_YAML_PARSER = /"(<<|__proto__)":|" | "|[^ -~€£]|\\/;

/**
 * Fast path: parses a short JSON object exactly as `JSON.stringify` writes it, which YAML would read identically.
 * Returns undefined for any other text.
 */
function parseCompactJson(text: string): unknown {
  if (!text.startsWith('{"') || text.length > FAST_PATH_LIMITS.characters || NEEDS_YAML_PARSER.test(text))
    return undefined;
  if (text.split(/[[{]/).length > FAST_PATH_LIMITS.blocks) return undefined;
  return undefinedIfThrows(() => {
    const data: unknown = JSON.parse(text);
    return JSON.stringify(data) === text ? data : undefined;
  });
}

function parseWithRepairs(raw: string, file: string, limits: YamlSizeLimits): ParsedYaml {
  // The parser would treat classic Mac line endings as part of a value. The replacement keeps the length, and so the
  // source locations.
  const text = stripJsonComments(raw.replace(/\r(?!\n)/g, "\n"));
  const result = parseText(text, file, limits);
  if (result.data !== undefined) return result;
  const repaired = escapeYamlIndicators(repairYamlWhitespace(text) ?? text);
  const retry = repaired === text ? result : parseText(repaired, file, limits);
  return retry.data === undefined ? result : retry;
}

function parseText(text: string, file: string, limits: YamlSizeLimits): ParsedYaml {
  const lines = new LineCounter();
  const at = (
    offset: number,
    message: string,
    path: readonly FieldPathSegment[] = [],
    suggestion?: string,
  ): Problem => {
    const { line, col } = lines.linePos(offset);
    return { file, line, column: col, path: formatFieldPath(path), message, suggestion };
  };
  const violation = checkYamlSizeLimits(text, limits);
  if (violation !== undefined) {
    recordLineStarts(text, violation.offset, lines);
    return createFailedYamlParse([at(violation.offset, violation.message)]);
  }
  const options = {
    lineCounter: lines,
    prettyErrors: false,
    uniqueKeys: false,
    logLevel: "error",
    merge: true,
  } as const;
  const document = parseDocument(text, options);
  const errors = [...document.errors, ...document.warnings];
  if (errors.length > 0) {
    const inside = unwrapCodeFence(text);
    if (inside !== undefined) return parseText(inside, file, limits);
    const diagnosis = diagnoseYamlError(text, errors[0]!);
    if (diagnosis) return createFailedYamlParse([at(diagnosis.offset, diagnosis.message, [], diagnosis.suggestion)]);
    return createFailedYamlParse(
      errors.slice(0, MAX_REPORTED_INPUT_ERRORS).map((error) => at(error.pos[0], rewordError(error))),
    );
  }
  fixMisparsedYaml(document, text);
  const invalid = findYamlStructureErrors(document);
  const problems = invalid.map(({ offset, message, path }) => at(offset, message, path));
  if (invalid.some(({ fatal }) => fatal)) return createFailedYamlParse(problems);
  const data = toPlainData(document);
  if (data instanceof Error) {
    // Only the error's class distinguishes excessive alias expansion from an invalid merge.
    const message =
      data instanceof ReferenceError
        ? "nested YAML aliases expand to too much data; write the values out instead"
        : INVALID_MERGE;
    return createFailedYamlParse([...problems, at(findFirstAlias(document), message)]);
  }
  const locate = (finding: ValidationFinding) => ({
    ...at(findYamlFieldOffset(document, finding), finding.message, finding.path, finding.suggestion),
    ...(finding.parts && { parts: finding.parts }),
  });
  return {
    data,
    problems,
    locate,
    textAt: (path) => getYamlScalarSourceText(document, path),
    omit: (paths, added) => omitYamlKeys(document, text, paths, added),
    isolate: (path) => isolateYamlNode(document, text, path),
    copyDocument: () => document.clone(),
  };
}

/** Creates the result for a text that cannot be parsed. */
export function createFailedYamlParse(problems: readonly Problem[]): ParsedYaml {
  return {
    data: undefined,
    problems,
    locate: () => problems[0],
    textAt: () => undefined,
    omit: () => "",
    isolate: () => "",
    copyDocument: () => new Document(),
  };
}

/** Records line starts for text that never reaches the parser, which normally does this. */
function recordLineStarts(text: string, end: number, lines: LineCounter): void {
  lines.addNewLine(0);
  for (let i = text.indexOf("\n"); i >= 0 && i < end; i = text.indexOf("\n", i + 1)) lines.addNewLine(i + 1);
}

const INVALID_MERGE = "the merge key <<: needs a mapping or a list of mappings";

function toPlainData(document: Document.Parsed): unknown {
  try {
    return document.toJS({ maxAliasCount: 100 }) ?? {};
  } catch (error) {
    return error as Error;
  }
}

function findFirstAlias(document: Document.Parsed): number {
  let offset = 0;
  visit(document, {
    Alias(_, alias) {
      offset = getYamlNodeOffset(alias);
      return visit.BREAK;
    },
  });
  return offset;
}

/** Replaces the parser's messages that are meant for programmers or that quote the text, which may be a password. */
const REWORDED: Readonly<Record<string, string>> = {
  MULTIPLE_DOCS: "a second YAML document begins here; put each document in its own file",
  TAG_RESOLVE_FAILED: "unresolved tag; put text that begins with ! in quotes",
  BAD_DQ_ESCAPE: "invalid escape sequence; put text with a backslash in single quotes",
  BAD_DIRECTIVE: "unknown directive; a line cannot begin with %",
};

/** Returns the parser's message without the source text that it quotes after a colon. */
function rewordError({ code, message }: { readonly code: string; readonly message: string }): string {
  if (code in REWORDED) return REWORDED[code]!;
  if (/^Unexpected double-quoted-scalar token/.test(message)) return "a comma is missing before this";
  const line = message.split("\n")[0].replace(/(?<=\w):( .*)?$/, "");
  return line.charAt(0).toLowerCase() + line.slice(1);
}
