import {
  catchUnparsable,
  createImportedTextFile,
  type SourceLocation,
  UnparsableFileError,
} from "../../input/configFiles/configFileText.js";
import {
  parseYamlConfigDocuments,
  type RenderedYamlFile,
  type YamlConfigNode,
} from "../../input/configFiles/yamlConfigTree.js";
import { measureYamlTree, relocateYamlTree } from "../../input/configFiles/yamlTreeEdits.js";
import { joinWithAnd } from "../../input/format/wordingHelpers.js";
import { groupBy } from "../../kernel/collections.js";
import { memoize } from "../../kernel/memoize.js";
import { kubernetesImporter } from "../kubernetes/importer.js";
import { joinPath } from "../repository/paths.js";
import type { RepositoryFiles } from "../repository/project.js";
import type { ImportDiagnostics } from "../shared/configValueReader.js";
import { extractLeadingIdentifier } from "../shared/replicaZonesAndFindings.js";
import { copyChart, listMissingDependencies } from "./chartCopy.js";
import { type Chart, readFirstDocument } from "./charts.js";
import { explainHelmError, type HelmRenderer } from "./renderer.js";
import { TemplateLines } from "./templateLines.js";
import { createHelmRelease } from "./unmodeledRelease.js";

/** A chart with the values of one environment. */
export interface ChartRelease {
  readonly chart: Chart;
  readonly valuesFile?: string | undefined;
  readonly releaseName?: string | undefined;
}

/** A chart or subchart of a release, and its values: the outermost, which win, come first. */
interface ChartScope {
  /** Undefined for a subchart in an archive. */
  readonly chart: Chart | undefined;
  readonly values: readonly YamlConfigNode[];
  /** What stands for it if it has no template files: the line that names it as a dependency. */
  readonly at: SourceLocation;
}

const MAX_RELEASE_NAME_LENGTH = 53;

/**
 * Renders a chart. Each value is located in the values file that set it if the template shows which that is, and
 * otherwise in the template.
 * @throws UnparsableFileError
 */
export function renderChart(
  { chart, valuesFile, releaseName = chart.name }: ChartRelease,
  renderer: HelmRenderer,
  files: RepositoryFiles,
  notes: ImportDiagnostics,
): RenderedYamlFile[] {
  const words = releaseName
    .slice(0, MAX_RELEASE_NAME_LENGTH)
    .toLowerCase()
    .match(/[a-z\d]+/g);
  const release = words?.join("-") ?? "release";
  const result = renderer({
    files: copyChart(chart, files),
    values: valuesFile && files.read(valuesFile),
    releaseName: release,
  });
  const locator = new SourceLocator(chart, valuesFile, files);
  const absent = locator.listAbsentDependencies();
  const command = `helm template ${release} ${chart.folder}${valuesFile ? ` -f ${valuesFile}` : ""}`;
  if ("failure" in result) throw new UnparsableFileError(chart, `cannot be rendered: ${result.failure}`);
  if ("helmError" in result) {
    const { cause, source, line } = explainHelmError(result.helmError);
    const { file } = locator.findTemplate(source ?? "");
    const at = file ? { file, line } : chart;
    if (absent.length === 0 || !cause.includes("dependency"))
      throw new UnparsableFileError(
        at,
        `cannot be rendered: ${cause}. Helm's own message may quote secrets; to see it, run`,
        command,
      );
    throw new UnparsableFileError(
      at,
      `cannot be rendered without its dependencies (${joinWithAnd(absent.map(getDependencyName))}), which hasim does not fetch. Commit them in charts/, or render the chart yourself`,
      `helm dependency build ${chart.folder} && ${command} | hasim check -`,
    );
  }
  const rendered = result.output.split(/^---\n# Source: /m).flatMap((part) => {
    const [source = "", ...lines] = part.split("\n");
    const text = lines.join("\n");
    if (/^kind: CustomResourceDefinition\b/m.test(text)) return [];
    const locate = locator.createLineMapper(source, lines);
    const trees = catchUnparsable(() => parseYamlConfigDocuments(createImportedTextFile(chart.file, text)));
    const isSmall = (tree: YamlConfigNode): boolean => measureYamlTree(tree, text.length) <= text.length;
    if (!(trees instanceof UnparsableFileError) && trees.every(isSmall))
      return trees.map((tree) => relocateYamlTree(tree, locate));
    notes.omit(locate({ file: chart.file, line: 1 }), "The output of this template, which cannot be read as YAML.");
    return [];
  });
  const releases = absent.map((dependency) =>
    createHelmRelease(dependency.at, { chart: getDependencyName(dependency), release, installer: "Helm" }),
  );
  return [...groupBy([...rendered, ...releases], ({ at }) => at.file)].map(([file, documents]) => ({
    file,
    text: "",
    importer: kubernetesImporter.name,
    documents,
  }));
}

