import type { ImportedTextFile } from "../../../input/configFiles/configFileText.js";
import {
  firstExistingConfigNode,
  parseYamlConfigDocuments,
  type YamlConfigNode,
} from "../../../input/configFiles/yamlConfigTree.js";
import { groupBy } from "../../../kernel/collections.js";
import { memoize } from "../../../kernel/memoize.js";
import type { ImportDiagnostics } from "../../model/configValueReader.js";
import { extractLeadingIdentifier } from "../shared/replicaZonesAndFindings.js";
import { resolveDuplicateObjects } from "./duplicateObjects.js";

/** A Kubernetes API object. */
export interface KubernetesManifest {
  readonly kind: string;
  readonly name: string;
  /** Absent if the object goes into whichever namespace the file is applied to. */
  readonly namespace: string | undefined;
  readonly metadata: YamlConfigNode;
  readonly spec: YamlConfigNode;
  readonly status: YamlConfigNode;
  /** The whole object, for its other keys: `apiVersion`, a ConfigMap's `data`. */
  readonly tree: YamlConfigNode;
  /** Set if it is inferred from the values of a chart whose templates are not among the files. */
  readonly isInferred?: boolean;
  /** For an object of a chart's missing dependency: the key of the dependency in the chart's values. */
  readonly valuesSection?: string | undefined;
}

/** The key that marks a generated ConfigMap or Secret whose env file is missing, so that its keys are unknown. */
export const UNREAD_ENV_FILE = "unreadEnvFile";

/** The kind of a Secret from an example file. Its keys are used if the real Secret is missing. Its values are ignored. */
export const EXAMPLE_SECRET = "ExampleSecret";

/**
 * Looks up a key, also in capitalized form. `kubectl cluster-info dump` in 1.8 capitalized its keys and wrote neither
 * `kind` nor `metadata`.
 */
export const getManifestField = (tree: YamlConfigNode, key: string): YamlConfigNode =>
  firstExistingConfigNode(tree.get(key), tree.get(key[0]!.toUpperCase() + key.slice(1)));

/** Parses the objects of all documents and lists. An object that is defined several times is returned once. */
export function parseKubernetesManifests(
  sources: readonly ImportedTextFile[],
  notes: ImportDiagnostics,
): KubernetesManifest[] {
  const all = sources.flatMap(parseYamlConfigDocuments).flatMap((tree) => flattenList(tree, ""));
  const renderedFiles = new Set(sources.filter((source) => "documents" in source).map(({ file }) => file));
  // A deployed Node only adds labels and taints to one that exists, and says nothing about the others.
  const objects = all.filter(
    ({ kind, status, tree }) => kind !== "Node" || status.exists || !renderedFiles.has(tree.at.file),
  );
  return resolveDuplicateObjects(objects, renderedFiles, notes).flatMap(({ definition, tree }) =>
    tree === definition.tree ? definition : flattenList(tree, definition.kind),
  );
}

/** What an example has in place of the namespace that it will be applied to. */
const NAMESPACE_PLACEHOLDER = /^(?:your[-_]\w*namespace[\w-]*|namespace[-_]here|(?:change|replace)[-_]?me)$/i;

function flattenList(tree: YamlConfigNode, itemKind: string): KubernetesManifest[] {
  const status = getManifestField(tree, "status");
  const kind =
    extractLeadingIdentifier(tree.get("kind").text) ??
    (getManifestField(status, "nodeInfo").exists ? "Node" : itemKind);
  const { items } = firstExistingConfigNode(getManifestField(tree, "items"), tree.get("objects"), tree);
  if (items.length > 0 || kind.endsWith("List"))
    return items.flatMap((item) => flattenList(item, kind.replace(/List$/, "")));
  const metadata = firstExistingConfigNode(tree.get("metadata"), tree);
  const [name = kind, written] = ["name", "namespace"].map((key) => extractLeadingIdentifier(metadata.get(key).text));
  const namespace = NAMESPACE_PLACEHOLDER.test(written ?? "") ? undefined : written;
  return kind === "" ? [] : [{ kind, name, namespace, metadata, spec: getManifestField(tree, "spec"), status, tree }];
}

/** Finds objects by kind and namespace. An object without a namespace is in all of them. */
export interface ManifestIndex {
  list(kind: string, namespace?: string): readonly KubernetesManifest[];
  find(kind: string, name: string | undefined, namespace?: string): KubernetesManifest | undefined;
}

