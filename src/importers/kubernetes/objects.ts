import type { Source } from "../../input/source/source.js";
import { either, type Tree, treesOf } from "../../input/source/tree.js";
import type { Notes } from "../description/notes.js";
import { nameOf } from "../description/replicas.js";

/** A Kubernetes API object. */
export interface Manifest {
  readonly kind: string;
  readonly name: string;
  /** Absent if the object goes into whichever namespace the file is applied to. */
  readonly namespace: string | undefined;
  readonly metadata: Tree;
  readonly spec: Tree;
  readonly status: Tree;
}

/**
 * Looks up a key, also in capitalized form. `kubectl cluster-info dump` in 1.8 capitalized its keys and wrote neither
 * `kind` nor `metadata`.
 */
export const field = (tree: Tree, key: string): Tree =>
  either(tree.get(key), tree.get(key[0]!.toUpperCase() + key.slice(1)));

/** Parses the objects of all documents and lists. The last of duplicate objects wins. */
export function manifestsIn(sources: readonly Source[]): Manifest[] {
  const all = sources.flatMap(treesOf).flatMap((tree) => unlisted(tree, ""));
  return [...new Map(all.map((one) => [`${one.kind} ${one.namespace} ${one.name}`, one])).values()];
}

function unlisted(tree: Tree, ofList: string): Manifest[] {
  const status = field(tree, "status");
  const kind = nameOf(tree.get("kind").text) ?? (field(status, "nodeInfo").exists ? "Node" : ofList);
  const { items } = either(field(tree, "items"), tree.get("objects"), tree);
  if (items.length > 0 || kind.endsWith("List"))
    return items.flatMap((one) => unlisted(one, kind.replace(/List$/, "")));
  const metadata = either(tree.get("metadata"), tree);
  const [name = kind, namespace] = ["name", "namespace"].map((key) => nameOf(metadata.get(key).text));
  return kind === "" ? [] : [{ kind, name, namespace, metadata, spec: field(tree, "spec"), status }];
}

/** Lists the objects of a kind that are in the same namespace as a given object. */
export const beside = ({ namespace }: Manifest, all: readonly Manifest[], kind: string): Manifest[] =>
  all.filter((one) => one.kind === kind && (!one.namespace || !namespace || one.namespace === namespace));

export const hasLabels = (wanted: Tree, labels: Tree): boolean =>
  wanted.entries.every(({ key, text = "" }) => labels.get(key).text === text);

/** Whether labels match a selector. An empty selector matches everything, and a missing one nothing. */
export const selects = (selector: Tree, labels: Tree): boolean =>
  selector.exists &&
  hasLabels(selector.get("matchLabels"), labels) &&
  selector.get("matchExpressions").items.every((expression) => holds(expression, labels));

function holds(expression: Tree, labels: Tree): boolean {
  const label = labels.get(expression.get("key").text ?? "").text;
  const values = expression.get("values").items.map(({ text }) => text);
  const answers: Record<string, boolean> = {
    In: values.includes(label),
    NotIn: !values.includes(label),
    Exists: label !== undefined,
    DoesNotExist: label === undefined,
    Gt: Number(label) > Number(values[0]),
    Lt: Number(label) < Number(values[0]),
  };
  return answers[expression.get("operator").text ?? ""] === true;
}

export const RESOURCES = ["cpu", "memory"] as const;
export type Amounts = Readonly<Record<(typeof RESOURCES)[number], number>>;

export const amounts = (of: (resource: keyof Amounts) => number): Amounts => ({ cpu: of("cpu"), memory: of("memory") });

/**
 * Parses a quantity such as 250m, 2Gi or 129e6 into cores or bytes. An invalid one is reported as an omission, because
 * everything else can be analyzed without it.
 */
export function quantityOf({ key, text, at }: Tree, notes: Notes): number | undefined {
  if (text === undefined) return undefined;
  const [, number, unit] = /^\+?((?:\d+(?:\.\d*)?|\.\d+)(?:[eE][+-]?\d\d?)?)(m|k|Ki|[MGTPE]i?)?$/.exec(text) ?? [];
  if (number === undefined) {
    notes.leaveOut(at, `${key}: it is no quantity, as 250m or 2Gi are`);
    return undefined;
  }
  if (unit === "m") return Number(number) / 1000;
  const steps = unit ? "KMGTPE".indexOf(unit[0]!.toUpperCase()) + 1 : 0;
  return Array.from({ length: steps }).reduce<number>((size) => size * (unit?.[1] ? 1024 : 1000), Number(number));
}
