import {
  isLoopbackOrWildcardHost,
  isTemplatePlaceholder,
  type SourceLocation,
} from "../../../input/configFiles/configFileText.js";
import type { ConfigFinding, ImportedFailureDomain, ImportedService } from "../../model/importedService.js";

/**
 * Detects nodes that share an address and so fail together. Returns their hosts as failure domains, and a finding.
 * @param needsAll whether the loss of any node is an outage. More hosts then only add failures, until that is fixed.
 */
export function detectNodesOnSameHost(
  hosts: readonly string[],
  at: SourceLocation,
  needsAll = false,
): Pick<ImportedService, "domains"> & { findings: ConfigFinding[] } {
  const names = hosts.map((host) => (isLoopbackOrWildcardHost(host) ? "localhost" : host));
  const domains = [...new Set(names)].map(
    (name): ImportedFailureDomain => ({ name, kind: "host", nodes: names.filter((other) => other === name).length }),
  );
  const [fullest] = domains.toSorted((a, b) => b.nodes - a.nodes);
  if (domains.length === hosts.length || hosts.some(isTemplatePlaceholder)) return { findings: [] };
  const separate = hosts.map((_, i): ImportedFailureDomain => ({ name: `host ${i + 1}`, kind: "host", nodes: 1 }));
  const finding: ConfigFinding = {
    code: "one-host",
    severity: "warning",
    at,
    text: `${fullest!.nodes} of the ${hosts.length} nodes run on ${fullest!.name}. If that host fails, they fail together.`,
    change: needsAll
      ? "First make the service survive the loss of one node. Then run each node on its own host."
      : "Run each node on its own host.",
    effect: needsAll ? undefined : { metric: "downtime", fixed: { domains: separate } },
  };
  return { domains, findings: [finding] };
}
