import { explainUnknownValue, formatResourceReference, listResourceReferences } from "../valueMarkers.js";
import { requireKnown, toBoolean, toInteger, toJson, toNumber, toText } from "./conversions.js";
import {
  addAssumption,
  addAssumptionsOf,
  addProvenance,
  containsMarker,
  createValue,
  deriveUnknown,
  EvaluationError,
  isList,
  isMap,
  isUnknown,
  replaceData,
  type Value,
} from "./values.js";

const NUMERIC_OPERATORS: Readonly<Record<string, (a: number, b: number) => number | boolean>> = {
  "+": (a, b) => a + b,
  "-": (a, b) => a - b,
  "*": (a, b) => a * b,
  "/": (a, b) => a / b,
  "%": (a, b) => a % b,
  "<": (a, b) => a < b,
  "<=": (a, b) => a <= b,
  ">": (a, b) => a > b,
  ">=": (a, b) => a >= b,
};

/** Says why a value is not known, as a phrase that can follow "because". */
export const explainUnknown = (value: Value): string =>
  explainUnknownValue(toText(deriveUnknown([value]))) ?? "a value is unknown";

/** Applies a unary or binary operator. */
export function applyOperator(operator: string, [a, b]: readonly Value[]): Value {
  if (!b) return createValue(operator === "!" ? !toBoolean(a) : 0 - toNumber(a));
  if (operator === "==" || operator === "!=") {
    const equal = testEquality(a!, b);
    return operator === "==" ? equal : replaceData(equal, !equal.data);
  }
  if (operator === "&&" || operator === "||") {
    const decisive = operator === "||";
    if (b.data === decisive) return createValue(decisive);
    return createValue(toBoolean(a) === decisive ? decisive : toBoolean(b));
  }
  const result = NUMERIC_OPERATORS[operator]!(toNumber(a), toNumber(b));
  if (typeof result === "number" && !Number.isFinite(result)) throw new EvaluationError("a number is out of range");
  return createValue(result === 0 ? 0 : result);
}

/** Matches the JSON of an id that a provider generates, which equals nothing in the source code. */
const GENERATED_ID = /^"⟦[^⟦⟧|]+\|(\w*_)?(id|arn)⟧"$/;

/** Modules often ask whether an argument is null or empty. One that comes from a resource is not. */
function testEquality(a: Value, b: Value): Value {
  const [left, right] = [toJson(a), toJson(b)];
  if (left === right) return createValue(true);
  const other = /^(null|""|\[\]|\{\})$/.test(left) ? b : /^(null|""|\[\]|\{\})$/.test(right) ? a : undefined;
  const isIdAndLiteral =
    [left, right].some((text) => GENERATED_ID.test(text)) && !(containsMarker(left) && containsMarker(right));
  if (!other && !isIdAndLiteral) requireKnown(left + right);
  else if (other && isUnknown(other) && listResourceReferences(toText(other)).length === 0)
    return addAssumption(createValue(false), `A value is assumed not to be empty, although ${explainUnknown(other)}`);
  return createValue(false);
}

/** Evaluates `target[key]` or `target.key`. */
export function getElement(target: Value, key: Value): Value {
  return addAssumptionsOf(addProvenance(findElement(target, key), [target]), [key]);
}

function findElement(target: Value, key: Value): Value {
  const { data } = target;
  const name = toText(key);
  if (isUnknown(target)) {
    const [reference] = listResourceReferences(toText(target));
    if (!reference || containsMarker(name)) return target;
    return replaceData(target, formatResourceReference(reference.address, `${reference.attribute}.${name}`));
  }
  if (!isList(data) && !isMap(data)) throw new EvaluationError("a value has no attributes or elements");
  if (containsMarker(name) && !(data instanceof Map && data.has(name))) {
    const items = isList(data) ? data : [...data.keys()].map((other) => data.get(other)!);
    return items.length === 1 ? items[0]! : deriveUnknown([key]);
  }
  const element = isList(data) ? data[toInteger(key)] : data.get(name);
  if (!element) throw new EvaluationError("an attribute or element does not exist");
  return element;
}
