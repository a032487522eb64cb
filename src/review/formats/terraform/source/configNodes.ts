import type { SourceLocation } from "../../../../input/configFiles/configFileText.js";
import { YamlConfigNode } from "../../../../input/configFiles/yamlConfigTree.js";
import { undefinedIfThrows } from "../../../../kernel/undefinedIfThrows.js";
import type { TerraformReference } from "../parseResources.js";
import { getOriginalKey, RenamedScalar } from "../translatedResource.js";
import { type EvaluationBudget, MAX_NESTING_DEPTH } from "./limits.js";
import {
  containsMarker,
  createValue,
  type Data,
  formatLazyObject,
  isList,
  LazyObject,
  listMarkerReferences,
  listNestedValues,
  TOO_LARGE,
  type Value,
  type ValueReference,
} from "./values.js";

/** Attributes that only label a resource. What was assumed for them does not affect availability. */
const LABEL_ATTRIBUTE = /^(\w*_)?(tags?|labels|description)$/;

/** A key that can be shown as the name of a setting. */
const IDENTIFIER = /^[A-Za-z_][\w-]{0,79}$/;

/** Converts values to config nodes, and collects their provenance on the way. */
export class NodeWriter {
  readonly references: TerraformReference[] = [];
  readonly assumptions = new Set<string>();
  readonly variableLines = new Map<string, SourceLocation>();

  constructor(private readonly budget: EvaluationBudget) {}

  /** @param parentAt the location of a value that has none. */
  write(
    value: Value,
    path: readonly string[],
    parentAt: SourceLocation,
    inherited: readonly ValueReference[] = [],
  ): YamlConfigNode {
    const { data, at = parentAt } = value;
    const key = path.at(-1) ?? "";
    const references = value.references ? [...inherited, ...value.references] : inherited;
    if (value.assumptions && !path.some((name) => LABEL_ATTRIBUTE.test(name)))
      for (const assumption of value.assumptions) this.assumptions.add(assumption);
    this.budget.spendSteps(1 + references.length + (typeof data === "string" ? value.size / 4 : 0), at);
    const writeChild = (child: Value, name: string): YamlConfigNode =>
      this.write(child, [...path, name], at, references);
    if (data === null) return new YamlConfigNode(key, at, undefined);
    if (isList(data))
      return new YamlConfigNode(
        key,
        at,
        data.map((item, i) => writeChild(item, String(i))),
      );
    if (data instanceof Map)
      return new YamlConfigNode(key, at, new Map([...data].map(([name, item]) => [name, writeChild(item, name)])));
    for (const [name, line] of value.variables ?? []) this.variableLines.set(name, line);
    const all = [...listMarkerReferences(value), ...references];
    for (const reference of new Map(all.map((one) => [`${one.address}|${one.attribute}`, one])).values())
      this.references.push({ ...reference, path, at: reference.at ?? at });
    const text = data instanceof LazyObject ? formatLazyObject(data) : repairJson(String(data));
    return value.name !== undefined && IDENTIFIER.test(value.name)
      ? new RenamedScalar(key, new YamlConfigNode(value.name, at, text))
      : new YamlConfigNode(key, at, text);
  }

  /** Records the value of `depends_on`. */
  addDependencies(value: Value | undefined, at: SourceLocation): void {
    for (const item of listNestedValues(value ? [value] : [])) {
      this.budget.spendSteps(1, at);
      for (const reference of listMarkerReferences(item))
        this.references.push({ ...reference, path: ["depends_on"], at: item.at ?? value?.at ?? at });
    }
  }
}

/** Makes JSON from a template valid again, where a marker has brought in quotes or stands for a number or a list. */
export const quoteMarkersInJson = (text: string): string =>
  text.replace(/"(?:⟦[^⟦⟧]*⟧|[^"\\⟦]+|\\.)*"?|⟦[^⟦⟧]*⟧/g, (token) =>
    token.startsWith('"')
      ? token.replace(/⟦[^⟦⟧]*⟧/g, (marker) => marker.replace(/(?<!\\)"/g, '\\"'))
      : JSON.stringify(token),
  );

function repairJson(text: string): string {
  if (!containsMarker(text) || !/^\s*[[{]/.test(text)) return text;
  const repaired = quoteMarkersInJson(text);
  return undefinedIfThrows(() => JSON.parse(repaired)) === undefined ? text : repaired;
}

/** Converts a config node to a value. `at` replaces the locations of the nodes. */
export function convertNodeToValue(
  node: YamlConfigNode,
  budget: EvaluationBudget,
  parseScalar: (scalar: YamlConfigNode) => Data,
  at?: SourceLocation,
  depth = 0,
): Value {
  const place = at ?? node.at;
  budget.spendSteps(1, place);
  if (depth > MAX_NESTING_DEPTH) return TOO_LARGE;
  const convert = (child: YamlConfigNode): Value => convertNodeToValue(child, budget, parseScalar, at, depth + 1);
  if (node.text !== undefined || !node.exists)
    return {
      ...createValue(node.text === undefined ? null : parseScalar(node), place),
      name: getOriginalKey(node),
    };
  if (node.isList) return createValue(node.items.map(convert), place);
  return createValue(new Map(node.entries.map((child) => [child.key, convert(child)])), place);
}
