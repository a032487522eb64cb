import { formatSourceLocation } from "../../../../input/configFiles/configFileText.js";
import { groupBy, range } from "../../../../kernel/collections.js";
import { memoize } from "../../../../kernel/memoize.js";
import { toInteger, toKeysAndElements, toText } from "./conversions.js";
import { evaluate, evaluateOrUnknown, unknownIfInvalid } from "./evaluateExpression.js";
import { explainUnknown } from "./operators.js";
import { bindName, type Scope } from "./scope.js";
import { getNestedBlockName } from "./sourceLoader.js";
import { type Block, type Body, type Expression, getStaticText } from "./syntax/ast.js";
import {
  addAssumption,
  addAssumptionsOf,
  containsMarker,
  createUnknown,
  createValue,
  deriveUnknown,
  isList,
  isMap,
  LazyObject,
  replaceData,
  type Value,
} from "./values.js";

/** One of the instances that `count` or `for_each` makes of a block. */
export interface BlockInstance {
  readonly address: string;
  /** The module's scope, with `count` or `each` added. */
  readonly scope: Scope;
  readonly assumptions: readonly string[];
}

/** The instances of a block. `combine` makes of one value for each the value that the block's name has. */
interface ExpandedBlock {
  readonly instances: readonly BlockInstance[];
  /** Set if their number rests on an unknown `count` or `for_each`, of this block or of another. */
  readonly whyCountUnknown?: string | undefined;
  combine(values: readonly Value[]): Value;
}

const createObject = (attributes: Readonly<Record<string, Value>>): Value =>
  createValue(new Map(Object.entries(attributes)));

/** Applies `count` or `for_each`. If it is unknown, one instance is assumed. */
export function expandBlock({ attributes, at }: Block, address: string, scope: Scope): ExpandedBlock {
  const count = attributes.get("count");
  const forEach = attributes.get("for_each");
  if (!count && !forEach) {
    scope.budget.addInstances(1, at);
    return { instances: [{ address, scope, assumptions: [] }], combine: ([value]) => value! };
  }
  const given = count ? evaluateCount(count, scope) : evaluateCollection(forEach!, scope);
  const isKnown = typeof given.data !== "string";
  const subject = `${address} is assumed to have one instance, because its ${count ? "count" : "for_each"} is unknown`;
  const { assumptions = [] } = isKnown ? given : addAssumption(given, `${subject}: ${explainUnknown(given)}`);
  const whyCountUnknown = isKnown ? given.whyCountUnknown : explainUnknown(given);
  const createInstance = (suffix: string, name: string, object: Record<string, Value>): BlockInstance => ({
    address: address + suffix,
    scope: bindName(scope, name, createObject(object)),
    assumptions,
  });
  if (count) {
    const length = isKnown ? toInteger(given) : 1;
    scope.budget.addInstances(length, at);
    return {
      instances: range(length).map((i) => createInstance(`[${i}]`, "count", { index: createValue(i) })),
      combine: (values) => ({ ...createValue(values), assumptions, whyCountUnknown }),
      whyCountUnknown,
    };
  }
  const pairs = isKnown ? toKeysAndElements(given, isList(given.data)) : [[given, given] as const];
  scope.budget.addInstances(pairs.length, at);
  const keys = pairs.map(([key]) => (typeof key.data === "object" ? toText(deriveUnknown([key])) : toText(key)));
  return {
    instances: pairs.map(([key, value], i) =>
      createInstance(isKnown ? `["${formatInstanceKey(keys[i]!, i)}"]` : "", "each", { key, value }),
    ),
    combine: (values) => ({
      ...createValue(
        isKnown
          ? new Map(keys.map((key, i) => [key, values[i]!]))
          : new LazyObject(
              () => keys,
              () => values[0],
            ),
      ),
      assumptions,
      whyCountUnknown,
    }),
    whyCountUnknown,
  };
}

/** Writes a key for an address. Its position stands in for a part that is unknown, which keeps addresses distinct. */
const formatInstanceKey = (key: string, position: number): string =>
  (containsMarker(key) ? key.replace(/⟦[^⟦⟧]*⟧/g, String(position)) : key).replace(/[|"\\⟦⟧]/g, "_");

/** Returns a whole number of 0 or more, or an unknown value. */
const evaluateCount = (expression: Expression, scope: Scope): Value =>
  unknownIfInvalid(expression.at, () => {
    const value = evaluate(expression, scope);
    if (typeof value.data === "string" && containsMarker(value.data)) return value;
    // Terraform 0.11 took a boolean for 0 or 1.
    return replaceData(value, Math.max(0, typeof value.data === "boolean" ? Number(value.data) : toInteger(value)));
  });

/** Returns a list, a map or an unknown value. */
function evaluateCollection(expression: Expression, scope: Scope): Value {
  const value = evaluateOrUnknown(expression, scope);
  if (isList(value.data) || isMap(value.data)) return value;
  if (value.data === null) return replaceData(value, []);
  return containsMarker(toText(value))
    ? value
    : createUnknown(`a value is not a map at ${formatSourceLocation(expression.at)}`);
}

const groupNestedBlocks = memoize(({ blocks }: Body) => groupBy(blocks, getNestedBlockName), new WeakMap());

/** Lists the names of a body's arguments and nested blocks. */
export const listMemberNames = (body: Body): string[] => [...body.attributes.keys(), ...groupNestedBlocks(body).keys()];

/** Evaluates an argument, or the nested blocks of a type as a list of maps, which is how a plan shows them. */
export function evaluateMember(body: Body, name: string, scope: Scope): Value | undefined {
  const expression = body.attributes.get(name);
  if (expression) return evaluateOrUnknown(expression, scope);
  const blocks = groupNestedBlocks(body).get(name);
  if (!blocks) return undefined;
  const items = blocks.flatMap((block) =>
    block.type === "dynamic" ? expandDynamicBlock(block, scope) : evaluateBlock(block, scope),
  );
  return createValue(items, blocks[0].at);
}

function evaluateBlock(block: Block, scope: Scope): Value {
  scope.budget.spendSteps(1, block.at);
  return createValue(
    new Map(listMemberNames(block).map((name) => [name, evaluateMember(block, name, scope)!])),
    block.at,
  );
}

function expandDynamicBlock(block: Block, scope: Scope): Value[] {
  const forEach = block.attributes.get("for_each");
  const content = block.blocks.find(({ type }) => type === "content");
  if (!forEach || !content) return [];
  const collection = evaluateCollection(forEach, scope);
  const name = getNestedBlockName(block);
  const isKnown = typeof collection.data !== "string";
  const basis = isKnown
    ? collection
    : addAssumption(
        collection,
        `One ${name} block is assumed at ${formatSourceLocation(block.at)}, because ${explainUnknown(collection)}`,
      );
  const iterator = getStaticText(block.attributes.get("iterator")) ?? name;
  return (isKnown ? toKeysAndElements(collection) : [[collection, collection] as const]).map(([key, value]) =>
    addAssumptionsOf(evaluateBlock(content, bindName(scope, iterator, createObject({ key, value }))), [basis]),
  );
}
