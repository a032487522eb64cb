import type { Problem } from "../diagnostics/problem.js";
import { insideFence } from "../yaml/pasted.js";

/** A file of another program: settings of a daemon, a manifest, a list of outages. It may hold passwords, so no message quotes a line. */
export interface Source {
  /** As the person named it. */
  readonly file: string;
  /** Lines end in \n and have the numbers they have in the file; what a template would fill in is one word, `$‹name›`. */
  readonly text: string;
}

/** A line of a file, from 1. */
export interface Place {
  readonly file: string;
  readonly line: number;
}

/** A value as it stands in a file, under the name it has there. */
export interface Entry {
  readonly key: string;
  /** undefined: it is not there, or is more than a word. */
  readonly text: string | undefined;
  readonly at: Place;
}

export interface Line {
  readonly text: string;
  readonly at: Place;
}

export const placeText = ({ file, line }: Place): string => `${file}:${line}`;

/** Thrown where nothing more can be made of a file. */
export class Unreadable extends Error {
  readonly problem: Problem;

  constructor(at: Place | { readonly file: string }, message: string, suggestion?: string) {
    super(message);
    this.problem = { file: at.file, line: "line" in at ? at.line : undefined, path: "", message, suggestion };
  }
}

/** Of Jinja, Go and ERB. */
const EXPRESSION = /\{\{([^{}\n]{0,200})\}\}|<%=([^%\n]{0,200})%>/g;
const STATEMENT = /^[ \t]*(?:\{%|<%|%\{[~ ]*(?:if|for)\b|\$‹(?:if|range|with|include|template|end)[_›])/m;

/** A text as editors, shells, templates and web pages leave it, ready to be read. */
export function sourceOf(file: string, saved: string): Source {
  const visible = saved.replace(/[\ufeff\u200b]/g, "").replace(/[\u00a0\u2000-\u200a\u202f\u3000]/g, " ");
  const plain = normalizeLineEnds(visible);
  const text = (/^\s*(```|~~~)/.test(plain) && insideFence(plain)) || plain;
  return { file, text: text.replace(EXPRESSION, (_, a?: string, b?: string) => `$‹${nameIn(a ?? b ?? "")}›`) };
}

/** Ends every line in \n. Repeated conversion to Windows line ends leaves \r\r\n, which is one line end. */
export const normalizeLineEnds = (text: string): string =>
  text.replace(/\r+\n?/g, (ends) => (ends.endsWith("\n") ? "\n" : "\n".repeat(ends.length)));

const nameIn = (expression: string): string => (expression.match(/\w+/g) ?? []).join("_");

/** Is it what a template or a shell was to fill in? */
export const isPlaceholder = (text: string): boolean =>
  /\$[‹{(A-Za-z_]|^<[^<>]+>$|^(%+|@+|__)\w+(%+|@+|__)$/.test(text);

/** Which lines of a template count, and how often, only the template knows. @throws Unreadable where it has a loop or a condition. */
export function requireRendered({ file, text }: Source): void {
  const offset = text.search(STATEMENT);
  if (offset < 0) return;
  throw new Unreadable(
    { file, line: lineAt(text, offset) },
    "is a template with a loop or a condition here; give the file that is made from it",
  );
}

/** Returns a function that gives the line of each of a series of ascending offsets, in one pass over the text. */
export function countLines(text: string): (offset: number) => number {
  let [line, counted] = [1, 0];
  return (offset) => {
    for (; counted < offset; counted++) if (text[counted] === "\n") line++;
    return line;
  };
}

export const lineAt = (text: string, offset: number): number => countLines(text)(offset);

/**
 * The lines that say something, trimmed and without what `comment` finds; one that ends in a backslash goes on in the next.
 * @throws Unreadable of a template.
 */
export function linesOf(source: Source, comment: RegExp = /(^|\s)#.*/): Line[] {
  requireRendered(source);
  // The parts of a continued line are joined once, at the end: appending to a string each time would take quadratic time.
  const lines: { parts: string[]; at: Place }[] = [];
  for (const [i, written] of source.text.split("\n").entries()) {
    const text = written.trim().replace(comment, "").trim();
    const parts = lines.at(-1)?.parts ?? [];
    const isComment = text === "" && written.trim() !== "";
    if (parts.at(-1)?.endsWith("\\") && !isComment) parts.push(parts.pop()!.slice(0, -1), text);
    else if (text !== "") lines.push({ parts: [text], at: { file: source.file, line: i + 1 } });
  }
  return lines.map(({ parts, at }) => ({ text: parts.join(" ").trim(), at }));
}

/** The words of a line; blanks within quotes part none. */
export const wordsOf = (text: string): string[] =>
  (text.match(/(?:"[^"]*"|'[^']*'|\S)+/g) ?? []).map((word) => word.replace(/"([^"]*)"|'([^']*)'/g, "$1$2"));

/** The lines of the form `key = value`, in their order. */
export const entriesOf = (lines: readonly Line[]): Entry[] =>
  lines.flatMap(({ text, at }) => {
    const [, key, value = ""] = /^([\w.-]+)\s*=(.*)$/.exec(text) ?? [];
    return key === undefined ? [] : [{ key, text: value.trim().replace(/^(["'])(.*)\1$/, "$2"), at }];
  });

/** The host of an address, without scheme, user, password, port and path. */
export function hostOf(address: string): string {
  const bare = address
    .trim()
    .replace(/^[\w+]+:\/\//, "")
    .replace(/^.*@/, "");
  return (/^\[([^\]]*)\]/.exec(bare)?.[1] ?? bare.split(/[:/\s]/)[0]!).toLowerCase();
}

/** Is it the machine itself, whichever that is? */
export const isLocal = (host: string): boolean => /^(localhost|127\.[\d.]+|::1?|0\.0\.0\.0|\*|)$/.test(host);
