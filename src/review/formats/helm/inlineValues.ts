import type { LocatedConfigEntry } from "../../../input/configFiles/configFileText.js";
import { parseYamlConfigDocuments, type YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import {
  createYamlMapping,
  createYamlScalar,
  measureYamlTree,
  relocateYamlTree,
  setYamlPath,
  withYamlEntries,
} from "../../../input/configFiles/yamlTreeEdits.js";
import { ignoreUnparsable } from "../../model/ignoreUnparsable.js";
import type { RepositoryFiles } from "../../model/project.js";
import { type Chart, readFirstDocument } from "./charts.js";

/** A larger object is not read. Aliases can make a small file describe a vast tree. */
export const MAX_APPLICATION_VALUES = 5000;

export const isSmallTree = (tree: YamlConfigNode): boolean =>
  measureYamlTree(tree, MAX_APPLICATION_VALUES) <= MAX_APPLICATION_VALUES;

/** Returns the documents of a text that are not too large, and none if it is invalid. */
export const parseDocuments = (file: string, text: string): YamlConfigNode[] =>
  ignoreUnparsable(() => parseYamlConfigDocuments({ file, text }))?.filter(isSmallTree) ?? [];

/** Merges as Helm does: mappings key by key, and anything else by replacing it. */
export const mergeValues = (base: YamlConfigNode, override: YamlConfigNode): YamlConfigNode =>
  base.isMapping && override.isMapping
    ? withYamlEntries(
        base,
        override.entries.map((entry) => mergeValues(base.get(entry.key), entry)),
      )
    : override;

/** Parses values that are written as a block of text, or that a generator took from the whole of a file. */
export const parseEmbeddedValues = ({ text = "", at }: LocatedConfigEntry): YamlConfigNode | undefined =>
  parseDocuments(at.file, text).map((tree) =>
    relocateYamlTree(tree, ({ line }) => ({ ...at, line: at.line <= 1 ? line : at.line + line })),
  )[0];

/** Reads an Argo CD source's `valuesObject`, or else `values`, and then `parameters`, which override them. */
export function readInlineValues(helm: YamlConfigNode): YamlConfigNode {
  const written = helm.get("valuesObject").isMapping
    ? helm.get("valuesObject")
    : (parseEmbeddedValues(helm.get("values")) ?? createYamlMapping(helm, []));
  return applyParameters(written, helm.get("parameters"));
}

/** Applies a list of `{name, value}`, as `helm --set` does. */
export function applyParameters(written: YamlConfigNode, parameters: YamlConfigNode): YamlConfigNode {
  return parameters.items.reduce((values, parameter) => {
    const name = parameter.get("name").text ?? "";
    // `--set` gives a value a type, however the manifest quotes it.
    const given = parameter.get("value");
    const value = given.isQuoted ? createYamlScalar(given, given.text) : given;
    return /^[\w.-]{1,100}$/.test(name) ? setYamlPath(values, name.split("."), value) : values;
  }, written);
}

/** Adds the variables of hasim.yaml whose section the chart has or reads, as `helm --set` does. */
export function addPassedValues(
  written: YamlConfigNode | undefined,
  chart: Chart,
  files: RepositoryFiles,
): YamlConfigNode | undefined {
  const { variables } = files;
  if (!variables) return written;
  const defaults = readFirstDocument(files, chart.defaults);
  const sections = new Set([
    ...defaults.keyedEntries.map(([key]) => key),
    ...chart.dependencies.map((dependency) => dependency.get("alias").text ?? dependency.get("name").text),
  ]);
  const templates = chart.paths.filter((path) => /templates\/.*\.(?:ya?ml|tpl)$/.test(path));
  for (const path of templates)
    for (const [, section] of (files.read(path) ?? "").matchAll(/\.Values\.(\w+)/g)) sections.add(section);
  return variables.entries
    .filter(({ key }) => sections.has(key.split(".")[0]))
    .reduce(
      (values, entry) => setYamlPath(values, entry.key.split("."), entry),
      written ?? createYamlMapping(variables, []),
    );
}