/** The name under which a dependency is installed and gets its values. */
const getDependencyName = (dependency: YamlConfigNode): string =>
  extractLeadingIdentifier(dependency.get("alias").text ?? dependency.get("name").text) ?? "chart";

/** Finds the files and lines behind Helm's output. */
class SourceLocator {
  private readonly root: ChartScope;
  private readonly readValues = memoize((file: string) => readFirstDocument(this.files, file));
  private readonly readTemplate = memoize((file: string) => new TemplateLines(this.files.read(file) ?? ""));

  constructor(
    chart: Chart,
    valuesFile: string | undefined,
    private readonly files: RepositoryFiles,
  ) {
    const values = [valuesFile ?? [], joinPath(chart.folder, "values.yaml")]
      .flat()
      .map((file) => this.readValues(file));
    this.root = { chart, values, at: { file: chart.file, line: 1 } };
  }

  /** Lists the dependencies that are enabled but are not in the repository. */
  listAbsentDependencies(scope = this.root): YamlConfigNode[] {
    const { chart, values } = scope;
    if (!chart) return [];
    const isEnabled = (dependency: YamlConfigNode): boolean =>
      (dependency.get("condition").text ?? "")
        .split(",")
        .map((path) => findValue(values, path.trim())?.text)
        .find(Boolean) !== "false";
    const disabled = new Set(chart.dependencies.filter((one) => !isEnabled(one)).map(getDependencyName));
    return [
      ...listMissingDependencies(chart).filter(isEnabled),
      ...chart.subcharts.flatMap(({ name }) =>
        disabled.has(name) ? [] : this.listAbsentDependencies(this.enter(scope, name)),
      ),
    ];
  }

  /** Resolves Helm's name of a template, `shop/charts/redis/templates/service.yaml`. */
  findTemplate(source: string): { scope: ChartScope; file: string | undefined } {
    const parts = source.split("/").slice(1);
    let [scope, i] = [this.root, 0];
    for (; parts[i] === "charts"; i += 2) scope = this.enter(scope, parts[i + 1] ?? "");
    const file = scope.chart && joinPath(scope.chart.folder, parts.slice(i).join("/"));
    return { scope, file: file && this.files.has(file) ? file : undefined };
  }

  /** Returns a function that converts a location in a rendered document to one in the repository. */
  createLineMapper(source: string, rendered: readonly string[]): (at: SourceLocation) => SourceLocation {
    const { scope, file } = this.findTemplate(source);
    const template = file ? this.readTemplate(file) : undefined;
    const aligned = template?.align(rendered) ?? [];
    return ({ line }) => {
      const text = rendered[line - 1] ?? "";
      const value = text
        .slice(text.indexOf(":") + 1)
        .trim()
        .replace(/^["']|["']$/g, "");
      const templateLine = aligned[line - 1] ?? 1;
      const written = template?.lines[templateLine - 1] ?? "";
      const path = /\.Values\.([\w.]+)/.exec(written)?.[1];
      const paths = path ? [path] : text.startsWith("  replicas:") && written !== text ? USUAL_REPLICA_KEYS : [];
      const setting = paths.map((one) => findValue(scope.values, one)).find((node) => node?.text === value);
      return setting?.at ?? (file ? { file, line: templateLine } : scope.at);
    };
  }

  private enter({ chart, values, at }: ChartScope, name: string): ChartScope {
    const dependency = chart?.dependencies.find((one) => getDependencyName(one) === name);
    const subchart = chart?.subcharts.find((one) => one.name === (dependency?.get("name").text ?? name));
    const own = subchart ? [this.readValues(joinPath(subchart.folder, "values.yaml"))] : [];
    return { chart: subchart, values: [...values.map((node) => node.get(name)), ...own], at: dependency?.at ?? at };
  }
}

/** Where to look for a replica count if the template does not show it. */
const USUAL_REPLICA_KEYS = ["replicaCount", "replicas"];

const findValue = (values: readonly YamlConfigNode[], path: string): YamlConfigNode | undefined =>
  values.map((node) => node.get(...path.split(".", 50))).find(({ exists }) => exists);
