/** Edits of YAML trees. Each returns a new tree that shares what did not change, so values keep their locations. */

import type { SourceLocation } from "./configFileText.js";
import { YamlConfigNode } from "./yamlConfigTree.js";

type Position = Pick<YamlConfigNode, "key" | "at">;

/** Creates a mapping. Of entries with the same key, the last wins. */
export const createYamlMapping = ({ key, at }: Position, entries: readonly YamlConfigNode[]): YamlConfigNode =>
  new YamlConfigNode(key, at, new Map(entries.map((entry) => [entry.key, entry])));

export const createYamlList = ({ key, at }: Position, items: readonly YamlConfigNode[]): YamlConfigNode =>
  new YamlConfigNode(
    key,
    at,
    items.map((item) => item.withKey("")),
  );

export const createYamlScalar = ({ key, at }: Position, text: string | undefined): YamlConfigNode =>
  new YamlConfigNode(key, at, text);

/** Plain values and existing nodes, nested in any way. An undefined value of an object is left out. */
export type YamlSource =
  | YamlConfigNode
  | string
  | undefined
  | readonly YamlSource[]
  | { readonly [key: string]: YamlSource };

/** Builds a tree. The existing nodes in it keep their locations. */
export function createYamlTree(source: YamlSource, at: SourceLocation, key = ""): YamlConfigNode {
  if (source instanceof YamlConfigNode) return source.withKey(key);
  if (typeof source !== "object") return createYamlScalar({ key, at }, source);
  const isList = Array.isArray(source);
  const children = Object.entries(source).map(([name, value]) => createYamlTree(value, at, name));
  return isList
    ? createYamlList({ key, at }, children)
    : createYamlMapping(
        { key, at },
        children.filter(({ exists }) => exists),
      );
}

/** Adds entries to a mapping, replacing those with the same key. A missing node becomes a mapping. */
export const withYamlEntries = (mapping: YamlConfigNode, entries: readonly YamlConfigNode[]): YamlConfigNode =>
  createYamlMapping(mapping, [...mapping.entries, ...entries]);

export const withoutYamlKeys = (mapping: YamlConfigNode, ...keys: readonly string[]): YamlConfigNode =>
  createYamlMapping(
    mapping,
    mapping.entries.filter(({ key }) => !keys.includes(key)),
  );

/**
 * Replaces the nodes at a path of keys. A list on the way stands for each of its items. Missing nodes are left alone,
 * unless `create` is set.
 */
export function updateYamlPath(
  node: YamlConfigNode,
  path: readonly string[],
  update: (node: YamlConfigNode) => YamlConfigNode,
  create = false,
): YamlConfigNode {
  if (!node.exists && !create) return node;
  if (path.length === 0) return update(node).withKey(node.key);
  if (node.isList) return mapYamlChildren(node, (item) => updateYamlPath(item, path, update, create));
  if (node.text !== undefined) return node;
  const child = node.get(path[0]!);
  const updated = updateYamlPath(child, path.slice(1), update, create);
  return updated === child ? node : withYamlEntries(node, [updated]);
}

/** Sets the node at a path of keys, creating the mappings on the way. */
export const setYamlPath = (node: YamlConfigNode, path: readonly string[], value: YamlConfigNode): YamlConfigNode =>
  updateYamlPath(node, path, () => value, true);

/** Replaces each item of a list or each entry of a mapping. Returns the node itself if none changes. */
export function mapYamlChildren(
  node: YamlConfigNode,
  update: (child: YamlConfigNode) => YamlConfigNode,
): YamlConfigNode {
  const children = node.isList ? node.items : node.entries;
  const updated = children.map(update);
  if (updated.every((child, i) => child === children[i])) return node;
  return node.isList ? createYamlList(node, updated) : createYamlMapping(node, updated);
}

/** Replaces the text of each scalar. Check the tree's size first, because this expands aliases. */
export function mapYamlTexts(node: YamlConfigNode, update: (text: string) => string): YamlConfigNode {
  if (node.text === undefined) return mapYamlChildren(node, (child) => mapYamlTexts(child, update));
  const text = update(node.text);
  return text === node.text ? node : createYamlScalar(node, text);
}

/** Copies a tree with other locations. Check its size first (`measureYamlTree`), because this expands aliases. */
export function relocateYamlTree(node: YamlConfigNode, move: (at: SourceLocation) => SourceLocation): YamlConfigNode {
  const position = { key: node.key, at: move(node.at) };
  const relocate = (child: YamlConfigNode): YamlConfigNode => relocateYamlTree(child, move);
  if (node.isList) return createYamlList(position, node.items.map(relocate));
  return node.isMapping
    ? createYamlMapping(position, node.entries.map(relocate))
    : new YamlConfigNode(position.key, position.at, node.text, node.isQuoted);
}

const MAX_TREE_DEPTH = 200;
const CHARACTERS_PER_NODE = 16;

/**
 * Measures a tree with its aliases expanded, in nodes; a long text counts as several. Stops and returns Infinity above
 * `limit`, or if the tree is too deep to walk recursively.
 */
export function measureYamlTree(root: YamlConfigNode, limit: number): number {
  let size = 0;
  const fits = (node: YamlConfigNode, depth: number): boolean => {
    size += 1 + Math.floor((node.text?.length ?? 0) / CHARACTERS_PER_NODE);
    if (size > limit || depth > MAX_TREE_DEPTH) return false;
    return (node.isList ? node.items : node.entries).every((child) => fits(child, depth + 1));
  };
  return fits(root, 0) ? size : Number.POSITIVE_INFINITY;
}

/** Whether two trees have the same content, whatever their locations and the order of their keys. */
export function haveEqualYamlContent(a: YamlConfigNode, b: YamlConfigNode): boolean {
  const { entries, items } = a;
  return (
    a.text === b.text &&
    items.length === b.items.length &&
    entries.length === b.entries.length &&
    items.every((item, i) => haveEqualYamlContent(item, b.items[i]!)) &&
    entries.every((entry) => haveEqualYamlContent(entry, b.get(entry.key)))
  );
}
