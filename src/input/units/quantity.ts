import { BoundedCache, remembered } from "../../kernel/remembered.js";
import { editDistance } from "../diagnostics/nearest.js";
import { quote } from "../diagnostics/problem.js";
import { LONGEST_QUANTITY, plain } from "./digits.js";

/** The result of parsing a quantity: a value, or an error message with an optional suggestion. */
export type Parsed<T> =
  | { readonly value: T; readonly warning?: string }
  | {
      readonly message: string;
      readonly suggestion?: string | undefined;
      /** Set if the text has several meanings, which the message lists. */
      readonly isUnclear?: true;
      /** The meaning that release 0.1.0 gave this ambiguous text. See `parseWithLegacyFallback`. */
      readonly fallback?: { readonly written: string; readonly warning: string };
    };

/** One possible meaning of a text: its value, and an unambiguous way to write it. */
export interface Way<T> {
  readonly value: T;
  readonly written: string;
  /** What the user should check if the text is read this way. It follows the quoted text in a message. */
  readonly warning?: string | undefined;
}

/** The syntax of one kind of quantity, from which `createQuantityParser` builds a parser. */
export interface Kind<T> {
  /** The name used in messages, such as "duration". */
  readonly name: string;
  /** A hint on the accepted input: "a number with ms, s, min…" or "such as $5000". */
  readonly accepted: string;
  /** The unit names, for typo suggestions. */
  readonly words: readonly string[];
  /** Lists every valid interpretation of a text that has passed through `normalizeQuantityText`. */
  ways(text: string): readonly Way<T>[];
  /** The comparison that may precede a value: "upper" accepts `<= 4h`, "lower" accepts `>= 99.95%`. */
  readonly bound?: Bound;
  /** The ambiguous texts that release 0.1.0 accepted, and the index of the meaning it gave them (-1 is the last). */
  readonly released?: { readonly form: RegExp; readonly way: 0 | -1 };
  /**
   * Explains why a text has no interpretation, with an optional suggestion. Returns undefined to use the generic
   * message.
   */
  fault?(text: string): { readonly message: string; readonly suggestion?: string | undefined } | undefined;
}

/** How many texts are cached per kind. A plan parses the same ones for hundreds of designs. */
const REMEMBERED = 10_000;

/**
 * Creates the parser for a kind of quantity. It accepts a text with exactly one interpretation and lists the meanings
 * of an ambiguous one. Its suggestions are verified to parse and keep the text's meaning.
 */
export function reader<T>(kind: Kind<T>): (text: string) => Parsed<T> {
  const read = remembered((text: string) => readOnce(kind, text), new BoundedCache(REMEMBERED));
  return (text) => (text.length > LONGEST_QUANTITY ? refusal(kind, text) : read(text));
}

function readOnce<T>(kind: Kind<T>, text: string): Parsed<T> {
  const typed = kind.bound ? stripBound(plain(text), kind.bound) : plain(text);
  const ways = different(kind.ways(typed));
  if (ways.length === 1) {
    const [{ value, warning }] = ways as [Way<T>];
    return warning === undefined ? { value } : { value, warning: `${quote(text)} ${warning}` };
  }
  if (ways.length > 1) {
    const meanings = ways.map(({ written }) => written);
    const written = kind.released?.form.test(text.trim()) ? meanings.at(kind.released.way) : undefined;
    return {
      message: `${quote(text)} can mean ${meanings.join(" or ")}: write which`,
      isUnclear: true,
      ...(written && { fallback: { written, warning: describeAmbiguity(text, meanings, written) } }),
    };
  }
  if (/^[^\w]?-\s*[^\w\s]?[\d.]/.test(typed)) return { message: `${quote(text)} is negative; ${one(kind)} cannot be` };
  const fault = kind.fault?.(typed);
  if (fault) return { message: `${quote(text)} ${fault.message}`, suggestion: fault.suggestion };
  if (/[\w%] ?- ?\d/.test(typed) && !/e-\d/i.test(typed))
    return { message: `${quote(text)} is not ${one(kind)} but a range` };
  return refusal(kind, text, boundOf(kind, typed) ?? slipOf(kind, typed));
}

