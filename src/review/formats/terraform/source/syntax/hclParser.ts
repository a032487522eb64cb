import type { Parser } from "web-tree-sitter";
import { UnparsableFileError } from "../../../../../input/configFiles/configFileText.js";
import { type Block, type Body, type Expression, type HclParser, removeMarkerBrackets } from "./ast.js";
import { convertExpression } from "./expressions.js";
import { parseSyntaxTree, type SyntaxNode } from "./syntaxTree.js";
import { convertTemplate } from "./templates.js";

const TEMPLATE_DELIMITER = "END_OF_HASIM_TEMPLATE";

/** Wraps a tree-sitter parser whose language is HCL. */
export const createHclParser = (parser: Parser): HclParser => ({
  parseFile(file, text) {
    const [body] = parseSyntaxTree(parser, { file, line: 1 }, text).children;
    if (body?.type === "object") throw new UnparsableFileError(body.at, "is JSON, so its name must end in .json");
    return convertBody(body, text);
  },
  // The grammar knows templates only inside a file, so the text is parsed as a heredoc.
  parseTemplate(at, text) {
    const head = `a = <<${TEMPLATE_DELIMITER}\n`;
    const source = `${head}${text}\n${TEMPLATE_DELIMITER}`;
    let node = parseSyntaxTree(parser, { file: at.file, line: at.line - 1 }, source);
    while (node.type !== "heredoc_template" && node.children.length > 0) node = node.children.at(-1)!;
    const range = { start: head.length, end: head.length + text.length };
    return convertTemplate({ ...node, ...range, at }, "file", source, convertExpression);
  },
});

function convertBody(body: SyntaxNode | undefined, source: string): Body {
  const attributes = new Map<string, Expression>();
  const blocks: Block[] = [];
  for (const { type, at, children } of body?.children ?? []) {
    const [name = "", ...labels] = children
      .filter((child) => child.type === "identifier" || child.type === "string_lit")
      .map(({ start, end }) => removeMarkerBrackets(source.slice(start, end).replace(/["|]/g, "").trim()));
    const content = children.find((child) => child.type === "body" || child.type === "expression");
    if (type === "attribute") attributes.set(name, convertExpression(content!, source));
    else blocks.push({ type: name, labels, at, ...convertBody(content, source) });
  }
  return { attributes, blocks };
}
