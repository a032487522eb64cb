import type { LocatedConfigEntry, SourceLocation } from "../../../../input/configFiles/configFileText.js";
import { YamlConfigNode } from "../../../../input/configFiles/yamlConfigTree.js";
import { createYamlTree, type YamlSource } from "../../../../input/configFiles/yamlTreeEdits.js";
import type { DataProduct } from "../../../catalog/classifyContainerImage.js";
import type { ConfigFinding } from "../../../model/importedService.js";
import { reportMissingBackups } from "../../../rules/redundancy.js";
import type { KubernetesManifest, ManifestIndex } from "../manifests.js";
import type { ClusterTypeName } from "../stateful/clusterTypes.js";
import type { DataStore } from "../stateful/dataStore.js";
import type { StoreMember } from "../stateful/detectStore.js";
import type { StoreConfig } from "../stateful/storeConfig.js";

/** A kind of custom resource from which an operator creates a data store. */
export interface Operator {
  readonly name: string;
  /** The API group and kind: "postgresql.cnpg.io/Cluster". */
  readonly kind: string;
  /** The keys of `spec` that are read or harmless, for `listUnreadSections`. Absent for a chart's values. */
  readonly knownKeys?: string;
  /** Returns the services that an object describes, the main one first, or none if they cannot be modeled. */
  read(object: KubernetesManifest, index: ManifestIndex): OperatedStore[];
}

/** A data store, as an operator's object describes it. */
export interface OperatedStore extends Pick<DataStore, "serviceNames" | "secretNames" | "fixes" | "unreadSettings"> {
  /** What follows the object's name in the name of its service. */
  readonly suffix?: string;
  /** What a proxy is, if the operator's name does not say so. */
  readonly title?: string;
  /** Absent for a stateless proxy. */
  readonly product?: DataProduct;
  readonly type?: ClusterTypeName | undefined;
  readonly pods: readonly OperatedPods[];
  readonly findings?: readonly (ConfigFinding | false | undefined)[];
  /** A label that holds the object's name, if users write the PodDisruptionBudget for these pods themselves. */
  readonly nameLabel?: string;
  /** Other objects that are part of it. */
  readonly parts?: readonly KubernetesManifest[];
  /** The object, or the suffix of another store of the same object, that it cannot work without. */
  readonly needs?:
    | {
        readonly object?: KubernetesManifest | undefined;
        readonly suffix?: string;
        readonly by: YamlConfigNode;
      }
    | undefined;
}

/** A set of alike pods. */
export interface OperatedPods extends Partial<Pick<StoreMember, "holdsData" | "votes" | "isReplica">> {
  /** What follows the service's name in the name of the set. */
  readonly suffix?: string;
  /** The node that holds their number, and the operator's default for it (1 if absent). */
  readonly count: YamlConfigNode;
  readonly defaultCount?: number;
  /** The nodes with the scheduling keys of a pod, such as `affinity` and `tolerations`. The first to have a key wins. */
  readonly scheduling: readonly YamlConfigNode[];
  /** The anti-affinity that the operator adds. */
  readonly antiAffinity?: { readonly topologyKey?: string | undefined; readonly isRequired: boolean } | false;
  readonly resources: YamlConfigNode;
  readonly storageClass?: YamlConfigNode | undefined;
  /** Set if the data is not on a persistent volume: the node that shows it. */
  readonly ephemeral?: YamlConfigNode | false | undefined;
  readonly config?: StoreConfig;
}

/** Reads pods whose count, scheduling keys and resources are directly in one node. */
export const readPods = (node: YamlConfigNode, countKey: string, rest: Partial<OperatedPods> = {}): OperatedPods => ({
  count: node.get(countKey),
  scheduling: [node],
  resources: node.get("resources"),
  ...rest,
});

/** Describes a proxy in front of an object's store. Its service and its Service are named like `db-pgbouncer`. */
export function describeProxy(object: KubernetesManifest, title: string, by: YamlConfigNode, pods: OperatedPods) {
  const suffix = `-${title.toLowerCase()}`;
  const serviceNames = appendSuffixes(object.name + suffix, "", "-replicas", "-unready");
  return { suffix, title, pods: [pods], serviceNames, needs: { object, by } } satisfies OperatedStore;
}

