import { createLiteral, type Expression, type ForExpression } from "./ast.js";
import type { SyntaxNode } from "./syntaxTree.js";

type ConvertExpression = (node: SyntaxNode, source: string) => Expression;

/** A quoted string has backslash escapes, and an indented heredoc (`<<-`) loses its common indentation. */
type TemplateStyle = "quoted" | "heredoc" | "indented" | "file";

const ESCAPES: Readonly<Record<string, string>> = { n: "\n", r: "\r", t: "\t" };
const TAG_TYPE = /^template_(interpolation|for_start|for_end|if_intro|else_intro|if_end)$/;

export const unescapeQuoted = (text: string): string =>
  text.replace(/\\(?:u(\w{4})|U(\w{8})|(.))|\$\$\{|%%\{/g, (match, short?: string, long?: string, letter?: string) => {
    if (letter) return ESCAPES[letter] ?? letter;
    const code = short ?? long;
    return code ? String.fromCodePoint(Math.min(Number.parseInt(code, 16) || 0, 0x10ffff)) : match.slice(1);
  });

/** Converts `for k, v in collection`, of an expression or a directive. */
export function convertForClause(
  { at, children }: SyntaxNode,
  source: string,
  convert: ConvertExpression,
): Omit<ForExpression, "value"> {
  const names = children.filter(({ type }) => type === "identifier").map(({ start, end }) => source.slice(start, end));
  const collection = convert(children.find(({ type }) => type === "expression")!, source);
  return { kind: "for", at, valueName: names.pop()!, keyName: names.pop(), collection };
}

/** Lists the `${…}` and `%{…}` of a template, in order. */
const listTags = ({ children }: SyntaxNode): SyntaxNode[] =>
  children.flatMap((child) => (TAG_TYPE.test(child.type) ? child : listTags(child)));

/**
 * Converts a template whose content lies between the node's `start` and `end`. The literal text is cut from between
 * the tags, because the grammar drops its whitespace.
 */
export function convertTemplate(
  node: SyntaxNode,
  style: TemplateStyle,
  source: string,
  convert: ConvertExpression,
): Expression {
  const tags = listTags(node);
  const raw = [...tags, undefined].map((tag, i) =>
    source.slice(tags[i - 1]?.end ?? node.start, tag?.start ?? node.end),
  );
  const stripped = raw.map((text, i) => stripWhitespace(text, tags[i - 1], tags[i], style));
  const texts = (style === "indented" ? removeIndentation(stripped) : stripped).map((text) =>
    style === "quoted" ? unescapeQuoted(text) : text.replace(/\$\$\{|%%\{/g, (escaped) => escaped.slice(1)),
  );
  const { at } = node;
  let next = 0;

  /** Reads up to the tag that ends the current branch or loop, and consumes that tag. */
  function readParts(): Expression & { kind: "template" } {
    const parts: Expression[] = [];
    for (;;) {
      if (texts[next]) parts.push(createLiteral(texts[next]!, at));
      const tag = tags[next++];
      if (!tag || /else|end/.test(tag.type)) return { kind: "template", at, parts };
      const operand = tag.children.find(({ type }) => type === "expression");
      if (tag.type === "template_for_start") {
        const loop = { ...convertForClause(tag, source, convert), value: readParts() };
        parts.push({ kind: "call", at, name: "join", args: [createLiteral("", at), loop] });
      } else if (tag.type === "template_if_intro") {
        const condition = convert(operand!, source);
        const ifTrue = readParts();
        const ifFalse = tags[next - 1]?.type === "template_else_intro" ? readParts() : createLiteral("", at);
        parts.push({ kind: "conditional", at: tag.at, condition, ifTrue, ifFalse });
      } else if (operand) parts.push(convert(operand, source));
    }
  }

  const template = readParts();
  // A lone interpolation keeps its type: "${var.list}" is a list.
  const isLone = tags.length === 1 && raw.join("") === "";
  return (isLone && template.parts[0]) || template;
}

/** Applies the `~` of the neighboring tags. Outside quotes HCL scans line by line, so it strips within one line. */
function stripWhitespace(
  text: string,
  before: SyntaxNode | undefined,
  after: SyntaxNode | undefined,
  style: TemplateStyle,
): string {
  const lines = style === "quoted" ? [text] : text.split(/(?<=\n)/);
  if (before?.children.at(-2)?.type === "strip_marker") lines[0] = lines[0]!.trimStart();
  if (after?.children[1]?.type === "strip_marker") lines.push(lines.pop()!.trimEnd());
  return lines.join("");
}

/** Removes the smallest indentation from every line. Blank lines do not count, and keep their spaces. */
function removeIndentation(texts: readonly string[]): string[] {
  const pieces = texts.map((text) => text.split(/(?<=\n)/));
  const isIndented = (line: string, i: number, j: number): boolean => (i === 0 || j > 0) && !/^[ \t]*\n$/.test(line);
  let smallest = Number.POSITIVE_INFINITY;
  for (const [i, lines] of pieces.entries()) {
    const isFollowedByTag = i < texts.length - 1;
    if (isFollowedByTag && texts[i]!.endsWith("\n")) smallest = 0;
    for (const [j, line] of lines.entries())
      if (isIndented(line, i, j)) smallest = Math.min(smallest, /^[ \t]*/.exec(line)![0].length);
  }
  return pieces.map((lines, i) =>
    lines.map((line, j) => (isIndented(line, i, j) ? line.slice(smallest) : line)).join(""),
  );
}
