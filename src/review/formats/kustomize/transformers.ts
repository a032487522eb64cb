import type { YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import {
  createYamlScalar,
  mapYamlChildren,
  setYamlPath,
  updateYamlPath,
  withYamlEntries,
} from "../../../input/configFiles/yamlTreeEdits.js";
import { groupBy } from "../../../kernel/collections.js";
import {
  CLUSTER_SCOPED_KINDS,
  type FieldSpec,
  listMetadataFields,
  parseFieldSpecs,
  REPLICA_KINDS,
  SELECTOR_FIELDS,
} from "./fieldSpecs.js";
import { getKind, type ObjectSet } from "./objectSet.js";
import { applyPatchEntry } from "./patches.js";
import { applyReplacement } from "./replacements.js";

/** Applies the transformations of a kustomization, in Kustomize's order. Its paths are relative to `folder`. */
export function runTransformers(objects: ObjectSet, kustomization: YamlConfigNode, folder: string): void {
  const list = (key: string): readonly YamlConfigNode[] => kustomization.get(key).items;
  for (const entry of [...list("patchesStrategicMerge"), ...list("patches")]) applyPatchEntry(objects, entry, folder);
  setNamespace(objects, kustomization.get("namespace"));
  addAffixes(objects, kustomization.get("namePrefix").text, kustomization.get("nameSuffix").text);
  for (const entry of list("labels")) {
    const [selectors, templates] = ["includeSelectors", "includeTemplates"].map(
      (key) => entry.get(key).text === "true",
    );
    const fields = [...listMetadataFields("labels", selectors || templates), ...(selectors ? SELECTOR_FIELDS : [])];
    addPairs(objects, entry.get("pairs"), [...fields, ...parseFieldSpecs(entry.get("fields"))]);
  }
  addPairs(objects, kustomization.get("commonLabels"), [...listMetadataFields("labels", true), ...SELECTOR_FIELDS]);
  addPairs(objects, kustomization.get("commonAnnotations"), listMetadataFields("annotations", true));
  for (const entry of list("patchesJson6902")) applyPatchEntry(objects, entry, folder);
  for (const entry of list("replicas")) setReplicas(objects, entry);
  setImages(objects, [...list("images"), ...list("imageTags")]);
  for (const entry of list("replacements")) applyReplacement(objects, entry, folder);
}

type BuiltinTransformer = (objects: ObjectSet, config: YamlConfigNode, folder: string) => void;

/** The transformers that `transformers` can name with `apiVersion: builtin`, by kind. */
export const BUILTIN_TRANSFORMERS = new Map<string, BuiltinTransformer>([
  ["PatchTransformer", applyPatchEntry],
  ["NamespaceTransformer", (objects, config) => setNamespace(objects, config.get("metadata", "namespace"))],
  ["ReplicaCountTransformer", (objects, config) => setReplicas(objects, config.get("replica"))],
  ["ImageTagTransformer", (objects, config) => setImages(objects, [config.get("imageTag")])],
  [
    "LabelTransformer",
    (objects, config) => addPairs(objects, config.get("labels"), parseFieldSpecs(config.get("fieldSpecs"))),
  ],
  [
    "AnnotationsTransformer",
    (objects, config) => addPairs(objects, config.get("annotations"), parseFieldSpecs(config.get("fieldSpecs"))),
  ],
  ["ReplacementTransformer", runTransformers],
]);

/** Moves the objects to a namespace, or with `unsetOnly` those that have none. */
export function setNamespace(objects: ObjectSet, namespace: YamlConfigNode, unsetOnly = false): void {
  if (!namespace.text) return;
  objects.updateAll((tree) => {
    if (unsetOnly && tree.get("metadata", "namespace").text) return tree;
    if (getKind(tree) === "Namespace" && !unsetOnly) return setYamlPath(tree, ["metadata", "name"], namespace);
    return CLUSTER_SCOPED_KINDS.has(getKind(tree)) ? tree : setYamlPath(tree, ["metadata", "namespace"], namespace);
  });
}

function addAffixes(objects: ObjectSet, prefix = "", suffix = ""): void {
  if (prefix + suffix === "") return;
  objects.updateAll((tree, { affixes }) => {
    affixes.push(`${prefix}/${suffix}`);
    if (/^(Namespace|APIService)$/.test(getKind(tree))) return tree;
    return updateYamlPath(tree, ["metadata", "name"], (name) => createYamlScalar(name, prefix + name.text + suffix));
  });
}

/** Adds labels or annotations. */
function addPairs(objects: ObjectSet, { entries, at }: YamlConfigNode, fields: readonly FieldSpec[]): void {
  if (entries.length === 0) return;
  const add = (node: YamlConfigNode): YamlConfigNode => {
    objects.context.spend(entries.length + node.entries.length, at);
    return withYamlEntries(node, entries);
  };
  objects.updateAll((tree) => {
    const kind = getKind(tree);
    const own = fields.filter((field) => (field.kind ?? kind) === kind);
    objects.context.spend(Math.ceil(fields.length / 10) + own.length, at);
    return own.reduce((node, { path, create }) => updateYamlPath(node, path, add, create), tree);
  });
}

function setReplicas(objects: ObjectSet, entry: YamlConfigNode): void {
  const named = objects.listByName(entry.get("name").text ?? "", entry.at);
  const scaled = named.filter(({ tree }) => REPLICA_KINDS.has(getKind(tree)));
  if (scaled.length === 0)
    objects.context.notes.omit(entry.at, "This replica count, because its workload is not among the files.");
  for (const object of scaled)
    objects.update(object, setYamlPath(object.tree, ["spec", "replicas"], entry.get("count")));
}

/** Splits `registry:5000/name:tag@digest`. */
export function parseImage(image: string): { name: string; tag: string | undefined; digest: string | undefined } {
  const [reference = "", digest] = image.split("@");
  const colon = reference.indexOf(":", reference.lastIndexOf("/") + 1);
  return colon < 0
    ? { name: reference, tag: undefined, digest }
    : { name: reference.slice(0, colon), tag: reference.slice(colon + 1), digest };
}

/** Changes the images in every list of containers, also in custom resources. */
function setImages(objects: ObjectSet, entries: readonly YamlConfigNode[]): void {
  if (entries.length === 0) return;
  const byName = groupBy(entries.entries(), ([, entry]) => entry.get("name").text);
  // Entries apply in order, so a later one may match the name that an earlier one set.
  const change = (image: YamlConfigNode): YamlConfigNode => {
    for (let current = image, applied = -1; ; ) {
      const candidates = byName.get(parseImage(current.text ?? "").name) ?? [];
      objects.context.spend(candidates.length, image.at);
      const next = candidates.find(([index]) => index > applied);
      if (!next) return current;
      [current, applied] = [changeImage(current, next[1]), next[0]];
    }
  };
  const visit = (node: YamlConfigNode): YamlConfigNode =>
    node.isList && /^(containers|initContainers)$/.test(node.key)
      ? updateYamlPath(node, ["image"], change)
      : mapYamlChildren(node, visit);
  objects.updateAll((tree) => {
    objects.context.spend(tree, entries[0]!.at);
    return visit(tree);
  });
}

function changeImage(image: YamlConfigNode, entry: YamlConfigNode): YamlConfigNode {
  const old = parseImage(image.text ?? "");
  const [name, newTag, newDigest] = ["newName", "newTag", "digest"].map((key) => entry.get(key).text);
  const { tag, digest } = newTag || newDigest ? { tag: newTag, digest: newDigest } : old;
  const text = `${name || old.name}${tag ? `:${tag}` : ""}${digest ? `@${digest}` : ""}`;
  return createYamlScalar({ key: image.key, at: entry.at }, text);
}
