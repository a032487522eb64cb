import type { YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { updateYamlPath, withoutYamlKeys } from "../../../input/configFiles/yamlTreeEdits.js";
import { applyStrategicMergePatch } from "../kubernetes/strategicMerge.js";
import { applyJsonPatchOperation } from "./jsonPatch.js";
import type { BuiltObject, ObjectSet } from "./objectSet.js";

/** Applies an entry of `patches`, `patchesJson6902` or `patchesStrategicMerge`. Its paths are relative to `folder`. */
export function applyPatchEntry(objects: ObjectSet, entry: YamlConfigNode, folder: string): void {
  const { context } = objects;
  const isInline = entry.text === undefined ? entry.get("patch").exists : /[\n{]/.test(entry.text);
  const source = entry.text === undefined ? entry.get(isInline ? "patch" : "path") : entry;
  const patches = isInline ? context.parseInlineDocuments(source) : context.readReferencedDocuments(source, folder);
  const isRejected = entry.get("target").exists && patches.length > 1;
  if (isRejected)
    context.notes.omit(
      entry.get("target").at,
      "This target, because Kustomize rejects it for a file of several patches. Each is applied to the object that it names.",
    );
  const target = (isRejected ? withoutYamlKeys(entry, "target") : entry).get("target");
  for (const patch of patches) {
    const targets = target.exists ? objects.select(target) : [objects.findSame(patch) ?? []].flat();
    // A target may match nothing, but a patch that names its object must find it.
    if (targets.length === 0 && !target.exists)
      context.notes.omit(patch.at, "This patch, because the object that it changes is not among the files.");
    for (const object of targets) {
      context.spend(patch, patch.at);
      context.spend(object.tree, patch.at);
      if (patch.isList) applyJsonPatch(objects, object, patch);
      else if (patch.isMapping)
        objects.update(object, applyStrategicMergePatch(object.tree, omitIdentity(patch, entry.get("options"))));
    }
  }
}

/** Removes the keys that only identify the patched object. */
function omitIdentity(patch: YamlConfigNode, options: YamlConfigNode): YamlConfigNode {
  const unlessAllowed = (key: string, option: string): string[] => (options.get(option).text === "true" ? [] : [key]);
  return updateYamlPath(
    withoutYamlKeys(patch, "apiVersion", ...unlessAllowed("kind", "allowKindChange")),
    ["metadata"],
    (metadata) => withoutYamlKeys(metadata, "namespace", ...unlessAllowed("name", "allowNameChange")),
  );
}

function applyJsonPatch(objects: ObjectSet, object: BuiltObject, patch: YamlConfigNode): void {
  let { tree } = object;
  for (const operation of patch.items) {
    const patched = applyJsonPatchOperation(tree, operation);
    if (!patched) {
      objects.context.notes.omit(
        operation.at,
        "This JSON patch, because its target lacks the path or value that it expects. Kustomize rejects it.",
      );
      return;
    }
    tree = patched;
    objects.context.spend(tree, operation.at);
  }
  objects.update(object, tree);
}
