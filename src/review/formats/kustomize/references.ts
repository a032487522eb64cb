import type { YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { createYamlScalar, mapYamlChildren, updateYamlPath } from "../../../input/configFiles/yamlTreeEdits.js";
import { groupBy, maxBy, unique } from "../../../kernel/collections.js";
import type { BuildContext } from "./buildContext.js";
import { CLUSTER_SCOPED_KINDS, NAME_REFERENCE_FIELDS, parseFieldSpecs, VARIABLE_FIELDS } from "./fieldSpecs.js";
import { type BuiltObject, getKind, getName, getNamespace, type ObjectSet } from "./objectSet.js";
import { readFieldPath } from "./replacements.js";

/** Ends a build: updates the fields that name a renamed object, and fills in `vars`. */
export function resolveReferences(objects: ObjectSet): void {
  updateNameReferences(objects);
  const values = new Map(
    objects.variables.map(({ definition, source }) => {
      const field = definition.get("fieldref").entries[0] ?? definition.get("fieldRef").entries[0];
      return [definition.get("name").text, readFieldPath(source.tree, field?.text)];
    }),
  );
  if (values.size === 0) return;
  const fill = (node: YamlConfigNode): YamlConfigNode =>
    substituteVariables(node, /\$\(([\w.-]+)\)/g, (name) => values.get(name), objects.context);
  objects.updateAll((tree) =>
    VARIABLE_FIELDS.filter(({ kind }) => kind === getKind(tree)).reduce(
      (node, { path }) => updateYamlPath(node, path, fill),
      tree,
    ),
  );
}

/**
 * Replaces variables in all texts of a tree. The first group of `pattern` is the name and the second a default. A text
 * that is only a variable takes the location of its value.
 */
export function substituteVariables(
  node: YamlConfigNode,
  pattern: RegExp,
  lookUp: (name: string) => YamlConfigNode | undefined,
  context: BuildContext,
): YamlConfigNode {
  if (node.text === undefined)
    return mapYamlChildren(node, (child) => substituteVariables(child, pattern, lookUp, context));
  let { at } = node;
  const text = node.text.replace(pattern, (whole: string, name: string, fallback: unknown) => {
    const value = lookUp(name);
    if (value?.text === undefined) return typeof fallback === "string" ? fallback : whole;
    context.spend(value, node.at);
    if (whole === node.text) at = value.at;
    return value.text;
  });
  return text === node.text ? node : createYamlScalar({ key: node.key, at }, text);
}

function updateNameReferences(objects: ObjectSet): void {
  const isRenamed = ({ ids, tree }: BuiltObject): boolean => ids.some(({ name }) => name !== getName(tree));
  const renamedKinds = new Set([...objects.all].filter(isRenamed).map(({ tree }) => getKind(tree)));
  const custom = unique(objects.nameReferences).map(
    (entry) => [entry.get("kind").text ?? "", parseFieldSpecs(entry.get("fieldSpecs"))] as const,
  );
  const fields = [...NAME_REFERENCE_FIELDS, ...custom]
    .filter(([target]) => renamedKinds.has(target))
    .flatMap(([target, specs]) => specs.map((spec) => ({ ...spec, target })));
  const byKind = groupBy(fields, ({ kind }) => kind);
  objects.updateAll((tree, referrer) => {
    const own = [...(byKind.get(getKind(tree)) ?? []), ...(byKind.get(undefined) ?? [])];
    objects.context.spend(own.length, tree.at);
    const rename = (name: YamlConfigNode, kind: string): YamlConfigNode => {
      const referent = findReferent(objects, referrer, kind, name);
      return referent ? createYamlScalar(name, getName(referent.tree)) : name;
    };
    return own.reduce((node, { path, target }) => updateYamlPath(node, path, (name) => rename(name, target)), tree);
  });
}

/** Finds the object that a name meant. Of several copies of a base, it is the one that was renamed like the referrer. */
function findReferent(
  objects: ObjectSet,
  referrer: BuiltObject,
  kind: string,
  { text, at }: YamlConfigNode,
): BuiltObject | undefined {
  const candidates = (text ? objects.listByName(text, at) : []).filter(
    ({ tree }) =>
      getKind(tree) === kind && (CLUSTER_SCOPED_KINDS.has(kind) || getNamespace(tree) === getNamespace(referrer.tree)),
  );
  const countSharedAffixes = ({ affixes }: BuiltObject): number => {
    const different = affixes.toReversed().findIndex((affix, i) => affix !== referrer.affixes.at(-1 - i));
    // An object without further affixes beats one that has others.
    return different < 0 ? affixes.length + 0.5 : different;
  };
  return candidates.length > 0 ? maxBy(candidates, countSharedAffixes) : undefined;
}