/** Returns the index of a list of objects, which is built on first use. */
export const indexManifests = memoize((all: readonly KubernetesManifest[]): ManifestIndex => {
  const byKind = groupBy(all, ({ kind }) => kind);
  const byNamespace = groupBy(all, ({ kind, namespace = "" }) => `${kind} ${namespace}`);
  const byName = groupBy(all, ({ kind, name }) => `${kind} ${name}`);
  return {
    list(kind, namespace) {
      if (!namespace) return byKind.get(kind) ?? [];
      const [own = [], anywhere = []] = [namespace, ""].map((name) => byNamespace.get(`${kind} ${name}`));
      return own.length === 0 ? anywhere : anywhere.length === 0 ? own : [...own, ...anywhere];
    },
    find: (kind, name, namespace) =>
      byName.get(`${kind} ${name}`)?.find((one) => !namespace || (one.namespace ?? namespace) === namespace),
  };
}, new WeakMap());

/** Lists the objects of a kind that are in the same namespace as a given object. */
export const listSameNamespaceManifests = (
  { namespace }: KubernetesManifest,
  all: readonly KubernetesManifest[],
  kind: string,
): readonly KubernetesManifest[] => indexManifests(all).list(kind, namespace);

/** Names an object, with its namespace or its kind if those of the same name need them to be told apart. */
export function nameAmongNamesakes(
  object: KubernetesManifest,
  same: readonly KubernetesManifest[],
  isTaken = false,
): string {
  const { name, namespace, kind } = object;
  const neighbors = same.filter((other) => other.namespace === namespace).length;
  return [neighbors < same.length && namespace, (isTaken || neighbors > 1) && kind, name].filter(Boolean).join("/");
}

export const hasAllLabels = (wanted: YamlConfigNode, labels: YamlConfigNode): boolean =>
  wanted.entries.every(({ key, text = "" }) => labels.get(key).text === text);

/** Whether labels match a selector. An empty selector matches everything, and a missing one nothing. */
export const matchesLabelSelector = (selector: YamlConfigNode, labels: YamlConfigNode): boolean =>
  selector.exists && matchesLabelValues(selector, (key) => labels.get(key).text);

/** Whether the labels that a function looks up meet every requirement of a selector. A missing selector has none. */
export const matchesLabelValues = (selector: YamlConfigNode, getLabel: (key: string) => string | undefined): boolean =>
  selector.get("matchLabels").entries.every(({ key, text = "" }) => getLabel(key) === text) &&
  selector
    .get("matchExpressions")
    .items.every((expression) => matchesExpression(expression, getLabel(expression.get("key").text ?? "")));

export function matchesExpression(expression: YamlConfigNode, label: string | undefined): boolean {
  const values = expression.get("values").items.map(({ text }) => text);
  const results: Record<string, boolean> = {
    In: values.includes(label),
    NotIn: !values.includes(label),
    Exists: label !== undefined,
    DoesNotExist: label === undefined,
    Gt: Number(label) > Number(values[0]),
    Lt: Number(label) < Number(values[0]),
  };
  return results[expression.get("operator").text ?? ""] === true;
}

export const POD_RESOURCE_NAMES = ["cpu", "memory"] as const;
export type CpuMemoryAmounts = Readonly<Record<(typeof POD_RESOURCE_NAMES)[number], number>>;

export const createCpuMemoryAmounts = (get: (resource: keyof CpuMemoryAmounts) => number): CpuMemoryAmounts => ({
  cpu: get("cpu"),
  memory: get("memory"),
});

/**
 * Parses a quantity such as 250m, 2Gi or 129e6 into cores or bytes. An invalid one is reported as unmodeled, because
 * everything else can be analyzed without it.
 */
export function parseCpuOrMemoryQuantity(
  { key, text, at }: YamlConfigNode,
  notes: ImportDiagnostics,
): number | undefined {
  if (text === undefined) return undefined;
  const [, number, unit] = /^\+?((?:\d+(?:\.\d*)?|\.\d+)(?:[eE][+-]?\d\d?)?)(m|k|Ki|[MGTPE]i?)?$/.exec(text) ?? [];
  if (number === undefined) {
    notes.omit(at, `This ${key} value, which is not a quantity such as 250m or 2Gi.`);
    return undefined;
  }
  if (unit === "m") return Number(number) / 1000;
  const steps = unit ? "KMGTPE".indexOf(unit[0]!.toUpperCase()) + 1 : 0;
  return Array.from({ length: steps }).reduce<number>((size) => size * (unit?.[1] ? 1024 : 1000), Number(number));
}

/** Counts the Deployments and StatefulSets in YAML without parsing it, which takes seconds if there are thousands. */
export const countWorkloadsInYamlText = (text: string): number =>
  text.match(/^(?:[- ] )?kind: *["']?(?:Deployment|StatefulSet)\b/gm)?.length ?? 0;
