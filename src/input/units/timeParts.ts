import { type Digits, type LeadingNumber, leadingNumber } from "./digits.js";
import { lookUpCalendarUnit, TIMES } from "./period.js";
import type { Way } from "./quantity.js";
import { scaleOf } from "./scale.js";
import { DAY, HOUR } from "./time.js";

/** One part of a duration, such as `30min`, with every interpretation of its digits. */
export interface TimePart {
  readonly readings: readonly Digits[];
  /** Seconds per unit. */
  readonly unit: number;
  readonly word: string;
}

const WORD = /^\p{L}+/u;
/** Component lifetimes are quoted in thousands and millions of hours. */
const SCALED = /^([kM]|thousand|million|mio|mln)\b\.?\s+(?=\p{L})/iu;
const BETWEEN = /^\s*(?:[.,&+]|and\b)?\s*/i;

/** Splits a duration such as `1h 30min` into its parts. Returns undefined if any part is invalid. */
export function timeParts(text: string): TimePart[] | undefined {
  const parts: TimePart[] = [];
  for (let rest = text; rest !== ""; ) {
    const amount = unscaled(leadingNumber(rest));
    if (amount === undefined) return undefined;
    const word = WORD.exec(amount.rest)?.[0] ?? "";
    // In the first part, M may mean minutes or months.
    if (word === "M" && parts.length === 0) return undefined;
    const unit = TIMES.of(word) ?? lookUpCalendarUnit(word) ?? lesser(amount.rest, parts.at(-1));
    if (unit === undefined) return undefined;
    parts.push({ readings: inHours(amount.readings, unit), unit, word: word || (unit === 1 ? "s" : "min") });
    rest = amount.rest.slice(word.length).replace(BETWEEN, "");
  }
  return parts;
}

/** Expands `1.2 million hours` to 1200000 hours. */
function unscaled(amount: LeadingNumber | undefined): LeadingNumber | undefined {
  const [said, word = ""] = SCALED.exec(amount?.rest ?? "") ?? [];
  if (amount === undefined || said === undefined || word === "m") return amount;
  const readings = amount.readings.map(({ number }) => {
    const scaled = number * scaleOf(word)!;
    return { number: scaled, digits: String(scaled) };
  });
  return { readings, rest: amount.rest.slice(said.length) };
}

/** Returns the implied unit of a trailing number after hours or minutes, as in `1h30`. */
const lesser = (rest: string, before: TimePart | undefined): number | undefined =>
  rest === "" && (before?.unit === HOUR || before?.unit === 60) ? before.unit / 60 : undefined;

/**
 * Also reads `50.000h` and `87.600h` as thousands. Lifetimes are quoted in thousands of hours, and nobody writes a zero
 * as a third decimal.
 */
function inHours(readings: readonly Digits[], unit: number): readonly Digits[] {
  const [, whole, after] = /^([1-9]\d{0,2})\.(\d\d0)$/.exec(readings[0]!.digits) ?? [];
  if (unit !== HOUR || whole === undefined) return readings;
  const digits = `${whole}${after}`;
  return [readings[0]!, { number: Number(digits), digits }];
}

/** Returns every total that the interpretations of the parts can add up to. */
export const sumsOf = (parts: readonly TimePart[]): readonly Way<number>[] =>
  parts.reduce<readonly Way<number>[]>(
    (before, { readings, unit, word }) =>
      before.flatMap(({ value, written }) =>
        readings.map(({ number, digits }) => ({
          value: value + number * unit,
          written: `${written}${written && " "}${readings.length > 1 ? number : digits}${word}`,
        })),
      ),
    [{ value: 0, written: "" }],
  );

const CLOCK = /^(\d{1,4}):([0-5]\d)(?::([0-5]\d))? ?([a-z]*)$/i;

/** Interprets a duration in clock notation: `1:30:00`, `1:30h`, or the ambiguous `1:30` (hours or minutes). */
export function clockTimes(text: string): readonly Way<number>[] {
  const [, first, second, third, word = ""] = CLOCK.exec(text) ?? [];
  const unit = word === "" ? undefined : (TIMES.of(word) ?? DAY);
  const [a, b, c] = [first, second, third ?? 0].map(Number) as [number, number, number];
  const hours = { value: a * HOUR + b * 60 + c, written: `${a}h ${b}min` };
  const minutes = { value: a * 60 + b, written: `${a}min ${b}s` };
  if (first === undefined) return [];
  if (third !== undefined) return unit === undefined || unit === HOUR ? [hours] : [];
  return [
    ...(unit === undefined || unit === HOUR ? [hours] : []),
    ...(unit === undefined || unit === 60 ? [minutes] : []),
  ];
}
