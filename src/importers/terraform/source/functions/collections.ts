import { sum } from "../../../../kernel/collections.js";
import {
  compareTexts,
  createSet,
  removeDuplicates,
  requireKnown,
  toBoolean,
  toEntries,
  toInteger,
  toJson,
  toKnownText,
  toList,
  toMap,
  toNumber,
  toText,
} from "../conversions.js";
import { MAX_VALUE_SIZE } from "../limits.js";
import { explainUnknown, getElement } from "../operators.js";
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
  replaceData,
  TOO_LARGE,
  UNKNOWN_OPERAND,
  type Value,
} from "../values.js";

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
  const [texts, text] = [toList(list).map(toJson), toJson(wanted ?? failCall("contains"))];
  const index = texts.indexOf(text);
  if (index < 0 && texts.length > 0) requireKnown(text + texts.join());
  return index;
}

function filterSet(args: readonly Value[], shouldBeInOthers: boolean): Value {
  const others = args.slice(1).map((other) => new Set(toList(other).map(toJson)));
  const isKept = (text: string): boolean => others.every((other) => other.has(text) === shouldBeInOthers);
  return createSet(toList(args[0]).filter((item) => isKept(toJson(item))));
}

function merge(args: readonly Value[]): Value {
  const [unknown, known] = [args.find(isUnknown), args.filter((map) => map.data !== null && !isUnknown(map))];
  if (unknown && known.length === 0) return unknown;
  const merged = createValue(new Map(known.flatMap(toEntries)));
  if (!unknown) return merged;
  return addAssumption(merged, `An argument of merge() is assumed to be empty, because ${explainUnknown(unknown)}`);
}

function listRange(args: readonly Value[]): Value[] {
  const numbers = args.map(toNumber);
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

/** Applies a conversion to anything but null. */
const convertWith =
  (convert: (value: Value) => Value) =>
  ([value = NULL_VALUE]: readonly Value[]): Value =>
    value.data === null ? value : convert(value);

const reduceNumbers = (args: readonly Value[], pick: (a: number, b: number) => number): number =>
  args.map(toNumber).reduce((a, b) => pick(a, b), toNumber(args[0]));

/** The functions for collections, numbers and types. */
export const COLLECTION_FUNCTIONS: FunctionTable = {
  abs: ([number]) => Math.abs(toNumber(number)),
  alltrue: ([list]) =>
    toList(list).every(({ data }) => data !== false && data !== null) && toList(list).every(toBoolean),
  anytrue: ([list]) =>
    toList(list).some(({ data }) => data === true) ||
    toList(list).some((item) => item.data !== null && toBoolean(item)),
  ceil: ([number]) => Math.ceil(toNumber(number)) + 0,
  chunklist: ([list, length]) => {
    const [items, size] = [toList(list), Math.max(0, toInteger(length)) || toList(list).length];
    return items.flatMap((_, i) => (i % size === 0 ? createValue(items.slice(i, i + size)) : []));
  },
  coalesce: (args) => args.find((value) => !isBlank(value)) ?? failCall("coalesce"),
  coalescelist: (args) => args.find((list) => isUnknown(list) || toList(list).length > 0) ?? failCall("coalescelist"),
  compact: ([list]) => toList(list).filter((item) => !isBlank(item)),
  concat: (args) => {
    if (args.length > 0 && args.every(isUnknown)) throw UNKNOWN_OPERAND;
    return args.flatMap(spreadList);
  },
  contains: ([list, wanted]) => findIndex(list, wanted) >= 0,
  distinct: ([list]) => removeDuplicates(toList(list)),
  element: ([list = NULL_VALUE, index = NULL_VALUE]) => {
    if (isUnknown(list)) return getElement(list, index);
    const items = toList(list);
    return items.at(toInteger(index) % items.length) ?? failCall("element");
  },
  flatten: ([list]) => flatten(createValue(toList(list))),
  floor: ([number]) => Math.floor(toNumber(number)),
  index: ([list, wanted]) => (findIndex(list, wanted) < 0 ? failCall("index") : findIndex(list, wanted)),
  keys: ([map]) => toEntries(map).map(([key, { at }]) => createValue(key, at)),
  length: ([value]) => {
    const data = value?.data;
    if (isList(data)) return data.length;
    if (data instanceof Map) return data.size;
    return (isMap(data) ? [...data.keys()] : [...toKnownText(value)]).length;
  },
  // `list` and `map` were removed in Terraform 0.15, but older code uses them.
  list: (args) => args,
  lookup: ([map = NULL_VALUE, key = NULL_VALUE, fallback]) =>
    isUnknown(map) ? getElement(map, key) : (toMap(map).get(toKnownText(key)) ?? fallback ?? failCall("lookup")),
  map: (args) => new Map(args.flatMap((value, i) => (i % 2 === 1 ? [[toText(args[i - 1]), value] as const] : []))),
  max: (args) => reduceNumbers(args, Math.max),
  merge,
  min: (args) => reduceNumbers(args, Math.min),
  nonsensitive: convertWith((value) => value),
  one: ([list]) => (toList(list).length > 1 ? failCall("one") : (toList(list)[0] ?? null)),
  range: listRange,
  reverse: ([list]) => toList(list).toReversed(),
  sensitive: convertWith((value) => value),
  setintersection: (args) => filterSet(args, true),
  setproduct: listProduct,
  setsubtract: (args) => filterSet(args, false),
  setunion: (args) => createSet(args.flatMap(spreadList)),
  signum: ([number]) => Math.sign(toNumber(number)),
  slice: ([list, from, to]) => {
    const [items, start, end] = [toList(list), toInteger(from), toInteger(to)];
    return start < 0 || start > end || end > items.length ? failCall("slice") : items.slice(start, end);
  },
  sort: ([list]) =>
    toList(list)
      .map((item) => replaceData(item, toText(item)))
      .sort((a, b) => compareTexts(toText(a), toText(b))),
  sum: ([list]) => (toList(list).length === 0 ? failCall("sum") : sum(toList(list).map(toNumber))),
  tobool: convertWith((value) => replaceData(value, toBoolean(value))),
  tolist: convertWith((value) => replaceData(value, toList(value))),
  tomap: convertWith((value) => replaceData(value, toMap(value))),
  tonumber: convertWith((value) => replaceData(value, toNumber(value))),
  toset: convertWith((value) => createSet(toList(value))),
  tostring: convertWith((value) => replaceData(value, toText(value))),
  values: ([map]) => toEntries(map).map(([, value]) => value),
  zipmap: ([keys, values]) => {
    const items = toList(values);
    if (toList(keys).length !== items.length) failCall("zipmap");
    return new Map(toList(keys).map((key, i) => [toText(key), items[i]!]));
  },
};
