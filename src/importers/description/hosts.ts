import { isLocal, isPlaceholder, type Place } from "../../input/source/source.js";
import type { Domain, Finding, Service } from "./service.js";

/** Detects nodes that share an address and so fail together. Returns their hosts as failure domains, and a finding. */
export function sharedHosts(hosts: readonly string[], at: Place): Pick<Service, "domains"> & { findings: Finding[] } {
  const names = hosts.map((host) => (isLocal(host) ? "localhost" : host));
  const domains = [...new Set(names)].map(
    (name): Domain => ({ name, kind: "host", nodes: names.filter((one) => one === name).length }),
  );
  const [fullest] = domains.toSorted((a, b) => b.nodes - a.nodes);
  if (domains.length === hosts.length || hosts.some(isPlaceholder)) return { findings: [] };
  const apart = hosts.map((_, i): Domain => ({ name: `host ${i + 1}`, kind: "host", nodes: 1 }));
  const finding: Finding = {
    code: "one-host",
    severity: "warning",
    at,
    text: `${fullest!.nodes} of ${hosts.length} nodes are on ${fullest!.name}, and are lost with it together`,
    change: "give each a host of its own",
    effect: { of: "downtime", mended: { domains: apart } },
  };
  return { domains, findings: [finding] };
}
