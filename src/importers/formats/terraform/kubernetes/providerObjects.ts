import type { YamlConfigNode } from "../../../../input/configFiles/yamlConfigTree.js";
import { createYamlScalar } from "../../../../input/configFiles/yamlTreeEdits.js";
import { groupBy } from "../../../../kernel/collections.js";
import { getAttribute, listKnownNames } from "../attributes.js";
import type { TerraformResource } from "../parseResources.js";
import { getOriginalKey } from "../translatedResource.js";
import { findStoreProduct, isAddOn } from "./helmReleases.js";
import { type DeclaredWorkload, getNamespace, type WorkloadRoute } from "./workload.js";

const read = ({ values }: TerraformResource, ...path: string[]): YamlConfigNode => getAttribute(values, ...path);

const getName = (resource: TerraformResource): string => read(resource, "metadata", "name").text ?? "";

/** Lists the names of the Services that an Ingress routes to. */
const listBackends = (node: YamlConfigNode): string[] =>
  node.key === "service_name" || node.key === "service"
    ? [node.text ?? getAttribute(node, "name").text ?? ""]
    : [...node.items, ...node.entries].flatMap(listBackends);

const isAlb = (ingress: TerraformResource): boolean =>
  read(ingress, "spec", "ingress_class_name").text === "alb" ||
  read(ingress, "metadata", "annotations").entries.some(({ key }) => key.startsWith("alb.ingress."));

/** Lists the Services that the Ingresses of the Kubernetes provider route to. */
export const listIngressRoutes = (
  resources: readonly TerraformResource[],
): (WorkloadRoute & { service: string; namespace: string })[] =>
  resources
    .filter(({ type }) => /^kubernetes_ingress(?:_v1)?$/.test(type))
    .flatMap((ingress) =>
      listBackends(ingress.values.get("spec")).map((service) => ({
        service,
        namespace: getNamespace(ingress),
        at: ingress.at,
        origin: ingress.type,
        isAlb: isAlb(ingress),
      })),
    );

/** Lists the Deployments and StatefulSets of the Kubernetes provider, with their Services and autoscalers. */
export function listProviderWorkloads(resources: readonly TerraformResource[]): DeclaredWorkload[] {
  const byType = groupBy(resources, ({ type }) => type.replace(/^kubernetes_|_v\d\w*$/g, ""));
  const listLabels = (node: YamlConfigNode): string[] => node.keyedEntries.map(([key, { text }]) => `${key}=${text}`);
  const listSelectors = (service: TerraformResource): string[] => listLabels(read(service, "spec", "selector"));
  const byLabel = groupBy(
    byType.get("service") ?? [],
    (service) => `${getNamespace(service)}/${listSelectors(service)[0]}`,
  );
  const scalers = groupBy(
    byType.get("horizontal_pod_autoscaler") ?? [],
    (scaler) => read(scaler, "spec", "scale_target_ref", "name").text,
  );
  return ["deployment", "stateful_set"].flatMap((type) =>
    (byType.get(type) ?? []).flatMap((source): DeclaredWorkload[] => {
      const [name, pod] = [getName(source), read(source, "spec", "template")];
      if (isAddOn(name, getNamespace(source))) return [];
      const labels = listLabels(getAttribute(pod, "metadata", "labels"));
      const services = labels
        .flatMap((label) => byLabel.get(`${getNamespace(source)}/${label}`) ?? [])
        .filter((service) => listSelectors(service).every((label) => labels.includes(label)));
      const open = services.find((service) => read(service, "spec", "type").text === "LoadBalancer");
      const [scaler] = scalers.get(name) ?? [];
      const stated = scaler ? read(scaler, "spec", "min_replicas") : read(source, "spec", "replicas");
      const image = getAttribute(pod, "spec", "container", "image").text ?? "";
      const workload = {
        source,
        label: type === "deployment" ? "a Kubernetes Deployment" : "a Kubernetes StatefulSet",
        settings: getAttribute(pod, "spec"),
        replicas: stated.text ? stated : createYamlScalar(stated, "1"),
        fix: `Set \`${getOriginalKey(stated)} = 2\`.`,
        store: findStoreProduct(image.split("/").at(-1)!.split(":")[0]!),
        hosts: services.flatMap((service) => listKnownNames(read(service, "metadata", "name"))),
        route: open && { at: open.at, origin: "a Service of type LoadBalancer" },
      };
      return [workload];
    }),
  );
}
