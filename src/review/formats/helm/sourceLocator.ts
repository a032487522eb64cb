import type { SourceLocation } from "../../../input/configFiles/configFileText.js";
import { YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { updateYamlPath } from "../../../input/configFiles/yamlTreeEdits.js";
import { getOrCompute, memoize } from "../../../kernel/memoize.js";
import { joinPath } from "../../model/paths.js";
import type { RepositoryFiles } from "../../model/project.js";
import { extractLeadingIdentifier } from "../shared/replicaZonesAndFindings.js";
import { listMissingDependencies } from "./chartCopy.js";
import { type Chart, readFirstDocument } from "./charts.js";
import { TemplateLines } from "./templateLines.js";
import { indexVariables, listVariablesByLine } from "./variableLines.js";

/** A chart or subchart of a release, and its values: the outermost, which win, come first. */
interface ChartScope {
  /** Undefined for a subchart in an archive. */
  readonly chart: Chart | undefined;
  readonly values: readonly YamlConfigNode[];
  /** What stands for it if it has no template files: the line that names it as a dependency. */
  readonly at: SourceLocation;
}

/** The name under which a dependency is installed and gets its values. */
const getDependencyName = (dependency: YamlConfigNode): string =>
  extractLeadingIdentifier(dependency.get("alias").text ?? dependency.get("name").text) ?? "chart";

/** Finds the files and lines behind Helm's output. */
export class SourceLocator {
  private readonly root: ChartScope;
  /** The key at each location in a values file that a rendered value came from. */
  private readonly settingKeys = new Map<SourceLocation, string>();
  private readonly readValues = memoize((file: string) => readFirstDocument(this.files, file));
  private readonly readTemplate = memoize((file: string) => new TemplateLines(this.files.read(file) ?? ""));
  private readonly variables = new Map<Chart | undefined, ReturnType<typeof indexVariables>>();

  constructor(
    chart: Chart,
    valuesFiles: readonly string[],
    inlineValues: YamlConfigNode | undefined,
    private readonly files: RepositoryFiles,
  ) {
    const stored = [chart.defaults, ...valuesFiles].map((file) => this.readValues(file));
    const values = [...stored, ...(inlineValues ? [inlineValues] : [])].reverse();
    this.root = { chart, values, at: { file: chart.file, line: 1 } };
  }

  /** Lists the dependencies that are enabled but are not in the repository. */
  listAbsentDependencies(scope = this.root): { dependency: YamlConfigNode; name: string; values: YamlConfigNode[] }[] {
    const { chart, values } = scope;
    if (!chart) return [];
    const isEnabled = (dependency: YamlConfigNode): boolean =>
      (dependency.get("condition").text ?? "")
        .split(",")
        .map((path) => findValue(values, path.trim())?.text)
        .find(Boolean) !== "false";
    const disabled = new Set(chart.dependencies.filter((one) => !isEnabled(one)).map(getDependencyName));
    return [
      ...listMissingDependencies(chart)
        .filter(isEnabled)
        .map((dependency) => {
          const name = getDependencyName(dependency);
          return { dependency, name, values: values.map((node) => node.get(name)) };
        }),
      ...chart.subcharts.flatMap(({ name }) =>
        disabled.has(name) ? [] : this.listAbsentDependencies(this.enter(scope, name)),
      ),
    ];
  }

  /** Resolves Helm's name of a template, `shop/charts/redis/templates/service.yaml`. */
  findTemplate(source: string): { scope: ChartScope; file: string | undefined } {
    const parts = source.split("/").slice(1);
    let scope = this.root;
    let i = 0;
    for (; parts[i] === "charts"; i += 2) scope = this.enter(scope, parts[i + 1] ?? "");
    const file = scope.chart && joinPath(scope.chart.folder, parts.slice(i).join("/"));
    return { scope, file: file && this.files.has(file) ? file : undefined };
  }

  /** Returns a function that converts a location in a rendered document to one in the repository. */
  createLineMapper(source: string, rendered: readonly string[]): (at: SourceLocation) => SourceLocation {
    const { scope, file } = this.findTemplate(source);
    const template = file ? this.readTemplate(file) : undefined;
    const aligned = template?.align(rendered) ?? [];
    const variables = listVariablesByLine(rendered);
    return ({ line }) => {
      const text = rendered[line - 1] ?? "";
      const value = text
        .slice(text.indexOf(":") + 1)
        .trim()
        .replace(/^["']|["']$/g, "");
      const templateLine = aligned[line - 1] ?? 1;
      const written = template?.lines[templateLine - 1] ?? "";
      const path = /\.Values\.([\w.]+)/.exec(written)?.[1];
      const isCount = text.startsWith("  replicas:") && written !== text;
      const paths = [...(path ? [path] : []), ...(isCount ? listReplicaKeys(template?.lines ?? [], templateLine) : [])];
      const key = paths.find((one) => findValue(scope.values, one)?.text === value);
      const setting = key === undefined ? undefined : findValue(scope.values, key);
      if (setting) this.settingKeys.set(setting.at, key!);
      const variable = variables[line - 1];
      const definition =
        variable && !template?.words.has(variable) ? this.findVariables(scope).get(variable) : undefined;
      return definition ?? setting?.at ?? (file ? { file, line: templateLine } : scope.at);
    };
  }

  /** Makes a replica count call itself as its values file does, so that a fix says `replicaCount: 2`. */
  nameReplicaCounts(tree: YamlConfigNode): YamlConfigNode {
    const rename = (entry: YamlConfigNode): YamlConfigNode =>
      /^(replicas|minReplicas|instances)$/.test(entry.key)
        ? entry.withKey(this.settingKeys.get(entry.at) ?? entry.key)
        : entry;
    return updateYamlPath(tree, ["spec"], (spec) =>
      spec.isMapping
        ? new YamlConfigNode(spec.key, spec.at, new Map(spec.entries.map((entry) => [entry.key, rename(entry)])))
        : spec,
    );
  }

  private findVariables({ chart, values }: ChartScope): ReturnType<typeof indexVariables> {
    return getOrCompute(this.variables, chart, () => {
      const helpers = (chart?.paths ?? []).filter((path) => /(?:^|\/)templates\/(?:.*\/)?_[^/]*$/.test(path));
      return indexVariables(
        chart ? values : [],
        helpers.map((file) => ({ file, text: this.files.read(file) ?? "" })),
      );
    });
  }

  private enter({ chart, values, at }: ChartScope, name: string): ChartScope {
    const dependency = chart?.dependencies.find((one) => getDependencyName(one) === name);
    const subchart = chart?.subcharts.find((one) => one.name === (dependency?.get("name").text ?? name));
    const own = subchart ? [this.readValues(subchart.defaults)] : [];
    return { chart: subchart, values: [...values.map((node) => node.get(name)), ...own], at: dependency?.at ?? at };
  }
}

/** How many lines around `replicas:` are searched for the value that sets it. */
const REPLICA_SEARCH_LINES = 40;

/**
 * Lists the values that may set a replica count if its line does not read one directly, the likeliest first: one that is
 * passed to a helper nearby, one below the value of an enclosing `with` or of a variable, and the usual ones.
 */
function listReplicaKeys(lines: readonly string[], line: number): string[] {
  const listPaths = (part: readonly string[]): string[] =>
    part.flatMap((text) => [...text.matchAll(/\.Values\.([\w.]+)/g)].map(([, path]) => path!));
  const before = listPaths(lines.slice(Math.max(0, line - REPLICA_SEARCH_LINES), line)).reverse();
  const leaf = /\.(replica\w*)/i.exec(lines[line - 1] ?? "")?.[1];
  const nearby = leaf
    ? before.map((path) => `${path}.${leaf}`)
    : [...listPaths(lines.slice(line, line + REPLICA_SEARCH_LINES)), ...before];
  return [...nearby.filter((path) => /(?:^|\.)replica(?:s|_?count)$/i.test(path)), "replicaCount", "replicas"];
}

const findValue = (values: readonly YamlConfigNode[], path: string): YamlConfigNode | undefined =>
  values.map((node) => node.get(...path.split(".", 50))).find(({ exists }) => exists);
