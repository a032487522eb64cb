import type { SourceLocation } from "../../../../input/configFiles/configFileText.js";
import { unique } from "../../../../kernel/collections.js";
import { formatResourceReference, formatUnknownValue, listResourceReferences } from "../valueMarkers.js";
import { CHARACTERS_PER_ELEMENT, MAX_NESTING_DEPTH, MAX_VALUE_SIZE } from "./limits.js";

/** What is unknown is a marker in a string (see `valueMarkers.ts`), whatever type it will have once it is applied. */
export type Data = null | boolean | number | string | readonly Value[] | ReadonlyMap<string, Value> | LazyObject;

export interface ValueReference {
  readonly address: string;
  readonly attribute: string;
  readonly at?: SourceLocation | undefined;
}

/** Where a value comes from. The provenance of a collection also holds for its elements. */
interface Provenance {
  /** The resources that it was read from, other than those that its markers name. */
  readonly references?: readonly ValueReference[] | undefined;
  readonly assumptions?: readonly string[] | undefined;
  /** Set if it follows from a block that is assumed to have one instance: why that block's count is unknown. */
  readonly whyCountUnknown?: string | undefined;
  /** The environment variables that `jsonencode` wrote into it, with the line that sets each. */
  readonly variables?: readonly (readonly [name: string, at: SourceLocation])[] | undefined;
}

export interface Value extends Provenance {
  readonly data: Data;
  /** Where a user would change it. A value without one gets the location of the expression that yields it. */
  readonly at: SourceLocation | undefined;
  /** For a scalar, the variable, local or key that it is assigned to at that location. */
  readonly name?: string | undefined;
  /** The number of its elements, counting nested ones, and how deeply they nest. */
  readonly size: number;
  readonly depth: number;
  /** Set for a list, a set, a map and a null of some type. Other collections are tuples and objects. */
  readonly type?: ValueType | undefined;
  /** Marks a number whose last digits may differ from Terraform's, which computes with 512 bits. Its text is unknown. */
  readonly isRounded?: boolean | undefined;
}

export interface ValueType {
  /** Terraform's word for it, such as `string` or `list`. */
  readonly kind: string;
  /** Equal for equal types. */
  readonly signature: string;
  readonly element?: ValueType;
  /** The types in a tuple or an object, by index or name. */
  readonly members?: ReadonlyMap<string, ValueType>;
  /** The default of an optional attribute. */
  readonly fallback?: Value | undefined;
}

/** An object whose attributes are evaluated on first use: a resource, a module, or a namespace such as `local`. */
export class LazyObject {
  private readonly cache = new Map<string, Value | undefined>();

  /** @param address that of the resource or module that it stands for; a namespace has none. */
  constructor(
    readonly keys: () => Iterable<string>,
    private readonly compute: (key: string) => Value | undefined,
    readonly address?: string,
  ) {}

  get(key: string): Value | undefined {
    if (this.cache.has(key)) return this.cache.get(key);
    this.cache.set(key, CYCLE);
    const value = this.compute(key);
    this.cache.set(key, value);
    return value;
  }
}

/** A mistake that Terraform would report too, and that `try` and `can` catch. The message never quotes a value. */
export class EvaluationError extends Error {}

/** Thrown when an operation needs to know a value that is unknown. Its result is then unknown as well. */
export const UNKNOWN_OPERAND: Error = new EvaluationError("a value is unknown");

export const isList = (data: Data | undefined): data is readonly Value[] => Array.isArray(data);

export const isMap = (data: Data | undefined): data is ReadonlyMap<string, Value> | LazyObject =>
  data instanceof Map || data instanceof LazyObject;

/** Lists the elements of a list or map. Those of a lazy object are left out, because they may form a cycle. */
const listChildren = (data: Data): Iterable<Value> => (isList(data) ? data : data instanceof Map ? data.values() : []);

export function createValue(data: Data, at?: SourceLocation): Value {
  if (typeof data === "number" && !Number.isSafeInteger(data) && !/^-?(?=.*\.)[\d.]{1,16}$/.test(String(data)))
    return { data, at, size: 1, depth: 0, isRounded: true };
  let size = 1 + (typeof data === "string" ? data.length / CHARACTERS_PER_ELEMENT : 0);
  let depth = 0;
  if (data instanceof Map) for (const key of data.keys()) size += key.length / CHARACTERS_PER_ELEMENT;
  for (const child of listChildren(data)) {
    size += child.size;
    depth = Math.max(depth, child.depth + 1);
  }
  return size > MAX_VALUE_SIZE || depth > MAX_NESTING_DEPTH ? { ...TOO_LARGE, at } : { data, at, size, depth };
}

/** Creates an unknown value. `cause` is a phrase such as "a value depends on itself". */
export const createUnknown = (cause: string, at?: SourceLocation): Value => createValue(formatUnknownValue(cause), at);

