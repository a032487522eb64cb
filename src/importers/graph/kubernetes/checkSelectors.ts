import { isTemplatePlaceholder } from "../../../input/configFiles/configFileText.js";
import { groupBy } from "../../../kernel/collections.js";
import type { KubernetesManifest } from "../../kubernetes/manifests.js";
import type { ResolvedWorkload } from "../../kubernetes/stateful/dataStore.js";
import type { ConfigFinding } from "../../shared/importedService.js";
import { NamespacedIndex } from "./namespacedIndex.js";
import { isService, type ServiceDirectory } from "./serviceDirectory.js";

/** Labels that name an application. Others, such as `role`, may be set while a pod runs. */
const NAME_LABEL = /^(?:app|name|component|app\.kubernetes\.io\/(?:name|instance|component))$/;

const toStem = (name: string): string => name.replace(/-(?:service|svc|deployment|deploy)$/, "");

/** Finds, by workload, the Services that are named after it but whose selector matches no pod. */
export function checkServiceSelectors(
  manifests: readonly KubernetesManifest[],
  workloads: readonly ResolvedWorkload[],
  directory: ServiceDirectory,
): Map<string, ConfigFinding[]> {
  const byStem = new NamespacedIndex<ResolvedWorkload>();
  for (const one of workloads)
    if (one.manifest.tree.get("spec", "template").exists && one.store?.members.length !== 0)
      byStem.add(one.manifest.namespace, toStem(one.manifest.name), one);
  const found = manifests
    .filter((manifest) => isService(manifest) && directory.select(manifest).length === 0)
    .flatMap(({ name, namespace, spec }) => {
      const [workload, other] = byStem.get(namespace, toStem(name));
      if (!workload || other) return [];
      const wrong = spec.get("selector").entries.find(({ key, text = "" }) => {
        const label = workload.labels.get(key).text;
        return NAME_LABEL.test(key) && text !== label && ![text, label ?? ""].some(isTemplatePlaceholder);
      });
      if (!wrong) return [];
      const finding: ConfigFinding = {
        code: "service-selects-nothing",
        severity: "error",
        at: wrong.at,
        text: `The Service ${name} matches no pod, because its selector and the pods of ${workload.name} differ in the label \`${wrong.key}\`. Requests to it fail. The estimates assume that this is corrected.`,
        change: "Make the selector match the labels in `spec.template.metadata`.",
      };
      return { name: workload.name, finding };
    });
  return new Map(
    [...groupBy(found, ({ name }) => name)].map(([name, all]) => [name, all.map(({ finding }) => finding)]),
  );
}
