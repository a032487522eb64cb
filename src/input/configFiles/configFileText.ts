import type { Problem } from "../diagnostics/inputProblem.js";
import { type Message, toText } from "../format/messages/message.js";
import { toProblemText } from "../format/messages/problemText.js";
import { unwrapCodeFence } from "../yaml/cleanPastedText.js";

/**
 * A file from another program: a daemon's config, a manifest or a list of outages. It may contain passwords, so no
 * message ever quotes a line.
 */
export interface ImportedTextFile {
  /** The path as the user gave it. */
  readonly file: string;
  /**
   * The normalized text. Lines end in a line feed and keep their numbers. In a config file, each template expression
   * is replaced by one word, `$‹name›`.
   */
  readonly text: string;
  /** The name of the importer that reads it, if it was rendered from other files and so needs no recognizing. */
  readonly importer?: string;
}

/** A file and a line number, counted from 1. */
export interface SourceLocation {
  readonly file: string;
  readonly line: number;
}

/** A raw value from a config file, with its key and source location. */
export interface LocatedConfigEntry {
  readonly key: string;
  /** Undefined if the value is absent or is not a scalar. */
  readonly text: string | undefined;
  readonly at: SourceLocation;
}

export interface SourceLine {
  readonly text: string;
  readonly at: SourceLocation;
}

export const formatSourceLocation = ({ file, line }: SourceLocation): string => `${file}:${line}`;

/** Thrown when parsing a file cannot continue. */
export class UnparsableFileError extends Error {
  readonly problem: Problem;
  /** The cell of a table that it is about, and the message without that place. */
  declare readonly cell?: { readonly line: number; readonly columnIndex: number; readonly message: string };
  /** The further problems that were found in the same table. */
  declare readonly others?: readonly Problem[];

  constructor(at: SourceLocation | { readonly file: string }, message: Message, suggestion?: string) {
    super(toText(message));
    this.problem = {
      file: at.file,
      line: "line" in at ? at.line : undefined,
      path: "",
      ...toProblemText(message, suggestion),
    };
  }
}

/** Thrown if the files are valid, but none of them describes a service. */
export class NoServicesError extends UnparsableFileError {}

/** Returns the result of `read`, or the error that it throws because of a file's content. */
export function catchUnparsable<Result>(read: () => Result): Result | UnparsableFileError {
  try {
    return read();
  } catch (error) {
    if (error instanceof UnparsableFileError) return error;
    throw error;
  }
}

