// Terraform's automatic type conversions. Each throws an `EvaluationError` for a value of the wrong type, and
// `UNKNOWN_OPERAND` for one that is not known well enough.
import {
  addProvenance,
  containsMarker,
  createValue,
  EvaluationError,
  formatLazyObject,
  isList,
  isMap,
  isUnknown,
  LazyObject,
  ROUNDED,
  UNKNOWN_OPERAND,
  type Value,
} from "./values.js";

export const compareTexts = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);

function fail(value: Value | undefined, expected: string): never {
  if (value && isUnknown(value)) throw UNKNOWN_OPERAND;
  throw new EvaluationError(`a value is not ${expected}`);
}

/** Converts to a string, which may contain markers. */
export function toText(value: Value | undefined): string {
  const data = value?.data;
  return typeof data === "object" || data === undefined
    ? fail(value, "a string")
    : value!.isRounded
      ? ROUNDED
      : String(data);
}

export function requireKnown(text: string): string {
  if (containsMarker(text)) throw UNKNOWN_OPERAND;
  return text;
}

export const toKnownText = (value: Value | undefined): string => requireKnown(toText(value));

export function toNumber(value: Value | undefined): number {
  if (typeof value?.data === "number" && !value.isRounded) return value.data;
  const text = toKnownText(value);
  return /^[+-]?(\d+(\.\d*)?|\.\d+)(e[+-]?\d+)?$/i.test(text) ? Number(text) : fail(value, "a number");
}

/** Converts to a number, which may be rounded. */
export const toRoundedNumber = (value: Value | undefined): number =>
  value?.isRounded ? (value.data as number) : toNumber(value);

/** Splits a text into characters. It is unknown if Terraform may take several code points for one. */
export function toCharacters(value: Value | undefined): string[] {
  const text = toKnownText(value);
  if (/[\p{M}\p{RI}\p{EMod}]|\u200d|\r\n/u.test(text)) throw UNKNOWN_OPERAND;
  return [...text];
}

export function toInteger(value: Value | undefined): number {
  const number = toNumber(value);
  return Number.isInteger(number) ? number : fail(value, "a whole number");
}

export function toBoolean(value: Value | undefined): boolean {
  if (typeof value?.data === "boolean") return value.data;
  const text = typeof value?.data === "string" ? toKnownText(value) : "";
  return /^(true|false|1|0)$/.test(text) ? text === "true" || text === "1" : fail(value, "true or false");
}

export const toList = (value: Value | undefined): readonly Value[] =>
  isList(value?.data) ? value.data : fail(value, "a list");

/** Converts to a list whose elements have positions, which those of a set have not. */
export const toSequence = (value: Value | undefined): readonly Value[] =>
  value?.type?.kind === "set" ? fail(value, "a list") : toList(value);

export const toMap = (value: Value | undefined): ReadonlyMap<string, Value> | LazyObject =>
  isMap(value?.data) ? value.data : fail(value, "a map");

/** Lists the entries of a map or object, sorted by key as in Terraform. */
export function toEntries(value: Value | undefined): [string, Value][] {
  const map = toMap(value);
  return [...map.keys()].sort(compareTexts).map((key) => [key, map.get(key)!]);
}

/** Lists what `for` and `for_each` iterate over. The key of an element of a set is the element. */
export function toKeysAndElements(
  collection: Value,
  isSet = collection.type?.kind === "set",
): (readonly [key: Value, element: Value])[] {
  const pairs = isList(collection.data)
    ? collection.data.map((item, i) => [isSet ? item : createValue(i), item] as const)
    : toEntries(collection).map(([key, item]) => [createValue(key, item.at), item] as const);
  return pairs.map(([key, item]) => [key, addProvenance(item, [collection])]);
}

/** Writes a value as JSON with sorted keys, so that equal values give equal texts. */
export function toJson(value: Value): string {
  const { data } = value;
  if (data instanceof LazyObject) return JSON.stringify(formatLazyObject(data));
  if (isList(data)) return `[${data.map(toJson).join(",")}]`;
  if (!isMap(data)) return JSON.stringify(value.isRounded ? ROUNDED : data);
  return `{${toEntries(value).map(([key, item]) => `${JSON.stringify(key)}:${toJson(item)}`)}}`;
}

/** Writes a value as `jsonencode` does, which escapes the special characters of HTML. */
export const encodeJson = (value: Value): string =>
  toJson(value).replace(/⟦[^⟦⟧]*⟧|[<>&]/g, (text) => (text[1] ? text : `\\u00${text.charCodeAt(0).toString(16)}`));

export const removeDuplicates = (items: readonly Value[]): Value[] => [
  ...new Map(items.map((item) => [item.isRounded ? item.data : toJson(item), item])).values(),
];

/** Lists the distinct items in the order that they have in a set, unless one is unknown. */
export function listSetElements(items: readonly Value[]): Value[] {
  // Terraform orders collections by a text of theirs, in which each number ends with a semicolon. Null comes last.
  const toKey = (item: Value): string =>
    typeof item.data === "string"
      ? item.data
      : toJson(item)
          .replace(/(?<=\d)[,}\]]/g, ";")
          .replaceAll("null", "\uffff");
  const keyed = removeDuplicates(items).map((item) => [toKey(item), item] as const);
  if (!keyed.some(([key]) => containsMarker(key)))
    keyed.sort(([x, { data: a }], [y, { data: b }]) =>
      typeof a === "number" && typeof b === "number" ? a - b : compareTexts(x, y),
    );
  return keyed.map(([, item]) => item);
}
