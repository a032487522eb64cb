import { type Document, isMap, isNode, isPair, isScalar, isSeq, type Node, stringify, visit } from "yaml";
import type { FieldPathSegment } from "../diagnostics/inputProblem.js";

type Path = readonly FieldPathSegment[];
type Range = readonly [start: number, end: number];

/**
 * Replaces some keys of a document and their values with spaces, so that everything else keeps its line and column. A block that
 * loses all its keys is removed too.
 * @param added keys to add at the top level, each as `key: value`.
 */
export function omitYamlKeys(
  document: Document.Parsed,
  text: string,
  paths: readonly Path[],
  added: readonly string[],
): string {
  const root = document.contents;
  const { ranges, isEmpty } = findRanges(root, paths, text);
  const rest = ranges.reduce(
    (all, [start, end]) => all.slice(0, start) + toSpaces(all.slice(start, end)) + all.slice(end),
    text,
  );
  if (!isMap(root)) return added.length > 0 ? `${text}\n${added.join("\n")}\n` : text;
  const [start, end] = root.range;
  if (root.flow) {
    const inside = rest.slice(0, end - 1);
    const separator = isEmpty || added.length === 0 || /,\s*$/.test(inside) ? "" : ", ";
    return `${inside}${separator}${added.join(", ")}${rest.slice(end - 1)}`;
  }
  const indent = " ".repeat(start - text.lastIndexOf("\n", start) - 1);
  const lines = (isEmpty && added.length === 0 ? ["{}"] : added).map((line) => `\n${indent}${line}`);
  return `${rest.slice(0, end)}${lines.join("")}\n${rest.slice(end)}`;
}

const toSpaces = (text: string): string => text.replace(/[^\r\n]/g, " ");

/** Returns the text of a block, after as many lines and columns as stand before it. One that refers to anchors is written out. */
export function isolateYamlNode(document: Document.Parsed, text: string, path: Path): string {
  const node = document.getIn(path, true);
  const aliases: Node[] = [];
  if (isNode(node)) visit(node, { Alias: (_, alias) => void aliases.push(alias) });
  if (!isMap(node) || aliases.length > 0)
    return stringify(path.reduce((block, key) => Object(block)[key], document.toJS()));
  const [start, end] = node.range!;
  return `${toSpaces(text.slice(0, start))}${text.slice(start, end)}\n`;
}

function findRanges(node: unknown, paths: readonly Path[], text: string): { ranges: Range[]; isEmpty: boolean } {
  if (!isMap(node) && !isSeq(node)) return { ranges: [], isEmpty: false };
  const parts = node.items.map((item: unknown, i) => {
    const [key, value] = isPair(item) ? [isScalar(item.key) ? String(item.key.value) : "", item.value] : [`${i}`, item];
    const inner = paths.filter(([first]) => String(first) === key).map((path) => path.slice(1));
    if (inner.length === 0) return { ranges: [], isEmpty: false };
    const below = inner.some((path) => path.length === 0) ? undefined : findRanges(value, inner, text);
    if (below && !below.isEmpty) return below;
    const first = (isPair(item) ? item.key : item) as Node;
    const end = (isNode(value) ? value : first).range![1];
    const comma = node.flow ? (/^\s*,/.exec(text.slice(end))?.[0].length ?? 0) : 0;
    return { ranges: [[first.range![0], end + comma] as const], isEmpty: true };
  });
  return { ranges: parts.flatMap(({ ranges }) => ranges), isEmpty: parts.every(({ isEmpty }) => isEmpty) };
}
