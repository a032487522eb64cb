import { hostOf, isLocal, type Place } from "../../input/source/source.js";
import type { Tree } from "../../input/source/tree.js";
import type { Notes } from "../description/notes.js";
import { assumed, type Service, type Value } from "../description/service.js";
import { voterFindings } from "../description/voters.js";

/** The distributed configuration store (DCS) that holds Patroni's leader key, as the file names it. */
export interface Dcs {
  readonly name: string;
  readonly at: Place;
  /** The value of the platform's `store` setting. */
  readonly store: Value<string>;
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

export function dcsIn(file: Tree, notes: Notes): Dcs | undefined {
  const [first, ...others] = STORES.filter(({ key }) => file.get(key).exists);
  if (first === undefined) return undefined;
  for (const { key } of others)
    notes.leaveOut(file.get(key).at, `${key}: Patroni uses one store, and ${first.key} is taken`);
  const { key, name, store } = first;
  const section = file.get(key);
  const addresses = ["hosts", "host", "url", "self_addr", "partner_addrs"]
    .flatMap((of) => [section.get(of), ...section.get(of).items])
    .flatMap(({ text }) => text?.match(/[^\s,'"]+/g) ?? []);
  return {
    name,
    at: section.at,
    store: store
      ? { value: store, why: key, at: section.at }
      : assumed("etcd", "a key of Patroni's own Raft runs out as one of etcd does"),
    hosts: [...new Set(addresses)].map(hostOf),
    isBuiltIn: store === undefined,
  };
}

/**
 * Builds the DCS as a service that the database depends on. A single local address is an agent, or one member of
 * several.
 */
export function dcsService({ name, at, hosts, isBuiltIn }: Dcs): Service | undefined {
  if (hosts.length === 0) return undefined;
  const findings = hosts.length === 1 && isLocal(hosts[0]!) ? [] : voterFindings(hosts.length, at, `member of ${name}`);
  const why = `addresses of ${name}`;
  return {
    name,
    at,
    summary: name,
    design: "majorityDecides",
    fields: { nodes: hosts.length > 1 ? { value: hosts.length, why, at } : assumed(1, why) },
    hosts,
    standIn: {
      formats: [name],
      isAside: true,
      leavesOut: `that Patroni rides out what is shorter than retry_timeout: each outage of ${name} counts in full`,
    },
    findings: findings.map((one) => ({
      ...one,
      text: `${isBuiltIn ? "" : "if the file names all of them, "}${one.text}; without its store the primary stops writing`,
    })),
  };
}
