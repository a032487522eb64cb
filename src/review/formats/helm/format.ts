import { findSideFolder, inferEnvironment } from "../../catalog/environments.js";
import { countSharedParts, getFolder } from "../../model/paths.js";
import type { FoundProjects, Project, ProjectFormat, RepositoryFiles, SkippedFile } from "../../model/project.js";
import { findChildReleases } from "./appOfApps.js";
import { type Chart, findCharts, getPathInChart } from "./charts.js";
import { readHelmfiles } from "./helmfiles.js";
import { findInstalledReleases } from "./installedReleases.js";
import { type ChartRelease, renderChart } from "./renderChart.js";
import type { HelmRenderer } from "./renderer.js";
import { findValuesFiles, isOwnValuesFile, type ValuesFile } from "./valuesFiles.js";

/** The files that belong to a chart. A chart may be at the top of a repository, so its folder can hold anything else. */
const CHART_FILE =
  /^((Chart|requirements)\.(yaml|lock)$|values\.(ya?ml|schema\.json)$|(templates|charts|crds|ci|files|conf|configs?)\/)/;

/** Helm charts. Without a renderer they are only recognized, because rendering one runs its templates. */
export const createHelmFormat = (renderer?: HelmRenderer): ProjectFormat => ({
  name: "Helm",
  find: (files) => findHelmProjects(files, renderer),
});

const getEnvironment = ({ file, environment }: ValuesFile) => environment ?? inferEnvironment([], "", file);

const toRelease = (values: ValuesFile): ChartRelease => ({
  chart: values.chart,
  environment: getEnvironment(values),
  valuesFiles: [values.file],
});

function findHelmProjects(files: RepositoryFiles, renderer: HelmRenderer | undefined): FoundProjects {
  const all = findCharts(files);
  const helmfiles = readHelmfiles(all, files);
  if (all.length + helmfiles.length === 0) return { projects: [], claimed: [] };
  // An example or a test that depends on a chart does not replace it.
  const subcharts = new Set(
    all.flatMap(({ folder, subcharts }) =>
      subcharts.filter((one) => !findSideFolder(folder.split("/").slice(countSharedParts(folder, one.folder)))),
    ),
  );
  // Charts that depend on each other stay, so that the cycle is reported.
  const isTop = (chart: Chart): boolean =>
    !subcharts.has(chart) || chart.subcharts.some((one) => one.subcharts.includes(chart));
  const released = new Set(helmfiles.flatMap(({ local }) => local.map(({ chart }) => chart)));
  // Beside the charts that a Helmfile releases, one that it does not release is not deployed.
  const parents = new Set(
    helmfiles.every(({ hasAllReleases }) => hasAllReleases) ? [...released].map(({ folder }) => getFolder(folder)) : [],
  );
  const tops = all.filter((chart) => isTop(chart) && !chart.isLibrary);
  const unreleased = tops.filter((chart) => !released.has(chart) && parents.has(getFolder(chart.folder)));
  const charts = tops.filter((chart) => !unreleased.includes(chart));
  const own = all.flatMap((chart) =>
    chart.paths.filter((path) => CHART_FILE.test(getPathInChart(chart, path)) || isOwnValuesFile(chart, path)),
  );
  const valuesFiles = findValuesFiles(charts, files, new Set(own));
  const declared = [
    ...(all[0] ? findInstalledReleases(all, files, new Set(own)) : []),
    ...helmfiles.flatMap(({ file, environment, local }) => local.map((release) => ({ ...release, file, environment }))),
  ];
  const inferred = [...charts.map((chart) => ({ chart })), ...valuesFiles.map(toRelease)].filter(({ chart }) =>
    declared.every((release) => release.chart !== chart),
  );
  const appsOfApps = renderer && findChildReleases([...declared, ...inferred], all, renderer, files);
  const installed = [...declared, ...(appsOfApps?.children ?? [])];
  const used = new Set([...installed, ...helmfiles].flatMap(({ valuesFiles = [] }) => valuesFiles));
  // A Helmfile that is read only in part stays unclaimed, so that the result says how to render it.
  const partial = new Set(helmfiles.filter(({ isPartial }) => isPartial).map(({ file }) => file));
  const claimed = [
    ...own,
    ...valuesFiles.map(({ file }) => file),
    ...used,
    ...helmfiles.map(({ file }) => file).filter((file) => !partial.has(file)),
  ];
  const remote = helmfiles
    .filter(({ remote }) => remote.documents[0])
    .map(
      ({ file, environment, valuesFiles, remote }): Project => ({
        path: file,
        environment,
        render(tracked) {
          for (const path of [...(partial.has(file) ? [] : [file]), ...valuesFiles]) tracked.read(path);
          return [remote];
        },
      }),
    );
  if (!renderer) {
    const reason = "It is a Helm chart. Add --render to read it through your own `helm template`.";
    const skipped = charts.map(({ file }): SkippedFile => ({ file, reason, kind: "unrenderedChart" }));
    return { projects: remote, claimed, skipped };
  }
  const toProject = (release: ChartRelease, values?: ValuesFile): Project => ({
    path: release.chart.folder,
    variant: values?.file,
    environment: values?.environment,
    render(tracked, notes) {
      for (const file of release.inlinedFiles ?? []) tracked.read(file);
      return renderChart(release, renderer, tracked, notes);
    },
  });
  // Where Argo CD, Flux or Helmfile says how a chart is installed, nothing is inferred from the names of files.
  const managed = new Set(installed.map(({ chart }) => chart));
  const covered = new Set(installed.map(({ chart, environment = "" }) => `${chart.folder} ${environment}`));
  const isCovered = (values: ValuesFile): boolean =>
    used.has(values.file) || [getEnvironment(values), ""].some((name) => covered.has(`${values.chart.folder} ${name}`));
  const projects = [
    ...remote,
    ...charts.filter((chart) => !managed.has(chart)).map((chart) => toProject({ chart })),
    ...valuesFiles.filter((values) => !isCovered(values)).map((values) => toProject(toRelease(values), values)),
    ...installed.map((release) => ({ ...toProject(release), path: release.file, environment: release.environment })),
  ];
  const unused = valuesFiles
    .filter((values) => isCovered(values) && !used.has(values.file))
    .map(({ file }) => ({ file, reason: "a values file that no Application or HelmRelease of its chart names" }));
  const idle = unreleased
    .filter((chart) => !managed.has(chart))
    .map(({ file }) => ({ file, reason: "a chart that the Helmfile does not release" }));
  return { projects, claimed, unused: [...unused, ...idle], skipped: appsOfApps?.skipped ?? [] };
}
