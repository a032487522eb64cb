import { magnitudeWordToFactor } from "./magnitudeWords.js";
import {
  allowExactThousands,
  disambiguateDecimalPoint,
  type NumberInterpretation,
  type ParsedLeadingNumber,
  parseLeadingNumber,
} from "./parseNumber.js";
import type { QuantityInterpretation } from "./quantityParser.js";
import { DAY, HOUR, MINUTE } from "./timeConstants.js";
import { secondsPerMonthOrQuarter, TIME_UNITS } from "./timeUnits.js";

/** One part of a duration, such as `30min`, with every interpretation of its digits. */
export interface DurationPart {
  readonly variants: readonly NumberInterpretation[];
  /** Seconds per unit. */
  readonly unit: number;
  readonly word: string;
}

const WORD = /^\p{L}+/u;
/** Component lifetimes are quoted in thousands and millions of hours. */
const MULTIPLIER = /^([kM]|thousand|million|mio|mln)\b\.?\s+(?=\p{L})/iu;
const SEPARATOR = /^\s*(?:[.,&+]|and\b)?\s*/i;

/** Splits a duration such as `1h 30min` into its parts. Returns undefined if any part is invalid. */
export function parseDurationParts(text: string): DurationPart[] | undefined {
  const parts: DurationPart[] = [];
  for (let rest = text; rest !== ""; ) {
    const amount = applyMultiplier(parseLeadingNumber(rest));
    if (amount === undefined) return undefined;
    const word = WORD.exec(amount.rest)?.[0] ?? "";
    // In the first part, M may mean minutes or months.
    if (word === "M" && parts.length === 0) return undefined;
    const unit = TIME_UNITS.lookUp(word) ?? secondsPerMonthOrQuarter(word) ?? impliedUnit(amount.rest, parts.at(-1));
    if (unit === undefined) return undefined;
    parts.push({
      // Outages and targets of up to a week may be stated to the minute.
      variants: unit === MINUTE && amount.variants[0]!.number < 10 ? allowExactThousands(amount) : amount.variants,
      unit,
      word: word || (unit === 1 ? "s" : "min"),
    });
    rest = amount.rest.slice(word.length).replace(SEPARATOR, "");
  }
  return parts;
}

/** Expands `1.2 million hours` to 1200000 hours. */
function applyMultiplier(amount: ParsedLeadingNumber | undefined): ParsedLeadingNumber | undefined {
  const [match, word = ""] = MULTIPLIER.exec(amount?.rest ?? "") ?? [];
  if (amount === undefined || match === undefined || word === "m") return amount;
  const variants = amount.variants.map((variant) => {
    const scaled = variant.number * magnitudeWordToFactor(word)!;
    return { ...variant, number: scaled, digits: String(scaled) };
  });
  return { variants, rest: amount.rest.slice(match.length) };
}

/** Returns the implied unit of a trailing number after hours or minutes, as in `1h30`. */
const impliedUnit = (rest: string, before: DurationPart | undefined): number | undefined =>
  rest === "" && (before?.unit === HOUR || before?.unit === 60) ? before.unit / 60 : undefined;

/** Returns every total that the interpretations of the parts can add up to. */
export const sumDurationParts = (parts: readonly DurationPart[]): readonly QuantityInterpretation<number>[] =>
  parts.reduce<readonly QuantityInterpretation<number>[]>(
    (before, { variants, unit, word }) =>
      before.flatMap((sum) =>
        variants.map(({ number, digits, isUnusual }) => ({
          value: sum.value + number * unit,
          canonical: `${sum.canonical}${sum.canonical && " "}${disambiguateDecimalPoint(digits)}${word === "m" ? "min" : word}`,
          isUnusual: sum.isUnusual || isUnusual,
        })),
      ),
    [{ value: 0, canonical: "" }],
  );

const CLOCK = /^(\d{1,4}):([0-5]\d)(?::([0-5]\d))? ?([a-z]*)$/i;

/** Interprets a duration in clock notation: `1:30:00`, `1:30h`, or the ambiguous `1:30` (hours or minutes). */
export function interpretClockDuration(text: string): readonly QuantityInterpretation<number>[] {
  const [, first, second, third, word = ""] = CLOCK.exec(text) ?? [];
  const unit = word === "" ? undefined : (TIME_UNITS.lookUp(word) ?? DAY);
  const [a, b, c] = [first, second, third ?? 0].map(Number) as [number, number, number];
  const hours = { value: a * HOUR + b * 60 + c, canonical: `${a}h ${b}min` };
  const minutes = { value: a * 60 + b, canonical: `${a}min ${b}s` };
  if (first === undefined) return [];
  if (third !== undefined) return unit === undefined || unit === HOUR ? [hours] : [];
  return [
    ...(unit === undefined || unit === HOUR ? [hours] : []),
    ...(unit === undefined || unit === 60 ? [minutes] : []),
  ];
}
