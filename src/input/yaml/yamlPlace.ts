import { type Document, isAlias, isMap, isNode, isPair, isScalar, isSeq, type Pair, type YAMLMap } from "yaml";
import type { Finding, PathPart } from "../diagnostics/problem.js";

/** Returns the offset at which a YAML node starts, or 0 if it has no source range. */
export function startOf(node: unknown): number {
  return isNode(node) ? (node.range?.[0] ?? 0) : 0;
}

/**
 * Returns the offset of a finding's field, following aliases. For a missing field, returns that of the nearest
 * enclosing block.
 */
export function offsetOf(document: Document.Parsed, { path, at }: Finding): number {
  let node: unknown = document.contents;
  let offset = startOf(node);
  for (const [i, part] of path.entries()) {
    if (isAlias(node)) node = node.resolve(document);
    const pair = isMap(node) ? pairOf(document, node, String(part)) : undefined;
    const next: unknown = isSeq(node) ? node.items[Number(part)] : pair?.value;
    if (pair === undefined && next === undefined) break;
    const keyWanted = at === "key" && i === path.length - 1;
    offset = startOf(keyWanted ? pair?.key : (next ?? pair?.key));
    node = next;
  }
  return offset;
}

/** Returns the source text of the scalar at a path, or undefined if there is no scalar there. */
export function sourceAt(document: Document.Parsed, path: readonly PathPart[]): string | undefined {
  const node = document.getIn(path, true);
  return isScalar(node) ? node.source : undefined;
}

/** Finds the last pair with this key. If the mapping has none, searches the mappings that it merges (`<<: *base`). */
function pairOf(document: Document.Parsed, map: YAMLMap, key: string): Pair | undefined {
  const own = map.items.filter((pair) => isScalar(pair.key) && String(pair.key.value) === key).pop();
  if (own) return own;
  for (const { key: name, value } of map.items) {
    if (!isScalar(name) || typeof name.value !== "symbol") continue;
    for (const source of isSeq(value) ? value.items : [value]) {
      const block = isAlias(source) ? source.resolve(document) : source;
      const found = isMap(block) && block !== map ? pairOf(document, block, key) : undefined;
      if (found) return found;
    }
  }
  return undefined;
}

/** Returns the field path of the last node in a chain of nodes from the root. */
export function pathOf(chain: readonly unknown[]): PathPart[] {
  const path: PathPart[] = [];
  for (const [i, node] of chain.entries()) {
    const next = chain[i + 1];
    if (isPair(node) && isScalar(node.key)) path.push(String(node.key.value));
    else if (isSeq(node) && next !== undefined) path.push(node.items.indexOf(next));
    else if (isMap(node) && isScalar(next)) path.push(String(next.value));
  }
  return path;
}
