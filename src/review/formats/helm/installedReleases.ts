import type { YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { groupBy, unique } from "../../../kernel/collections.js";
import { memoize } from "../../../kernel/memoize.js";
import { findSideFolder, inferEnvironment } from "../../catalog/environments.js";
import { ignoreUnparsable } from "../../model/ignoreUnparsable.js";
import { countSharedParts, getFileName, getFolder, isInFolder, joinPath } from "../../model/paths.js";
import type { RepositoryFiles } from "../../model/project.js";
import { createApplicationSetExpander } from "./applicationSets.js";
import { type Chart, listFoldersAbove } from "./charts.js";
import { mergeValues, parseDocuments, parseEmbeddedValues, readInlineValues } from "./inlineValues.js";
import type { ChartRelease } from "./renderChart.js";

/** A chart of the repository that Argo CD or Flux installs. */
export interface InstalledRelease extends ChartRelease {
  /** The file of the Application or HelmRelease. */
  readonly file: string;
  readonly environment: string | undefined;
}

const MAX_PATCHES = 20;

function parseIfMatching(files: RepositoryFiles, file: string, pattern: RegExp): YamlConfigNode[] {
  const text = ignoreUnparsable(() => files.read(file)) ?? "";
  return pattern.test(text) ? parseDocuments(file, text) : [];
}

/** Finds the Applications, ApplicationSets and HelmReleases that install the repository's own charts, with the values of each. */
export function findInstalledReleases(
  charts: readonly Chart[],
  files: RepositoryFiles,
  claimed: ReadonlySet<string>,
): InstalledRelease[] {
  const byFolder = new Map(charts.map((chart) => [chart.folder, chart]));
  const objects = files.paths
    .filter((file) => /\.ya?ml$/.test(file) && !claimed.has(file))
    .flatMap((file) => parseIfMatching(files, file, /^kind: *["']?(Application(Set)?|HelmRelease)\b/m));
  const helmReleases = objects.filter((tree) => tree.get("kind").text === "HelmRelease");
  const own = findOwnRepositories(helmReleases, byFolder);
  return [
    ...readApplications(objects, charts, files),
    ...[...groupBy(helmReleases, (tree) => tree.get("metadata", "name").text).values()].flatMap((versions) =>
      readHelmReleases(versions, byFolder, own, files),
    ),
  ];
}

/**
 * Lists the releases of these charts that the Applications and ApplicationSets among some objects install.
 * @param parentFile for objects that a chart rendered, its Chart.yaml, which then stands for them.
 */
export function readApplications(
  objects: readonly YamlConfigNode[],
  charts: readonly Chart[],
  files: RepositoryFiles,
  parentFile?: string,
): InstalledRelease[] {
  const byFolder = new Map(charts.map((chart) => [chart.folder, chart]));
  const expand = createApplicationSetExpander(files.paths);
  return objects
    .flatMap((tree) => (tree.get("kind").text === "ApplicationSet" ? expand(tree) : tree))
    .flatMap((application) =>
      [application.get("spec", "source"), ...application.get("spec", "sources").items].flatMap(
        (source) => readApplication(application, source, parentFile ?? application.at.file, byFolder, files) ?? [],
      ),
    );
}

/** Finds the chart that a path names. It is relative to the top of the git repository, which may be any folder above. */
function findChart({ text, at: { file } }: YamlConfigNode, charts: ReadonlyMap<string, Chart>) {
  const top = listFoldersAbove(file).find((folder) => text !== undefined && charts.has(joinPath(folder, text)));
  return top === undefined ? undefined : { top, chart: charts.get(joinPath(top, text!))! };
}

/** Finds the only local chart that has the name of a published one, and does not merely wrap it. */
function findNamesake(name: string | undefined, charts: ReadonlyMap<string, Chart>): Chart | undefined {
  const [chart, other] = [...charts.values()].filter((one) => name === one.name || name === `${one.name}-chart`);
  return other || chart?.dependencies.some((one) => one.get("name").text === chart.name) ? undefined : chart;
}

/** Finds the Helm repositories that publish the local charts: at least two, and most, of their charts are local. */
function findOwnRepositories(
  releases: readonly YamlConfigNode[],
  charts: ReadonlyMap<string, Chart>,
): Set<string | undefined> {
  const sources = releases.map((tree) => tree.get("spec", "chart", "spec"));
  return new Set(
    [...groupBy(sources, (source) => source.get("sourceRef", "name").text)].flatMap(([repository, same]) => {
      const names = unique(same.flatMap((source) => source.get("chart").text ?? []));
      const local = names.filter((name) => findNamesake(name, charts)).length;
      return repository && local > 1 && 2 * local > names.length ? repository : [];
    }),
  );
}

/**
 * Finds the source of a chart that is installed from a Helm or OCI repository. A local chart may have the same name by
 * chance, so the repository must be named after it too, or be one of `ownRepositories`.
 */
function findPublishedChart(
  { text, at }: YamlConfigNode,
  repository: YamlConfigNode,
  charts: ReadonlyMap<string, Chart>,
  ownRepositories: ReadonlySet<string | undefined>,
) {
  const chart = findNamesake(text, charts);
  if (!chart || !(repository.text?.includes(chart.name) || ownRepositories.has(repository.text))) return undefined;
  return { top: listFoldersAbove(at.file).findLast((folder) => isInFolder(chart.file, folder))!, chart };
}

const listFolders = (file: string, top: string): string[] =>
  getFolder(file).split("/").slice(countSharedParts(file, top));
const inferFromPath = (file: string, top: string) => inferEnvironment(listFolders(file, top), getFileName(file));
const readNamespace = ({ text = "" }: YamlConfigNode) => /^[a-z\d][a-z\d-]{0,62}$/.exec(text)?.[0];

/** Reads the HelmReleases of one name. One in an environment's folder patches and replaces the one that is in none. */
function readHelmReleases(
  versions: readonly YamlConfigNode[],
  charts: ReadonlyMap<string, Chart>,
  ownRepositories: ReadonlySet<string | undefined>,
  files: RepositoryFiles,
): InstalledRelease[] {
  const locate = (tree: YamlConfigNode) => {
    const source = tree.get("spec", "chart", "spec");
    const artifact = tree.get("spec", "chartRef", "name");
    if (artifact.exists) return findPublishedChart(artifact, artifact, charts, ownRepositories);
    return source.get("sourceRef", "kind").text === "HelmRepository"
      ? findPublishedChart(source.get("chart"), source.get("sourceRef", "name"), charts, ownRepositories)
      : findChart(source.get("chart"), charts);
  };
  const top = versions.map(locate).find(Boolean)?.top;
  if (top === undefined) return [];
  const deployed = versions.filter(({ at }) => !findSideFolder(listFolders(at.file, top)));
  const base = deployed.find((tree) => locate(tree) && !inferFromPath(tree.at.file, top));
  const byEnvironment = groupBy(deployed, ({ at }) => inferFromPath(at.file, top));
  return [...byEnvironment].flatMap(([environment, own]) => {
    const [first, ...patches] = [...new Set([base ?? own.find(locate) ?? own[0], ...own])].slice(0, MAX_PATCHES);
    const tree = patches.reduce(mergeValues, first!);
    const chart = locate(tree)?.chart;
    const spec = tree.get("spec");
    if (!chart) return [];
    const name = tree.get("metadata", "name").text;
    const namespace = readNamespace(spec.get("targetNamespace"));
    const paths = spec.get("chart", "spec", "valuesFiles").items.map(({ text = "" }) => joinPath(top, text));
    const folders = [first!, ...patches].map(({ at }) => getFolder(at.file)).reverse();
    const references = spec
      .get("valuesFrom")
      .items.filter((one) => !one.get("targetPath").exists)
      .slice(0, MAX_PATCHES);
    const layers = references.map((reference) => findReferencedValues(reference, folders, files));
    return {
      chart,
      file: first!.at.file,
      valuesFiles: [...paths, ...layers.filter((layer) => typeof layer === "string")].filter((path) => files.has(path)),
      inlineValues: [...layers.filter((layer) => typeof layer === "object"), spec.get("values")].reduce((base, next) =>
        next.exists ? mergeValues(base, next) : base,
      ),
      unreadValues: references.find((_, i) => !layers[i])?.at,
      releaseName: spec.get("releaseName").text ?? (namespace ? `${namespace}-${name}` : name),
      namespace,
      environment,
    };
  });
}

/** Finds the ConfigMap of a `valuesFrom` beside its release. Returns its values, or the file from which it is generated. */
function findReferencedValues(
  reference: YamlConfigNode,
  folders: readonly string[],
  files: RepositoryFiles,
): YamlConfigNode | string | undefined {
  const [name, key = "values.yaml"] = ["name", "valuesKey"].map((field) => reference.get(field).text);
  for (const tree of folders.flatMap((folder) => readFolder(files)(folder))) {
    if (tree.get("kind").text === "ConfigMap" && tree.get("metadata", "name").text === name)
      return parseEmbeddedValues(tree.get("data", key));
    const generator = tree.get("configMapGenerator").items.find((one) => one.get("name").text === name);
    const entry = generator
      ?.get("files")
      .items.map(({ text = "" }) => text.split("="))
      .find(([first = ""]) => getFileName(first) === key);
    if (entry) return joinPath(getFolder(tree.at.file), entry.at(-1)!);
  }
  return undefined;
}

/** Returns a function that parses the files of a folder that may define ConfigMaps. */
const readFolder = memoize((files: RepositoryFiles) => {
  const byFolder = groupBy(
    files.paths.filter((path) => /\.ya?ml$/.test(path)),
    getFolder,
  );
  return memoize((folder: string) =>
    (byFolder.get(folder) ?? []).flatMap((file) => parseIfMatching(files, file, /configMap/i)),
  );
}, new WeakMap());

function readApplication(
  application: YamlConfigNode,
  source: YamlConfigNode,
  file: string,
  charts: ReadonlyMap<string, Chart>,
  files: RepositoryFiles,
): InstalledRelease | undefined {
  const helm = source.get("helm");
  const found = findChart(source.get("path"), charts);
  if (!found || findSideFolder(listFolders(file, found.top))) return undefined;
  const { chart, top } = found;
  // `/values.yaml` and `$repository/values.yaml` start at the top.
  const valuesFiles = helm
    .get("valueFiles")
    .items.map(({ text = "" }) =>
      /^[$/]/.test(text) ? joinPath(top, text.replace(/^[^/]*\//, "")) : joinPath(chart.folder, text),
    )
    .filter((one) => files.has(one));
  const name = application.get("metadata", "name").text;
  const namespace = readNamespace(application.get("spec", "destination", "namespace"));
  return {
    chart,
    file,
    valuesFiles,
    inlineValues: readInlineValues(helm),
    releaseName: helm.get("releaseName").text ?? name,
    namespace,
    environment:
      inferFromPath(file, top) ??
      valuesFiles.map((one) => inferFromPath(one, top)).findLast(Boolean) ??
      inferEnvironment([], name) ??
      inferEnvironment([], namespace),
  };
}
