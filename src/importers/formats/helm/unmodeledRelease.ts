import type { SourceLocation } from "../../../input/configFiles/configFileText.js";
import type { YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import {
  createYamlMapping,
  createYamlScalar,
  measureYamlTree,
  setYamlPath,
  withYamlEntries,
} from "../../../input/configFiles/yamlTreeEdits.js";

/** A chart that is installed but whose templates are not among the files. */
interface AbsentChart {
  readonly chart: string;
  /** For a dependency of another chart, the name that it has there, in its objects and in that chart's values. */
  readonly alias?: string;
  readonly repository?: string | undefined;
  /** Set if it gets further values that cannot be read. */
  readonly hasUnreadValues?: boolean;
  /** What tells it from other releases of the chart. */
  readonly name?: string | undefined;
  readonly release: string | undefined;
  readonly namespace?: string | undefined;
  /** The values that it is given, those that win first. */
  readonly values: readonly YamlConfigNode[];
  /** What installs it, as the subject of a sentence: "Kustomize". */
  readonly installer: string;
}

/** Describes such a chart as a Flux HelmRelease, which the Kubernetes importer reads as far as it knows the chart. */
export function createHelmRelease(
  at: SourceLocation,
  { chart, alias, repository, hasUnreadValues, name, release, namespace, values, installer }: AbsentChart,
): YamlConfigNode {
  const fields = {
    apiVersion: "helm.toolkit.fluxcd.io/v2",
    kind: "HelmRelease",
    "metadata.name": name ?? chart,
    "metadata.namespace": namespace,
    "spec.releaseName": release,
    "spec.chart.spec.chart": chart,
    "spec.chart.spec.sourceRef.name": repository,
    "spec.hasUnreadValues": hasUnreadValues ? "true" : undefined,
    "spec.installer": installer,
    "spec.alias": alias,
  };
  const merged = values
    .filter((node) => node.isMapping && measureYamlTree(node, MAX_MERGED_VALUES) <= MAX_MERGED_VALUES)
    .reduceRight(mergeValues, createYamlMapping({ key: "values", at }, []));
  return Object.entries(fields).reduce(
    (tree, [path, text]) => setYamlPath(tree, path.split("."), createYamlScalar({ key: "", at }, text)),
    setYamlPath(createYamlMapping({ key: "", at }, []), ["spec", "values"], merged),
  );
}

const MAX_MERGED_VALUES = 5000;

/** Merges as Helm does: mappings key by key, and anything else by replacing it. */
export const mergeValues = (base: YamlConfigNode, override: YamlConfigNode): YamlConfigNode =>
  base.isMapping && override.isMapping
    ? withYamlEntries(
        base,
        override.entries.map((entry) => mergeValues(base.get(entry.key), entry)),
      )
    : override;
