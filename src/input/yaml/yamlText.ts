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

/** YAML (or JSON, its subset) that was read: plain data, and where each part of it stands. */
export interface YamlText {
  /** undefined when nothing can be made of the text; then there is at least one problem. */
  readonly data: unknown;
  /** With data: what is wrong, yet not so that the rest could not be checked (duplicate keys, NaN). */
  readonly problems: readonly Problem[];
  /** Gives a finding its line and column: the field's own, else those of the nearest block around it. */
  locate(finding: Finding): Problem;
  /** A word as it stands in the text, where its value is a number or the like. */
  textAt(path: readonly PathPart[]): string | undefined;
}

/** Reads one YAML document; an empty one is an empty block. Never throws for what stands in the text. */
export function readYaml(written: string, file: string, most: Limits = OF_A_SCENARIO): YamlText {
  const data = asProgramsWrite(written);
  if (data === undefined) return parsed(written, file, most);
  // A plan reads hundreds of these, and seldom asks for a place in one.
  let whole: YamlText | undefined;
  const places = () => (whole ??= parsed(written, file, most));
  return { data, problems: [], locate: (finding) => places().locate(finding), textAt: (path) => places().textAt(path) };
}

/** Within every limit, however it is nested. */
const SHORT = { characters: 4000, blocks: 60 } as const;
/** Keys that mean more than they say, or that begin or end with a blank, and whatever is no plain letter. */
const ODD = /"(<<|__proto__)":|" | "|[^ -~€£]|\\/;

/** The block that a short text is the JSON of, just as `JSON.stringify` writes it: YAML reads the same of it. Else undefined. */
function asProgramsWrite(text: string): unknown {
  if (!text.startsWith('{"') || text.length > SHORT.characters || ODD.test(text)) return undefined;
  if (text.split(/[[{]/).length > SHORT.blocks) return undefined;
  return attempt(() => {
    const data: unknown = JSON.parse(text);
    return JSON.stringify(data) === text ? data : undefined;
  });
}

function parsed(written: string, file: string, most: Limits): YamlText {
  // A line may end as on an old Mac, which the parser takes for part of a value. The new text is as long, so that places stay.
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
    // The library tells aliases that expand beyond all measure from blocks that cannot be taken in by the kind of error alone.
    const message =
      data instanceof ReferenceError ? "aliases of aliases expand too far; write the blocks out" : NO_BLOCK;
    return refused([...problems, at(firstAlias(document), message)]);
  }
  const locate = (finding: Finding) =>
    at(offsetOf(document, finding), finding.message, finding.path, finding.suggestion);
  return { data, problems, locate, textAt: (path) => sourceAt(document, path) };
}

/** A text of which nothing can be made. */
export function refused(problems: readonly Problem[]): YamlText {
  return { data: undefined, problems, locate: () => problems[0], textAt: () => undefined };
}

/** The parser counts lines as it goes; for text it never sees they are counted here. */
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

/** The parser's message, without the text that it quotes after a colon. */
function wordsFor({ code, message }: { readonly code: string; readonly message: string }): string {
  if (code in REWORDED) return REWORDED[code]!;
  if (/^Unexpected double-quoted-scalar token/.test(message)) return "a comma is missing before this";
  const line = message.split("\n")[0].replace(/(?<=\w):( .*)?$/, "");
  return line.charAt(0).toLowerCase() + line.slice(1);
}
