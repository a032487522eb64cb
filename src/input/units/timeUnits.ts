import type { QuantityInterpretation } from "./quantityParser.js";
import { DAY, HOUR, MONTH, YEAR } from "./timeConstants.js";
import { createMeasurementUnitTable, type MeasurementUnitTable } from "./unitTable.js";

/**
 * The longest accepted duration, in seconds. It exceeds any real use, yet squares and products of times stay finite.
 */
export const MAX_INPUT_DURATION_SECONDS = 1e15 * YEAR;

/** Time units in seconds, including unambiguous names from other languages. */
export const TIME_UNITS: MeasurementUnitTable = createMeasurementUnitTable(
  [
    [1e-9, "ns", "nsec", "nanosecond"],
    [1e-6, "us", "μs", "usec", "microsecond"],
    [1e-3, "ms", "msec", "millisecond"],
    [1, "s", "sec", "second"],
    [60, "m", "min", "mn", "minute"],
    [HOUR, "h", "hr", "hour"],
    [DAY, "d", "day"],
    [7 * DAY, "w", "wk", "week"],
    [YEAR, "y", "yr", "year"],
  ],
  [
    [1e-3, "milli", "millisekunde", "millisekunden"],
    [1, "sek", "sekunde", "sekunden", "seconde", "segundo", "secondo", "secondi"],
    [60, "minuten", "minuto", "minuti"],
    [HOUR, "std", "stunde", "stunden", "heure", "hora", "ora", "ore", "uur", "uren"],
    [DAY, "tag", "tage", "tagen", "jour", "día", "dia", "giorno", "giorni", "dag", "dagen"],
    [7 * DAY, "wo", "woche", "wochen", "sem", "semaine", "semana", "settimana", "settimane"],
    [YEAR, "annum", "jahr", "jahre", "jahren", "an", "année", "año", "ano", "anno", "anni", "jaar"],
  ],
);

const MONTHS = createMeasurementUnitTable(
  [
    [1, "mo", "mon", "mth", "mnth", "month"],
    [3, "quarter"],
  ],
  [[1, "monat", "monate", "monaten", "mois", "mes", "meses", "mese", "mesi", "maand"]],
);

/** Returns the seconds in a month or a quarter, or undefined for any other word. */
export function secondsPerMonthOrQuarter(word: string): number | undefined {
  const months = MONTHS.lookUp(word);
  return months === undefined ? undefined : months * MONTH;
}

const ADVERBS: ReadonlyMap<string, string> = new Map([
  ["hourly", "h"],
  ["daily", "d"],
  ["nightly", "d"],
  ["weekly", "w"],
  ["monthly", "month"],
  ["quarterly", "quarter"],
  ["yearly", "y"],
  ["annually", "y"],
  ["pa", "y"],
]);

/** Rewrites `daily`, or cron's `@daily`, as its period, `1d`. Other text is unchanged. */
export const frequencyWordToDurationText = (text: string): string => {
  const unit = ADVERBS.get(text.toLowerCase().replace(/^@/, ""));
  return unit === undefined ? text : `1${unit}`;
};

/** The two halves of a rate: "$5000" and "min" for `$5000/min`, `$5000 per minute` or `$5000 a minute`. */
export interface RateTextParts {
  readonly of: string;
  readonly per: string;
}

const PER = /^(.*?)\s*(?:\/|(?:(?<=[\d\s])|^)(?:per|pro|par|por|an?|each|every)\s)\s*([\p{L}.]+)$/iu;
const ADVERB = /^(.*\S)\s+([a-z]+ly|p\.? ?a\.?)$/i;

/** Splits a text at its last "per" or equivalent. Returns undefined if it names no period. */
export function splitRateText(text: string): RateTextParts | undefined {
  const [, of, per] = PER.exec(text) ?? [];
  if (of !== undefined && per !== undefined) return { of, per };
  const [, amount, adverb = ""] = ADVERB.exec(text) ?? [];
  const period = ADVERBS.get(adverb.toLowerCase().replace(/[. ]/g, ""));
  return amount === undefined || period === undefined ? undefined : { of: amount, per: period };
}

/** Lists the lengths in seconds that a period can mean. An "m" is a minute or a month. */
export function listTimeUnitInterpretations(word: string): readonly QuantityInterpretation<number>[] {
  if (word === "M" || word === "m") return [variant(60, "min"), variant(MONTH, "month")];
  if (word === "a") return [variant(YEAR, "y")];
  const seconds = secondsPerMonthOrQuarter(word) ?? TIME_UNITS.lookUp(word);
  if (seconds === MONTH) return [variant(MONTH, "month")];
  return seconds === undefined ? [] : [variant(seconds, word)];
}

const variant = (value: number, canonical: string): QuantityInterpretation<number> => ({ value, canonical });
