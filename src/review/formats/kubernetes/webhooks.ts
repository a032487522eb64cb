import type { YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import type { ConfigFinding, ImportedService } from "../../model/importedService.js";
import { createFinding } from "../../rules/findings.js";
import {
  hasAllLabels,
  type KubernetesManifest,
  listSameNamespaceManifests,
  matchesLabelSelector,
  matchesLabelValues,
} from "./manifests.js";
import type { KubernetesWorkload } from "./workloads.js";

/** The label that the API server gives every namespace. */
const NAMESPACE_LABEL = "kubernetes.io/metadata.name";

/** Lists the admission webhooks that reject the creation of pods while they are down. */
export const listPodWebhooks = (all: readonly KubernetesManifest[]): YamlConfigNode[] =>
  all
    .filter(({ kind }) => /^(Mutating|Validating)WebhookConfiguration$/.test(kind))
    .flatMap(({ tree }) => {
      const byDefault = tree.get("apiVersion").text?.endsWith("v1beta1") ? "Ignore" : "Fail";
      return tree
        .get("webhooks")
        .items.filter((webhook) => (webhook.get("failurePolicy").text ?? byDefault) === "Fail");
    })
    .filter((webhook) => webhook.get("rules").items.some(coversPodCreation));

function coversPodCreation(rule: YamlConfigNode): boolean {
  const lists = (key: string, ...wanted: string[]) =>
    rule.get(key).items.some(({ text = "" }) => text === "*" || wanted.includes(text));
  return (
    lists("operations", "CREATE") &&
    lists("apiGroups", "") &&
    lists("apiVersions", "v1") &&
    lists("resources", "pods", "pods/*", "*/*") &&
    rule.get("scope").text !== "Cluster"
  );
}

/** Finds a webhook that a workload serves and that must admit the workload's own pods. */
export function findSelfBlockingWebhook(
  { manifest, labels }: KubernetesWorkload,
  webhooks: readonly YamlConfigNode[],
  all: readonly KubernetesManifest[],
): YamlConfigNode | undefined {
  return webhooks.find((webhook) => {
    const [name, namespace] = ["name", "namespace"].map((key) => webhook.get("clientConfig", "service", key).text);
    if (!name || (namespace && manifest.namespace && namespace !== manifest.namespace)) return false;
    const service = listSameNamespaceManifests(manifest, all, "Service").find((other) => other.name === name);
    const selector = service?.spec.get("selector");
    const serves = selector ? selector.entries.length > 0 && hasAllLabels(selector, labels) : name === manifest.name;
    const byNamespace = webhook.get("namespaceSelector");
    const byObject = webhook.get("objectSelector");
    const own = manifest.namespace ?? namespace;
    const declared = all.find((other) => other.kind === "Namespace" && other.name === own)?.metadata.get("labels");
    return (
      serves &&
      (!byObject.exists || matchesLabelSelector(byObject, labels)) &&
      matchesLabelValues(byNamespace, (key) => (key === NAMESPACE_LABEL ? own : declared?.get(key).text))
    );
  });
}

/** Returns whether a webhook may exempt its own pods by something that the files do not decide. */
export const mayExemptItself = (webhook: YamlConfigNode): boolean => webhook.get("matchConditions").items.length > 0;

export function reportSelfBlockingWebhook(
  { name, replicas }: KubernetesWorkload,
  webhook: YamlConfigNode,
): ConfigFinding {
  const isDoubtful = mayExemptItself(webhook);
  const loss =
    replicas.value > 1
      ? `If all ${replicas.value} are down at once, which the estimate counts only if they share a node`
      : "Once its only pod is evicted or deleted";
  return createFinding("webhook-blocks-itself", {
    severity: isDoubtful ? "warning" : "error",
    at: webhook.at,
    text: `${name} serves an admission webhook with failurePolicy Fail that must admit its own pods${isDoubtful ? ", unless its matchConditions exempt them, as the estimate assumes" : ""}. ${loss}, no pod that the webhook covers can be created until an operator removes the webhook.`,
    change: `Exempt its namespace with a \`namespaceSelector\` on \`${NAMESPACE_LABEL}\`, or set \`failurePolicy: Ignore\`.`,
  });
}

/** Adds the finding about a webhook that blocks its own pods. If one node holds them all, only an operator replaces them. */
export function addWebhookDeadlock(
  service: ImportedService,
  workload: KubernetesWorkload,
  webhook: YamlConfigNode,
): ImportedService {
  const finding = reportSelfBlockingWebhook(workload, webhook);
  const { fields, findings = [] } = service;
  const sharesNode = Number(fields["pool.perHost"]?.value ?? 1) >= workload.replicas.value;
  if (mayExemptItself(webhook) || !sharesNode || fields["platform.name"]?.value !== "kubernetes")
    return { ...service, findings: [finding, ...findings] };
  const path = "platform.settings.blockedByWebhook";
  const unblocked = { [path]: undefined };
  // A second pod admits the replacement of the first.
  const withSecondPod = (other: ConfigFinding): ConfigFinding => {
    const fixed = other.effect?.fixed;
    if (!fixed?.fields?.pods) return other;
    return { ...other, effect: { ...other.effect!, fixed: { ...fixed, fields: { ...fixed.fields, ...unblocked } } } };
  };
  return {
    ...service,
    fields: { ...fields, [path]: { value: true, origin: "the webhook must admit its own pods", at: webhook.at } },
    othersServe: false,
    findings: [
      { ...finding, effect: { metric: "downtime", fixed: { fields: unblocked } } },
      ...findings.map(withSecondPod),
    ],
  };
}
