import { type Document, isAlias, isMap, isNode, isPair, isScalar, isSeq, type Pair, type YAMLMap } from "yaml";
import type { FieldPathSegment, ValidationFinding } from "../diagnostics/inputProblem.js";

/** Returns the offset at which a YAML node starts, or 0 if it has no source range. */
export function getYamlNodeOffset(node: unknown): number {
  return isNode(node) ? (node.range?.[0] ?? 0) : 0;
}

/**
 * Returns the offset of a finding's field, following aliases. For a missing field, returns that of the nearest
 * enclosing block.
 */
export function findYamlFieldOffset(document: Document.Parsed, { path, at }: ValidationFinding): number {
  let node: unknown = document.contents;
  let offset = getYamlNodeOffset(node);
  for (const [i, segment] of path.entries()) {
    if (isAlias(node)) node = node.resolve(document);
    const pair = isMap(node) ? findPair(document, node, String(segment)) : undefined;
    const next: unknown = isSeq(node) ? node.items[Number(segment)] : pair?.value;
    if (pair === undefined && next === undefined) break;
    const keyWanted = at === "key" && i === path.length - 1;
    offset = getYamlNodeOffset(keyWanted ? pair?.key : (next ?? pair?.key));
    node = next;
  }
  return offset;
}

/** Returns the source text of the scalar at a path, or undefined if there is no scalar there. */
export function getYamlScalarSourceText(
  document: Document.Parsed,
  path: readonly FieldPathSegment[],
): string | undefined {
  const node = document.getIn(path, true);
  return isScalar(node) ? node.source : undefined;
}

/** Finds the last pair with this key. If the mapping has none, searches the mappings that it merges (`<<: *base`). */
function findPair(document: Document.Parsed, map: YAMLMap, key: string): Pair | undefined {
  const own = map.items.filter((pair) => isScalar(pair.key) && String(pair.key.value) === key).pop();
  if (own) return own;
  for (const { key: name, value } of map.items) {
    if (!isScalar(name) || typeof name.value !== "symbol") continue;
    for (const source of isSeq(value) ? value.items : [value]) {
      const block = isAlias(source) ? source.resolve(document) : source;
      const pair = isMap(block) && block !== map ? findPair(document, block, key) : undefined;
      if (pair) return pair;
    }
  }
  return undefined;
}

/** Returns the field path of the last node in a chain of nodes from the root. */
export function yamlAncestorsToFieldPath(chain: readonly unknown[]): FieldPathSegment[] {
  const path: FieldPathSegment[] = [];
  for (const [i, node] of chain.entries()) {
    const next = chain[i + 1];
    if (isPair(node) && isScalar(node.key)) path.push(String(node.key.value));
    else if (isSeq(node) && next !== undefined) path.push(node.items.indexOf(next));
    else if (isMap(node) && isScalar(next)) path.push(String(next.value));
  }
  return path;
}
