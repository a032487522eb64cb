import { getOrCompute } from "../../../../kernel/memoize.js";
import type { ConfigFinding } from "../../../model/importedService.js";
import { createFinding } from "../../../rules/findings.js";
import type { KubernetesManifest } from "../manifests.js";
import { isService, type ServiceDirectory } from "./serviceDirectory.js";

/** Finds, by workload, the Services that are named after it but whose selector matches no pod. */
export function checkServiceSelectors(
  manifests: readonly KubernetesManifest[],
  directory: ServiceDirectory,
): Map<string, ConfigFinding[]> {
  const findings = new Map<string, ConfigFinding[]>();
  for (const service of manifests.filter(isService)) {
    const wrong = directory.findWrongSelector(service);
    if (!wrong) continue;
    const isFatal = !directory.isSelected(wrong.name);
    getOrCompute(findings, wrong.name, () => []).push(
      createFinding("service-selects-nothing", {
        isFatal,
        at: wrong.label.at,
        text: `The Service ${service.name} matches no pod, because its selector and the pods of ${wrong.name} differ in the label \`${wrong.label.key}\`. Requests to it fail.${isFatal ? "" : " The estimates assume that clients use another Service of these pods."}`,
      }),
    );
  }
  return findings;
}
