import type { z } from "zod";
import { type Finding, type PathPart, quote } from "../diagnostics/problem.js";
import { findMisplacedValue, findValueWarning } from "../diagnostics/valueChecks.js";
import { ALL_WEEK } from "../units/dayHours.js";
import { parseWeekdays } from "../units/weekdays.js";
import { isName } from "./fields.js";
import { type Block, formsOf } from "./forms.js";
import { alike } from "./keys.js";
import { type Scalars, scalarAsMeant } from "./scalars.js";

/**
 * Known names for fields that accept any text, as maps from folded spelling to canonical name. Indexed by the key of
 * the field, or by the key of the block whose keys are the names.
 */
export type KnownNames = Readonly<Record<string, ReadonlyMap<string, string>>>;

/** A document rewritten in the canonical spelling of its schema. */
export interface Meant {
  readonly data: unknown;
  /** Errors for ambiguous input. Their paths use the source spelling. */
  readonly findings: readonly Finding[];
  /** Values that are accepted but may not mean what their author meant. Their paths use the canonical spelling. */
  readonly warnings: readonly Finding[];
  /** Converts a canonical path back to the path as spelled in the source. */
  written(path: readonly PathPart[]): readonly PathPart[];
}

interface Reading {
  readonly names: KnownNames;
  readonly found: Finding[];
  readonly warnings: Finding[];
  /** Maps a canonical path to the key written in the source, or to null if normalization added that level. */
  readonly places: Map<string, PathPart | null>;
  textOf(path: readonly PathPart[], value: unknown, isQuantity: boolean): string;
}

/**
 * Normalizes a document to the spelling of its schema. Resolves case variants and synonyms of keys and known words,
 * converts numbers and booleans given as text, and wraps a single item where a list is expected. Only unambiguous input
 * is changed; the schema rejects the rest.
 * @param getSourceText returns the source text of a value that was parsed as a non-string.
 */
export function asMeant(
  schema: z.core.$ZodType,
  data: unknown,
  names: KnownNames,
  textOf: Reading["textOf"] = (_, value) => String(value),
): Meant {
  const reading: Reading = { names, found: [], warnings: [], places: new Map(), textOf };
  const meant = partOf(reading, schema, data, [], "");
  const { found, warnings, places } = reading;
  return { data: meant, findings: found, warnings, written: (path) => writtenPath(places, path) };
}

const placeOf = (path: readonly PathPart[]): string => path.join("\0");

function writtenPath(places: Reading["places"], path: readonly PathPart[]): readonly PathPart[] {
  if (places.size === 0) return path;
  return path.flatMap((part, i) => {
    const written = places.get(placeOf(path.slice(0, i + 1)));
    return written === undefined ? [part] : written === null ? [] : [written];
  });
}

function partOf(
  reading: Reading,
  schema: z.core.$ZodType,
  data: unknown,
  path: readonly PathPart[],
  field: string,
): unknown {
  const { blocks, record, list, ...scalars } = formsOf(schema);
  const entry = (one: unknown, i: number) => partOf(reading, list!, one, [...path, i], field);
  if (Array.isArray(data)) return list ? changed(data, data.map(entry)) : data;
  if (data === null || data === undefined) return data;
  const alone = (inside: PathPart) => reading.places.set(placeOf([...path, inside]), null);
  if (typeof data === "object") {
    const block = blockFor(blocks, data);
    if (block) return blockOf(reading, block, data, path);
    if (record) return recordOf(reading, record, data, path, field);
    if (!list) return data;
    alone(0);
    return [entry(data, 0)];
  }
  const name = nameOf(reading.names, field, data);
  if (name !== undefined) return name;
  if (scalars.any) return readScalar(reading, scalars, data, path);
  const [block] = blocks;
  const [first = ""] = Object.keys(block?.shape ?? {});
  if (block && typeof data === "string" && (isName(first) || formsOf(block.shape[first]!).words.has(alike(data)))) {
    alone(first);
    return partOf(reading, schema, { [first]: data }, path, field);
  }
  if (!list) return data;
  alone(0);
  return [entry(data, 0)];
}

function readScalar(reading: Reading, scalars: Scalars, data: unknown, path: readonly PathPart[]): unknown {
  const writtenAt = () => writtenPath(reading.places, path);
  const getSource = () => reading.textOf(writtenAt(), data, scalars.quantity !== undefined);
  const warning = findValueWarning(scalars, data, path, getSource);
  if (warning !== undefined) reading.warnings.push({ path, message: warning });
  const misplaced = findMisplacedValue(scalars, data, path);
  if (misplaced) reading.found.push({ ...misplaced, path: writtenAt() });
  return scalarAsMeant(scalars, data, path, () => reading.textOf(path, data, scalars.quantity !== undefined));
}

