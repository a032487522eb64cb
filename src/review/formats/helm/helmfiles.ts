import { createImportedTextFile } from "../../../input/configFiles/configFileText.js";
import type { RenderedYamlFile, YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { createYamlMapping, mapYamlTexts } from "../../../input/configFiles/yamlTreeEdits.js";
import { unique } from "../../../kernel/collections.js";
import { memoize } from "../../../kernel/memoize.js";
import { inferEnvironment } from "../../catalog/environments.js";
import { ignoreUnparsable } from "../../model/ignoreUnparsable.js";
import { getFileName, getFolder, joinPath } from "../../model/paths.js";
import type { RepositoryFiles } from "../../model/project.js";
import { kubernetesImporter } from "../kubernetes/importer.js";
import type { Chart } from "./charts.js";
import { resolveForEnvironment } from "./helmfileTemplates.js";
import { applyParameters, mergeValues, parseDocuments } from "./inlineValues.js";
import type { ChartRelease } from "./renderChart.js";
import { createHelmRelease } from "./unmodeledRelease.js";

/** What a Helmfile installs in one environment. */
export interface HelmfileDeployment {
  readonly file: string;
  readonly environment: string | undefined;
  readonly valuesFiles: readonly string[];
  /** The releases of the repository's own charts. */
  readonly local: readonly ChartRelease[];
  /** The releases of charts from elsewhere, as Flux HelmReleases. */
  readonly remote: RenderedYamlFile;
  /** Whether no template hides a release or its chart. */
  readonly hasAllReleases: boolean;
  /** Whether some values are templates, encrypted or missing. */
  readonly isPartial: boolean;
}

const HELMFILE = /(^|\/)helmfile([\w.-]{0,60}|\.d\/[^/]+)\.ya?ml(\.gotmpl)?$/;
const MAX_ENVIRONMENTS = 20;
const MAX_RELEASES = 200;
const MAX_VALUES_FILES = 20;

/** A Helmfile or one of its values files, as far as it can be read for one environment. */
interface ResolvedFile {
  readonly documents: readonly YamlConfigNode[];
  /** False if it is missing or invalid, or if a part of its template is left out. */
  readonly isComplete: boolean;
}

type FileResolver = (path: string) => ResolvedFile;

function createFileResolver(environment: string, files: RepositoryFiles, stateValues?: YamlConfigNode): FileResolver {
  return memoize((path: string) => {
    const read = ignoreUnparsable(() => files.read(path));
    if (read === undefined) return { documents: [], isComplete: false };
    // Helmfile renders `{{`…`}}` in a second pass.
    const template = read.replace(/\{\{`(\{\{[^`{}]{0,100}\}\})`\}\}/g, "$1");
    const { text, isComplete } =
      path.endsWith(".gotmpl") || HELMFILE.test(path)
        ? resolveForEnvironment(template, environment, stateValues)
        : { text: template, isComplete: true };
    // An expression on a line of its own defines a variable or inserts YAML.
    const plain = createImportedTextFile(path, text).text.replace(/^[ \t]*\$‹\w*›[ \t]*$/gm, "");
    const documents = parseDocuments(path, plain);
    const insertsYaml = /^[ \t]*\{\{/m.test(text);
    const isUnparsable = documents.length === 0 && /^\w/m.test(plain);
    return { documents, isComplete: isComplete && !insertsYaml && !isUnparsable };
  });
}

/** Returns a Helmfile's documents, after those of the `bases` that it lists. */
function listWithBases(file: string, resolve: FileResolver): YamlConfigNode[] {
  const { documents } = resolve(file);
  const bases = documents.flatMap((tree) => tree.get("bases").items).slice(0, MAX_VALUES_FILES);
  return [...bases.flatMap(({ text = "" }) => resolve(joinPath(getFolder(file), text)).documents), ...documents];
}

/** The values that a Helmfile's templates can read in one environment. */
interface StateValues {
  readonly values: YamlConfigNode | undefined;
  /** The other files that they come from. */
  readonly paths: readonly string[];
  /** False if one of those cannot be read in full. */
  readonly isComplete: boolean;
}

/** Merges a Helmfile's own `values` and those of an environment. */
function readStateValues(file: string, environment: string, resolve: FileResolver): StateValues {
  const documents = listWithBases(file, resolve);
  const sources = [["values"], ["environments", environment, "values"]]
    .flatMap((path) => documents.flatMap((tree) => tree.get(...path).items))
    .slice(0, MAX_VALUES_FILES)
    .map((item) =>
      item.text ? resolve(joinPath(getFolder(file), item.text)) : { documents: [item], isComplete: true },
    );
  const layers = sources.flatMap((source) => source.documents.slice(0, 1));
  return {
    values: layers[0] && layers.reduce(mergeValues),
    paths: unique(layers.map(({ at }) => at.file)).filter((path) => path !== file),
    isComplete: sources.every(({ isComplete }) => isComplete),
  };
}

/** Reads the Helmfiles, once for each of their environments. */
export function readHelmfiles(charts: readonly Chart[], files: RepositoryFiles): HelmfileDeployment[] {
  const byFolder = new Map(charts.map((chart) => [chart.folder, chart]));
  const getResolver = memoize((environment: string) => createFileResolver(environment, files));
  return files.paths
    .filter((file) => HELMFILE.test(file))
    .flatMap((file) => {
      const listed = listWithBases(file, getResolver("default"))
        .flatMap((tree) => tree.get("environments").entries.map(({ key }) => key))
        .filter((name) => name !== "default");
      const names = unique(listed).slice(0, MAX_ENVIRONMENTS);
      return (names[0] ? names : ["default"]).flatMap((environment): HelmfileDeployment[] => {
        const state = readStateValues(file, environment, getResolver(environment));
        const resolve = state.values ? createFileResolver(environment, files, state.values) : getResolver(environment);
        const { documents, isComplete } = resolve(file);
        const releases = documents.flatMap((tree) => tree.get("releases").items);
        if (!releases[0] || releases.length > MAX_RELEASES) return [];
        const repositories = documents.flatMap((tree) => tree.get("repositories").items);
        const read = releases
          .filter((release) => isInstalled(release, state.values) !== false)
          .map((release) => readRelease(release, repositories, byFolder, resolve, files, state.values));
        return [
          {
            file,
            environment: names[0] && inferEnvironment([], "", environment),
            valuesFiles: [...state.paths, ...read.flatMap(({ valuesFiles }) => valuesFiles)],
            local: read.flatMap(({ local }) =>
              local ? { ...local, inlinedFiles: [...state.paths, ...local.inlinedFiles!] } : [],
            ),
            remote: {
              file,
              text: "",
              importer: kubernetesImporter.name,
              documents: read.flatMap(({ remote }) => remote ?? []),
            },
            hasAllReleases: isComplete && !releases.some((release) => hasPlaceholder(release.get("chart"))),
            isPartial:
              !isComplete ||
              (state.values !== undefined && !state.isComplete) ||
              read.some(({ isPartial }) => isPartial),
          },
        ];
      });
    });
}

/** Applies a release's `installed` and `condition`. Returns undefined if the files do not decide them. */
function isInstalled(release: YamlConfigNode, stateValues: YamlConfigNode | undefined): boolean | undefined {
  const [installed = "true", condition] = ["installed", "condition"].map((key) => release.get(key).text);
  const switches = [installed, condition === undefined ? "true" : stateValues?.get(...condition.split(".")).text].map(
    (text) => text?.toLowerCase(),
  );
  return switches.includes("false") ? false : switches.every((text) => text === "true") || undefined;
}

/** Reads a release of a chart of the repository, or of one from elsewhere. */
function readRelease(
  release: YamlConfigNode,
  repositories: readonly YamlConfigNode[],
  charts: ReadonlyMap<string, Chart>,
  resolve: FileResolver,
  files: RepositoryFiles,
  stateValues: YamlConfigNode | undefined,
): { valuesFiles: string[]; isPartial: boolean; local?: ChartRelease; remote?: YamlConfigNode } {
  const folder = getFolder(release.at.file);
  const [name, reference = ""] = ["name", "chart"].map((key) => release.get(key).text);
  const namespace = hasPlaceholder(release.get("namespace")) ? undefined : release.get("namespace").text;
  const fillIn = (text: string): string =>
    text.replace(/\$‹Release_Name(space)?›/g, (whole, space) => (space ? namespace : name)?.slice(0, 63) ?? whole);
  const paths = release
    .get("values")
    .items.slice(0, MAX_VALUES_FILES)
    .flatMap(({ text }) => (text ? joinPath(folder, fillIn(text)) : []));
  const valuesFiles = paths.filter((path) => files.has(path));
  const fill = (tree: YamlConfigNode) => mapYamlTexts(tree, fillIn);
  const inline = fill(readInlineValues(release));
  const listValues = (list: readonly string[]) => list.flatMap((path) => resolve(path).documents.slice(0, 1).map(fill));
  const templates = valuesFiles.filter((path) => path.endsWith(".gotmpl"));
  const isPartial =
    release.get("inherit").exists ||
    isInstalled(release, stateValues) === undefined ||
    [inline, ...listValues(templates)].some(hasPlaceholder) ||
    paths.some((path) => !resolve(path).isComplete);
  const chart = charts.get(joinPath(folder, reference));
  if (chart) {
    // Helm cannot read a template, so that and the files after it are passed as one tree.
    const count = templates[0] ? valuesFiles.indexOf(templates[0]) : valuesFiles.length;
    const passed = valuesFiles.slice(0, count);
    const inlinedFiles = valuesFiles.slice(count);
    const inlineValues = [...listValues(inlinedFiles), inline].reduce(mergeValues);
    const local = { chart, valuesFiles: passed, inlineValues, inlinedFiles, namespace, releaseName: name };
    return { valuesFiles, isPartial, local };
  }
  const repository = repositories.findLast((one) => one.get("name").text === reference.split("/")[0]);
  const remote = createHelmRelease(release.at, {
    chart: getFileName(reference).replace(/-v?\d[\w.]*\.tgz$/, ""),
    repository: repository?.get("url").text ?? reference,
    hasUnreadValues: isPartial,
    ...{ name, release: name, namespace, installer: "Helmfile" },
    values: [inline, ...listValues(valuesFiles.toReversed())],
  });
  return { valuesFiles, isPartial, remote };
}

const hasPlaceholder = ({ text, items, entries }: YamlConfigNode): boolean =>
  text?.includes("$‹") ?? [...items, ...entries].some(hasPlaceholder);

/** Reads the mappings in `values`, and then `set`, which overrides them. */
const readInlineValues = (release: YamlConfigNode): YamlConfigNode =>
  applyParameters(
    release
      .get("values")
      .items.filter(({ isMapping }) => isMapping)
      .reduce(mergeValues, createYamlMapping(release, [])),
    release.get("set"),
  );
