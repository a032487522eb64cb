import type { SourceLocation } from "../../../input/configFiles/configFileText.js";
import type { YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { createYamlTree } from "../../../input/configFiles/yamlTreeEdits.js";
import { isSmallTree, mergeValues } from "./inlineValues.js";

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
  const spec = {
    ...{ releaseName: release, installer, alias, hasUnreadValues: hasUnreadValues ? "true" : undefined },
    chart: { spec: { chart, sourceRef: { name: repository } } },
    values: values
      .filter((node) => node.isMapping && isSmallTree(node))
      .reduceRight(mergeValues, createYamlTree({}, at)),
  };
  const metadata = { name: name ?? chart, namespace };
  return createYamlTree({ apiVersion: "helm.toolkit.fluxcd.io/v2", kind: "HelmRelease", metadata, spec }, at);
}
