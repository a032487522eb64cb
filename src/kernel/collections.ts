// Helpers for lists and plain objects.

/**
 * Adds the values from left to right. For long samples use `compensatedSum`, whose error does not grow with their
 * count.
 */
export const sum = (values: ArrayLike<number>): number => sumBy(values, (value) => value);

/** Adds `term(item)` over the items, from left to right. */
export function sumBy<Item>(items: ArrayLike<Item>, term: (item: Item, index: number) => number): number {
  let total = 0;
  for (let i = 0; i < items.length; i++) total += term(items[i], i);
  return total;
}

/** The first item with the lowest score. @throws TypeError if there are no items. */
export const minBy = <Item>(items: readonly Item[], score: (item: Item) => number): Item =>
  items.reduce((best, item) => (score(item) < score(best) ? item : best));

/** The first item with the highest score. @throws TypeError if there are no items. */
export const maxBy = <Item>(items: readonly Item[], score: (item: Item) => number): Item =>
  items.reduce((best, item) => (score(item) > score(best) ? item : best));

/** The distinct items, in order of first appearance. */
export const unique = <Item>(items: Iterable<Item>): Item[] => [...new Set(items)];

/** `count` consecutive integers, beginning with `first`. */
export const range = (count: number, first = 0): number[] => Array.from({ length: count }, (_, i) => first + i);

/** Groups items by key, in order of first appearance, like `Map.groupBy` (which Node 20 lacks). */
export function groupBy<Item, Key>(items: Iterable<Item>, getKey: (item: Item) => Key): Map<Key, [Item, ...Item[]]> {
  const groups = new Map<Key, [Item, ...Item[]]>();
  for (const item of items) {
    const key = getKey(item);
    if (groups.has(key)) groups.get(key)!.push(item);
    else groups.set(key, [item]);
  }
  return groups;
}

/** Whether two lists of the same length have equal elements. */
export function haveEqualElements(a: ArrayLike<number>, b: ArrayLike<number>): boolean {
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return false;
  return true;
}

/** True for objects and arrays, false for null. */
export const isObject = (value: unknown): value is object => typeof value === "object" && value !== null;

/** The entries of an object or array; none for any other value. */
export const listEntries = (value: unknown): [string, unknown][] => (isObject(value) ? Object.entries(value) : []);

/** A copy of a record with each value transformed. */
export const mapValues = <From, To>(
  record: Readonly<Record<string, From>>,
  transform: (value: From) => To,
): Record<string, To> => Object.fromEntries(Object.entries(record).map(([key, value]) => [key, transform(value)]));

type DefinedFields<Fields> = { [Key in keyof Fields]?: Exclude<Fields[Key], undefined> };

/** A copy of an object without the keys whose value is undefined. */
export const omitUndefined = <Fields extends object>(fields: Fields): DefinedFields<Fields> =>
  Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined)) as DefinedFields<Fields>;

/** All subsets, in the order of their bit masks: the empty one comes first. */
export const listSubsets = <Item>(items: readonly Item[]): Item[][] =>
  range(1 << items.length).map((mask) => items.filter((_, bit) => mask & (1 << bit)));

/** How many of `total` items the part at `index` gets when they are spread evenly; earlier parts take the remainder. */
export const evenSplitPartSize = (total: number, parts: number, index: number): number =>
  Math.floor((total + parts - 1 - index) / parts);

/** Keeps one item for each key: the last, in the place of the first. */
export const keepDistinct = <Item>(items: readonly Item[], toKey: (item: Item) => string): Item[] => [
  ...new Map(items.map((item) => [toKey(item), item])).values(),
];
