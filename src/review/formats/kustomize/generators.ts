import type { YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import {
  createYamlScalar,
  createYamlTree,
  updateYamlPath,
  withoutYamlKeys,
  withYamlEntries,
} from "../../../input/configFiles/yamlTreeEdits.js";
import { getFileName, joinPath } from "../../model/paths.js";
import { UNREAD_ENV_FILE } from "../kubernetes/manifests.js";
import type { BuildContext } from "./buildContext.js";
import type { ObjectSet } from "./objectSet.js";

const GENERATORS = { configMapGenerator: "ConfigMap", secretGenerator: "Secret" } as const;

function encodeBase64(entry: YamlConfigNode): YamlConfigNode {
  const bytes = Array.from(new TextEncoder().encode(entry.text), (byte) => String.fromCharCode(byte));
  return createYamlScalar(entry, btoa(bytes.join("")));
}

/** Adds or changes the ConfigMaps and Secrets that a kustomization generates. Names get no hash suffix. */
export function runGenerators(objects: ObjectSet, kustomization: YamlConfigNode, folder: string): void {
  for (const [field, kind] of Object.entries(GENERATORS))
    for (const generator of kustomization.get(field).items) {
      const { at } = generator;
      const options = [kustomization.get("generatorOptions"), generator.get("options")];
      const metadata = { name: generator.get("name"), namespace: generator.get("namespace") };
      const blank = createYamlTree({ apiVersion: "v1", kind, metadata }, at);
      const behavior = generator.get("behavior").text;
      const existing = behavior === "merge" || behavior === "replace" ? objects.findSame(blank) : undefined;
      let tree = existing?.tree ?? blank;
      if (behavior === "replace") tree = withoutYamlKeys(tree, "data", "stringData", UNREAD_ENV_FILE);
      const type = generator.get("type").text ?? tree.get("type").text ?? "Opaque";
      if (kind === "Secret") tree = withYamlEntries(tree, [createYamlScalar({ key: "type", at }, type)]);
      const data = readData(generator, folder, objects.context);
      tree = addEntries(tree, ["data"], kind === "Secret" ? data.map(encodeBase64) : data);
      const unread = listEnvFiles(generator).find(
        ({ text = "" }) => !objects.context.files.has(joinPath(folder, text)),
      );
      if (unread) tree = withYamlEntries(tree, [unread.withKey(UNREAD_ENV_FILE)]);
      for (const key of ["labels", "annotations"])
        for (const option of options) tree = addEntries(tree, ["metadata", key], option.get(key).entries);
      if (existing) objects.update(existing, tree);
      else objects.add(tree);
    }
}

const addEntries = (tree: YamlConfigNode, path: string[], entries: readonly YamlConfigNode[]): YamlConfigNode =>
  entries.length === 0 ? tree : updateYamlPath(tree, path, (node) => withYamlEntries(node, entries), true);

/** Splits `key=value`. Without an equals sign, the key is undefined. */
export function splitAssignment(text: string): [key: string | undefined, value: string] {
  const index = text.indexOf("=");
  return [index < 0 ? undefined : text.slice(0, index), text.slice(index + 1)];
}

const listEnvFiles = (generator: YamlConfigNode): readonly YamlConfigNode[] =>
  [generator.get("envs"), generator.get("env")].flatMap((files) => (files.text === undefined ? files.items : files));

function readData(generator: YamlConfigNode, folder: string, context: BuildContext): YamlConfigNode[] {
  const read = (reference: YamlConfigNode): { file: string; text: string }[] => {
    const file = context.findFile(reference, folder);
    const text = file === undefined ? undefined : context.readText(file);
    if (file === undefined || text === undefined) return [];
    context.spend(createYamlScalar(reference, text), reference.at);
    return [{ file, text }];
  };
  const variables = listEnvFiles(generator)
    .flatMap(read)
    .flatMap(({ file, text }) =>
      text.split("\n").flatMap((line, i) => {
        const [key, value] = splitAssignment(line.trimStart());
        return !key || key.startsWith("#") ? [] : [createYamlScalar({ key, at: { file, line: i + 1 } }, value)];
      }),
    );
  const literals = generator.get("literals").items.flatMap(({ text = "", at }) => {
    const [key, value] = splitAssignment(text);
    return key ? [createYamlScalar({ key, at }, value.replace(/^(["'])(.*)\1$/s, "$2"))] : [];
  });
  const files = generator.get("files").items.flatMap((item) => {
    const [key, path] = splitAssignment(item.text ?? "");
    return read(createYamlScalar(item, path)).map(({ file, text }) =>
      createYamlScalar({ key: key ?? getFileName(file), at: { file, line: 1 } }, text),
    );
  });
  return [...variables, ...literals, ...files];
}
