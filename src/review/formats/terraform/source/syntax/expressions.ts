import { UnparsableFileError } from "../../../../../input/configFiles/configFileText.js";
import { MAX_NESTING_DEPTH } from "../limits.js";
import { createLiteral, type Expression, SPLAT_ELEMENT } from "./ast.js";
import { type SyntaxNode, TOO_DEEP } from "./syntaxTree.js";
import { convertForClause, convertTemplate, unescapeQuoted } from "./templates.js";

/** The binary operators, from the loosest to the tightest. All associate to the left. */
const PRECEDENCE = new Map(
  ["||", "&&", "== !=", "< <= > >=", "+ -", "* / %"].flatMap((operators, level) =>
    operators.split(" ").map((operator) => [operator, level] as const),
  ),
);
const OPERATION_TYPES = new Set(["conditional", "operation", "unary_operation", "binary_operation", "splat"]);
const POSTFIX_TYPES = new Set(["get_attr", "index", "[*]", ".*"]);

/** Lists the terms and operators of an expression in source order. Only parentheses keep their content together. */
function flattenOperations({ type, children }: SyntaxNode, tokens: SyntaxNode[] = []): SyntaxNode[] {
  for (const child of children) {
    if (type === "conditional" && child.type === "expression") flattenOperations(child, tokens);
    else if (OPERATION_TYPES.has(child.type) || child.type.endsWith("_splat")) flattenOperations(child, tokens);
    else if (child.type !== "(" && child.type !== ")") tokens.push(child);
  }
  return tokens;
}

/**
 * Converts an `expression` node. Its operators are grouped anew by precedence climbing, because the grammar reads
 * `a ? b : c ? d : e` as `(a ? b : c) ? d : e`.
 */
export function convertExpression(node: SyntaxNode, source: string): Expression {
  const tokens = flattenOperations(node);
  let next = 0;

  function readConditional(): Expression {
    const condition = readBinary(0);
    if (tokens[next]?.type !== "?") return condition;
    next++;
    const ifTrue = readConditional();
    next++;
    return { kind: "conditional", at: condition.at, condition, ifTrue, ifFalse: readConditional() };
  }

  function readBinary(minLevel: number): Expression {
    let left = readUnary();
    for (;;) {
      const operator = tokens[next]?.type ?? "";
      const level = PRECEDENCE.get(operator) ?? -1;
      if (level < minLevel) return left;
      next++;
      left = { kind: "operation", at: left.at, operator, operands: [left, readBinary(level + 1)] };
    }
  }

  function readUnary(): Expression {
    const token = tokens[next++]!;
    if (token.type === "-" || token.type === "!")
      return { kind: "operation", at: token.at, operator: token.type, operands: [readUnary()] };
    return readPostfixes(convertTerm(token, source), 0);
  }

  /** `[*]` applies all that follows to each element. The older `.*` applies only the attributes that follow. */
  function readPostfixes(term: Expression, depth: number, onlyAttributes = false): Expression {
    const { at } = term;
    if (depth > MAX_NESTING_DEPTH) throw new UnparsableFileError(at, TOO_DEEP);
    let target = term;
    while (POSTFIX_TYPES.has(tokens[next]?.type ?? "")) {
      const { type, children } = tokens[next]!;
      if (onlyAttributes && type !== "get_attr" && children[0]?.type !== "legacy_index") break;
      next++;
      const last = children.at(-1);
      if (last) target = { kind: "index", at, target, key: convertKey(last, source) };
      else {
        const each = readPostfixes({ kind: "variable", at, name: SPLAT_ELEMENT }, depth + 1, type === ".*");
        target = { kind: "splat", at, target, each };
      }
    }
    return target;
  }

  return readConditional();
}

const getText = ({ start, end }: SyntaxNode, source: string): string => source.slice(start, end).trim();

const convertOperands = ({ children }: SyntaxNode, source: string): Expression[] =>
  children.filter(({ type }) => type === "expression").map((child) => convertExpression(child, source));

const findChild = (node: SyntaxNode | undefined, type: string): SyntaxNode | undefined =>
  node?.children.find((child) => child.type === type);

function convertKey(node: SyntaxNode, source: string): Expression {
  if (node.type === "new_index") return convertOperands(node, source)[0]!;
  const text = getText(node, source);
  return createLiteral(node.type === "legacy_index" ? Number(text.slice(1)) : text, node.at);
}

const KEYWORDS = new Map([
  ["true", true],
  ["false", false],
  ["null", null],
]);

function convertTerm(node: SyntaxNode, source: string): Expression {
  const { type, at, children } = node;
  switch (type) {
    case "expression":
      return convertExpression(node, source);
    case "variable_expr":
      return { kind: "variable", at, name: getText(node, source) };
    case "literal_value": {
      const text = getText(node, source);
      if (text.startsWith('"')) return createLiteral(unescapeQuoted(text.slice(1, -1)), at);
      return createLiteral(KEYWORDS.has(text) ? KEYWORDS.get(text)! : Number(text), at);
    }
    case "tuple":
      return { kind: "tuple", at, items: convertOperands(node, source) };
    case "object": {
      const elements = children.filter((child) => child.type === "object_elem");
      return { kind: "object", at, entries: elements.map((element) => convertEntry(element, source)) };
    }
    case "function_call": {
      const list = findChild(node, "function_arguments");
      const name = getText(children[0]!, source);
      const args = list ? convertOperands(list, source) : [];
      return { kind: "call", at, name, args, expandsLast: findChild(list, "ellipsis") !== undefined };
    }
    case "for_tuple_expr":
    case "for_object_expr": {
      const operands = convertOperands(node, source);
      const filter = findChild(node, "for_cond");
      return {
        ...convertForClause(findChild(node, "for_intro")!, source, convertExpression),
        value: operands.pop()!,
        key: operands.pop(),
        condition: filter && convertOperands(filter, source)[0],
        isGrouped: findChild(node, "ellipsis") !== undefined,
      };
    }
    case "quoted_template":
      return convertTemplate(
        { ...node, start: children[0]!.end, end: node.end - 1 },
        "quoted",
        source,
        convertExpression,
      );
    case "heredoc_template": {
      const start = source.indexOf("\n", children[1]!.end) + 1;
      const end = source.lastIndexOf("\n", node.end - 1) + 1;
      const style = getText(children[0]!, source) === "<<-" ? "indented" : "heredoc";
      return convertTemplate({ ...node, start, end }, style, source, convertExpression);
    }
    default:
      return convertTerm(children[0]!, source);
  }
}

/** A bare name as a key is a string, whereas one in parentheses is a variable. */
function convertEntry(element: SyntaxNode, source: string): readonly [Expression, Expression] {
  const [key, value] = convertOperands(element, source) as [Expression, Expression];
  const text = getText(element.children[0]!, source);
  const isName = text === "null" || (key.kind === "variable" && text === key.name);
  return [isName ? createLiteral(text, key.at) : key, value];
}