/** Matches a Jinja, Go or ERB template expression. */
const TEMPLATE_EXPRESSION = /\{\{([^{}\n]{0,200})\}\}|<%=([^%\n]{0,200})%>/g;
const TEMPLATE_STATEMENT = /^[ \t]*(?:\{%|<%|%\{[~ ]*(?:if|for)\b|\$‹(?:if|range|with|include|template|end)[_›])/m;

/**
 * Creates a source file that holds data, such as a table of VMs or a list of outages. It normalizes what editors, shells
 * and web pages leave in a text. Data is no template, so a name such as `{{x}}` stays as it is.
 */
export function createDataFile(file: string, raw: string): ImportedTextFile {
  const visible = raw.replace(/[\ufeff\u200b]/g, "").replace(/[\u00a0\u2000-\u200a\u202f\u3000]/g, " ");
  const plain = normalizeLineEnds(visible);
  return { file, text: (/^\s*(```|~~~)/.test(plain) && unwrapCodeFence(plain)) || plain };
}

/** Creates a source file that may be a template. It is normalized like data, and its expressions become placeholders. */
export const createImportedTextFile = (file: string, raw: string): ImportedTextFile => ({
  file,
  text: createDataFile(file, raw).text.replace(
    TEMPLATE_EXPRESSION,
    (_, a?: string, b?: string) => `$‹${toPlaceholderName(a ?? b ?? "")}›`,
  ),
});

/** Ends every line in LF. Repeated conversion to Windows line endings leaves CR CR LF, which is one line ending. */
export const normalizeLineEnds = (text: string): string =>
  text.replace(/\r+\n?/g, (ends) => (ends.endsWith("\n") ? "\n" : "\n".repeat(ends.length)));

const toPlaceholderName = (expression: string): string => (expression.match(/\w+/g) ?? []).join("_");

/** Whether a text is a placeholder that a template or shell should have filled in. */
export const isTemplatePlaceholder = (text: string): boolean =>
  /\$[‹{(A-Za-z_]|^<[^<>]+>$|^(%+|@+|__)\w+(%+|@+|__)$/.test(text);

/**
 * Rejects a template with control flow, because only rendering it shows which lines apply and how often.
 * @throws UnparsableFileError if it has a loop or a condition.
 */
export function assertTemplateRendered({ file, text }: ImportedTextFile): void {
  const offset = text.search(TEMPLATE_STATEMENT);
  if (offset < 0) return;
  throw new UnparsableFileError(
    { file, line: lineAtOffset(text, offset) },
    "contains a template loop or condition; pass the rendered file",
  );
}

/** Returns a function that gives the line of each of a series of ascending offsets, in one pass over the text. */
export function createOffsetToLineMapper(text: string): (offset: number) => number {
  let line = 1;
  let scanned = 0;
  return (offset) => {
    for (; scanned < offset; scanned++) if (text[scanned] === "\n") line++;
    return line;
  };
}

export const lineAtOffset = (text: string, offset: number): number => createOffsetToLineMapper(text)(offset);

/**
 * Returns the non-empty lines, trimmed and without comments. A line that ends in a backslash continues on the next.
 * @throws UnparsableFileError for an unrendered template.
 */
export function splitConfigLines(source: ImportedTextFile, comment: RegExp = /(^|\s)#.*/): SourceLine[] {
  assertTemplateRendered(source);
  // The parts of a continued line are joined once, at the end: appending to a string each time would take quadratic
  // time.
  const lines: { parts: string[]; at: SourceLocation }[] = [];
  for (const [i, raw] of source.text.split("\n").entries()) {
    const text = raw.trim().replace(comment, "").trim();
    const parts = lines.at(-1)?.parts ?? [];
    const isComment = text === "" && raw.trim() !== "";
    if (parts.at(-1)?.endsWith("\\") && !isComment) parts.push(parts.pop()!.slice(0, -1), text);
    else if (text !== "") lines.push({ parts: [text], at: { file: source.file, line: i + 1 } });
  }
  return lines.map(({ parts, at }) => ({ text: parts.join(" ").trim(), at }));
}

/** Splits a line into words at whitespace outside quotes, and removes the quotes. */
export const tokenizeLine = (text: string): string[] =>
  (text.match(/(?:"[^"]*"|'[^']*'|\S)+/g) ?? []).map((word) => word.replace(/"([^"]*)"|'([^']*)'/g, "$1$2"));

/** Parses the lines of the form `key = value`, in order. */
export const parseKeyValueLines = (lines: readonly SourceLine[]): LocatedConfigEntry[] =>
  lines.flatMap(({ text, at }) => {
    const [, key, value = ""] = /^([\w.-]+)\s*=(.*)$/.exec(text) ?? [];
    return key === undefined ? [] : [{ key, text: value.trim().replace(/^(["'])(.*)\1$/, "$2"), at }];
  });

/** Returns the host of an address, without scheme, user, password, port and path. */
export function extractHost(address: string): string {
  const bare = address
    .trim()
    .replace(/^[\w+]+:\/\//, "")
    .replace(/^.*@/, "");
  return (/^\[([^\]]*)\]/.exec(bare)?.[1] ?? bare.split(/[:/\s]/)[0]!).toLowerCase();
}

/** Whether a host is a loopback or wildcard address, and so names no particular machine. */
export const isLoopbackOrWildcardHost = (host: string): boolean =>
  /^(localhost|127\.[\d.]+|::1?|0\.0\.0\.0|\*|)$/.test(host);
