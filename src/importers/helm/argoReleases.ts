import { catchUnparsable } from "../../input/configFiles/configFileText.js";
import { parseYamlConfigDocuments, type YamlConfigNode } from "../../input/configFiles/yamlConfigTree.js";
import {
  createYamlMapping,
  createYamlScalar,
  mapYamlChildren,
  measureYamlTree,
  relocateYamlTree,
  setYamlPath,
} from "../../input/configFiles/yamlTreeEdits.js";
import { findSideFolder, inferEnvironment } from "../repository/environments.js";
import { countSharedParts, getFileName, getFolder, joinPath } from "../repository/paths.js";
import type { RepositoryFiles } from "../repository/project.js";
import type { Chart } from "./charts.js";
import type { ChartRelease } from "./renderChart.js";

/** A chart of the repository that an Argo CD Application installs. */
export interface ArgoRelease extends ChartRelease {
  /** The file of the Application. */
  readonly file: string;
  readonly environment: string | undefined;
}

/** A larger object is not read. Aliases can make a small file describe a vast tree. */
const MAX_APPLICATION_VALUES = 5000;
/** The most Applications that one ApplicationSet may generate. */
const MAX_GENERATED_APPLICATIONS = 200;

/** Finds the Applications and ApplicationSets that install the repository's own charts, with the values of each. */
export function findArgoReleases(
  charts: readonly Chart[],
  files: RepositoryFiles,
  claimed: ReadonlySet<string>,
): ArgoRelease[] {
  const byFolder = new Map(charts.map((chart) => [chart.folder, chart]));
  return files.paths
    .filter((file) => /\.ya?ml$/.test(file) && !claimed.has(file))
    .flatMap((file) => {
      const text = catchUnparsable(() => files.read(file));
      return typeof text === "string" && /^kind: *["']?Application(Set)?\b/m.test(text)
        ? parseDocuments(file, text)
        : [];
    })
    .flatMap((tree) => (tree.get("kind").text === "ApplicationSet" ? generateApplications(tree.get("spec")) : tree))
    .flatMap((application) =>
      [application.get("spec", "source"), ...application.get("spec", "sources").items].flatMap(
        (source) => readRelease(application, source, byFolder, files) ?? [],
      ),
    );
}

function parseDocuments(file: string, text: string): YamlConfigNode[] {
  const documents = catchUnparsable(() => parseYamlConfigDocuments({ file, text }));
  return Array.isArray(documents)
    ? documents.filter((tree) => measureYamlTree(tree, MAX_APPLICATION_VALUES) <= MAX_APPLICATION_VALUES)
    : [];
}

/** Lists the sets of parameters that a list generator, or a matrix of two, produces. Other generators need a server. */
function listParameters(generator: YamlConfigNode): (readonly YamlConfigNode[])[] {
  const list = (node: YamlConfigNode) =>
    node
      .get("list", "elements")
      .items.slice(0, MAX_GENERATED_APPLICATIONS)
      .map(({ entries }) => entries);
  const [rows, columns] = generator.get("matrix", "generators").items.map(list);
  if (!rows || !columns) return list(generator);
  return rows.length * columns.length > MAX_GENERATED_APPLICATIONS
    ? []
    : rows.flatMap((row) => columns.map((column) => [...row, ...column]));
}

const generateApplications = (spec: YamlConfigNode): YamlConfigNode[] =>
  spec
    .get("generators")
    .items.flatMap(listParameters)
    .slice(0, MAX_GENERATED_APPLICATIONS)
    .map((parameters) => {
      const values = new Map(parameters.map(({ key, text }) => [key, text?.slice(0, 200)]));
      const fillIn = (node: YamlConfigNode): YamlConfigNode =>
        node.text === undefined
          ? mapYamlChildren(node, fillIn)
          : createYamlScalar(
              node,
              node.text.replace(/\{\{ ?\.?([\w-]{1,100}) ?\}\}/g, (whole, key) => values.get(key) ?? whole),
            );
      return fillIn(spec.get("template"));
    });

function readRelease(
  application: YamlConfigNode,
  source: YamlConfigNode,
  charts: ReadonlyMap<string, Chart>,
  files: RepositoryFiles,
): ArgoRelease | undefined {
  const [{ file }, path, helm] = [application.at, source.get("path").text, source.get("helm")];
  // The path is relative to the top of the git repository, which may be any folder above the file.
  const tops = [getFolder(file)];
  while (getFolder(tops[0]!) !== tops[0]) tops.unshift(getFolder(tops[0]!));
  const top = tops.find((folder) => path !== undefined && charts.has(joinPath(folder, path)));
  if (top === undefined) return undefined;
  const chart = charts.get(joinPath(top, path!))!;
  const listFolders = (inner: string): string[] => getFolder(inner).split("/").slice(countSharedParts(inner, top));
  if (findSideFolder(listFolders(file))) return undefined;
  // `/values.yaml` and `$repository/values.yaml` start at the top.
  const valuesFiles = helm
    .get("valueFiles")
    .items.map(({ text = "" }) =>
      /^[$/]/.test(text) ? joinPath(top, text.replace(/^[^/]*\//, "")) : joinPath(chart.folder, text),
    )
    .filter((one) => files.has(one));
  const name = application.get("metadata", "name").text;
  const namespace = /^[a-z\d][a-z\d-]{0,62}$/.exec(application.get("spec", "destination", "namespace").text ?? "")?.[0];
  const inferFromPath = (one: string) => inferEnvironment(listFolders(one), getFileName(one));
  return {
    chart,
    file,
    valuesFiles,
    inlineValues: readInlineValues(helm),
    releaseName: helm.get("releaseName").text ?? name,
    namespace,
    environment:
      inferFromPath(file) ??
      valuesFiles.map(inferFromPath).findLast(Boolean) ??
      inferEnvironment([], name) ??
      inferEnvironment([], namespace),
  };
}

/** Reads `valuesObject`, or else `values`, and then `parameters`, which override them. */
function readInlineValues(helm: YamlConfigNode): YamlConfigNode {
  const { text = "", at } = helm.get("values");
  const [written = createYamlMapping(helm, [])] = helm.get("valuesObject").isMapping
    ? [helm.get("valuesObject")]
    : parseDocuments(at.file, text).map((tree) =>
        relocateYamlTree(tree, ({ line }) => ({ ...at, line: at.line + line })),
      );
  return helm.get("parameters").items.reduce((values, parameter) => {
    const name = parameter.get("name").text ?? "";
    return /^[\w.-]{1,100}$/.test(name) ? setYamlPath(values, name.split("."), parameter.get("value")) : values;
  }, written);
}
