import type { YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { createYamlList, createYamlMapping } from "../../../input/configFiles/yamlTreeEdits.js";
import { groupBy } from "../../../kernel/collections.js";

/**
 * The lists of the built-in kinds that a patch merges item by item, with the fields that identify an item (the
 * `patchMergeKey` and `listMapKey` of the Kubernetes API). A patch replaces any other list.
 */
const MERGE_KEYS = new Map<string, readonly string[]>([
  ...[
    "containers",
    "initContainers",
    "ephemeralContainers",
    "env",
    "volumes",
    "imagePullSecrets",
    "secrets",
    "webhooks",
  ].map((list) => [list, ["name"]] as const),
  ["volumeMounts", ["mountPath"]],
  ["volumeDevices", ["devicePath"]],
  ["hostAliases", ["ip"]],
  ["ownerReferences", ["uid"]],
  ["ports", ["containerPort", "protocol"]],
  ["topologySpreadConstraints", ["topologyKey", "whenUnsatisfiable"]],
]);
const SERVICE_MERGE_KEYS = new Map([["ports", ["port", "protocol"]]]);

type MergeKeys = ReadonlyMap<string, readonly string[]>;

/**
 * Applies a strategic merge patch to a Kubernetes object as Kustomize does (`kyaml/yaml/merge2`). A value from the patch
 * has the patch's location. Returns undefined if the patch deletes the object.
 */
export function applyStrategicMergePatch(object: YamlConfigNode, patch: YamlConfigNode): YamlConfigNode | undefined {
  const isCustomResource = /\..*\//.test(object.get("apiVersion").text?.slice(0, 300).replace(".k8s.io/", "/") ?? "");
  const keys = object.get("kind").text === "Service" ? SERVICE_MERGE_KEYS : MERGE_KEYS;
  return merge(object, patch, isCustomResource ? new Map() : keys);
}

const getDirective = (node: YamlConfigNode): string | undefined => node.get("$patch").text;
const isListDirective = (item: YamlConfigNode): boolean => item.get("$patch").exists && item.entries.length === 1;
const isDirectiveKey = (key: string): boolean =>
  /^\$(patch$|retainKeys$|setElementOrder\/|deleteFromPrimitiveList\/)/.test(key);

function merge(base: YamlConfigNode | undefined, patch: YamlConfigNode, keys: MergeKeys): YamlConfigNode | undefined {
  if (!patch.exists || getDirective(patch) === "delete") return undefined;
  if (patch.isList) return mergeList(base, patch, keys);
  if (!patch.isMapping) return patch;
  const kept = base?.isMapping && getDirective(patch) !== "replace" ? base : undefined;
  const entries = new Map(kept?.entries.map((entry) => [entry.key, entry]));
  for (const entry of patch.entries.filter(({ key }) => !isDirectiveKey(key))) {
    const merged = merge(entries.get(entry.key), entry, keys);
    if (merged) entries.set(entry.key, merged);
    else entries.delete(entry.key);
  }
  return createYamlMapping(kept ?? patch, [...entries.values()]);
}

/** Merges a list. The items that the patch names come first, which matters to a later JSON patch. */
function mergeList(
  base: YamlConfigNode | undefined,
  patch: YamlConfigNode,
  keys: MergeKeys,
): YamlConfigNode | undefined {
  const directive = patch.items.filter(isListDirective).map(getDirective)[0];
  if (directive === "delete") return undefined;
  const items = patch.items.filter((item) => !isListDirective(item));
  const [primary, secondary] = keys.get(patch.key) ?? [];
  if (primary === undefined) return createYamlList(patch, items);
  const kept = base?.isList && directive !== "replace" ? base : undefined;
  const unmatched = new Set(kept?.items);
  const byKey = groupBy(unmatched, (item) => item.get(primary).text);
  const patched = items.flatMap((item) => {
    const wanted = secondary && item.get(secondary).text;
    const match = byKey
      .get(item.get(primary).text)
      ?.find((other) => !wanted || (other.get(secondary).text ?? wanted) === wanted);
    if (match) unmatched.delete(match);
    return merge(match, item, keys) ?? [];
  });
  return createYamlList(kept ?? patch, [...patched, ...unmatched]);
}