export const TOO_LARGE: Value = createUnknown("a value is too large to evaluate");
export const CYCLE: Value = createUnknown("a value depends on itself");
export const ROUNDED: string = formatUnknownValue("it depends on how Terraform rounds a number");
export const NULL_VALUE: Value = createValue(null);

/** Records the name that a known scalar is first assigned to. */
export const nameValue = (value: Value, name: string): Value =>
  value.name !== undefined || typeof value.data === "object" || containsMarker(String(value.data))
    ? value
    : { ...value, name };

/** Replaces the content of a value and keeps its location and provenance. */
export const replaceData = (value: Value, data: Data): Value => ({
  ...value,
  type: undefined,
  isRounded: undefined,
  ...createValue(data, value.at),
});

/** Whether nothing is known about a value, not even its type. */
export const isUnknown = ({ data }: Value): boolean =>
  typeof data === "string" && data[0] === "⟦" && data.indexOf("⟧") === data.length - 1;

export const containsMarker = (text: string): boolean => text.includes("⟦");

/** The most references, and the most assumptions, that one value keeps. */
const MAX_PROVENANCE = 200;

function mergeLists<Item>(lists: readonly (readonly Item[] | undefined)[]): readonly Item[] | undefined {
  const present = lists.filter((list): list is readonly Item[] => list !== undefined && list.length > 0);
  return present.length > 1 ? unique(present.flat()).slice(0, MAX_PROVENANCE) : present[0];
}

export function addProvenance(value: Value, sources: readonly Provenance[]): Value {
  if (!sources.some(({ references, assumptions, variables }) => references || assumptions || variables)) return value;
  const all = [value, ...sources];
  return {
    ...value,
    references: mergeLists(all.map(({ references }) => references)),
    assumptions: mergeLists(all.map(({ assumptions }) => assumptions)),
    whyCountUnknown: all.find(({ whyCountUnknown }) => whyCountUnknown)?.whyCountUnknown,
    variables: mergeLists(all.map(({ variables }) => variables)),
  };
}

/** Adds only the assumptions of values that selected this one, such as a condition or a key. */
export const addAssumptionsOf = (value: Value, sources: readonly Provenance[]): Value =>
  addProvenance(
    value,
    sources.map(({ assumptions, whyCountUnknown }) => ({ assumptions, whyCountUnknown })),
  );

export const addAssumption = (value: Value, text: string): Value => addProvenance(value, [{ assumptions: [text] }]);

/** Lists values together with all their nested elements. */
export function listNestedValues(values: Iterable<Value>, found: Value[] = []): Value[] {
  for (const value of values) {
    found.push(value);
    listNestedValues(listChildren(value.data), found);
  }
  return found;
}

/** Lists the objects with a `name` and a `value` or `valueFrom` among these, which are environment variables. */
export const listVariables = (values: readonly Value[]): Provenance["variables"] =>
  values.flatMap(({ data }) => {
    const isVariable = data instanceof Map && ["value", "valueFrom", "Value", "ValueFrom"].some((key) => data.has(key));
    const name = isVariable ? (data.get("name") ?? data.get("Name")) : undefined;
    return typeof name?.data === "string" && name.at ? [[name.data, name.at] as const] : [];
  });

/** Returns the marker that stands for a whole resource or module. */
export const formatLazyObject = ({ address }: LazyObject): string =>
  address ? formatResourceReference(address, "id") : formatUnknownValue("a reference is incomplete");

/** Lists the resources that the markers in a value name. `jsonencode` escapes the quotes in an address. */
export function listMarkerReferences({ data, at }: Value): ValueReference[] {
  const text = data instanceof LazyObject ? formatLazyObject(data) : data;
  if (typeof text !== "string" || !containsMarker(text)) return [];
  return listResourceReferences(text.replaceAll("\\", "")).map((reference) => ({ ...reference, at }));
}

/** Creates the unknown result of an operation. It keeps the operands' references and, by default, their first cause. */
export function deriveUnknown(operands: readonly Value[], cause?: string): Value {
  const values = listNestedValues(operands);
  const texts = values.map(({ data, isRounded }) =>
    data instanceof LazyObject ? formatLazyObject(data) : isRounded ? ROUNDED : data,
  );
  const text = texts.find((data): data is string => typeof data === "string" && containsMarker(data));
  const marker = cause === undefined ? /⟦[^⟦⟧]*⟧/.exec(text ?? "")?.[0] : undefined;
  const unknown = marker ? createValue(marker) : createUnknown(cause ?? "a value is unknown");
  return addProvenance(unknown, [
    ...values,
    { references: values.flatMap(listMarkerReferences).slice(0, MAX_PROVENANCE) },
  ]);
}
