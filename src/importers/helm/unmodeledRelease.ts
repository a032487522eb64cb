import type { SourceLocation } from "../../input/configFiles/configFileText.js";
import type { YamlConfigNode } from "../../input/configFiles/yamlConfigTree.js";
import { createYamlMapping, createYamlScalar, setYamlPath } from "../../input/configFiles/yamlTreeEdits.js";

/** A chart that is installed but whose templates are not among the files. */
interface AbsentChart {
  readonly chart: string;
  readonly release: string | undefined;
  readonly namespace?: string | undefined;
  /** What installs it, as the subject of a sentence: "Kustomize". */
  readonly installer: string;
}

/** Describes such a chart as a Flux HelmRelease, which the Kubernetes importer turns into an unmodeled service. */
export function createHelmRelease(
  at: SourceLocation,
  { chart, release, namespace, installer }: AbsentChart,
): YamlConfigNode {
  const fields = {
    apiVersion: "helm.toolkit.fluxcd.io/v2",
    kind: "HelmRelease",
    "metadata.name": chart,
    "metadata.namespace": namespace,
    "spec.releaseName": release,
    "spec.chart.spec.chart": chart,
    "spec.installer": installer,
  };
  return Object.entries(fields).reduce(
    (tree, [path, text]) => setYamlPath(tree, path.split("."), createYamlScalar({ key: "", at }, text)),
    createYamlMapping({ key: "", at }, []),
  );
}
