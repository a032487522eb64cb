import {
  extractHost,
  isLoopbackOrWildcardHost,
  isTemplatePlaceholder,
  type SourceLocation,
} from "../../input/configFiles/configFileText.js";
import type { YamlConfigNode } from "../../input/configFiles/yamlConfigTree.js";
import type { ImportDiagnostics } from "../shared/configValueReader.js";
import { createAssumedValue, type ImportedService, type ImportedValueWithOrigin } from "../shared/importedService.js";
import { checkVoterCount } from "../shared/quorumService.js";

/** The distributed configuration store (DCS) that holds Patroni's leader key, as the file names it. */
export interface PatroniDcs {
  readonly name: string;
  readonly at: SourceLocation;
  /** The value of the platform's `store` setting. */
  readonly store: ImportedValueWithOrigin<string>;
  /** One host per address; empty if they are discovered. */
  readonly hosts: readonly string[];
  /** Whether the Patroni nodes run the store themselves. */
  readonly isBuiltIn: boolean;
}

/** The stores by config section, in the order in which Patroni looks for them. */
const STORES = [
  { key: "consul", name: "Consul", store: "consul" },
  { key: "etcd", name: "etcd", store: "etcd" },
  { key: "etcd3", name: "etcd", store: "etcd" },
  { key: "exhibitor", name: "ZooKeeper", store: "zookeeper" },
  { key: "kubernetes", name: "the Kubernetes API", store: "kubernetes" },
  { key: "raft", name: "its own Raft" },
  { key: "zookeeper", name: "ZooKeeper", store: "zookeeper" },
];

export function parsePatroniDcs(file: YamlConfigNode, notes: ImportDiagnostics): PatroniDcs | undefined {
  const [first, ...others] = STORES.filter(({ key }) => file.get(key).exists);
  if (first === undefined) return undefined;
  for (const { key } of others)
    notes.omit(file.get(key).at, `The ${key} section. Patroni uses only one DCS, and the model uses ${first.key}.`);
  const { key, name, store } = first;
  const section = file.get(key);
  const addresses = ["hosts", "host", "url", "self_addr", "partner_addrs"]
    .flatMap((field) => [section.get(field), ...section.get(field).items])
    .flatMap(({ text }) => text?.match(/[^\s,'"]+/g) ?? []);
  return {
    name,
    at: section.at,
    store: store
      ? { value: store, origin: key, at: section.at }
      : createAssumedValue("etcd", "the leader key expires in Patroni's built-in Raft as it does in etcd"),
    hosts: [...new Set(addresses)].map(extractHost),
    isBuiltIn: store === undefined,
  };
}

/**
 * Builds the DCS as a service that the database depends on. A single local address is an agent, or one member of
 * several. A single remote one is modeled as a server, because its outages are most of the database's.
 */
export function buildPatroniDcsService({ name, at, hosts, isBuiltIn }: PatroniDcs): ImportedService | undefined {
  if (hosts.length === 0) return undefined;
  const label = isBuiltIn ? "Patroni's built-in Raft" : name;
  const isUnknown = hosts.length === 1 && (isLoopbackOrWildcardHost(hosts[0]!) || isTemplatePlaceholder(hosts[0]!));
  const isSingleServer = hosts.length === 1 && !isUnknown && !isBuiltIn;
  const findings = isUnknown ? [] : checkVoterCount(hosts.length, at, label, "member");
  const origin = `addresses of ${name}`;
  return {
    name,
    at,
    summary: label,
    design: "majorityDecides",
    fields: {
      nodes:
        hosts.length > 1
          ? { value: hosts.length, origin, at }
          : createAssumedValue(1, `${name} has one member, because the file lists one address`),
    },
    hosts,
    stub: {
      formats: [name],
      ...(!isSingleServer && { isUnmodeled: true }),
      omission: `Patroni's tolerance of DCS outages shorter than retry_timeout. Every outage of ${name} counts in full.`,
    },
    findings: findings.map((finding) => ({
      ...finding,
      text: `${finding.text} Without its DCS, Patroni demotes the primary and writes stop.${isBuiltIn ? "" : " This assumes that the file lists every member."}`,
    })),
  };
}
