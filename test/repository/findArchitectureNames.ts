import ts from "typescript";

export interface NameOccurrence {
  readonly line: number;
  readonly found: string;
}

/**
 * Finds where source code refers to an architecture by name. Names with punctuation (n+1, active-passive) always count.
 * A plain word (quorum, training) can also be a section, a step or a workload kind, so it counts only if it is compared
 * with an architecture, listed with other names, or assigned to a constant. Names inside longer strings (`--arch n+1`)
 * do not count.
 */
export function findArchitectureNames(source: string, names: readonly string[], file = "source.ts"): NameOccurrence[] {
  const tree = ts.createSourceFile(file, source, ts.ScriptTarget.ES2022, true);
  const found: NameOccurrence[] = [];
  const visit = (node: ts.Node): void => {
    const isName = ts.isStringLiteralLike(node) && names.includes(node.text);
    if (isName && (/\W/.test(node.text) || isUsedAsArchitecture(node, names))) {
      const { line } = tree.getLineAndCharacterOfPosition(node.getStart(tree));
      found.push({ line: line + 1, found: node.getText(tree) });
    }
    ts.forEachChild(node, visit);
  };
  visit(tree);
  return found;
}

/** Checks whether a plain word is used as the name of an architecture here. */
function isUsedAsArchitecture(node: ts.StringLiteralLike, names: readonly string[]): boolean {
  const { parent } = node;
  const isAbout = (other: ts.Node): boolean => /architecture|design/i.test(other.getText());
  if (ts.isBinaryExpression(parent)) return isAbout(parent.left === node ? parent.right : parent.left);
  if (ts.isPropertyAssignment(parent)) return parent.initializer === node && isAbout(parent.name);
  if (ts.isVariableDeclaration(parent)) return true;
  if (!ts.isArrayLiteralExpression(parent)) return false;
  return parent.elements.some(
    (element) => element !== node && ts.isStringLiteralLike(element) && names.includes(element.text),
  );
}
