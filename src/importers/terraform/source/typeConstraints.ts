import { createSet, toBoolean, toEntries, toNumber } from "./conversions.js";
import { type Expression, getStaticText } from "./syntax/ast.js";
import { containsMarker, isList, isMap, LazyObject, NULL_VALUE, replaceData, type Value } from "./values.js";

/**
 * Converts a value to a variable's `type`, and fills in the defaults of `optional()` attributes. What is unknown or of
 * another kind stays as it is.
 * @throws EvaluationError if a string is not the number or boolean that it should be.
 */
export function applyTypeConstraint(
  value: Value,
  type: Expression,
  evaluate: (expression: Expression) => Value,
): Value {
  const { data } = value;
  if (data === null || (typeof data === "string" && containsMarker(data))) return value;
  if (type.kind !== "call") {
    const name = typeof data === "object" ? undefined : getStaticText(type);
    if (name === "string") return typeof data === "string" ? value : replaceData(value, String(data));
    if (name === "number") return replaceData(value, toNumber(value));
    return name === "bool" ? replaceData(value, toBoolean(value)) : value;
  }
  const [inner] = type.args;
  if (!inner) return value;
  const convert = (item: Value, itemType: Expression | undefined): Value =>
    itemType ? applyTypeConstraint(item, itemType, evaluate) : item;
  if (isList(data)) {
    const items = data.map((item, i) => convert(item, inner.kind === "tuple" ? inner.items[i] : inner));
    return type.name === "set"
      ? { ...replaceData(value, createSet(items).data), isSet: true }
      : replaceData(value, items);
  }
  if (!isMap(data)) return value;
  if (inner.kind !== "object")
    return data instanceof LazyObject
      ? value
      : replaceData(value, new Map(toEntries(value).map(([key, item]) => [key, convert(item, inner)])));
  const attributes = inner.entries.map(([key, declared]): [string, Value] => {
    const name = getStaticText(key) ?? "";
    const [itemType, fallback] = declared.kind === "call" && declared.name === "optional" ? declared.args : [declared];
    const given = data.get(name) ?? NULL_VALUE;
    return [name, convert(given.data === null && fallback ? evaluate(fallback) : given, itemType)];
  });
  return replaceData(value, new Map(attributes));
}
