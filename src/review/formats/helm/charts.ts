import { parseYamlConfigDocuments, YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { ignoreUnparsable } from "../../model/ignoreUnparsable.js";
import { getFileName, getFolder, joinPath, listOuterFolders } from "../../model/paths.js";
import type { RepositoryFiles } from "../../model/project.js";

/** A folder with a Chart.yaml. */
export interface Chart {
  readonly folder: string;
  readonly file: string;
  readonly name: string;
  readonly isLibrary: boolean;
  /** Its values.yaml or, if it has none, the example that users copy to that name. It may not exist. */
  readonly defaults: string;
  /** The paths below its folder, without those of charts inside it. */
  readonly paths: string[];
  /** The entries of `dependencies`. */
  readonly dependencies: readonly YamlConfigNode[];
  /** The charts in its `charts` folder, and those that it names with `file://`. */
  readonly subcharts: Chart[];
}

/** Returns the first document of a YAML file, or an empty node if it is missing or invalid. */
export const readFirstDocument = (files: RepositoryFiles, file: string): YamlConfigNode =>
  ignoreUnparsable(() => parseYamlConfigDocuments({ file, text: files.read(file) ?? "" }))?.[0] ??
  new YamlConfigNode("", { file, line: 1 }, undefined);

/** Lists the folders that hold a file, the outermost first. Any of them may be the top of its git repository. */
export const listFoldersAbove = (file: string): string[] => listOuterFolders(file).reverse();

export const getPathInChart = ({ folder }: Chart, path: string): string =>
  folder === "." ? path : path.slice(folder.length + 1);

/** Finds all charts of a repository, subcharts included. */
export function findCharts(files: RepositoryFiles): Chart[] {
  const charts = new Map(
    files.paths
      .filter((path) => getFileName(path) === "Chart.yaml")
      .map((file) => [getFolder(file), readChart(files, file)]),
  );
  if (charts.size === 0) return [];
  for (const path of files.paths)
    listOuterFolders(path)
      .map((folder) => charts.get(folder))
      .find(Boolean)
      ?.paths.push(path);
  for (const chart of charts.values())
    if (getFileName(getFolder(chart.folder)) === "charts")
      charts.get(getFolder(getFolder(chart.folder)))?.subcharts.push(chart);
  for (const chart of charts.values()) {
    const names = new Set(chart.subcharts.map(({ name }) => name));
    for (const dependency of chart.dependencies) {
      const path = /^file:\/\/(.*)/.exec(dependency.get("repository").text ?? "")?.[1];
      const local = path === undefined ? undefined : charts.get(joinPath(chart.folder, path));
      if (!local || local === chart || names.has(local.name)) continue;
      names.add(local.name);
      chart.subcharts.push(local);
    }
  }
  return [...charts.values()];
}

/** What follows `values` in the name of a chart's defaults, or of an example of them. */
const DEFAULTS_SUFFIXES = [
  ".yaml",
  ...["default", "example", "sample", "dist", "template", "tmpl", "tpl"].flatMap((word) => [
    `.yaml.${word}`,
    `.${word}.yaml`,
  ]),
];

function readChart(files: RepositoryFiles, file: string): Chart {
  const folder = getFolder(file);
  const tree = readFirstDocument(files, file);
  // Charts for Helm 2 list their dependencies in a file of their own.
  const requirements = readFirstDocument(files, joinPath(folder, "requirements.yaml"));
  return {
    folder,
    file,
    name: tree.get("name").text ?? getFileName(folder),
    isLibrary: tree.get("type").text === "library",
    defaults:
      DEFAULTS_SUFFIXES.map((suffix) => joinPath(folder, `values${suffix}`)).find((path) => files.has(path)) ??
      joinPath(folder, "values.yaml"),
    paths: [],
    dependencies: [tree, requirements].flatMap((node) => node.get("dependencies").items),
    subcharts: [],
  };
}
