import type { Parser, Tree } from "web-tree-sitter";
import {
  createOffsetToLineMapper,
  lineAtOffset,
  type SourceLocation,
  UnparsableFileError,
} from "../../../../../input/configFiles/configFileText.js";
import { MAX_NESTING_DEPTH } from "../limits.js";

/** A node of tree-sitter's HCL grammar, copied out of WebAssembly memory. Comments are left out. */
export interface SyntaxNode {
  readonly type: string;
  readonly start: number;
  readonly end: number;
  readonly at: SourceLocation;
  readonly children: SyntaxNode[];
}

/** Nodes whose text says all. Each visit of a node is a call into WebAssembly, so their children are skipped. */
const LEAF_TYPES = new Set([
  "identifier",
  "literal_value",
  "string_lit",
  "template_literal",
  "variable_expr",
  "legacy_index",
  "heredoc_start",
  "block_start",
  "block_end",
  "tuple_start",
  "tuple_end",
  "object_start",
  "object_end",
]);

/** Tree-sitter reports progress every 100 operations. Valid text needs about one operation per character. */
const MAX_PROGRESS_REPORTS_PER_CHARACTER = 0.1;

/** Logging is slow, so in a longer text an error is located only to within a few lines. */
const MAX_TRACED_LENGTH = 50_000;

const SYNTAX_ERROR = "is not valid HCL here; check for a missing bracket, quote, comma or equals sign";
export const TOO_DEEP = "is nested too deeply here; check for an unclosed bracket";

/**
 * Parses a text that starts at the line `origin`.
 * @throws UnparsableFileError
 */
export function parseSyntaxTree(parser: Parser, origin: SourceLocation, text: string): SyntaxNode {
  let adapted = `${adaptToGrammar(text)}\n`;
  let { tree, validLength } = parseUntilError(parser, adapted);
  if (tree?.rootNode.hasError !== false && adapted.search(QUOTED_NAME) >= 0) {
    tree?.delete();
    adapted = unquoteNames(adapted);
    ({ tree, validLength } = parseUntilError(parser, adapted));
  }
  try {
    if (tree && !tree.rootNode.hasError) return copyTree(tree, origin, text);
  } finally {
    tree?.delete();
  }
  const line = text.length <= MAX_TRACED_LENGTH ? traceErrorLine(parser, adapted) : lineAtOffset(text, validLength);
  const lastLine = lineAtOffset(text, text.trimEnd().length);
  throw new UnparsableFileError({ file: origin.file, line: origin.line - 1 + Math.min(line, lastLine) }, SYNTAX_ERROR);
}

/** Stops soon after the first error, because recovering from errors can take quadratic time. */
function parseUntilError(parser: Parser, text: string): { tree: Tree | null; validLength: number } {
  let reports = 0;
  let validLength = 0;
  const tree = parser.parse(text, null, {
    progressCallback: ({ currentOffset, hasError }) => {
      // The offset counts the bytes of UTF-16.
      if (!hasError) validLength = currentOffset / 2;
      return hasError || ++reports > 100 + text.length * MAX_PROGRESS_REPORTS_PER_CHARACTER;
    },
  });
  parser.reset();
  return { tree, validLength };
}

/** Finds the line of the first error in the parser's log. The tree would show only the block that holds it. */
function traceErrorLine(parser: Parser, text: string): number {
  let row = 0;
  let hasFailed = false;
  parser.setLogger((message) => {
    hasFailed ||= message.startsWith("detect_error");
    if (!hasFailed && message.startsWith("lex_")) row = Number(/row:(\d+)/.exec(message)?.[1] ?? row);
    else if (!hasFailed && message === "skip character:10") row++;
  });
  try {
    parseUntilError(parser, text).tree?.delete();
  } finally {
    parser.setLogger(null);
  }
  return row + 1;
}

/**
 * Adapts a text to the grammar and keeps all offsets, since literals are read from the original. The grammar rejects
 * pasted non-breaking spaces and numbers such as `1e3`, and it is slow on strings, where each character is a token.
 */
const adaptToGrammar = (text: string): string =>
  text
    .replace(/[\u00a0\u2000-\u200b\u202f\u3000\ufeff]/g, " ")
    .replace(/(?<![\w.\\-])\d+[eE][+-]?\d+/g, (number) => "0".repeat(number.length))
    .replace(
      /^([ \t]*[\w-]+[ \t]*=[ \t]*")([^"\\{}*\n]+)"/gm,
      (_, head, content) => `${head}${" ".repeat(content.length)}"`,
    );

/** Terraform 0.11 allows quotes around the name of an argument or a nested block. */
const QUOTED_NAME = /^([ \t]*)"([A-Za-z_][\w./:-]{0,100})"(?=[ \t]*(?:=(?!=)|\{))/gm;

const unquoteNames = (text: string): string =>
  text.replace(QUOTED_NAME, (_, indent: string, name: string) => `${indent} ${name.replace(/\W/g, "_")} `);

function copyTree(tree: Tree, { file, line }: SourceLocation, text: string): SyntaxNode {
  const findLine = createOffsetToLineMapper(text);
  const cursor = tree.walk();
  let at: SourceLocation = { file, line };
  const copyNode = (depth: number): SyntaxNode => {
    const type = cursor.nodeType;
    const start = cursor.startIndex;
    const currentLine = line - 1 + findLine(start);
    if (currentLine !== at.line) at = { file, line: currentLine };
    if (depth > MAX_NESTING_DEPTH) throw new UnparsableFileError(at, TOO_DEEP);
    const node: SyntaxNode = { type, start, end: cursor.endIndex, at, children: [] };
    if (LEAF_TYPES.has(type) || !cursor.gotoFirstChild()) return node;
    do {
      const child = copyNode(depth + 1);
      if (child.type !== "comment") node.children.push(child);
    } while (cursor.gotoNextSibling());
    cursor.gotoParent();
    return node;
  };
  try {
    return copyNode(0);
  } finally {
    cursor.delete();
  }
}
