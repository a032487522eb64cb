import { isAlias, isMap, isScalar, isSeq, LineCounter, parseAllDocuments, type YAMLError } from "yaml";
import { attempt } from "../../kernel/attempt.js";
import { withoutJsonComments } from "../yaml/pasted.js";
import { withSpaces } from "../yaml/wrongBlank.js";
import { yamlExcess } from "../yaml/yamlScan.js";
import { type Entry, lineAt, type Place, requireRendered, type Source, Unreadable } from "./source.js";

type Content = string | Tree[] | Map<string, Tree> | undefined;

/**
 * A node of a YAML or JSON file, with its source location. Lookups never fail: a missing node is empty and has its
 * parent's location.
 */
export class Tree implements Entry {
  constructor(
    readonly key: string,
    readonly at: Place,
    private readonly content: Content,
  ) {}

  /** False for a missing node and for null. */
  get exists(): boolean {
    return this.content !== undefined;
  }

  /** The source text of a scalar. */
  get text(): string | undefined {
    return typeof this.content === "string" ? this.content : undefined;
  }

  /** The items of a list. */
  get items(): readonly Tree[] {
    return Array.isArray(this.content) ? this.content : [];
  }

  /** The children of a mapping, each with its key. */
  get entries(): readonly Tree[] {
    return this.content instanceof Map ? [...this.content.values()] : [];
  }

  get(...path: readonly string[]): Tree {
    return path.reduce<Tree>(
      ({ content, at }, key) => (content instanceof Map && content.get(key)) || new Tree(key, at, undefined),
      this,
    );
  }
}

/** Returns the first node that exists, for a setting that has had several spellings. */
export const either = (first: Tree, ...others: readonly Tree[]): Tree =>
  [first, ...others].find(({ exists }) => exists) ?? first;

/**
 * Parses the documents of a YAML, JSON or JSON Lines file. As in the programs that they configure, the last of
 * duplicate keys wins.
 * @throws UnreadableFileError
 */
export function treesOf(source: Source): Tree[] {
  const text = withoutJsonComments(source.text);
  const isJson = isSound(text) || text.split("\n").every((line) => line.trim() === "" || isSound(line));
  return isJson ? inJson({ ...source, text }) : inYaml({ ...source, text });
}

const isSound = (json: string): boolean => typeof attempt(() => JSON.parse(json)) === "object";

