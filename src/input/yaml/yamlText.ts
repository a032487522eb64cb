import { type Document, LineCounter, parseDocument, visit } from "yaml";
import { attempt } from "../../kernel/attempt.js";
import { type Finding, MOST_PROBLEMS, type PathPart, type Problem, pathText } from "../diagnostics/problem.js";
import { escapeReservedSigns, insideFence, withoutJsonComments } from "./pasted.js";
import { withSpaces } from "./wrongBlank.js";
import { causeOf } from "./yamlCause.js";
import { putRight } from "./yamlMeant.js";
import { oddities } from "./yamlOddities.js";
import { offsetOf, sourceAt, startOf } from "./yamlPlace.js";
import { type Limits, OF_A_SCENARIO, yamlExcess } from "./yamlScan.js";

/** A parsed YAML or JSON document: plain data, and the source location of each part. */
export interface YamlText {
  /** Undefined if the text cannot be parsed, in which case there is at least one problem. */
  readonly data: unknown;
  /** If `data` is present, these are non-fatal errors (duplicate keys, NaN) that leave the rest checkable. */
  readonly problems: readonly Problem[];
  /** Resolves a finding to the line and column of its field, or else of the nearest enclosing block. */
  locate(finding: Finding): Problem;
  /** Returns the source text of a scalar, for a value that was parsed as a number or another non-string. */
  textAt(path: readonly PathPart[]): string | undefined;
}

/** Parses one YAML document. An empty document is an empty block. Never throws because of the text's content. */
export function readYaml(written: string, file: string, most: Limits = OF_A_SCENARIO): YamlText {
  const data = asProgramsWrite(written);
  if (data === undefined) return parsed(written, file, most);
  // The full parse is lazy: a plan reads hundreds of these and rarely needs a source location.
  let whole: YamlText | undefined;
  const places = () => (whole ??= parsed(written, file, most));
  return { data, problems: [], locate: (finding) => places().locate(finding), textAt: (path) => places().textAt(path) };
}

/** A text this small is within every limit, however it is nested. */
const SHORT = { characters: 4000, blocks: 60 } as const;
/** Matches special keys, keys that start or end with a space, escapes and unusual characters. */
const ODD = /"(<<|__proto__)":|" | "|[^ -~€£]|\\/;

/**
 * Fast path: parses a short JSON object exactly as `JSON.stringify` writes it, which YAML would read identically.
 * Returns undefined for any other text.
 */
function asProgramsWrite(text: string): unknown {
  if (!text.startsWith('{"') || text.length > SHORT.characters || ODD.test(text)) return undefined;
  if (text.split(/[[{]/).length > SHORT.blocks) return undefined;
  return attempt(() => {
    const data: unknown = JSON.parse(text);
    return JSON.stringify(data) === text ? data : undefined;
  });
}

function parsed(written: string, file: string, most: Limits): YamlText {
  // The parser would treat classic Mac line endings as part of a value. The replacement keeps the length, and so the
  // source locations.
  const text = withoutJsonComments(written.replace(/\r(?!\n)/g, "\n"));
  const read = textRead(text, file, most);
  if (read.data !== undefined) return read;
  const repaired = escapeReservedSigns(withSpaces(text) ?? text);
  const again = repaired === text ? read : textRead(repaired, file, most);
  return again.data === undefined ? read : again;
}

function textRead(text: string, file: string, most: Limits): YamlText {
  const lines = new LineCounter();
  const at = (offset: number, message: string, path: readonly PathPart[] = [], suggestion?: string): Problem => {
    const { line, col } = lines.linePos(offset);
    return { file, line, column: col, path: pathText(path), message, suggestion };
  };
  const excess = yamlExcess(text, most);
  if (excess !== undefined) {
    countLines(text, excess.offset, lines);
    return refused([at(excess.offset, excess.message)]);
  }
  const options = {
    lineCounter: lines,
    prettyErrors: false,
    uniqueKeys: false,
    logLevel: "error",
    merge: true,
  } as const;
  const document = parseDocument(text, options);
  const broken = [...document.errors, ...document.warnings];
  if (broken.length > 0) {
    const inside = insideFence(text);
    if (inside !== undefined) return textRead(inside, file, most);
    const cause = causeOf(text, broken[0]!);
    if (cause) return refused([at(cause.offset, cause.message, [], cause.suggestion)]);
    return refused(broken.slice(0, MOST_PROBLEMS).map((one) => at(one.pos[0], wordsFor(one))));
  }
  putRight(document, text);
  const odd = oddities(document);
  const problems = odd.map(({ offset, message, path }) => at(offset, message, path));
  if (odd.some(({ fatal }) => fatal)) return refused(problems);
  const data = plainData(document);
  if (data instanceof Error) {
    // Only the error's class distinguishes excessive alias expansion from an invalid merge.
    const message =
      data instanceof ReferenceError ? "aliases of aliases expand too far; write the blocks out" : NO_BLOCK;
    return refused([...problems, at(firstAlias(document), message)]);
  }
  const locate = (finding: Finding) =>
    at(offsetOf(document, finding), finding.message, finding.path, finding.suggestion);
  return { data, problems, locate, textAt: (path) => sourceAt(document, path) };
}

/** Creates the result for a text that cannot be parsed. */
export function refused(problems: readonly Problem[]): YamlText {
  return { data: undefined, problems, locate: () => problems[0], textAt: () => undefined };
}

/** Records line starts for text that never reaches the parser, which normally does this. */
function countLines(text: string, end: number, lines: LineCounter): void {
  lines.addNewLine(0);
  for (let i = text.indexOf("\n"); i >= 0 && i < end; i = text.indexOf("\n", i + 1)) lines.addNewLine(i + 1);
}

const NO_BLOCK = "<<: takes in blocks of keys, and this is none";

function plainData(document: Document.Parsed): unknown {
  try {
    return document.toJS({ maxAliasCount: 100 }) ?? {};
  } catch (error) {
    return error as Error;
  }
}

function firstAlias(document: Document.Parsed): number {
  let offset = 0;
  visit(document, {
    Alias(_, alias) {
      offset = startOf(alias);
      return visit.BREAK;
    },
  });
  return offset;
}

/** Replaces the parser's messages that are meant for programmers or that quote the text, which may be a password. */
const REWORDED: Readonly<Record<string, string>> = {
  MULTIPLE_DOCS: "a second document begins here; give each a file of its own",
  TAG_RESOLVE_FAILED: "unresolved tag; put text that begins with ! in quotes",
  BAD_DQ_ESCAPE: "invalid escape sequence; put text with a backslash in single quotes",
  BAD_DIRECTIVE: "unknown directive; a line cannot begin with %",
};

/** Returns the parser's message without the source text that it quotes after a colon. */
function wordsFor({ code, message }: { readonly code: string; readonly message: string }): string {
  if (code in REWORDED) return REWORDED[code]!;
  if (/^Unexpected double-quoted-scalar token/.test(message)) return "a comma is missing before this";
  const line = message.split("\n")[0].replace(/(?<=\w):( .*)?$/, "");
  return line.charAt(0).toLowerCase() + line.slice(1);
}