/** Returns the canonical spelling of a field's known name, or undefined if it is unknown or already canonical. */
function nameOf(names: KnownNames, field: string, data: unknown): string | undefined {
  if (!Object.hasOwn(names, field) || typeof data !== "string") return undefined;
  const known = names[field]!;
  return [...known.values()].includes(data) ? undefined : known.get(alike(data));
}

/** Returns the original list or block if normalization changed nothing in it. */
function changed<T extends object>(data: T, meant: T): T {
  const before = Object.entries(data);
  const after = Object.entries(meant);
  return before.length === after.length &&
    before.every(([key, value], i) => after[i]![0] === key && after[i]![1] === value)
    ? data
    : meant;
}

/** Selects a block of a union by its discriminator, or else by the most matching keys. */
function blockFor(blocks: readonly Block[], data: object): Block | undefined {
  if (blocks.length < 2) return blocks[0];
  const keys = Object.keys(data).map(alike);
  const told = blocks[0]!.told;
  if (told !== undefined) {
    const value = Object.entries(data).find(([key]) => blocks[0]!.keys.get(alike(key)) === told)?.[1];
    const named = blocks.find(({ shape }) => formsOf(shape[told]!).words.has(alike(String(value))));
    return named ?? blocks[0];
  }
  const fits = blocks.map((block) => keys.filter((key) => block.keys.has(key)).length);
  return blocks[fits.indexOf(Math.max(...fits))];
}

function blockOf(reading: Reading, { shape, keys }: Block, data: object, path: readonly PathPart[]): unknown {
  const meant: Record<string, unknown> = {};
  for (const [key, value] of Object.entries(data)) {
    const known = Object.hasOwn(shape, key) ? key : (keys.get(alike(key)) ?? key);
    if (!admit(reading, meant, path, key, known)) continue;
    const schema = shape[known];
    const here = [...path, known];
    const said = schema && value === null ? nothingSaid(reading, schema, here, known) : expandSchedule(known, value);
    if (schema && said === undefined) continue;
    put(meant, known, schema ? partOf(reading, schema, said, here, known) : said);
  }
  return changed(data, meant);
}

/** Expands `workingHours: Mon-Fri` and `workingHours: 24x7` into their blocks. */
function expandSchedule(key: string, value: unknown): unknown {
  if (key !== "workingHours" || typeof value !== "string" || !/\D/.test(value)) return value;
  if (ALL_WEEK.test(value)) return { days: 7, hours: "24h", holidays: 0 };
  return "value" in parseWeekdays(value) ? { days: value } : value;
}

function recordOf(
  reading: Reading,
  schema: z.core.$ZodType,
  data: object,
  path: readonly PathPart[],
  field: string,
): unknown {
  const meant: Record<string, unknown> = {};
  for (const [key, value] of Object.entries(data)) {
    const known = nameOf(reading.names, field, key) ?? key;
    if (!admit(reading, meant, path, key, known)) continue;
    // A name with an empty value still declares that entry.
    const said = value === null && formsOf(schema).blocks.length > 0 ? {} : value;
    put(meant, known, partOf(reading, schema, said, [...path, known], known));
  }
  return changed(data, meant);
}

/**
 * Records the source spelling of a key. Reports a finding and returns false if another key already normalized to the
 * same name.
 */
function admit(
  { places, found }: Reading,
  meant: object,
  path: readonly PathPart[],
  key: string,
  known: string,
): boolean {
  const place = placeOf([...path, known]);
  if (Object.hasOwn(meant, known)) {
    const other = places.get(place) ?? known;
    found.push({
      path: [...writtenPath(places, path), key],
      message: `says the same as ${quote(other)}; keep one of them`,
      at: "key",
    });
    return false;
  }
  if (known !== key) places.set(place, key);
  return true;
}

/** Sets an own property, even one named `__proto__`. */
function put(block: object, key: string, value: unknown): void {
  Object.defineProperty(block, key, { value, enumerable: true, configurable: true, writable: true });
}

/** Blocks that only group other keys, so that an empty one equals an absent one. */
const GATHERING: ReadonlySet<string> = new Set([
  ...["service", "objectives", "prices", "data", "constraints", "settings", "faults", "after", "link"],
]);

/**
 * Normalizes a key that has no value. An optional key is dropped, with a finding if `{}` would have a meaning of its
 * own.
 */
function nothingSaid(
  { found, places }: Reading,
  schema: z.core.$ZodType,
  path: readonly PathPart[],
  key: string,
): unknown {
  const { _zod } = schema as z.core.$ZodTypes;
  if (_zod.def.type !== "optional") return null;
  if (GATHERING.has(key) || !(schema as z.ZodType).safeParse({}).success) return undefined;
  const message = "is empty: {} after it asks for one with the usual values; without the key there is none";
  found.push({ path: writtenPath(places, path), message, suggestion: `${key}: {}`, at: "key" });
  return undefined;
}
