// Expands Argo CD ApplicationSets: https://argo-cd.readthedocs.io/en/stable/operator-manual/applicationset/Generators/

import type { YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { mapYamlTexts, measureYamlTree } from "../../../input/configFiles/yamlTreeEdits.js";
import { groupBy, unique } from "../../../kernel/collections.js";
import { memoize } from "../../../kernel/memoize.js";
import type { UnmodeledConfigItem } from "../../model/configValueReader.js";
import { getFileName, getFolder, joinPath } from "../../model/paths.js";
import { listFoldersAbove } from "./charts.js";
import { MAX_APPLICATION_VALUES } from "./inlineValues.js";

/** The most Applications that one ApplicationSet may generate. */
const MAX_GENERATED_APPLICATIONS = 200;
const MAX_GENERATED_VALUES = 500_000;
const MAX_DIRECTORY_PATTERNS = 50;

type Parameters = readonly (readonly [name: string, value: string | undefined])[];

/** Matches `{{ .path.basename }}`, also in the form that `createImportedTextFile` gives it. */
const PLACEHOLDER = /\{\{[^{}]{1,100}\}\}|\$‹\w{1,100}›/g;

const toKey = (expression: string): string => (expression.match(/\w+/g) ?? []).join("_");

/** Matches a name against a pattern with one `*` at most. */
function matchesName(name: string, pattern: string): boolean {
  const [start = "", end, rest] = pattern.split("*");
  return end === undefined ? name === start : rest === undefined && name.startsWith(start) && name.endsWith(end);
}

/**
 * Returns a function that lists the Applications of an ApplicationSet with list generators, git directory generators or
 * a matrix of two. Other generators need a server, and generate nothing.
 * @param paths the repository's files.
 * @param omit is called for a set that exceeds a limit, and so generates too few.
 */
export function createApplicationSetExpander(
  paths: readonly string[],
  omit: (item: UnmodeledConfigItem) => void = () => {},
): (set: YamlConfigNode) => YamlConfigNode[] {
  let budget = MAX_GENERATED_VALUES;
  let subfolders: Map<string, string[]> | undefined;

  let isCut = false;

  function limit<T>(items: readonly T[], max = MAX_GENERATED_APPLICATIONS): T[] {
    isCut ||= items.length > max;
    return items.slice(0, max);
  }

  function findFolders(top: string, pattern: string): string[] {
    subfolders ??= groupBy(
      unique(paths.flatMap(listFoldersAbove)).filter((folder) => !getFileName(folder).startsWith(".")),
      getFolder,
    );
    return joinPath(".", pattern)
      .split("/")
      .reduce(
        (folders, part) =>
          folders
            .flatMap((folder) => subfolders!.get(folder) ?? [])
            .filter((one) => matchesName(getFileName(one), part)),
        [top],
      );
  }

  /** The patterns are relative to the top of the git repository, which may be any folder above the file. */
  function listDirectories({ items, at }: YamlConfigNode): Parameters[] {
    const find = (top: string, isExcluded: boolean): string[] =>
      limit(items, MAX_DIRECTORY_PATTERNS)
        .filter((item) => (item.get("exclude").text === "true") === isExcluded)
        .flatMap((item) => findFolders(top, item.get("path").text ?? ""));
    const top = items[0] && listFoldersAbove(at.file).find((folder) => find(folder, false).length > 0);
    if (top === undefined) return [];
    const excluded = new Set(find(top, true));
    return unique(find(top, false))
      .filter((folder) => !excluded.has(folder))
      .map((folder) => {
        const path = top === "." ? folder : folder.slice(joinPath(top, "x").length - 1);
        const name = getFileName(path);
        const parts = path
          .split("/")
          .flatMap((part, i) => [`path[${i}]`, `index .path.segments ${i}`].map((key) => [key, part] as const));
        const normalized = name.replace(/[^a-z\d.-]/gi, "-").toLowerCase();
        return [
          ["path", path],
          ["path.path", path],
          ["path.basename", name],
          ["path.basenameNormalized", normalized],
          ...parts,
        ];
      });
  }

  const listSimple = (generator: YamlConfigNode): Parameters[] =>
    limit([
      ...generator
        .get("list", "elements")
        .items.map(({ entries }): Parameters => entries.map(({ key, text }) => [key, text?.slice(0, 200)])),
      ...listDirectories(generator.get("git", "directories")),
    ]);

  function listParameters(generator: YamlConfigNode): Parameters[] {
    const [rows, columns] = generator.get("matrix", "generators").items.slice(0, 2).map(listSimple);
    if (!rows || !columns) return listSimple(generator);
    const isTooLarge = rows.length * columns.length > MAX_GENERATED_APPLICATIONS;
    isCut ||= isTooLarge;
    return isTooLarge ? [] : rows.flatMap((row) => columns.map((column) => [...row, ...column]));
  }

  return memoize((set: YamlConfigNode) => {
    const template = set.get("spec", "template");
    isCut = false;
    const generators = limit(set.get("spec", "generators").items, budget > 0 ? MAX_GENERATED_APPLICATIONS : 0);
    const applications = limit(generators.flatMap(listParameters)).flatMap((parameters) => {
      isCut ||= budget <= 0;
      if (budget <= 0) return [];
      budget -= measureYamlTree(template, MAX_APPLICATION_VALUES);
      const values = new Map(parameters.map(([name, value]) => [toKey(name), value]));
      return mapYamlTexts(template, (text) => text.replace(PLACEHOLDER, (whole) => values.get(toKey(whole)) ?? whole));
    });
    const text = `The Applications of this ApplicationSet${applications[0] ? ` after the first ${applications.length}` : ""}, because it generates more than ${MAX_GENERATED_APPLICATIONS} or is too large.`;
    if (isCut) omit({ at: set.at, text });
    return applications;
  });
}
