import { memoize } from "../../../kernel/memoize.js";
import { findSideFolder, inferEnvironment } from "../../catalog/environments.js";
import { ignoreUnparsable } from "../../model/ignoreUnparsable.js";
import { countSharedParts, getFileName, getFolder } from "../../model/paths.js";
import type { RepositoryFiles } from "../../model/project.js";
import { type Chart, getPathInChart } from "./charts.js";

/** A file that overrides a chart's values for one environment. */
export interface ValuesFile {
  readonly chart: Chart;
  readonly file: string;
  /** Set if the file's name does not say it, or says more. */
  readonly environment?: string | undefined;
}

/** Inside a chart: `values-prod.yaml`, `prod.values.yaml`, `values/prod.yaml`, `environments/prod/values.yaml`. */
const OWN_VALUES =
  /^(values[-_.][^/]+|[^/]+[-_.]values|(values|envs?|environments?)\/[^/]+|(values\/|envs?\/|environments?\/|overlays\/)[^/]+\/values)\.ya?ml$/;
/** Values that are no environment, or that are encrypted. */
const OTHER_VALUES = /(^|[-_.])(secrets?|enc|sops|example|sample|template|schema)[-_.]/;

export const isOwnValuesFile = (chart: Chart, path: string): boolean => OWN_VALUES.test(getPathInChart(chart, path));

/** Finds the values files of charts: inside them, and elsewhere if their path and their keys point to one. */
export function findValuesFiles(
  charts: readonly Chart[],
  files: RepositoryFiles,
  claimed: ReadonlySet<string>,
): ValuesFile[] {
  const own = charts.flatMap((chart) =>
    chart.paths.filter((path) => isOwnValuesFile(chart, path)).map((file) => ({ chart, file })),
  );
  return [...own, ...findOutsideValuesFiles(charts, files, claimed)].filter(
    ({ file }) => !OTHER_VALUES.test(getFileName(file)),
  );
}

/** Removes from the name of a file or folder the words that say what it is for: `web-values-prod.yaml` is `web`. */
const toStem = (name: string): string =>
  name
    .split(/[-_.]/)
    .filter((word) => !/^(values|overrides?|env|ya?ml)$/.test(word) && !inferEnvironment([word]))
    .join("-");

function findOutsideValuesFiles(
  charts: readonly Chart[],
  files: RepositoryFiles,
  claimed: ReadonlySet<string>,
): ValuesFile[] {
  const byName = new Map(
    charts.flatMap((chart) => [chart.name, getFileName(chart.folder)].map((name) => [name, chart])),
  );
  const byFolder = new Map(charts.map((chart) => [chart.folder, chart]));
  const listKeys = memoize(
    (path: string) => new Set(ignoreUnparsable(() => files.read(path))?.match(/^[\w-]+(?=:)/gm)),
  );
  return files.paths.flatMap((file) => {
    if (claimed.has(file) || !/\.ya?ml$/.test(file)) return [];
    const parts = file.split("/");
    const stems = parts.map(toStem);
    const named =
      stems.map((stem) => byName.get(stem)).findLast(Boolean) ??
      (stems.at(-1) === "" ? byFolder.get(getFolder(file)) : undefined);
    const chart = named ?? (charts.length === 1 && /values/.test(parts.slice(-3).join("/")) ? charts[0] : undefined);
    if (!chart) return [];
    const shared = countSharedParts(file, chart.folder);
    const index = parts.findLastIndex((part, i) => i >= shared && inferEnvironment([part]));
    // Pipelines keep the values that they deploy with beside their workflows.
    if (index < 0 || findSideFolder(parts.slice(shared, index), (folder) => folder === ".github")) return [];
    const keys = [...listKeys(file)];
    const defaults = listKeys(chart.defaults);
    const known = keys.filter((key) => defaults.has(key)).length;
    const isBeside = [chart.folder, ...(charts.length === 1 ? [getFolder(chart.folder)] : [])].includes(
      getFolder(file),
    );
    const isFitting = isBeside ? known > 0 : 2 * known > keys.length;
    if (keys.includes("apiVersion") || !isFitting) return [];
    // `web-prod.yaml` names an application and an environment, but `prod-eu.yaml` only an environment.
    const environment = byName.has(stems[index]!)
      ? inferEnvironment([parts[index]!])
      : inferEnvironment([], "", parts[index]);
    return { chart, file, environment };
  });
}
