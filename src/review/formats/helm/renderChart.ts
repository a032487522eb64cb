import {
  createImportedTextFile,
  type SourceLocation,
  UnparsableFileError,
} from "../../../input/configFiles/configFileText.js";
import {
  parseYamlConfigDocuments,
  type RenderedYamlFile,
  type YamlConfigNode,
} from "../../../input/configFiles/yamlConfigTree.js";
import {
  createYamlScalar,
  measureYamlTree,
  relocateYamlTree,
  setYamlPath,
  updateYamlPath,
  withoutYamlKeys,
  withYamlEntries,
} from "../../../input/configFiles/yamlTreeEdits.js";
import { joinWithAnd } from "../../../input/format/wordingHelpers.js";
import { groupBy } from "../../../kernel/collections.js";
import type { ImportDiagnostics } from "../../model/configValueReader.js";
import { ignoreUnparsable } from "../../model/ignoreUnparsable.js";
import { getFileName } from "../../model/paths.js";
import type { RepositoryFiles } from "../../model/project.js";
import { kubernetesImporter } from "../kubernetes/importer.js";
import { RELEASE_ANNOTATION } from "../recognized/gitOpsReleases.js";
import { toShellWord } from "../recognized/unsupportedFiles.js";
import { copyChart } from "./chartCopy.js";
import type { Chart } from "./charts.js";
import { addPassedValues } from "./inlineValues.js";
import { testsForProduction, tolerateMissingValues } from "./lenientTemplates.js";
import { addDependencyStandIns } from "./missingDependencies.js";
import { explainHelmError, type HelmRenderer } from "./renderer.js";
import { SourceLocator } from "./sourceLocator.js";
import { createHelmRelease } from "./unmodeledRelease.js";

/** A chart with the values of one environment. */
export interface ChartRelease {
  readonly chart: Chart;
  /** The files that override the chart's values. The last one wins. */
  readonly valuesFiles?: readonly string[];
  /** Values that override those files. */
  readonly inlineValues?: YamlConfigNode;
  /** The values files that are part of `inlineValues`, so that they are listed as read. */
  readonly inlinedFiles?: readonly string[];
  /** Where it is given further values that are not among the files. */
  readonly unreadValues?: SourceLocation | undefined;
  /** Undefined if it is installed in the same way everywhere. */
  readonly environment?: string | undefined;
  readonly namespace?: string | undefined;
  readonly releaseName?: string | undefined;
}

const MAX_RELEASE_NAME_LENGTH = 53;

/**
 * Renders a chart. Each value is located in the values file that set it if the template shows which that is, and
 * otherwise in the template.
 * @throws UnparsableFileError
 */
