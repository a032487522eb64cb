import type { YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { mapYamlChildren } from "../../../input/configFiles/yamlTreeEdits.js";

/** The fields of a kustomization that have capitals in them, by their lowercase form. */
const MIXED_CASE_FIELDS = new Map(
  `apiVersion namePrefix nameSuffix commonLabels commonAnnotations patchesStrategicMerge patchesJson6902 configMapGenerator
  secretGenerator generatorOptions helmCharts helmChartInflationGenerator chartName releaseName valuesFile valuesInline
  additionalValuesFiles newName newTag includeSelectors includeTemplates labelSelector annotationSelector fieldPath fieldPaths
  sourceValue fieldRef imageTags allowNameChange allowKindChange`
    .split(/\s+/)
    .map((name) => [name.toLowerCase(), name]),
);

/** The fields whose keys are the user's own. A `spec` belongs to a Flux Kustomization in a file of the same name. */
const FREE_FORM =
  /^(?:commonLabels|commonAnnotations|annotations|labels|pairs|valuesInline|valuesLocal|metadata|spec)$/;

/** Gives the fields of a kustomization their usual spelling, because Kustomize ignores their case. */
export function normalizeFieldNames(node: YamlConfigNode): YamlConfigNode {
  const key = MIXED_CASE_FIELDS.get(node.key.toLowerCase()) ?? node.key.toLowerCase();
  return (FREE_FORM.test(key) && !node.isList ? node : mapYamlChildren(node, normalizeFieldNames)).withKey(key);
}
