import { explainUnknownValue, formatResourceReference, listResourceReferences } from "../valueMarkers.js";
import { requireKnown, toBoolean, toInteger, toJson, toRoundedNumber, toSequence, toText } from "./conversions.js";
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
  ROUNDED,
  replaceData,
  UNKNOWN_OPERAND,
  type Value,
} from "./values.js";
import { ANY, getType } from "./valueTypes.js";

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
  if (!b)
    return operator === "!"
      ? createValue(!toBoolean(a))
      : { ...createValue(0 - toRoundedNumber(a)), isRounded: a!.isRounded };
  if (operator === "==" || operator === "!=") {
    const equal = testEquality(a!, b);
    return operator === "==" ? equal : replaceData(equal, !equal.data);
  }
  if (operator === "&&" || operator === "||") {
    const decisive = operator === "||";
    if (b.data === decisive) return createValue(decisive);
    return createValue(toBoolean(a) === decisive ? decisive : toBoolean(b));
  }
  const x = toRoundedNumber(a);
  const y = toRoundedNumber(b);
  const result = NUMERIC_OPERATORS[operator]!(x, y);
  const isRounded = a!.isRounded || b.isRounded;
  if (typeof result === "boolean") return isRounded && isNear(x, y) ? createValue(ROUNDED) : createValue(result);
  if (!Number.isFinite(result)) throw UNKNOWN_OPERAND;
  if (!isRounded && [x, y, result].every(isExact)) return createValue(result + 0);
  return operator === "%" ? createValue(ROUNDED) : { ...createValue(Number(result.toPrecision(15))), isRounded: true };
}

/** Whether a number is a short binary fraction, with which JavaScript computes as Terraform does. 0.1 is none. */
export const isExact = (x: number): boolean =>
  Number.isSafeInteger(x) || (Math.abs(x) < 1e6 && Number.isInteger(x * 256));

/** Whether rounding errors could decide which of two numbers is larger. */
export const isNear = (x: number, y: number): boolean => Math.abs(x - y) <= 1e-9 * Math.max(1, Math.abs(x));

/** Whether two values with the same JSON have the same type. A list never equals a tuple such as `[]`. */
export function haveSameType(a: Value, b: Value): boolean {
  const json = toJson(a);
  if (json.includes(ROUNDED)) throw UNKNOWN_OPERAND;
  if (typeof a.data !== "object" || a.data === null || containsMarker(json)) return true;
  const left = getType(a);
  const right = getType(b);
  const isOpen = (left.signature + right.signature).includes(ANY.kind);
  if (left.signature !== right.signature && left.kind === right.kind && isOpen) throw UNKNOWN_OPERAND;
  return left.signature === right.signature;
}

/** Matches the JSON of an id that a provider generates, which equals nothing in the source code. */
const GENERATED_ID = /^"⟦[^⟦⟧|]+\|(\w*_)?(id|arn)⟧"$/;

/** Modules often ask whether an argument is null or empty. One that comes from a resource is not. */
function testEquality(a: Value, b: Value): Value {
  const left = toJson(a);
  const right = toJson(b);
  if (left === right) return createValue(haveSameType(a, b));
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
  const element = isList(data) ? toSequence(target)[toInteger(key)] : data.get(name);
  if (!element) throw new EvaluationError("an attribute or element does not exist");
  return element;
}
