// Reduces a scenario to what hasim reads of it, for the pages, links and reports that users pass on.

import { CST, isAlias, isCollection, isNode, isPair, Lexer, visit } from "yaml";
import type { FieldPathSegment } from "../input/diagnostics/inputProblem.js";
import { TEMPLATE_KEY } from "./parseNormalizedDocument.js";
import { parseScenarioYaml } from "./parseYamlWithinLimits.js";

type Path = readonly FieldPathSegment[];

/**
 * Removes a scenario's comments, any text around its code fence, and all of its `x-` keys that no alias refers to.
 * The other keys and values keep their spelling. A text that does not parse stays as it is.
 */
export function omitUnreadText(text: string): string {
  const yaml = parseScenarioYaml(text, "");
  if (yaml.data === undefined) return text;
  const document = yaml.copyDocument();
  const aliased = new Set<string>();
  visit(document, { Alias: (_, alias) => void aliased.add(alias.source) });
  const templates = listChildren(document.contents).filter(([key]) => TEMPLATE_KEY.test(String(key)));
  const unread = templates.flatMap(([key, node]) => listUnaliased(node, [key], aliased));
  const kept = omitComments(yaml.omit(unread, []));
  return isSameText(kept, text) ? text : `${kept.replace(/ +(?=\r?$)/gm, "").replace(/^\s*\n|\s+$/g, "")}\n`;
}

const isSameText = (a: string, b: string): boolean => a.replace(/\s/g, "") === b.replace(/\s/g, "");

const listChildren = (node: unknown): [key: FieldPathSegment, value: unknown][] =>
  isCollection(node) ? node.items.map((item, i) => (isPair(item) ? [String(item.key), item.value] : [i, item])) : [];

/** Lists the largest parts of a node that hold none of these anchors. */
function listUnaliased(node: unknown, path: Path, anchors: ReadonlySet<string>): Path[] {
  if (isNode(node) && !isAlias(node) && node.anchor !== undefined && anchors.has(node.anchor)) return [];
  const children = listChildren(node);
  const parts = children.flatMap(([key, child]) => listUnaliased(child, [...path, key], anchors));
  const wholeChildren = parts.filter(({ length }) => length === path.length + 1);
  return wholeChildren.length === children.length ? [path] : parts;
}

/** The tokens with which the lexer marks a place. They are not in the text. */
const MARKS: readonly string[] = [CST.DOCUMENT, CST.FLOW_END, CST.SCALAR];

function omitComments(text: string): string {
  const tokens = [...new Lexer().lex(text)];
  const isComment = (i: number): boolean => tokens[i]?.startsWith("#") === true && tokens[i - 1] !== CST.SCALAR;
  const marked = tokens.map((token, i) => (isComment(i) ? CST.SCALAR : MARKS.includes(token) ? "" : token));
  // A comment that has a line to itself takes that line with it.
  return marked.join("").replace(new RegExp(`^[ \\t]*${CST.SCALAR}\\r?\\n?|[ \\t]*${CST.SCALAR}`, "gm"), "");
}
