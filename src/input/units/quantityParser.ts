import { BoundedCache, memoize } from "../../kernel/memoize.js";
import { editDistance } from "../diagnostics/didYouMean.js";
import { quoteValueForMessage } from "../diagnostics/inputProblem.js";
import { withIndefiniteArticle } from "../format/wordingHelpers.js";
import { MAX_QUANTITY_TEXT_LENGTH, normalizeQuantityText } from "./parseNumber.js";
import {
  describeAmbiguousText,
  listPlausibleReadings,
  type PlausibleRange,
  type Reading,
  type Readings,
} from "./plausibleReadings.js";

/** The result of parsing a quantity: a value, or an error message with an optional suggestion. */
export type QuantityParseResult<T> = (
  | { readonly value: T }
  | {
      readonly message: string;
      readonly suggestion?: string | undefined;
      /** Set if the text has several meanings, which the message lists. */
      readonly isAmbiguous?: true;
    }
) & {
  /** Present if the text has several readings, plausible or not. A field with a range of its own chooses again. */
  readonly readings?: Readings;
};

/** Parses the text of one kind of quantity. */
export type QuantityParser<T = unknown> = (text: string) => QuantityParseResult<T>;

/** One possible meaning of a text: its value, and an unambiguous way to write it. */
export interface QuantityInterpretation<T> {
  readonly value: T;
  readonly canonical: string;
  /** As in `Reading`. Default: the value. */
  readonly size?: number;
  readonly isUnusual?: boolean | undefined;
}

/** The syntax of one kind of quantity, from which `createQuantityParser` builds a parser. */
export interface QuantitySyntax<T> {
  /** The name used in messages, such as "duration". */
  readonly name: string;
  /** A hint on the accepted input: "a number with ms, s, min…" or "such as $5000". */
  readonly accepted: string;
  /** The unit names, for typo suggestions. */
  readonly unitNames: readonly string[];
  /** Lists every valid interpretation of a text that has passed through `normalizeQuantityText`, the default first. */
  interpret(text: string): readonly QuantityInterpretation<T>[];
  /** The comparison that may precede a value: "upper" accepts `<= 4h`, "lower" accepts `>= 99.95%`. */
  readonly bound?: Bound;
  /** The sizes that make sense in some field. Default: all. */
  readonly plausible?: Pick<PlausibleRange, "min" | "max">;
  /**
   * Explains why a text has no interpretation, with an optional suggestion. Returns undefined to use the generic
   * message.
   */
  diagnose?(text: string): { readonly message: string; readonly suggestion?: string | undefined } | undefined;
}

/** How many texts are cached per kind. A plan parses the same ones for hundreds of designs. */
const MAX_CACHE_SIZE = 10_000;

/**
 * Creates the parser for a kind of quantity. It accepts a text with one plausible reading, and lists the readings
 * of any other. Its suggestions are verified to parse and keep the text's meaning.
 */
export function createQuantityParser<T>(kind: QuantitySyntax<T>): QuantityParser<T> {
  const parsed = memoize((text: string) => parseUncached(kind, text), new BoundedCache(MAX_CACHE_SIZE));
  return (text) => (text.length > MAX_QUANTITY_TEXT_LENGTH ? reject(kind, text) : parsed(text));
}

function parseUncached<T>(kind: QuantitySyntax<T>, text: string): QuantityParseResult<T> {
  const normalized = kind.bound
    ? stripLeadingComparator(normalizeQuantityText(text), kind.bound)
    : normalizeQuantityText(text);
  const variants = dedupeByValue(kind.interpret(normalized));
  if (variants.length === 1) return { value: variants[0]!.value };
  if (variants.length > 1) {
    const readings: Readings = {
      all: variants.map(({ value, canonical, size = Number(value), isUnusual = false }) => ({
        canonical,
        size,
        isUnusual,
      })),
      range: { kind: kind.name, ...(kind.plausible ?? ALL_SIZES) },
    };
    return { ...(rejectIfAmbiguous(text, listPlausibleReadings(readings)) ?? { value: variants[0]!.value }), readings };
  }
  if (/^[^\w]?-\s*[^\w\s]?[\d.]/.test(normalized))
    return { message: `${quoteValueForMessage(text)} is negative; ${nameWithArticle(kind)} must be zero or more` };
  const error = kind.diagnose?.(normalized);
  if (error) return { message: `${quoteValueForMessage(text)} ${error.message}`, suggestion: error.suggestion };
  if (/[\w%] ?- ?\d/.test(normalized) && !/e-\d/i.test(normalized))
    return { message: `${quoteValueForMessage(text)} is a range; expected a single ${kind.name}` };
  return reject(kind, text, suggestWithoutBound(kind, normalized) ?? suggestTypoFix(kind, normalized));
}

const ALL_SIZES = { min: Number.NEGATIVE_INFINITY, max: Number.POSITIVE_INFINITY };

