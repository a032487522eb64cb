import type { ImportDiagnostics } from "../../../model/configValueReader.js";
import { type ChartInstallation, readChartInstallation } from "../../recognized/gitOpsReleases.js";
import type { KubernetesManifest } from "../manifests.js";
import { isKnownBitnamiChart } from "./bitnami.js";
import { expandGenericChart } from "./genericCharts.js";
import { buildScheduling } from "./operatedPods.js";
import { createDeployment, createManifest, getChartValue, isTrue } from "./operator.js";

/**
 * Replaces the releases of widespread charts and generic charts by what they create. A release stays unmodeled if some of
 * its values are not among the files, because these could change the number of pods.
 */
export const expandKnownCharts = (
  manifests: readonly KubernetesManifest[],
  notes: ImportDiagnostics,
): KubernetesManifest[] =>
  manifests.flatMap((manifest) => {
    const { spec } = manifest;
    const installation = readChartInstallation(manifest);
    if (!installation || spec.get("valuesFrom").items[0] || spec.get("hasUnreadValues").exists) return manifest;
    const valuesSection = spec.get("alias").text;
    const objects = installation.repository.includes("bitnami")
      ? expandBitnamiChart(manifest, installation)
      : (expandIngressController(manifest, installation) ?? expandGenericChart(manifest, installation, notes));
    return objects?.map((object) => ({ ...object, valuesSection })) ?? manifest;
  });

function expandBitnamiChart(
  { name, spec, metadata }: KubernetesManifest,
  { chart = "", serviceNames, namespace }: ChartInstallation,
): KubernetesManifest[] | undefined {
  if (!isKnownBitnamiChart(chart)) return undefined;
  const id = { apiVersion: "charts.bitnami.com/v1", kind: "Chart", name, namespace };
  return [createManifest(id, { chart, serviceNames, values: spec.get("values") }, metadata.at)];
}

/** Source: values.yaml of traefik/traefik-helm-chart, and of charts/ingress-nginx in kubernetes/ingress-nginx. */
function expandIngressController(
  { name, spec, metadata: { at } }: KubernetesManifest,
  { chart, namespace }: ChartInstallation,
): KubernetesManifest[] | undefined {
  const isTraefik = chart === "traefik";
  if (!isTraefik && chart !== "ingress-nginx") return undefined;
  const pod = isTraefik ? spec.get("values") : spec.get("values", "controller");
  const workload = isTraefik ? pod.get("deployment") : pod;
  const fixedKey = isTraefik ? "deployment.replicas" : "replicaCount";
  const countKey = isTrue(pod.get("autoscaling", "enabled")) ? "autoscaling.minReplicas" : fixedKey;
  const count = getChartValue(spec.get("values"), isTraefik ? countKey : `controller.${countKey}`);
  if (!/^\d*$/.test(count.text ?? "")) return undefined;
  const labels = { "app.kubernetes.io/name": chart, "app.kubernetes.io/instance": name };
  // The rules are taken to select the pods, because they are often templates.
  const scheduling = buildScheduling({ scheduling: [pod], count });
  const template = {
    metadata: { labels },
    spec: { ...scheduling, containers: [{ image: chart, resources: pod.get("resources") }] },
  };
  const kind = workload.get("kind").text === "DaemonSet" ? "DaemonSet" : "Deployment";
  const budget = pod.get("podDisruptionBudget");
  const hasBudget = isTraefik ? isTrue(budget.get("enabled")) : Number(count.text) > 1;
  const [minAvailable, maxUnavailable] = ["minAvailable", "maxUnavailable"].map((key) =>
    (isTraefik ? budget : pod).get(key),
  );
  const limit = maxUnavailable!.exists
    ? { maxUnavailable }
    : { minAvailable: minAvailable!.exists ? minAvailable : "1" };
  const deployment = createDeployment({ kind, name, namespace }, count, template, at);
  const rule = { ...limit, selector: { matchLabels: labels } };
  return [
    deployment,
    ...(hasBudget ? [createManifest({ kind: "PodDisruptionBudget", name, namespace }, rule, at)] : []),
  ];
}