/** Returns the warning for an ambiguous value that is read as `chosen`. */
export const describeAmbiguity = (text: string, meanings: readonly string[], chosen: string): string =>
  `${quote(text)} can mean ${meanings.join(" or ")}, and is read as ${chosen}. Write the one you mean`;

/**
 * Parses a value from a scenario or a flag. An ambiguous text that release 0.1.0 accepted keeps the meaning it had
 * there, with a warning that the caller must show. Other ambiguous texts are rejected.
 */
export function resolveAmbiguity<T>(parse: (text: string) => Parsed<T>, text: string): Parsed<T> {
  const parsed = parse(text);
  if ("value" in parsed || !parsed.fallback) return parsed;
  const resolved = parse(parsed.fallback.written);
  return "value" in resolved ? { value: resolved.value, warning: parsed.fallback.warning } : parsed;
}

type Bound = "upper" | "lower";

const BOUNDS: Readonly<Record<Bound, RegExp>> = {
  upper: /^(?:<=?|≤|(?:under|below|within|less than|no more than|at most|up to|max(?:imum)?\.?) )\s*(?=[^\s<>=])/i,
  lower: /^(?:>=?|≥|(?:over|above|more than|at least|min(?:imum)?\.?) )\s*(?=[^\s<>=])/i,
};

/** Removes a leading comparison in the given direction: "under 5 minutes" → "5 minutes". */
export const stripBound = (text: string, bound: Bound): string => text.replace(BOUNDS[bound], "");

/** Whether a text begins with a comparison, as `<= 4h` and `at least 99%` do. */
export const hasBound = (text: string): boolean => Object.values(BOUNDS).some((bound) => bound.test(text.trim()));

/**
 * Suggests the bare value of `<60s`, `>= 99.9%` or `about 5 min`, since a field already implies whether it is a minimum
 * or a maximum.
 */
function boundOf<T>(kind: Kind<T>, text: string): string | undefined {
  const value = /^(?:[<>]=?|[=≤≥]|about\b|approx\b\.?|ca\b\.?)\s*(.+)$/i.exec(text)?.[1];
  return value !== undefined && different(kind.ways(value)).length === 1 ? value : undefined;
}

/**
 * Returns the first successful result of several parsers. If all fail, returns the first ambiguity error, or else the
 * last error.
 */
export function firstOf<T>(text: string, readers: readonly ((text: string) => Parsed<T>)[]): Parsed<T> {
  const reads = readers.map((read) => read(text));
  return reads.find((read) => "value" in read) ?? reads.find((read) => "isUnclear" in read) ?? reads.at(-1)!;
}

function different<T>(ways: readonly Way<T>[]): readonly Way<T>[] {
  if (ways.length < 2) return ways;
  const key = ({ value }: Way<T>) => JSON.stringify(value);
  return ways.filter((way, i) => ways.findIndex((other) => key(other) === key(way)) === i);
}

function refusal<T>(kind: Kind<T>, text: string, suggestion?: string): Parsed<never> {
  return { message: `${quote(text)} is not ${one(kind)} (${kind.accepted})`, suggestion };
}

const one = ({ name }: Kind<unknown>): string => `${/^[aeio]/.test(name) ? "an" : "a"} ${name}`;

/** The shortest word for which a one-letter typo is corrected. */
const LONG_ENOUGH = 3;

/** Returns the text with one misspelled unit corrected, if all corrections give the same value. */
function slipOf<T>(kind: Kind<T>, text: string): string | undefined {
  const found = [...text.matchAll(/[a-zμ]+/gi)].flatMap(({ 0: word, index }) => {
    if (word.length < LONG_ENOUGH) return [];
    return kind.words
      .filter((other) => other.length >= LONG_ENOUGH && editDistance(word.toLowerCase(), other.toLowerCase()) === 1)
      .map((other) => text.slice(0, index) + other + text.slice(index + word.length));
  });
  // Prefer longer corrections: "hors" is "hours" rather than "hrs".
  found.sort((a, b) => b.length - a.length);
  const ways = found.flatMap((written) => kind.ways(written).map(({ value }) => ({ value, written })));
  const meant = different(ways);
  return meant.length === 1 ? meant[0]!.written : undefined;
}
