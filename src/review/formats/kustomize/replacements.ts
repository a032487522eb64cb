import type { YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import {
  createYamlList,
  createYamlMapping,
  createYamlScalar,
  mapYamlChildren,
  withYamlEntries,
} from "../../../input/configFiles/yamlTreeEdits.js";
import { MAX_FIELD_DEPTH } from "./fieldSpecs.js";
import type { ObjectSet } from "./objectSet.js";

const DEFAULT_FIELD = "metadata.name";

/** Applies an entry of `replacements`, which copies a value from one object to others. */
export function applyReplacement(objects: ObjectSet, entry: YamlConfigNode, folder: string): void {
  const path = entry.get("path");
  const documents = path.exists ? objects.context.readReferencedDocuments(path, folder) : [entry];
  for (const replacement of documents.flatMap((tree) => (tree.isList ? tree.items : [tree]))) {
    const value = readSource(objects, replacement);
    if (value?.exists) for (const target of replacement.get("targets").items) writeTarget(objects, target, value);
    else objects.context.notes.omit(replacement.at, "This replacement, because its source is not among the files.");
  }
}

function readSource(objects: ObjectSet, replacement: YamlConfigNode): YamlConfigNode | undefined {
  const source = replacement.get("source");
  if (!source.exists) return replacement.get("sourceValue");
  const [object] = objects.select(source);
  const value = object && readFieldPath(object.tree, source.get("fieldPath").text);
  const delimiter = source.get("options", "delimiter").text;
  if (!value || !delimiter) return value;
  return createYamlScalar(value, value.text?.split(delimiter)[Number(source.get("options", "index").text ?? 0)]);
}

function writeTarget(objects: ObjectSet, target: YamlConfigNode, value: YamlConfigNode): void {
  const rejected = new Set(target.get("reject").items.flatMap((selector) => objects.select(selector)));
  const paths = target.get("fieldPaths").items.map(({ text }) => text);
  const options = target.get("options");
  const write = (old: YamlConfigNode): YamlConfigNode => {
    objects.context.spend(value, target.at);
    const delimiter = options.get("delimiter").text;
    if (!delimiter) return value;
    const parts = (old.text ?? "").split(delimiter);
    const index = Number(options.get("index").text ?? 0);
    parts.splice(Math.max(index, 0), index < 0 ? 0 : 1, value.text ?? "");
    return createYamlScalar(value, parts.join(delimiter));
  };
  for (const object of objects.select(target.get("select")).filter((one) => !rejected.has(one)))
    for (const path of paths.length > 0 ? paths : [DEFAULT_FIELD]) {
      const tree = updateField(object.tree, splitFieldPath(path), write, options.get("create").text === "true");
      objects.context.spend(tree, target.at);
      objects.update(object, tree);
    }
}

/** Splits `spec.containers.[name=web].env.0` and `metadata.labels.[example.com/tier]`. */
const splitFieldPath = (path = DEFAULT_FIELD): string[] =>
  (path.match(/\[[^[\]]*\]|(?:\\\.|[^.[\]])+/g) ?? [])
    .slice(0, MAX_FIELD_DEPTH)
    .map((step) => step.replace(/^\[([^=]*)\]$/, "$1").replaceAll("\\.", "."));

/** Returns the first node at a path in the notation of replacements. */
export const readFieldPath = (tree: YamlConfigNode, path: string | undefined): YamlConfigNode =>
  splitFieldPath(path).reduce((node, step) => listMatchingItems(node, step)[0] ?? node.get(step), tree);

const parseItemMatch = (step: string): string[] => /^\[([^=]*)=(.*)\]$/.exec(step)?.slice(1) ?? [];

function listMatchingItems({ items }: YamlConfigNode, step: string): YamlConfigNode[] {
  const [key, value] = parseItemMatch(step);
  return items.filter((item, i) =>
    key === undefined ? step === "*" || step === String(i) : (key ? item.get(key) : item).text === value,
  );
}

function updateField(
  node: YamlConfigNode,
  [step, ...rest]: readonly string[],
  write: (old: YamlConfigNode) => YamlConfigNode,
  create: boolean,
): YamlConfigNode {
  if (step === undefined) return write(node).withKey(node.key);
  const descend = (child: YamlConfigNode): YamlConfigNode => updateField(child, rest, write, create);
  const [key, value] = parseItemMatch(step);
  if (node.isList || key !== undefined) {
    const matching = new Set(listMatchingItems(node, step));
    if (matching.size > 0 || !create || !key)
      return mapYamlChildren(node, (item) => (matching.has(item) ? descend(item) : item));
    const added = createYamlMapping(node, [createYamlScalar({ key, at: node.at }, value)]);
    return createYamlList(node, [...node.items, descend(added)]);
  }
  const child = node.get(step);
  return node.text === undefined && (child.exists || create) ? withYamlEntries(node, [descend(child)]) : node;
}
