import type { YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import {
  createYamlList,
  createYamlMapping,
  createYamlScalar,
  relocateYamlTree,
  setYamlPath,
  withYamlEntries,
} from "../../../input/configFiles/yamlTreeEdits.js";
import { memoize } from "../../../kernel/memoize.js";
import { isSmallTree, mergeValues, parseEmbeddedValues, readInlineValues } from "../helm/inlineValues.js";
import { createHelmRelease } from "../helm/unmodeledRelease.js";
import { findChartSource, isGitOpsRelease } from "../recognized/gitOpsReleases.js";
import { extractLeadingIdentifier } from "../shared/replicaZonesAndFindings.js";
import { type ConfigEntry, indexConfigSources } from "./connections/configSources.js";
import type { KubernetesManifest } from "./manifests.js";

const MAX_VALUES_SOURCES = 20;

/** Describes a HelmChart of k3s, or the HelmChartConfig of its built-in Traefik, as a HelmRelease. */
function convertK3sChart(manifest: KubernetesManifest): KubernetesManifest {
  const { kind, name, namespace, spec, tree, metadata } = manifest;
  const isChart = kind === "HelmChart" || (kind === "HelmChartConfig" && name === "traefik");
  if (!isChart || !tree.get("apiVersion").text?.startsWith("helm.cattle.io/")) return manifest;
  const chart = spec.get("chart").text ?? name;
  const release = createHelmRelease(metadata.at, {
    ...{ chart, name, release: name, installer: "k3s" },
    repository: spec.get("repo").text ?? chart,
    hasUnreadValues: spec.get("valuesSecrets").exists || spec.get("set").exists,
    values: [parseEmbeddedValues(spec.get("valuesContent")) ?? spec.get("values")],
  });
  return {
    ...manifest,
    kind: "HelmRelease",
    namespace: extractLeadingIdentifier(spec.get("targetNamespace").text) ?? namespace,
    spec: release.get("spec"),
  };
}

/** Makes one Application of each chart, if an Argo CD Application installs several under the same release name. */
function splitByChart(manifest: KubernetesManifest): KubernetesManifest[] {
  const { name, spec, metadata } = manifest;
  const charts = spec.get("sources").items.filter((source) => source.get("chart").exists);
  if (!isGitOpsRelease(manifest) || charts.length < 2) return [manifest];
  return charts.slice(0, MAX_VALUES_SOURCES).map((source) => {
    const release = source.get("helm", "releaseName").text;
    const named = setYamlPath(source, ["helm", "releaseName"], createYamlScalar(source, release ?? name));
    return {
      ...manifest,
      name: extractLeadingIdentifier(release ?? `${name}-${source.get("chart").text?.split("/").at(-1)}`) ?? name,
      metadata: createYamlMapping(source.get("chart"), metadata.entries),
      spec: withYamlEntries(spec, [createYamlList(spec.get("sources"), [named])]),
    };
  });
}

/**
 * Collects the values of each Flux HelmRelease and Argo CD Application in its `spec.values`. The sources of values that
 * are not among the files stay in `spec.valuesFrom`.
 */
export function resolveReleaseValues(written: readonly KubernetesManifest[]): readonly KubernetesManifest[] {
  const manifests = written.map(convertK3sChart).flatMap(splitByChart);
  if (!manifests.some(isGitOpsRelease)) return manifests;
  const sources = indexConfigSources(manifests);
  const parse = memoize((entry: ConfigEntry) => {
    const tree = parseEmbeddedValues(entry);
    return tree && entry.isEncoded ? relocateYamlTree(tree, () => entry.at) : tree;
  });
  return manifests.map((manifest) => {
    if (!isGitOpsRelease(manifest)) return manifest;
    const { spec, namespace } = manifest;
    const helm = findChartSource(spec)?.get("helm");
    const own = helm ? readInlineValues(helm) : spec.get("values");
    if (!isSmallTree(own)) return manifest;
    const unread = [...(helm?.get("valueFiles").items ?? [])];
    const layers = spec.get("valuesFrom").items.flatMap((reference, i): YamlConfigNode[] => {
      const [kind, name, key = "values.yaml", path] = ["kind", "name", "valuesKey", "targetPath"].map(
        (field) => reference.get(field).text,
      );
      // A single value is nearly always a credential.
      if (path) return [];
      const entry = sources.get(namespace, `${kind} ${name}`)[0]?.entries.get(key);
      const tree = entry && i < MAX_VALUES_SOURCES ? parse(entry) : undefined;
      if (!tree && reference.get("optional").text !== "true") unread.push(reference);
      return tree ? [tree] : [];
    });
    const values = [...layers, ...(own.exists || !layers[0] ? [own] : [])].reduce(mergeValues);
    return {
      ...manifest,
      spec: withYamlEntries(spec, [values.withKey("values"), createYamlList(spec.get("valuesFrom"), unread)]),
    };
  });
}