export function renderChart(
  installed: ChartRelease,
  renderer: HelmRenderer,
  files: RepositoryFiles,
  notes: ImportDiagnostics,
): RenderedYamlFile[] {
  const {
    chart,
    valuesFiles = [],
    unreadValues,
    environment = "prod",
    namespace,
    releaseName = chart.name,
  } = installed;
  const words = releaseName
    .slice(0, MAX_RELEASE_NAME_LENGTH)
    .toLowerCase()
    .match(/[a-z\d]+/g);
  const release = words?.join("-") ?? "release";
  if (unreadValues)
    notes.omit(unreadValues, `These values of the chart ${release}, which are not beside its HelmRelease.`);
  if (getFileName(chart.defaults) !== "values.yaml")
    notes.omit(
      { file: chart.defaults, line: 1 },
      `The real values.yaml of the chart ${release}. This example was read instead.`,
    );
  const inlineValues = addPassedValues(installed.inlineValues, chart, files);
  const request = {
    files: copyChart(chart, files),
    values: [
      ...valuesFiles.map((file) => files.read(file) ?? ""),
      ...(inlineValues?.isMapping ? [toJson(inlineValues)] : []),
    ],
    namespace,
    releaseName: release,
  };
  const locator = new SourceLocator(chart, valuesFiles, inlineValues, files);
  const absent = locator.listAbsentDependencies();
  const serviceNames = new Map(absent.map(({ name }) => [name, nameDependency(release, name, true)]));
  let result = renderer(request);
  if ("helmError" in result && absent.length > 0) {
    result = renderer({ ...request, files: addDependencyStandIns(request.files, serviceNames) });
    if ("output" in result)
      notes.omit(
        absent[0]!.dependency.at,
        `The helpers that the chart ${release} takes from dependencies that are not in the repository. hasim rendered it with stand-ins.`,
      );
  }
  if ("helmError" in result) {
    const { source = "", line } = explainHelmError(result.helmError);
    const assumesProduction = /\bprod\b/.test(environment) && testsForProduction(request.files);
    const lenient = renderer({
      ...request,
      files: addDependencyStandIns(tolerateMissingValues(request.files, assumesProduction), serviceNames),
    });
    if ("output" in lenient) {
      notes.omit(
        { file: locator.findTemplate(source).file ?? chart.file, line },
        `The values of the chart ${release} that are passed only at deployment${absent[0] ? ", or that its missing dependencies supply" : ""}. It fails here without them, so it was rendered with them empty${assumesProduction ? ", and for production" : ""}.`,
      );
      result = lenient;
    }
  }
  const folder = toShellWord(chart.folder, "CHART");
  const command = `helm template ${release} ${folder}${valuesFiles.map((file) => ` -f ${toShellWord(file, "VALUES")}`).join("")}`;
  if ("failure" in result) throw new UnparsableFileError(chart, `cannot be rendered: ${result.failure}`);
  if ("helmError" in result) {
    const { cause, mayLackSubchart, source, line } = explainHelmError(result.helmError);
    const { file } = locator.findTemplate(source ?? "");
    const at = file ? { file, line } : chart;
    if (absent.length === 0 || !mayLackSubchart)
      throw new UnparsableFileError(
        at,
        `cannot be rendered: ${cause} (Helm's own message is not shown, because it may quote secrets). Values that a pipeline passes can go under variables in hasim.yaml`,
        command,
      );
    throw new UnparsableFileError(
      at,
      `cannot be rendered without its dependencies (${joinWithAnd(absent.map(({ name }) => name))}), which hasim does not fetch. Commit them in charts/, or render the chart yourself`,
      `helm dependency build ${folder} && ${command} | hasim check -`,
    );
  }
  const rendered = result.output.split(/^---\n# Source: /m).flatMap((part) => {
    const [source = "", ...lines] = part.split("\n");
    const text = lines.join("\n");
    if (/^kind: CustomResourceDefinition\b/m.test(text)) return [];
    const locate = locator.createLineMapper(source, lines);
    const trees = ignoreUnparsable(() => parseYamlConfigDocuments(createImportedTextFile(chart.file, text)));
    const isSmall = (tree: YamlConfigNode): boolean => measureYamlTree(tree, text.length) <= text.length;
    if (trees?.every(isSmall))
      return trees
        .map((tree) => setNamespace(relocateYamlTree(tree, locate), namespace))
        .map((tree) => locator.nameReplicaCounts(annotateRelease(tree, release)));
    notes.omit(locate({ file: chart.file, line: 1 }), "The output of this template, which cannot be read as YAML.");
    return [];
  });
  const deployed = absent.filter(({ dependency }) => dependency.get("name").text !== "common");
  const releases = deployed.map(({ dependency, name, values }) =>
    createHelmRelease(dependency.at, {
      chart: dependency.get("name").text ?? name,
      repository: dependency.get("repository").text,
      name: nameDependency(release, name, rendered.length > 0 || deployed.length > 1),
      release,
      alias: name,
      namespace,
      values,
      installer: "Helm",
    }),
  );
  return [...groupBy([...rendered, ...releases], ({ at }) => at.file)].map(([file, documents]) => ({
    file,
    text: "",
    importer: kubernetesImporter.name,
    documents,
  }));
}

/** Names a dependency as its Services are named, or after the release if the chart only wraps it. */
const nameDependency = (release: string, chart: string, isPart: boolean): string =>
  release.includes(chart) || !isPart ? release : `${release}-${chart}`;

/** Puts an object in the release's namespace. Without one, Helm fills in `default` where the real namespace is chosen at installation. */
const setNamespace = (tree: YamlConfigNode, namespace: string | undefined): YamlConfigNode =>
  updateYamlPath(tree, ["metadata"], (metadata) => {
    const own = metadata.get("namespace");
    if (namespace) return own.exists ? metadata : withYamlEntries(metadata, [createYamlScalar(own, namespace)]);
    return own.text === "default" ? withoutYamlKeys(metadata, "namespace") : metadata;
  });

/** Marks a workload as part of a release, as `helm install` does. Not every chart sets labels that show this. */
const annotateRelease = (tree: YamlConfigNode, release: string): YamlConfigNode =>
  tree.get("spec", "template").exists
    ? setYamlPath(tree, ["metadata", "annotations", RELEASE_ANNOTATION], createYamlScalar(tree, release))
    : tree;

/** Writes values as JSON. A text that looks like a number or a boolean becomes one, unless it is in quotes. */
function toJson(node: YamlConfigNode): string {
  if (node.isList) return `[${node.items.map(toJson).join()}]`;
  if (node.isMapping)
    return `{${node.entries.map((entry) => `${JSON.stringify(entry.key)}: ${toJson(entry)}`).join()}}`;
  const { text = "null" } = node;
  return !node.isQuoted && /^(true|false|null|0|[1-9]\d{0,8})$/.test(text) ? text : JSON.stringify(text);
}
