import { parseDuration } from "../../input/units/duration.js";
import { parseProgramOutput } from "../../input/units/quantityParser.js";
import { DAY, HOUR } from "../../input/units/timeConstants.js";

const UNITS: readonly (readonly [RegExp, number])[] = [
  [/\b(ms|millis\w*)\b/, 0.001],
  [/\b(h|hh|hrs?|hours?|std|stunden|horas|heures)\b/, HOUR],
  [/\b(m|mm|mins?|minut\w+)\b/, 60],
  [/\b(s|secs?|se[ckg][ou]nd\w*)\b/, 1],
  [/\bdays\b/, DAY],
];

/** Returns the seconds in the unit that a header names, as in "duration in mins". */
export const findTimeUnitInColumnHeader = (header: string): number | undefined =>
  UNITS.find(([name]) => name.test(header))?.[1];

export const isBareNumber = (text: string): boolean => /^\d[\d.,]*(e[+-]?\d+)?$/i.test(text);

/**
 * Parses `15 hrs, 38 mins`, `~2h`, `1 day, 2:03:04`, `1:30` or a bare number of `unit` into seconds. Returns undefined
 * for any other text. Numbers must be in English notation.
 */
export function parseDurationCell(raw: string, unit?: number): number | undefined {
  const text = raw
    .toLowerCase()
    .replace(/^([~≈<>]|about|approx\w*\.?|around|ca\.?)|\([^()]*\)|\+|,(?= )|\band\b/g, "")
    .replace(/\b(std|stunden?|horas?|heures?)\b\.?/, "h")
    .replace(/\bminut\w+|\bmins?\./, "min")
    .replace(/\s+/g, " ")
    .trim();
  const [, days = 0, first, second, third] =
    /^(?:(\d+)(?: ?d[a-z]* ?|\.))?(\d+):([0-5]\d)(?::(\d\d(?:\.\d+)?))?(?: ?h)?$/.exec(text) ?? [];
  if (first !== undefined) {
    const largest = third === undefined && unit === 60 ? 60 : HOUR;
    return Number(days) * DAY + Number(first) * largest + (Number(second) * largest) / 60 + Number(third ?? 0);
  }
  if (isBareNumber(text) && unit !== undefined) {
    const number = Number(
      /^[1-9]\d{0,2}(,\d{3})+(\.|$)/.test(text) ? text.replaceAll(",", "") : text.replace(",", "."),
    );
    return Number.isFinite(number) ? number * unit : undefined;
  }
  const parsed = parseProgramOutput(parseDuration, text);
  return "value" in parsed ? parsed.value : undefined;
}

/**
 * Splits a range such as `14:05-14:50` or `3 May 2024 14:05 to 14:50` into its ends, and returns any other cell whole.
 * A dash after seconds starts a UTC offset.
 */
export function splitTimeRange(cell: string): [string, string?] {
  const [, from, to] =
    /^(.{0,60}\d:\d\d.{0,8}?)(?: (?:-|to|bis) | ?[–—→] ?|(?<![:T]\d\d:\d\d|\.\d+| )-)(.{0,30}\d:\d\d.*)$/.exec(cell) ??
    [];
  return from === undefined || to === undefined ? [cell] : [from, to];
}