function rejectIfAmbiguous(text: string, plausible: readonly Reading[]): QuantityParseResult<never> | undefined {
  const spellings = plausible.map(({ canonical }) => canonical);
  return spellings.length > 1 ? { message: describeAmbiguousText(text, spellings), isAmbiguous: true } : undefined;
}

/** Creates the parser of a field in which fewer values make sense than in others of its kind. */
export const withPlausibleRange =
  <T>(parse: QuantityParser<T>, range: PlausibleRange | undefined): QuantityParser<T> =>
  (text) => {
    const parsed = parse(text);
    if (!parsed.readings) return parsed;
    const plausible = listPlausibleReadings(parsed.readings, range);
    return rejectIfAmbiguous(text, plausible) ?? parse(plausible[0]!.canonical);
  };

/** Whether a text is of a parser's kind, although it may be ambiguous. */
export const isOfKind = (parsed: QuantityParseResult<unknown>): boolean => "value" in parsed || "isAmbiguous" in parsed;

/** Parses a value that a program wrote. Programs use English notation, so its default reading is right. */
export function parseProgramOutput<T>(parse: QuantityParser<T>, text: string): QuantityParseResult<T> {
  const parsed = parse(text);
  return parsed.readings ? parse(parsed.readings.all[0]!.canonical) : parsed;
}

type Bound = "upper" | "lower";

const BOUNDS: Readonly<Record<Bound, RegExp>> = {
  upper: /^(?:<=?|≤|(?:under|below|within|less than|no more than|at most|up to|max(?:imum)?\.?) )\s*(?=[^\s<>=])/i,
  lower: /^(?:>=?|≥|(?:over|above|more than|at least|min(?:imum)?\.?) )\s*(?=[^\s<>=])/i,
};

/** Removes a leading comparison in the given direction: "under 5 minutes" → "5 minutes". */
export const stripLeadingComparator = (text: string, bound: Bound): string => text.replace(BOUNDS[bound], "");

/** Whether a text begins with a comparison, as `<= 4h` and `at least 99%` do. */
export const startsWithComparator = (text: string): boolean =>
  Object.values(BOUNDS).some((bound) => bound.test(text.trim()));

/**
 * Suggests the bare value of `<60s`, `>= 99.9%` or `about 5 min`, since a field already implies whether it is a minimum
 * or a maximum.
 */
function suggestWithoutBound<T>(kind: QuantitySyntax<T>, text: string): string | undefined {
  const value = /^(?:[<>]=?|[=≤≥]|about\b|approx\b\.?|ca\b\.?)\s*(.+)$/i.exec(text)?.[1];
  return value !== undefined && "value" in parseUncached(kind, value) ? value : undefined;
}

/**
 * Returns the first successful result of several parsers. If all fail, returns the first ambiguity error, or else the
 * last error.
 */
export function parseWithFirstSuccessfulParser<T>(
  text: string,
  parsers: readonly QuantityParser<T>[],
): QuantityParseResult<T> {
  const results = parsers.map((parse) => parse(text));
  return (
    results.find((parse) => "value" in parse) ?? results.find((parse) => "isAmbiguous" in parse) ?? results.at(-1)!
  );
}

function dedupeByValue<T>(variants: readonly QuantityInterpretation<T>[]): readonly QuantityInterpretation<T>[] {
  if (variants.length < 2) return variants;
  const key = ({ value }: QuantityInterpretation<T>) => JSON.stringify(value);
  return variants.filter((variant, i) => variants.findIndex((other) => key(other) === key(variant)) === i);
}

function reject<T>(kind: QuantitySyntax<T>, text: string, suggestion?: string): QuantityParseResult<never> {
  return { message: `${quoteValueForMessage(text)} is not ${nameWithArticle(kind)} (${kind.accepted})`, suggestion };
}

const nameWithArticle = ({ name }: QuantitySyntax<unknown>): string => withIndefiniteArticle(name);

/** The shortest word for which a one-letter typo is corrected. */
const MIN_TYPO_LENGTH = 3;

/** Returns the text with one misspelled unit corrected, if all corrections give the same value. */
function suggestTypoFix<T>(kind: QuantitySyntax<T>, text: string): string | undefined {
  const fixes = [...text.matchAll(/[a-zμ]+/gi)].flatMap(({ 0: word, index }) => {
    if (word.length < MIN_TYPO_LENGTH) return [];
    return kind.unitNames
      .filter((other) => other.length >= MIN_TYPO_LENGTH && editDistance(word.toLowerCase(), other.toLowerCase()) === 1)
      .map((other) => text.slice(0, index) + other + text.slice(index + word.length));
  });
  // Prefer longer corrections: "hors" is "hours" rather than "hrs".
  fixes.sort((a, b) => b.length - a.length);
  const variants = fixes.flatMap((canonical) =>
    kind
      .interpret(canonical)
      .slice(0, 1)
      .map(({ value }) => ({ value, canonical })),
  );
  const distinct = dedupeByValue(variants);
  const fix = distinct.length === 1 ? distinct[0]!.canonical : undefined;
  return fix !== undefined && "value" in parseUncached(kind, fix) ? fix : undefined;
}
