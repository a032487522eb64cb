import {
  compareTexts,
  removeDuplicates,
  requireKnown,
  toBoolean,
  toCharacters,
  toEntries,
  toInteger,
  toJson,
  toKnownText,
  toList,
  toMap,
  toNumber,
  toRoundedNumber,
  toSequence,
  toText,
} from "../conversions.js";
import { MAX_VALUE_SIZE } from "../limits.js";
import { applyOperator, explainUnknown, getElement, haveSameType, isExact, isNear } from "../operators.js";
import type { FunctionTable } from "../scope.js";
import {
  addAssumption,
  addProvenance,
  createValue,
  EvaluationError,
  isList,
  isMap,
  isUnknown,
  NULL_VALUE,
  ROUNDED,
  replaceData,
  TOO_LARGE,
  UNKNOWN_OPERAND,
  type Value,
  type ValueType,
} from "../values.js";
import {
  ANY,
  convertValue,
  createCollectionType,
  createPrimitiveType,
  getType,
  unifyElementTypes,
} from "../valueTypes.js";

/** Terraform's own limit on the result of `range`. */
const MAX_RANGE_LENGTH = 1024;

export function failCall(name: string): never {
  throw new EvaluationError(`an argument of ${name}() is invalid`);
}

const isBlank = ({ data }: Value): boolean => data === null || data === "";

/** Lists the elements of a list. An unknown list stands for one element, which keeps its references. */
const spreadList = (list: Value): readonly Value[] =>
  isUnknown(list) ? [list] : toList(list).map((item) => addProvenance(item, [list]));

const flatten = (list: Value): Value[] =>
  spreadList(list).flatMap((item) => (isList(item.data) ? flatten(item) : item));

/** Finds the position of an element, or -1. */
function findIndex(list: Value | undefined, wanted: Value | undefined): number {
  const texts = toList(list).map(toJson);
  const text = toJson(wanted ?? failCall("contains"));
  const index = texts.findIndex((other, i) => other === text && haveSameType(toList(list)[i]!, wanted!));
  if (index < 0 && texts.length > 0) requireKnown(text + texts.join());
  return index;
}

/** Converts to a list or set whose elements have the type that they share with those of some other collections. */
const toCollection = (kind: string, value = NULL_VALUE, others: readonly Value[] = [value]): Value =>
  convertValue(value, createCollectionType(kind, unifyElementTypes(others.map(getType))));

function filterSet(args: readonly Value[], shouldBeInOthers: boolean): Value {
  const type = createCollectionType("set", unifyElementTypes(args.map(getType)));
  const [first = [], ...rest] = args.map((set) => toList(convertValue(set, type)));
  // All rounded numbers have the same JSON, so they would count as equal.
  if (args.some((set) => toJson(set).includes(ROUNDED))) throw UNKNOWN_OPERAND;
  const others = rest.map((other) => new Set(other.map(toJson)));
  const isKept = (text: string): boolean => others.every((other) => other.has(text) === shouldBeInOthers);
  return convertValue(createValue(first.filter((item) => isKept(toJson(item)))), type);
}

function merge(args: readonly Value[]): Value {
  const unknown = args.find(isUnknown);
  const known = args.filter((map) => map.data !== null && !isUnknown(map));
  if (unknown && known.length === 0) return unknown;
  const merged = createValue(new Map(known.flatMap(toEntries)));
  if (!unknown) return merged;
  return addAssumption(merged, `An argument of merge() is assumed to be empty, because ${explainUnknown(unknown)}`);
}

function listRange(args: readonly Value[]): Value[] {
  const numbers = args.map(toNumber);
  if (!numbers.every(isExact)) throw UNKNOWN_OPERAND;
  const [start = 0, end = 0, step = end < start ? -1 : 1] = numbers.length === 1 ? [0, ...numbers] : numbers;
  const length = Math.ceil((end - start) / step);
  if (!(length >= 0 && length <= MAX_RANGE_LENGTH)) failCall("range");
  return Array.from({ length }, (_, i) => createValue(start + i * step));
}

function listProduct(args: readonly Value[]): Value {
  const lists = args.map(toList);
  if (lists.some(({ length }) => length === 0)) return createValue([]);
  if (lists.reduce((size, { length }) => size * length, lists.length) > MAX_VALUE_SIZE) return TOO_LARGE;
  const rows = lists.reduce<Value[][]>(
    (heads, list) => heads.flatMap((head) => list.map((item) => [...head, item])),
    [[]],
  );
  return createValue(rows.map((row) => createValue(row)));
}

/** Creates a conversion function. `check` throws for a value that cannot be converted. */
const convertTo =
  (type: ValueType, check: (value: Value) => unknown) =>
  ([value = NULL_VALUE]: readonly Value[]): Value => {
    if (value.data !== null) check(value);
    return convertValue(value, type);
  };

function pickNumber(args: readonly Value[], isBetter: (a: number, b: number) => boolean): Value {
  const best = args.reduce((a, b) => (isBetter(toRoundedNumber(b), toRoundedNumber(a)) ? b : a), args[0]!);
  return { ...createValue(toRoundedNumber(best)), isRounded: best.isRounded };
}

