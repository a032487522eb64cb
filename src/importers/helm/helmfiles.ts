import { catchUnparsable, createImportedTextFile } from "../../input/configFiles/configFileText.js";
import type { RenderedYamlFile, YamlConfigNode } from "../../input/configFiles/yamlConfigTree.js";
import { createYamlMapping } from "../../input/configFiles/yamlTreeEdits.js";
import { memoize } from "../../kernel/memoize.js";
import { kubernetesImporter } from "../kubernetes/importer.js";
import { inferEnvironment } from "../repository/environments.js";
import { getFolder, joinPath } from "../repository/paths.js";
import type { RepositoryFiles } from "../repository/project.js";
import type { Chart } from "./charts.js";
import { applyParameters, parseDocuments } from "./inlineValues.js";
import type { ChartRelease } from "./renderChart.js";
import { createHelmRelease, mergeValues } from "./unmodeledRelease.js";

/** What a Helmfile installs in one environment. */
export interface HelmfileDeployment {
  readonly file: string;
  readonly environment: string | undefined;
  readonly valuesFiles: readonly string[];
  /** The releases of the repository's own charts, if their values need no template engine. */
  readonly local: readonly ChartRelease[];
  /** The releases of charts from elsewhere, as Flux HelmReleases. */
  readonly remote: RenderedYamlFile;
  /** Whether some values are templates, encrypted or missing. */
  readonly isPartial: boolean;
}

const HELMFILE = /(^|\/)helmfile([\w.-]{0,60}|\.d\/[^/]+)\.ya?ml(\.gotmpl)?$/;
const MAX_ENVIRONMENTS = 20;
const MAX_RELEASES = 200;
const MAX_VALUES_FILES = 20;

/** Reads the Helmfiles that have no template loops or conditions. Of their templates, only names are filled in. */
export function readHelmfiles(charts: readonly Chart[], files: RepositoryFiles): HelmfileDeployment[] {
  const byFolder = new Map(charts.map((chart) => [chart.folder, chart]));
  const readText = memoize((path: string): string | undefined => {
    const text = catchUnparsable(() => files.read(path));
    // Helmfile renders `{{`…`}}` in a second pass.
    return typeof text === "string" ? text.replace(/\{\{`(\{\{[^`{}]{0,100}\}\})`\}\}/g, "$1") : undefined;
  });
  const parse = memoize((path: string) => {
    const { text } = createImportedTextFile(path, readText(path) ?? "");
    return /\$‹(if|range|with)_/.test(text) ? [] : parseDocuments(path, text);
  });
  return files.paths
    .filter((file) => HELMFILE.test(file))
    .flatMap((file) => {
      const documents = parse(file);
      const releases = documents.flatMap((tree) => tree.get("releases").items);
      if (!releases[0] || releases.length > MAX_RELEASES) return [];
      const named = documents.flatMap((tree) => tree.get("environments").entries.map(({ key }) => key));
      const names = named.filter((name) => name !== "default").slice(0, MAX_ENVIRONMENTS);
      const urls = new Map(
        documents
          .flatMap((tree) => tree.get("repositories").items)
          .map((one) => [one.get("name").text, one.get("url").text]),
      );
      return (names[0] ? names : ["default"]).map((environment): HelmfileDeployment => {
        const read = releases
          .filter((release) => isInstalled(release, environment) !== false)
          .map((release) => {
            const [name, namespace, reference = ""] = ["name", "namespace", "chart"].map(
              (key) => release.get(key).text,
            );
            const { items } = release.get("values");
            const paths = items.slice(0, MAX_VALUES_FILES).flatMap(({ text }) =>
              text === undefined
                ? []
                : joinPath(
                    getFolder(file),
                    text
                      .replaceAll("$‹Environment_Name›", () => environment)
                      .replaceAll("$‹Release_Name›", () => name ?? ""),
                  ),
            );
            const inline = readInlineValues(release);
            const isTemplate = (path: string): boolean => path.endsWith(".gotmpl") && readText(path)!.includes("{{");
            const isPartial =
              release.get("inherit").exists ||
              release.get("condition").exists ||
              isInstalled(release, environment) === undefined ||
              hasPlaceholder(inline) ||
              paths.some((path) => readText(path) === undefined || isTemplate(path));
            const valuesFiles = paths.filter((path) => files.has(path));
            const chart = byFolder.get(joinPath(getFolder(file), reference));
            const remote =
              !chart &&
              createHelmRelease(release.at, {
                chart: reference
                  .split("/")
                  .at(-1)!
                  .replace(/-v?\d[\w.]*\.tgz$/, ""),
                repository: urls.get(reference.split("/")[0]) ?? reference,
                hasUnreadValues: isPartial,
                ...{ name, release: name, namespace, installer: "Helmfile" },
                values: [inline, ...valuesFiles.toReversed().flatMap((path) => parse(path).slice(0, 1))],
              });
            const local = chart &&
              !isPartial && { chart, valuesFiles, inlineValues: inline, namespace, releaseName: name };
            return { valuesFiles, isPartial, remote, local };
          });
        return {
          file,
          environment: names[0] && inferEnvironment([], "", environment),
          valuesFiles: read.flatMap(({ valuesFiles }) => valuesFiles),
          local: read.flatMap(({ local }) => local || []),
          remote: {
            file,
            text: "",
            importer: kubernetesImporter.name,
            documents: read.flatMap(({ remote }) => remote || []),
          },
          isPartial: read.some(({ isPartial }) => isPartial),
        };
      });
    });
}

/** Reads `installed`, which may compare the environment's name. Returns undefined for any other template. */
function isInstalled(release: YamlConfigNode, environment: string): boolean | undefined {
  const text = release.get("installed").text ?? "";
  const [, operator, name] = /^\$‹(eq|ne)_Environment_Name_(\w{1,60}?)(?:_toYaml)?›$/.exec(text) ?? [];
  if (operator) return (name === environment.replace(/\W+/g, "_")) === (operator === "eq");
  return text.includes("$‹") ? undefined : text !== "false";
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
