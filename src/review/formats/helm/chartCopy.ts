import { isSeq, parseDocument } from "yaml";
import { UnparsableFileError } from "../../../input/configFiles/configFileText.js";
import type { YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { undefinedIfThrows } from "../../../kernel/undefinedIfThrows.js";
import type { RepositoryFiles } from "../../model/project.js";
import { type Chart, getPathInChart } from "./charts.js";
import { makeTemplateRepeatable } from "./repeatableTemplates.js";

const MAX_CHART_FILES = 5000;
const MAX_CHART_BYTES = 32 * 1024 * 1024;
const MAX_SUBCHART_DEPTH = 10;

const ALWAYS_NEEDED = /^((Chart|requirements|values)\.yaml$|\.helmignore$|templates\/|charts\/[^/]+\.tgz$)/;
/** A schema can refer to a URL, which Helm would fetch. */
const NEVER_NEEDED = /^(values\.schema\.json$|(Chart|requirements)\.lock$|charts\/|crds\/)/;
/** Helm evaluates these too, and fails if they do. */
const NOT_DEPLOYED = /^templates\/(NOTES\.txt|tests\/[^_/][^/]*)$/;

/** Lists the dependencies that are neither a folder nor an archive of the repository. */
export function listMissingDependencies(chart: Chart): YamlConfigNode[] {
  const archived = chart.paths.flatMap(
    (path) => /^charts\/([^/]+?)-v?\d+\.\d[^/]*\.tgz$/.exec(getPathInChart(chart, path))?.[1] ?? [],
  );
  const present = new Set([...archived, ...chart.subcharts.map(({ name }) => name)]);
  return chart.dependencies.filter((dependency) => !present.has(dependency.get("name").text ?? ""));
}

/**
 * Collects what Helm needs to render a chart, by path inside it. Missing dependencies are taken out of the list, so that
 * the rest renders without fetching them.
 * @throws UnparsableFileError if it is too large.
 */
export function copyChart(root: Chart, files: RepositoryFiles): Map<string, Uint8Array | string> {
  const copy = new Map<string, Uint8Array | string>();
  let bytes = 0;
  const reject = (excess: string): never => {
    throw new UnparsableFileError(root, `is a chart with ${excess}`, "helm template RELEASE CHART | hasim check -");
  };
  const add = (chart: Chart, prefix: string, depth: number): void => {
    if (depth > MAX_SUBCHART_DEPTH)
      reject(`more than ${MAX_SUBCHART_DEPTH} levels of subcharts, or that depends on itself`);
    const missing = new Set(listMissingDependencies(chart).map((dependency) => dependency.get("name").text));
    const paths = chart.paths.map((path) => ({
      path,
      name: path === chart.defaults ? "values.yaml" : getPathInChart(chart, path),
    }));
    const readsFiles = paths.some(
      ({ path, name }) => name.startsWith("templates/") && files.read(path)?.includes(".Files"),
    );
    for (const { path, name } of paths) {
      if (NOT_DEPLOYED.test(name)) continue;
      if (!ALWAYS_NEEDED.test(name) && (!readsFiles || NEVER_NEEDED.test(name))) continue;
      const content = /^(Chart|requirements)\.yaml$/.test(name)
        ? removeDependencies(files.read(path) ?? "", missing)
        : ((/^(values\.yaml|templates\/.*\.(ya?ml|tpl))$/.test(name) ? files.read(path) : files.readBytes(path)) ?? "");
      copy.set(
        prefix + name,
        typeof content === "string" && name.startsWith("templates/") ? makeTemplateRepeatable(content) : content,
      );
      bytes += content.length;
      if (copy.size > MAX_CHART_FILES || bytes > MAX_CHART_BYTES) reject("more than 5,000 files or 32 MiB");
    }
    for (const [i, subchart] of chart.subcharts.entries()) add(subchart, `${prefix}charts/subchart-${i}/`, depth + 1);
  };
  add(root, "", 0);
  return copy;
}

function removeDependencies(text: string, names: ReadonlySet<unknown>): string {
  if (names.size === 0) return text;
  const document = parseDocument(text, { uniqueKeys: false, logLevel: "silent" });
  const list = document.get("dependencies");
  if (document.errors.length > 0 || !isSeq(list)) return text;
  list.items = list.items.filter((_, i) => !names.has(list.getIn([i, "name"])));
  return undefinedIfThrows(() => String(document)) ?? text;
}
