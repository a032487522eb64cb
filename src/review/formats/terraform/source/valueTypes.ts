// Terraform's types. They decide whether collections are equal, and what is converted where values must share a type.
import { unique } from "../../../../kernel/collections.js";
import { listSetElements, toBoolean, toEntries, toNumber, toText } from "./conversions.js";
import { MAX_VALUE_SIZE } from "./limits.js";
import { type Expression, getStaticText } from "./syntax/ast.js";
import {
  containsMarker,
  isList,
  isMap,
  isUnknown,
  NULL_VALUE,
  replaceData,
  type Value,
  type ValueType,
} from "./values.js";

export const createPrimitiveType = (kind: string): ValueType => ({ kind, signature: kind });

/** The type of an unknown value or a plain `null`. Converting to it changes nothing. */
export const ANY: ValueType = createPrimitiveType("?");

/** The type of a resource, a module, or values with no type in common. No other type can be unified with it. */
const OPAQUE = createPrimitiveType("opaque?");

export const createCollectionType = (kind: string, element = ANY): ValueType => ({
  kind,
  element,
  signature: `${kind}(${element.signature})`,
});

export function createStructuralType(kind: string, entries: readonly (readonly [string, ValueType])[]): ValueType {
  const signature = `${kind}(${entries.map(([key, type]) => `${key}=${type.signature}`).sort()})`;
  return signature.length > MAX_VALUE_SIZE ? OPAQUE : { kind, members: new Map(entries), signature };
}

/** Reads a variable's `type`. `evaluate` computes the defaults of `optional()` attributes. */
export function parseType(type: Expression | undefined, evaluate: (expression: Expression) => Value): ValueType {
  const [name = "", inner, fallback] = type?.kind === "call" ? [type.name, ...type.args] : [getStaticText(type)];
  const parse = (part: Expression | undefined): ValueType => parseType(part, evaluate);
  if (name === "optional") return { ...parse(inner), fallback: fallback && evaluate(fallback) };
  if (inner?.kind === "tuple")
    return createStructuralType(
      name,
      inner.items.map((item, i) => [`${i}`, parse(item)]),
    );
  if (inner?.kind === "object")
    return createStructuralType(
      name,
      inner.entries.map(([key, item]) => [getStaticText(key) ?? "", parse(item)]),
    );
  if (/^(list|set|map)$/.test(name)) return createCollectionType(name, parse(inner));
  return /^(string|number|bool)$/.test(name) ? createPrimitiveType(name) : ANY;
}

export function getType(value: Value): ValueType {
  const { data, type } = value;
  if (type) return type;
  if (isList(data) || data instanceof Map)
    return createStructuralType(
      isList(data) ? "tuple" : "object",
      [...data.entries()].map(([key, item]) => [`${key}`, getType(item)]),
    );
  if (isMap(data)) return OPAQUE;
  return data === null || isUnknown(value) ? ANY : createPrimitiveType((typeof data).replace("boolean", "bool"));
}

/** Finds the type that the elements of all these collections can be converted to. */
export const unifyElementTypes = (types: readonly ValueType[]): ValueType =>
  unifyTypes(types.flatMap(({ element, members = [] }) => element ?? [...members.values()]));

/** Finds the type that all of these can be converted to. If there is none, converting changes nothing. */
export function unifyTypes(given: readonly ValueType[]): ValueType {
  const types = given.filter(({ kind }) => kind !== ANY.kind);
  const [first = ANY] = types;
  if (types.every(({ signature }) => signature === first.signature)) return first;
  const kinds = unique(types.map(({ kind }) => kind))
    .sort()
    .join(" ");
  const keys = [...(first.members?.keys() ?? [])];
  const hasSameKeys = ({ members }: ValueType) =>
    members?.size === keys.length && keys.every((key) => members.has(key));
  if (kinds === first.kind && types.every(hasSameKeys))
    return createStructuralType(
      kinds,
      keys.map((key) => [key, unifyTypes(types.map(({ members }) => members!.get(key)!))]),
    );
  if (/^(list set|set tuple)/.test(kinds)) return types.find(({ kind }) => kinds.startsWith(kind))!;
  if (/^(bool )?(number )?string$/.test(kinds)) return createPrimitiveType("string");
  const kind = /^(map ?|object)+$/.test(kinds)
    ? "map"
    : kinds === "set"
      ? "set"
      : /^(list ?|tuple)+$/.test(kinds) && "list";
  return kind ? createCollectionType(kind, unifyElementTypes(types)) : OPAQUE;
}

/**
 * Converts a value to a type, and fills in the defaults of optional attributes. What is unknown or of another kind stays
 * as it is.
 * @param isUnified whether `ANY` in the type has already been replaced with what the elements have in common.
 * @throws EvaluationError if a string is not the number or boolean that it should be.
 */
export function convertValue(given: Value, type: ValueType, isUnified = false): Value {
  const { kind, element, members, fallback } = type;
  const value = given.data === null && !isUnified ? (fallback ?? given) : given;
  const { data } = value;
  if (kind === ANY.kind) return value;
  if (data === null) return { ...value, type };
  if (typeof data !== "object") {
    const convert = kind === "string" ? toText : kind === "number" ? toNumber : kind === "bool" && toBoolean;
    return !convert || typeof data === kind || (typeof data === "string" && containsMarker(data))
      ? value
      : replaceData(value, convert(value));
  }
  const convertMember = (item = NULL_VALUE, itemType = ANY): Value => convertValue(item, itemType, isUnified);
  if (kind === "tuple" && isList(data))
    return replaceData(
      value,
      data.map((item, i) => convertMember(item, members!.get(`${i}`))),
    );
  if (kind === "object" && isMap(data))
    return replaceData(
      value,
      new Map([...members!].map(([key, member]) => [key, convertMember(data.get(key), member)])),
    );
  if (!element || !(kind === "map" ? data instanceof Map : isList(data))) return value;
  const entries = isList(data) ? data.map((item) => ["", item] as const) : toEntries(value);
  const parts = entries.map(([, item]) => convertMember(item, element));
  const isOpen = !isUnified && element.signature.includes(ANY.kind);
  const common = isOpen
    ? unifyTypes([value.type?.element ?? ANY, ...parts.map(getType)].slice(parts[0] ? 1 : 0))
    : element;
  const items = isOpen ? parts.map((item) => convertValue(item, common, true)) : parts;
  const converted =
    kind === "map"
      ? new Map(entries.map(([key], i) => [key, items[i]!]))
      : kind === "set"
        ? listSetElements(items)
        : items;
  return { ...replaceData(value, converted), type: createCollectionType(kind, common) };
}