export const isTrue = ({ text }: YamlConfigNode): boolean => /^(true|yes|on)$/i.test(text ?? "");
export const isFalse = ({ text }: YamlConfigNode): boolean => /^(false|no|off)$/i.test(text ?? "");

export const appendSuffixes = (name: string, ...suffixes: readonly string[]): string[] =>
  suffixes.map((suffix) => name + suffix);

export const listTexts = (...nodes: readonly YamlConfigNode[]): string[] => nodes.flatMap(({ text }) => text ?? []);

/** Builds an object that a chart would create. */
export function createManifest(
  { apiVersion, ...id }: Pick<KubernetesManifest, "kind" | "name" | "namespace"> & { readonly apiVersion?: string },
  spec: YamlSource,
  at: SourceLocation,
): KubernetesManifest {
  const { kind, name, namespace } = id;
  const tree = createYamlTree({ apiVersion, kind, metadata: { name, namespace }, spec }, at);
  return { ...id, tree, metadata: tree.get("metadata"), spec: tree.get("spec"), status: tree.get("status") };
}

/** Returns a chart's value under its whole dotted key, which is how a fix must name it. */
export const getChartValue = (values: YamlConfigNode, key: string): YamlConfigNode =>
  values.get(...key.split(".")).withKey(key);

/** Creates the workload of a chart. Its count keeps its key, so that a fix names the chart's value. */
export function createDeployment(
  id: Parameters<typeof createManifest>[0],
  count: YamlConfigNode,
  template: YamlSource,
  at: SourceLocation,
): KubernetesManifest {
  const manifest = createManifest(id, { template }, at);
  const replicas = new YamlConfigNode(count.key, count.at, count.text ?? "1");
  return {
    ...manifest,
    spec: new YamlConfigNode("spec", at, new Map([...manifest.spec.keyedEntries, ["replicas", replicas]])),
  };
}

/** Picks children of a node under new names, given as `{newName: "oldName"}`. */
export const pickKeys = (node: YamlConfigNode, names: Readonly<Record<string, string>>): YamlConfigNode =>
  createYamlTree(Object.fromEntries(Object.entries(names).map(([name, key]) => [name, node.get(key)])), node.at);

/** Puts the affinity rules that an object has directly in a node under `affinity`, as in a pod. */
export const pickAffinity = (
  node: YamlConfigNode,
  podAntiAffinity = "podAntiAffinity",
  podAffinity = "podAffinity",
): YamlConfigNode =>
  createYamlTree({ affinity: pickKeys(node, { nodeAffinity: "nodeAffinity", podAntiAffinity, podAffinity }) }, node.at);

/** Nested settings are read to this depth, and up to this number. Aliases can make a small file describe a vast tree. */
const MAX_SETTING_DEPTH = 5;
const MAX_SETTINGS = 10_000;

/** Reads the settings below these nodes under their dotted names. A list is written with commas. */
export function readNestedSettings(...roots: readonly YamlConfigNode[]): StoreConfig {
  const entries: LocatedConfigEntry[] = [];
  const queue = roots.flatMap((root) => root.entries.map((node) => ({ key: node.key, node, depth: 1 })));
  for (const { key, node, depth } of queue) {
    const { text, items, at } = node;
    if (node.entries.length === 0) entries.push({ key, at, text: text ?? items.map((item) => item.text).join() });
    if (depth < MAX_SETTING_DEPTH && queue.length < MAX_SETTINGS)
      for (const child of node.entries) queue.push({ key: `${key}.${child.key}`, node: child, depth: depth + 1 });
  }
  return { entries, files: [] };
}

/** Reports a database for which the object configures no backups. */
export const reportNoBackups = ({ name, spec }: KubernetesManifest, change: string): ConfigFinding => ({
  ...reportMissingBackups(name, spec.at, { change }, "these files configure none"),
  severity: "warning",
});
