import type { SourceLocation } from "../../../input/configFiles/configFileText.js";
import type { YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { getOrCompute } from "../../../kernel/memoize.js";
import type { BuildContext } from "./buildContext.js";
import { compileTargetPattern, isLiteralPattern } from "./targetPattern.js";

/** A Kubernetes object during a build. */
export interface BuiltObject {
  tree: YamlConfigNode;
  /** Every name and namespace that it has had, because patches and references may use any of them. */
  readonly ids: { readonly name: string; readonly namespace: string }[];
  /** The prefixes and suffixes that it got, innermost first. They tell the copies of one base apart. */
  readonly affixes: string[];
}

export const getKind = (tree: YamlConfigNode): string => tree.get("kind").text ?? "";
export const getName = (tree: YamlConfigNode): string => tree.get("metadata", "name").text ?? "";
export const getNamespace = (tree: YamlConfigNode): string => tree.get("metadata", "namespace").text || "default";

export function getApiGroup(tree: YamlConfigNode): string {
  const [group = "", version] = (tree.get("apiVersion").text ?? "").split("/");
  return version === undefined ? "" : group;
}

/** What keeping and indexing an object costs, in steps of a build. */
const STEPS_PER_OBJECT = 200;

/** The objects that a kustomization has accumulated, in order and indexed by name. */
export class ObjectSet {
  readonly all = new Set<BuiltObject>();
  /** The `vars` and the name references of `configurations` of all bases. They apply when the build ends. */
  readonly variables: { readonly definition: YamlConfigNode; readonly source: BuiltObject }[] = [];
  readonly nameReferences: YamlConfigNode[] = [];
  private readonly byName = new Map<string, Set<BuiltObject>>();

  constructor(readonly context: BuildContext) {}

  add(tree: YamlConfigNode): void {
    this.context.spend(STEPS_PER_OBJECT, tree.at);
    this.context.spend(tree, tree.at);
    const object: BuiltObject = { tree, ids: [], affixes: [] };
    this.all.add(object);
    this.update(object, tree);
  }

  /** Takes over the result of a base. */
  absorb(base: ObjectSet): void {
    for (const object of base.all) {
      this.all.add(object);
      for (const { name } of object.ids) this.index(object, name);
    }
    for (const variable of base.variables) this.variables.push(variable);
    for (const reference of base.nameReferences) this.nameReferences.push(reference);
  }

  /** Replaces an object's content, or deletes the object. */
  update(object: BuiltObject, tree: YamlConfigNode | undefined): void {
    if (!tree) {
      this.all.delete(object);
      return;
    }
    this.context.spend(10, tree.at);
    object.tree = tree;
    const name = getName(tree);
    const namespace = getNamespace(tree);
    const last = object.ids.at(-1);
    if (last?.name === name && last.namespace === namespace) return;
    this.context.spend(name.length, tree.at);
    object.ids.push({ name, namespace });
    this.index(object, name);
  }

  updateAll(update: (tree: YamlConfigNode, object: BuiltObject) => YamlConfigNode): void {
    for (const object of this.all) this.update(object, update(object.tree, object));
  }

  /** Lists the objects that have or had a name. */
  listByName(name: string, at: SourceLocation): BuiltObject[] {
    const named = [...(this.byName.get(name) ?? [])];
    this.context.spend(named.length, at);
    return named.filter((object) => this.all.has(object));
  }

  /**
   * Finds the object that has the kind, name and namespace of a patch. Kustomize 5 fails if only the namespace differs;
   * earlier versions did not, so the only object of that kind and name is accepted too.
   */
  findSame(tree: YamlConfigNode): BuiltObject | undefined {
    const name = getName(tree);
    const namespace = getNamespace(tree);
    const named = this.listByName(name, tree.at).filter((object) => getKind(object.tree) === getKind(tree));
    const exact = named.find(({ ids }) => ids.some((id) => id.name === name && id.namespace === namespace));
    return exact ?? (named.length === 1 ? named[0] : undefined);
  }

  /** Lists the objects that the `target` of a patch or the selector of a replacement matches. */
  select(target: YamlConfigNode): BuiltObject[] {
    const matches = compileTarget(target, this.context);
    const name = target.get("name").text ?? "";
    const candidates = isLiteralPattern(name) ? this.listByName(name, target.at) : [...this.all];
    this.context.spend(candidates.length * Math.ceil((name.length + 1) / 50), target.at);
    return candidates.filter(matches);
  }

  private index(object: BuiltObject, name: string): void {
    getOrCompute(this.byName, name, () => new Set<BuiltObject>()).add(object);
  }
}

/** The values that each field of a target is matched against. For names, these are the original and the current one. */
const TARGET_FIELDS: Readonly<Record<string, (object: BuiltObject) => string[]>> = {
  kind: ({ tree }) => [getKind(tree)],
  name: ({ tree, ids }) => [ids[0]!.name, getName(tree)],
  namespace: ({ tree, ids }) => [ids[0]!.namespace, getNamespace(tree)],
  group: ({ tree }) => [getApiGroup(tree)],
  version: ({ tree }) => (tree.get("apiVersion").text ?? "").split("/").slice(-1),
};

function compileTarget(target: YamlConfigNode, { notes }: BuildContext): (object: BuiltObject) => boolean {
  const tests = Object.entries(TARGET_FIELDS).flatMap(([key, listValues]) => {
    const { text, at } = target.get(key);
    if (!text) return [];
    const matches = compileTargetPattern(text);
    if (!matches) notes.omit(at, "The changes to this target, whose regular expression hasim cannot evaluate.");
    return [(object: BuiltObject) => matches !== undefined && listValues(object).some(matches)];
  });
  const labels = compileSelector(target.get("labelSelector").text);
  const annotations = compileSelector(target.get("annotationSelector").text);
  return (object) =>
    tests.every((test) => test(object)) &&
    labels(object.tree.get("metadata", "labels")) &&
    annotations(object.tree.get("metadata", "annotations"));
}

const MAX_SELECTOR_LENGTH = 1000;

/** Compiles a selector in the notation of kubectl: `app=web,tier in (a, b),!canary`. */
function compileSelector(selector = ""): (labels: YamlConfigNode) => boolean {
  const terms = selector.slice(0, MAX_SELECTOR_LENGTH).match(/(?:\([^()]*\)|[^,])+/g) ?? [];
  const tests = terms.map((term) => {
    const [, not, key = "", operator, list = ""] =
      /^(!?) ?([^\s!=]*) ?(!=|==?|in\b|notin\b)?(.*)$/.exec(term.trim().replace(/\s+/g, " ")) ?? [];
    const values = list.split(",").map((value) => value.replace(/[() ]/g, ""));
    const isNegated = not === "!" || operator === "!=" || operator === "notin";
    return (labels: YamlConfigNode): boolean => {
      const { text } = labels.get(key);
      return isNegated !== (text !== undefined && (!operator || values.includes(text)));
    };
  });
  return (labels) => tests.every((test) => test(labels));
}
