/**
 * The values of the chart app-template list its workloads, so a release of it can be read without the chart. Source:
 * charts/library/common of bjw-s-labs/helm-charts.
 */

import { firstExistingConfigNode, type YamlConfigNode } from "../../../../input/configFiles/yamlConfigTree.js";
import { createYamlTree, mapYamlTexts, type YamlSource } from "../../../../input/configFiles/yamlTreeEdits.js";
import { isSmallTree } from "../../helm/inlineValues.js";
import { extractLeadingIdentifier } from "../../shared/replicaZonesAndFindings.js";
import { getTargetNamespace } from "../connections/releaseValues.js";
import type { KubernetesManifest } from "../manifests.js";
import { createManifest, isFalse, isTrue } from "./operator.js";

const KINDS = new Map(
  ["Deployment", "StatefulSet", "DaemonSet", "CronJob", "Job"].map((kind) => [kind.toLowerCase(), kind]),
);

const listEnabled = ({ entries }: YamlConfigNode): YamlConfigNode[] =>
  entries.filter((entry) => entry.exists && !isFalse(entry.get("enabled")));

const toRecord = (...nodes: readonly YamlConfigNode[]): Record<string, YamlConfigNode> =>
  Object.fromEntries(nodes.flatMap(({ keyedEntries }) => keyedEntries));

/** Replaces each release of app-template with the objects that it creates. */
export const expandAppTemplates = (manifests: readonly KubernetesManifest[]): KubernetesManifest[] =>
  manifests.flatMap((manifest) => {
    const values = manifest.spec.get("values");
    const hasImages = values
      .get("controllers")
      .entries.some((one) => one.get("containers").entries.some((item) => item.get("image", "repository").exists));
    return hasImages && isSmallTree(values) ? expandRelease(manifest, values) : manifest;
  });

function expandRelease(manifest: KubernetesManifest, written: YamlConfigNode): KubernetesManifest[] {
  const readName = (...nodes: YamlConfigNode[]) => extractLeadingIdentifier(nodes.find(({ text }) => text)?.text);
  const release = readName(manifest.spec.get("releaseName")) ?? manifest.name;
  const namespace = getTargetNamespace(manifest);
  const values = mapYamlTexts(written, (text) =>
    text.replace(/\$‹Release_Name›|\{\{ ?\.Release\.Name ?\}\}/g, () => release),
  );
  const fullName = readName(values.get("global", "fullnameOverride"), values.get("fullnameOverride")) ?? release;
  const listNamed = (key: string) => {
    const items = listEnabled(values.get(key));
    return items.map((item) => {
      const isMain = key === "controllers" && item.key === "main";
      const isSuffixed = items.length > 1 && !isMain && !`-${fullName}`.endsWith(`-${item.key}`);
      const own = isSuffixed ? `${fullName}-${extractLeadingIdentifier(item.key) ?? ""}` : fullName;
      return { item, name: readName(item.get("forceRename")) ?? own };
    });
  };
  const create = (kind: string, { item, name }: Named, source: YamlSource): KubernetesManifest =>
    createManifest({ kind, name, namespace }, source, item.at);
  const controllers = listNamed("controllers");
  const services = listNamed("service");
  const getLabels = (controller: string | undefined) => ({
    "app.kubernetes.io/name": release,
    "app.kubernetes.io/instance": release,
    "app.kubernetes.io/controller": controller,
  });
  const serviceNames = new Map(services.map(({ item, name }) => [item.key, name]));
  const toBackend = (reference: YamlConfigNode): string | undefined =>
    serviceNames.get(reference.get("identifier").text ?? reference.get("name").text ?? "") ??
    reference.get("name").text ??
    services[0]?.name;
  const persistence = listEnabled(values.get("persistence"));
  return [
    ...controllers.map((controller) => {
      const { item } = controller;
      const labels = getLabels(item.key);
      const claims = item.get("statefulset", "volumeClaimTemplates").items;
      return create(KINDS.get(item.get("type").text ?? "") ?? "Deployment", controller, {
        replicas: item.get("replicas"),
        strategy: { type: item.get("strategy").text ?? "Recreate" },
        selector: { matchLabels: labels },
        volumeClaimTemplates: claims.map((claim) => ({ spec: { accessModes: [claim.get("accessMode")] } })),
        template: {
          metadata: { labels: { ...toRecord(item.get("pod", "labels")), ...labels } },
          spec: {
            ...toRecord(values.get("defaultPodOptions"), item.get("pod")),
            containers: listEnabled(item.get("containers")).map(toContainer),
            initContainers: listEnabled(item.get("initContainers")).map(toContainer),
            volumes: persistence.flatMap((volume) => toVolume(volume, item.key)),
          },
        },
      });
    }),
    ...services.map((service) =>
      create("Service", service, {
        type: service.item.get("type"),
        selector: getLabels(service.item.get("controller").text ?? controllers[0]?.item.key),
      }),
    ),
    ...listNamed("ingress").map((ingress) => {
      const paths = ingress.item.get("hosts").items.flatMap((host) => host.get("paths").items);
      const backends = paths.map((path) => ({ backend: { service: { name: toBackend(path.get("service")) } } }));
      return create("Ingress", ingress, {
        ingressClassName: ingress.item.get("className"),
        rules: [{ http: { paths: backends } }],
      });
    }),
    ...listNamed("route").map((route) => {
      const backends = route.item.get("rules").items.flatMap((rule) => rule.get("backendRefs").items);
      const backendRefs = (backends[0] ? backends : [route.item.get("rules")]).map((one) => ({ name: toBackend(one) }));
      return create("HTTPRoute", route, { parentRefs: route.item.get("parentRefs"), rules: [{ backendRefs }] });
    }),
  ];
}

interface Named {
  readonly item: YamlConfigNode;
  readonly name: string;
}

function toContainer(container: YamlConfigNode): YamlConfigNode {
  const image = container.get("image");
  const env = container.get("env");
  const toVariable = (entry: YamlConfigNode) =>
    entry.isMapping
      ? {
          name: entry.key,
          value: entry.get("value"),
          valueFrom: firstExistingConfigNode(entry.get("valueFrom"), entry),
        }
      : { name: entry.key, value: entry };
  const probes = container.get("probes").entries.filter((probe) => isTrue(probe.get("enabled")));
  return createYamlTree(
    {
      ...toRecord(container),
      ...Object.fromEntries(
        probes.map((probe) => [`${probe.key}Probe`, createYamlTree(toRecord(probe.get("spec")), probe.at)]),
      ),
      name: container.key,
      image: `${image.get("repository").text}:${image.get("tag").text}`,
      env: env.isList ? env : env.entries.map((entry) => createYamlTree(toVariable(entry), entry.at)),
    },
    container.at,
  );
}

/** Converts an entry of `persistence` if it is a claim that this controller mounts and that other nodes cannot. */
function toVolume(volume: YamlConfigNode, controller: string): YamlConfigNode[] {
  const mounts = volume.get("advancedMounts");
  const isMounted = !mounts.exists || volume.get("globalMounts").exists || mounts.get(controller).exists;
  const isClaim = (volume.get("type").text ?? "persistentVolumeClaim") === "persistentVolumeClaim";
  if (!isMounted || !isClaim || volume.get("accessMode").text?.endsWith("Many")) return [];
  const claimName = volume.get("existingClaim").text ?? volume.key;
  return [createYamlTree({ name: volume.key, persistentVolumeClaim: { claimName } }, volume.at)];
}