function roundWith(round: (x: number) => number, value: Value | undefined): number {
  const x = toRoundedNumber(value);
  if (value!.isRounded && isNear(x, Math.round(x))) throw UNKNOWN_OPERAND;
  return round(x) + 0;
}

/** The functions for collections, numbers and types. */
export const COLLECTION_FUNCTIONS: FunctionTable = {
  abs: ([number]) => ({ ...createValue(Math.abs(toRoundedNumber(number))), isRounded: number!.isRounded }),
  alltrue: ([list]) =>
    toList(list).every(({ data }) => data !== false && data !== null) && toList(list).every(toBoolean),
  anytrue: ([list]) =>
    toList(list).some(({ data }) => data === true) ||
    toList(list).some((item) => item.data !== null && toBoolean(item)),
  ceil: ([number]) => roundWith(Math.ceil, number),
  chunklist: ([list, length]) => {
    const items = toList(list);
    const size = Math.max(0, toInteger(length)) || toList(list).length;
    return items.flatMap((_, i) => (i % size === 0 ? createValue(items.slice(i, i + size)) : []));
  },
  coalesce: (args) => args.find((value) => !isBlank(value)) ?? failCall("coalesce"),
  coalescelist: (args) => args.find((list) => isUnknown(list) || toList(list).length > 0) ?? failCall("coalescelist"),
  compact: ([list]) => toList(list).filter((item) => !isBlank(item)),
  concat: (args) => {
    if (args.length > 0 && args.every(isUnknown)) throw UNKNOWN_OPERAND;
    return args.some(({ type }) => type?.kind === "set") ? failCall("concat") : args.flatMap(spreadList);
  },
  contains: ([list, wanted]) => findIndex(list, wanted) >= 0,
  distinct: ([list]) => removeDuplicates(toList(toCollection("list", list))),
  element: ([list = NULL_VALUE, index = NULL_VALUE]) => {
    if (isUnknown(list)) return getElement(list, index);
    const items = toSequence(list);
    return items.at(toInteger(index) % items.length) ?? failCall("element");
  },
  flatten: ([list]) => flatten(createValue(toList(list))),
  floor: ([number]) => roundWith(Math.floor, number),
  index: ([list, wanted]) => (findIndex(list, wanted) < 0 ? failCall("index") : findIndex(list, wanted)),
  keys: ([map]) => toEntries(map).map(([key, { at }]) => createValue(key, at)),
  length: ([value]) => {
    const data = value?.data;
    if (isList(data)) return data.length;
    if (data instanceof Map) return data.size;
    return (isMap(data) ? [...data.keys()] : toCharacters(value)).length;
  },
  // `list` and `map` were removed in Terraform 0.15, but older code uses them.
  list: (args) => args,
  lookup: ([map = NULL_VALUE, key = NULL_VALUE, fallback]) =>
    isUnknown(map)
      ? getElement(map, key)
      : (toMap(map).get(toKnownText(key)) ?? convertValue(fallback ?? failCall("lookup"), map.type?.element ?? ANY)),
  map: (args) => new Map(args.flatMap((value, i) => (i % 2 === 1 ? [[toText(args[i - 1]), value] as const] : []))),
  max: (args) => pickNumber(args, (a, b) => a > b),
  merge,
  min: (args) => pickNumber(args, (a, b) => a < b),
  nonsensitive: ([value = NULL_VALUE]) => value,
  one: ([list]) => (toList(list).length > 1 ? failCall("one") : (toList(list)[0] ?? null)),
  range: listRange,
  reverse: ([list]) => toList(list).toReversed(),
  sensitive: ([value = NULL_VALUE]) => value,
  setintersection: (args) => filterSet(args, true),
  setproduct: listProduct,
  setsubtract: (args) => filterSet(args, false),
  setunion: (args) => toCollection("set", createValue(args.flatMap(spreadList)), args),
  signum: ([number]) => Math.sign(toNumber(number)),
  slice: ([list, from, to]) => {
    const items = toSequence(list);
    const start = toInteger(from);
    const end = toInteger(to);
    return start < 0 || start > end || end > items.length ? failCall("slice") : items.slice(start, end);
  },
  sort: ([list]) =>
    toList(list)
      .map((item) => replaceData(item, toText(item)))
      .sort((a, b) => compareTexts(toText(a), toText(b))),
  sum: ([list]) =>
    toList(list).length === 0
      ? failCall("sum")
      : toList(list).reduce((total, item) => applyOperator("+", [total, item]), createValue(0)),
  tobool: convertTo(createPrimitiveType("bool"), toBoolean),
  tolist: convertTo(createCollectionType("list"), toList),
  tomap: convertTo(createCollectionType("map"), toMap),
  tonumber: convertTo(createPrimitiveType("number"), toRoundedNumber),
  toset: convertTo(createCollectionType("set"), toList),
  tostring: convertTo(createPrimitiveType("string"), toText),
  values: ([map]) => toEntries(map).map(([, value]) => value),
  zipmap: ([keys, values]) => {
    const items = toList(values);
    if (toList(keys).length !== items.length) failCall("zipmap");
    return new Map(toList(keys).map((key, i) => [toText(key), items[i]!]));
  },
};
