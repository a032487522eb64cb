/**
 * Many organizations deploy every application with one chart that is published elsewhere. Such charts mostly keep the
 * value names of `helm create`, so the values show the workload.
 */

import { firstExistingConfigNode, type YamlConfigNode } from "../../../../input/configFiles/yamlConfigTree.js";
import { createYamlTree } from "../../../../input/configFiles/yamlTreeEdits.js";
import { findStoreKind } from "../../../catalog/storeKinds.js";
import { toWords } from "../../../catalog/words.js";
import type { ImportDiagnostics } from "../../../model/configValueReader.js";
import { isSmallTree } from "../../helm/inlineValues.js";
import type { ChartInstallation } from "../../recognized/gitOpsReleases.js";
import type { KubernetesManifest } from "../manifests.js";
import { buildScheduling } from "./operatedPods.js";
import { createDeployment, createManifest, getChartValue, isTrue } from "./operator.js";

/** Whether a release is stateless and runs the user's own image, and not the product that its chart is named after. */
function isGenericRelease(chart: string, image: string, values: YamlConfigNode): boolean {
  const words = toWords(image.split("/").at(-1)!.split(":")[0]!).split("-");
  const isProduct = toWords(chart)
    .split("-")
    .some((word) => words.includes(word) && !/^(?:app|application|service|api|web)$/.test(word));
  return !isProduct && !findStoreKind(chart) && !isTrue(values.get("persistence", "enabled"));
}

/** Lists the variables of `env`, and those that a key such as `secrets` maps to a Secret. */
function listVariables(values: YamlConfigNode): YamlConfigNode[] {
  const plain = ["env", "extraEnv", "envVars", "extraEnvVars"].flatMap((key) => [
    ...values.get(key).items,
    ...values.get(key).entries.map((value) => createYamlTree({ name: value.key, value }, value.at)),
  ]);
  const secret = values.entries
    .filter(({ key }) => /secrets$/i.test(key))
    .flatMap((section) => [section, ...section.entries])
    .flatMap(({ key: name, entries }) =>
      entries
        .filter(({ key }) => /^[A-Z][A-Z\d_]+$/.test(key))
        .map(({ key, at }) => createYamlTree({ name: key, valueFrom: { secretKeyRef: { name, key } } }, at)),
    );
  return [...plain, ...secret];
}

/** Replaces a release by a Deployment, its Service and its Ingress, if its values name an image and a number of pods. */
export function expandGenericChart(
  { spec, metadata: { at } }: KubernetesManifest,
  { chart = "", fullName: name, namespace }: ChartInstallation,
  notes: ImportDiagnostics,
): KubernetesManifest[] | undefined {
  const values = spec.get("values");
  const image = [values.get("image", "repository"), values.get("image")].find(({ text }) => text);
  const count = isTrue(values.get("autoscaling", "enabled"))
    ? getChartValue(values, "autoscaling.minReplicas")
    : firstExistingConfigNode(values.get("replicaCount"), values.get("replicas"));
  if (!image || !/^\d+$/.test(count.text ?? "") || !isGenericRelease(chart, image.text!, values)) return undefined;
  if (!isSmallTree(values)) return undefined;
  notes.omit(at, `The templates of the chart ${chart}. Judging by its values, ${name} is one Deployment.`);
  const labels = { "app.kubernetes.io/instance": name };
  const container = {
    image,
    resources: values.get("resources"),
    env: listVariables(values),
    envFrom: values.get("envFrom"),
  };
  const ingress = values.get("ingress");
  const id = { name, namespace };
  const route = { ingressClassName: ingress.get("className"), defaultBackend: { service: { name } } };
  // No pod has the key `templates`, so it is among the unread settings.
  const pod = { ...buildScheduling({ scheduling: [values], count }), containers: [container], templates: "unread" };
  return [
    {
      ...createDeployment({ kind: "Deployment", ...id }, count, { metadata: { labels }, spec: pod }, image.at),
      isInferred: true,
    },
    createManifest({ kind: "Service", ...id }, { selector: labels, type: values.get("service", "type") }, at),
    ...(isTrue(ingress.get("enabled")) ? [createManifest({ kind: "Ingress", ...id }, route, ingress.at)] : []),
  ];
}