const JSON_TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\]\n]|[^\s,:{}[\]"]+/g;
const DEEPEST = 200;
const TOO_DEEP = "nests too deeply here, or is no text: is a bracket not closed?";

/** Builds trees from valid JSON, which may be tens of megabytes. The YAML parser would take a second per megabyte. */
function inJson({ file, text }: Source): Tree[] {
  const documents: Tree[] = [];
  const open: (Tree[] | Map<string, Tree>)[] = [documents];
  let at: Place = { file, line: 1 };
  let key: string | undefined;
  for (const [token] of text.matchAll(JSON_TOKEN)) {
    const around = open.at(-1)!;
    if (token === "\n") at = { file, line: at.line + 1 };
    else if (token === "}" || token === "]") open.pop();
    else if (around instanceof Map && key === undefined) key = JSON.parse(token);
    else {
      const content = begunBy(token);
      const tree = new Tree(key ?? "", at, content);
      if (around instanceof Map) around.set(tree.key, tree);
      else around.push(tree);
      if (typeof content === "object" && open.push(content) > DEEPEST) throw new Unreadable(at, TOO_DEEP);
      key = undefined;
    }
  }
  return documents;
}

function begunBy(token: string): Content {
  if (token === "{") return new Map();
  if (token === "[") return [];
  if (token === "null") return undefined;
  return token.startsWith('"') ? JSON.parse(token) : token;
}

const ANY = Number.POSITIVE_INFINITY;

function inYaml(source: Source): Tree[] {
  const { file, text } = source;
  const excess = yamlExcess(text, { length: ANY, aliases: ANY, tokens: ANY });
  if (excess) throw new Unreadable({ file, line: lineAt(text, excess.offset) }, TOO_DEEP);
  const lines = new LineCounter();
  const options = { lineCounter: lines, uniqueKeys: false, prettyErrors: false, logLevel: "silent" } as const;
  const documents = [...parseAllDocuments(text, options)];
  const placeOf = (offset: number): Place => ({ file, line: lines.linePos(offset).line });
  const [error] = documents.flatMap(({ errors }) => errors);
  if (error === undefined)
    return documents.map(({ contents }) => treeOf(contents, placeOf)).filter((one) => one.exists);
  requireRendered(source);
  const mended = withSpaces(text) ?? withBracketsIndented(text);
  if (mended !== text) return inYaml({ file, text: mended });
  throw new Unreadable(placeOf(error.pos[0]), `cannot be read as YAML or JSON: ${causeOf(error, text)}`);
}

/**
 * Indents the continuation lines of flow collections beyond their key. The YAML spec requires this, but the Go and
 * Python parsers do not.
 */
function withBracketsIndented(text: string): string {
  let [open, least] = [0, 0];
  return text.replace(/.+/g, (line) => {
    const isWithin = open > 0;
    const key = isWithin ? null : /^([ -]*)[\w"'./][^:]*: +[[{]/.exec(line);
    if (!isWithin && !key) return line;
    if (key) [open, least] = [0, key[1]!.length + 1];
    for (const sign of line.replace(/(?<!\\)"(?:[^"\\]|\\.)*"|'[^']*'|(^|\s)#.*/g, "").match(/[[\]{}]/g) ?? [])
      open += "[{".includes(sign) ? 1 : -1;
    return isWithin ? line.replace(/^ */, (blanks) => blanks.padEnd(least)) : line;
  });
}

/** Describes a YAML error in our own words, because the parser's messages quote the file. */
function causeOf({ code, pos: [offset] }: YAMLError, text: string): string {
  if (offset >= text.trimEnd().length) return "it ends before a bracket or a quote is closed; is it cut off?";
  const tab = text.search(/^ *\t+[^\s#]/m);
  if (tab >= 0) return `line ${lineAt(text, tab)} is indented by a tab and others by spaces; write spaces`;
  if (code === "MISSING_CHAR") return "a colon, comma, dash, quote or bracket is missing here";
  if (/INDENT|IMPLICIT_KEY/.test(code))
    return "this line or the next is not indented as its neighbours, or lacks a colon";
  return "a sign here has a meaning of its own; put the value in quotes";
}

/** Converts a YAML node to a tree. An alias shares its anchor's content, so nested aliases use no extra memory. */
function treeOf(root: unknown, placeOf: (offset: number) => Place): Tree {
  const anchors = new Map<string, Content>();
  const at = (node: unknown): Place => placeOf((node as { range?: number[] } | null)?.range?.[0] ?? 0);
  const contentOf = (node: unknown): Content => {
    if (isAlias(node)) return anchors.get(node.source);
    let content: Content;
    if (isScalar(node)) content = node.value === null ? undefined : (node.source ?? String(node.value));
    else if (isSeq(node)) content = node.items.map((item) => new Tree("", at(item), contentOf(item)));
    else if (isMap(node)) {
      const own = node.items.map(({ key, value }) => new Tree(String(contentOf(key)), at(key), contentOf(value)));
      const merged = own.filter(({ key }) => key === "<<").flatMap((one) => [one, ...one.items].reverse());
      const all = [...merged.flatMap(({ entries }) => entries), ...own.filter(({ key }) => key !== "<<")];
      content = new Map(all.map((one) => [one.key, one]));
    } else return undefined;
    if (node.anchor) anchors.set(node.anchor, content);
    return content;
  };
  return new Tree("", at(root), contentOf(root));
}
