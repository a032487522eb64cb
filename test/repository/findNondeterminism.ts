import { isBuiltin } from "node:module";
import ts from "typescript";

/** The members of `Math` that IEEE 754 or the language specifies to the last bit on every engine. */
const exactMath = new Set(
  "abs ceil clz32 floor fround imul max min round sign sqrt trunc E LN10 LN2 LOG10E LOG2E PI SQRT1_2 SQRT2".split(" "),
);

const GLOBAL_ADVICE: Record<string, string> = {
  Date: "take the time as an argument",
  performance: "count events; stopwatches live in src/cli",
  console: "return text and let src/cli print it",
  process: "take the value as an argument; src/cli reads the environment",
  globalThis: "name what is needed and take it as an argument",
  crypto: "draw from a keyed stream",
  Intl: "write the digits out: the locale belongs to the machine",
};

export interface Nondeterminism {
  readonly line: number;
  readonly found: string;
  readonly instead: string;
}

/**
 * Finds source code that could make the same seed give different output on another day, machine or engine: randomness,
 * clocks, the environment, the locale, and math that engines round differently. It reads the syntax tree, so comments
 * and strings do not count.
 */
export function findNondeterminism(source: string, file = "source.ts"): Nondeterminism[] {
  const tree = ts.createSourceFile(file, source, ts.ScriptTarget.ES2022, true);
  const found: Nondeterminism[] = [];
  const note = (node: ts.Node, instead: string): void => {
    const { line } = tree.getLineAndCharacterOfPosition(node.getStart(tree));
    found.push({ line: line + 1, found: node.getText(tree), instead });
  };
  const visit = (node: ts.Node): void => {
    const instead = checkNode(node);
    if (instead !== undefined) note(node, instead);
    ts.forEachChild(node, visit);
  };
  visit(tree);
  return found;
}

/** Returns advice on what to write instead of this node, or undefined if the node is fine. */
function checkNode(node: ts.Node): string | undefined {
  if (ts.isBinaryExpression(node)) return checkPower(node);
  if (ts.isIdentifier(node)) return checkName(node);
  if (ts.isStringLiteral(node) && isModuleName(node) && isBuiltin(node.text)) {
    return "take the data as an argument; node modules belong to src/cli";
  }
  return undefined;
}

/** Allows literal integer exponents, which are exact where it matters. Negative ones are allowed only for base 2. */
function checkPower(node: ts.BinaryExpression): string | undefined {
  const { AsteriskAsteriskToken, AsteriskAsteriskEqualsToken } = ts.SyntaxKind;
  const kind = node.operatorToken.kind;
  if (kind !== AsteriskAsteriskToken && kind !== AsteriskAsteriskEqualsToken) return undefined;
  const allowed = node.left.getText() === "2" ? /^-?\d+$/ : /^\d+$/;
  return allowed.test(node.right.getText())
    ? undefined
    : "use pow of src/kernel/math/deterministicMath.ts: engines round ** differently";
}

function checkName(node: ts.Identifier): string | undefined {
  const { parent, text } = node;
  if (ts.isPropertyAccessExpression(parent) && parent.name === node) {
    if (/^toLocale|^localeCompare$/.test(text))
      return "write the digits or compare with <: the locale belongs to the machine";
    return undefined;
  }
  if (isMemberName(node)) return undefined;
  if (text === "Math") return checkMath(node);
  return Object.hasOwn(GLOBAL_ADVICE, text) ? GLOBAL_ADVICE[text] : undefined;
}

function checkMath(node: ts.Identifier): string | undefined {
  const { parent } = node;
  if (!ts.isPropertyAccessExpression(parent)) return "write Math.name in full, so that this test can judge it";
  if (exactMath.has(parent.name.text)) return undefined;
  if (parent.name.text === "random") return "draw from a keyed stream; a handler declares a law instead";
  return `use ${parent.name.text} of src/kernel/math/deterministicMath.ts: engines round Math.${parent.name.text} differently`;
}

/** Checks for a key or member that merely shares a global's name: `{ process: 1 }`, `interface { Date: string }`. */
function isMemberName(node: ts.Identifier): boolean {
  const { parent } = node;
  const named =
    ts.isPropertyAssignment(parent) ||
    ts.isPropertySignature(parent) ||
    ts.isPropertyDeclaration(parent) ||
    ts.isMethodSignature(parent) ||
    ts.isMethodDeclaration(parent);
  return named && parent.name === node;
}

function isModuleName(node: ts.StringLiteral): boolean {
  const { parent } = node;
  const imported = ts.isCallExpression(parent) && parent.expression.kind === ts.SyntaxKind.ImportKeyword;
  return imported || ts.isImportDeclaration(parent) || ts.isExportDeclaration(parent);
}
