import type { YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import {
  createYamlList,
  haveEqualYamlContent,
  updateYamlPath,
  withoutYamlKeys,
  withYamlEntries,
} from "../../../input/configFiles/yamlTreeEdits.js";

/** Applies one operation of a JSON Patch (RFC 6902). Returns undefined if it does not apply. */
export function applyJsonPatchOperation(tree: YamlConfigNode, operation: YamlConfigNode): YamlConfigNode | undefined {
  const path = parsePointer(operation.get("path"));
  const from = parsePointer(operation.get("from"));
  const op = operation.get("op").text;
  const value = op === "move" || op === "copy" ? from.reduce(getChild, tree) : operation.get("value");
  // Kustomize keeps annotations of its own on every object while it builds, so that mapping always exists.
  if (path.length === 3 && path[1] === "annotations" && /^(?:add|replace)$/.test(op ?? "") && path[0] === "metadata")
    return updateYamlPath(tree, path.slice(0, 2), (node) => withYamlEntries(node, [value.withKey(path[2]!)]), true);
  switch (op) {
    case "add":
    case "remove":
    case "replace":
      return edit(tree, path, op, value);
    case "copy":
    case "move": {
      const rest = op === "move" ? edit(tree, from, "remove", value) : tree;
      return rest && value.exists ? edit(rest, path, "add", value) : undefined;
    }
    case "test":
      return haveEqualYamlContent(path.reduce(getChild, tree), value) ? tree : undefined;
    default:
      return undefined;
  }
}

/** Splits a JSON Pointer (RFC 6901). Like Kustomize, it ignores what precedes the first slash. */
const parsePointer = ({ text = "" }: YamlConfigNode): string[] =>
  text
    .split("/")
    .slice(1)
    .map((key) => key.replaceAll("~1", "/").replaceAll("~0", "~"));

const getChild = (node: YamlConfigNode, key: string): YamlConfigNode =>
  (/^-?\d+$/.test(key) && node.items.at(Number(key))) || node.get(key);

/** Kustomize departs from the RFC twice: `replace` adds a missing key, and a negative index counts from the end. */
function edit(
  node: YamlConfigNode,
  [key, ...rest]: readonly string[],
  op: "add" | "remove" | "replace",
  value: YamlConfigNode,
): YamlConfigNode | undefined {
  if (key === undefined) return op === "replace" && value.isMapping ? value.withKey("") : undefined;
  if (rest.length > 0) {
    const child = getChild(node, key);
    const edited = child.exists ? edit(child, rest, op, value) : undefined;
    return edited && edit(node, [key], "replace", edited);
  }
  if (node.isMapping) {
    if (op !== "remove") return withYamlEntries(node, [value.withKey(key)]);
    return node.entries.some((entry) => entry.key === key) ? withoutYamlKeys(node, key) : undefined;
  }
  if (!node.isList || !/^(-|-?\d+)$/.test(key)) return undefined;
  const positions = node.items.length + (op === "add" ? 1 : 0);
  const index = key === "-" ? node.items.length : Number(key) + (key[0] === "-" ? positions : 0);
  if (index < 0 || index >= positions) return undefined;
  return createYamlList(node, node.items.toSpliced(index, op === "add" ? 0 : 1, ...(op === "remove" ? [] : [value])));
}
