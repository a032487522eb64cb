// Argo CD's "app of apps" pattern: a chart whose templates are the Applications that install other charts.

import type { SourceLocation } from "../../../input/configFiles/configFileText.js";
import type { YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { createYamlMapping, haveEqualYamlContent, relocateYamlTree } from "../../../input/configFiles/yamlTreeEdits.js";
import { ImportDiagnostics } from "../../model/configValueReader.js";
import { ignoreUnparsable } from "../../model/ignoreUnparsable.js";
import type { RepositoryFiles, SkippedFile } from "../../model/project.js";
import { type Chart, getPathInChart, readFirstDocument } from "./charts.js";
import { type InstalledRelease, readApplications } from "./installedReleases.js";
import { type ChartRelease, renderChart } from "./renderChart.js";
import type { HelmRenderer } from "./renderer.js";

/** At most this many releases of such charts are rendered to find their Applications. */
const MAX_PARENT_RELEASES = 20;
const MAX_CHILD_RELEASES = 200;

const hasApplicationTemplates = (chart: Chart, { read }: RepositoryFiles): boolean =>
  chart.paths.some(
    (path) =>
      /^templates\/.*\.ya?ml$/.test(getPathInChart(chart, path)) &&
      /^kind: *["']?Application\b/m.test(ignoreUnparsable(() => read(path)) ?? ""),
  );

/**
 * Finds the releases of the repository's charts that these releases install through Applications. A parent that cannot
 * be rendered is reported when it is read itself.
 * @returns those releases, and the parents that exceed a limit.
 */
export function findChildReleases(
  releases: readonly ChartRelease[],
  charts: readonly Chart[],
  renderer: HelmRenderer,
  files: RepositoryFiles,
): { children: InstalledRelease[]; skipped: SkippedFile[] } {
  const parentCharts = new Set(charts.filter((chart) => hasApplicationTemplates(chart, files)));
  const parents = releases.filter(({ chart }) => parentCharts.has(chart));
  const withEnvironments = new Set(parents.flatMap(({ chart, environment }) => (environment ? chart : [])));
  const tooLarge = new Set(parents.slice(MAX_PARENT_RELEASES).map(({ chart }) => chart));
  const children = parents.slice(0, MAX_PARENT_RELEASES).flatMap((parent) => {
    const rendered = ignoreUnparsable(() => renderChart(parent, renderer, files, new ImportDiagnostics())) ?? [];
    const objects = rendered.flatMap(({ documents }) => documents);
    const own = readApplications(objects, charts, files, parent.chart.file).filter(
      ({ chart }) => !parentCharts.has(chart),
    );
    if (own.length > MAX_CHILD_RELEASES) tooLarge.add(parent.chart);
    const sections = listSections(parent, files);
    return own.slice(0, MAX_CHILD_RELEASES).map((child) => ({
      ...child,
      // Releases with the same `file` are variants, of which only those of one environment are read. If the parent has
      // environments, it decides for all its children. Otherwise each child's name or values decide for that child.
      ...(withEnvironments.has(parent.chart) ? { environment: parent.environment } : { file: child.chart.file }),
      inlineValues: traceValues(child.inlineValues!, sections, { file: parent.chart.file, line: 1 }),
    }));
  });
  const reason = `It is an app of apps, and only ${MAX_PARENT_RELEASES} of those are read, with ${MAX_CHILD_RELEASES} Applications each. Check the other charts one by one.`;
  return { children, skipped: [...tooLarge].map(({ file }) => ({ file, reason })) };
}

/** Only this many mappings of a parent's values are searched for those of a child. */
const MAX_SECTIONS = 200;

/** Lists the mappings in a release's values files, the outer ones and the later files first. */
function listSections({ chart, valuesFiles = [] }: ChartRelease, files: RepositoryFiles): YamlConfigNode[] {
  const sections = [chart.defaults, ...valuesFiles].reverse().map((file) => readFirstDocument(files, file));
  for (const { entries, items } of sections)
    sections.push(...[...entries, ...items].filter(({ text }) => !text).slice(0, MAX_SECTIONS - sections.length));
  return sections;
}

/** Locates each value that a parent passes on at the line of its own values that sets it, or else at `fallback`. */
function traceValues(
  node: YamlConfigNode,
  sources: readonly YamlConfigNode[],
  fallback: SourceLocation,
): YamlConfigNode {
  if (!node.isMapping) {
    const source = sources.find((one) => haveEqualYamlContent(node, one));
    return relocateYamlTree(node, () => source?.at ?? fallback);
  }
  const entries = node.entries.map((entry) =>
    traceValues(
      entry,
      sources.map((source) => source.get(entry.key)).filter(({ exists }) => exists),
      fallback,
    ),
  );
  return createYamlMapping({ key: node.key, at: sources[0]?.at ?? fallback }, entries);
}
