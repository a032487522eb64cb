import { interpretClockDuration, parseDurationParts, sumDurationParts } from "./durationParts.js";
import { parseLeadingNumber } from "./parseNumber.js";
import { createQuantityParser, type QuantityInterpretation, type QuantitySyntax } from "./quantityParser.js";
import { DAY, HOUR, MONTH, YEAR } from "./timeConstants.js";
import {
  frequencyWordToDurationText,
  listTimeUnitInterpretations,
  MAX_INPUT_DURATION_SECONDS,
  splitRateText,
  TIME_UNITS,
} from "./timeUnits.js";

/** Returns the seconds in a time unit ("min" → 60), or undefined for any other word. */
export const secondsPerTimeUnit = (unit: string): number | undefined => TIME_UNITS.lookUp(unit);

const ACCEPTED = "a number with ms, s, min, h, d, w or y";

const DURATION: QuantitySyntax<number> = {
  name: "duration",
  accepted: ACCEPTED,
  unitNames: [...TIME_UNITS.names, "month", "months"],
  bound: "upper",
  legacy: {
    pattern: /^(?:[\d.]+ *(?:[nuµμm]?s|sec|min|hr|yr|[mhdwy]|(?:second|minute|hour|day|week|year)s?) *)+$/,
    index: 0,
  },
  interpret: (text) => (isFrequencyPhrase(text) ? interpretFrequency(text) : listDurationInterpretations(text)),
  diagnose,
};

/**
 * Parses a duration such as `500ms`, `30 secs`, `8h`, `1h30` or `5y` into seconds ≥ 0. Only 0 may omit its unit. `m` is
 * minutes, a year is 8,766 h, and a month is a twelfth of that. Compound parts must go from large to small. A frequency
 * such as `twice daily` gives its interval.
 */
export const parseDuration = createQuantityParser(DURATION);

const FREQUENCY = /^(?:(?:once )?every\s|once\s|twice\s|[1-9]\d*(?: times| ?x)\s)/i;

/** Whether a text says in words how often something happens: `every 6 hrs`, `twice daily`, `once a quarter`. */
export const isFrequencyPhrase = (text: string): boolean => FREQUENCY.test(text);

/** Lists every interpretation of a frequency, as the time between two occurrences. */
function interpretFrequency(text: string): readonly QuantityInterpretation<number>[] {
  const interval = /^(?:once )?every\s+(.*)$/i.exec(text)?.[1];
  if (interval !== undefined) return listDurationInterpretations(/^\p{L}/u.test(interval) ? `1 ${interval}` : interval);
  const { of = "", per = "" } = splitRateText(text) ?? {};
  const times = Number(
    of
      .replace(/^once$/i, "1")
      .replace(/^twice$/i, "2")
      .replace(/ ?(?:times|x)$/i, ""),
  );
  return times > 0
    ? listTimeUnitInterpretations(per).map(({ value, canonical }) => ({
        value: value / times,
        canonical: `${times} times per ${canonical}`,
      }))
    : [];
}

/** Lists every interpretation of a duration, in seconds. */
export function listDurationInterpretations(raw: string): readonly QuantityInterpretation<number>[] {
  const text = frequencyWordToDurationText(raw);
  if (/^(?:0+(\.0*)?|zero)$/i.test(text)) return [{ value: 0, canonical: "0s" }];
  if (text.includes(":")) return interpretClockDuration(text);
  const parts = parseDurationParts(expandIsoDuration(text));
  if (!parts?.length || parts.some(({ unit }, i) => i > 0 && unit >= parts[i - 1]!.unit)) return [];
  return sumDurationParts(parts).filter(({ value }) => value <= MAX_INPUT_DURATION_SECONDS);
}

/** Rewrites an ISO 8601 duration (`PT1H30M`, `P1DT12H`, `P6M`) with ordinary units. */
function expandIsoDuration(text: string): string {
  const [, days, time = ""] = /^p([\d.,ymwd]*)(?:t([\d.,hms]+))?$/i.exec(text) ?? [];
  return days === undefined ? text : `${days.replace(/m/i, "mo")} ${time.replace(/m/i, "min")}`.trim();
}

function diagnose(raw: string): ReturnType<NonNullable<QuantitySyntax<number>["diagnose"]>> {
  const text = frequencyWordToDurationText(raw);
  const amount = parseLeadingNumber(text);
  const [first] = amount?.variants ?? [];
  if (!amount || !first) return undefined;
  const { number, digits } = first;
  if (amount.rest === "") {
    return {
      message: `has no unit: write ${["ms", "s", "min", "h"].map((unit) => digits + unit).join(", ")}… (${ACCEPTED})`,
    };
  }
  if (amount.rest === "M")
    return {
      message: `can mean minutes or months: write ${digits}min or ${Math.round((number * MONTH) / DAY)}d (${digits} months)`,
    };
  const parts = parseDurationParts(text);
  if (!parts) return undefined;
  if (sumDurationParts(parts).every(({ value }) => value > MAX_INPUT_DURATION_SECONDS))
    return { message: "is longer than 1e15y" };
  const sorted = parts.toSorted((a, b) => b.unit - a.unit);
  const sums = sorted.every(({ unit }, i) => i === 0 || unit < sorted[i - 1]!.unit) ? sumDurationParts(sorted) : [];
  return {
    message: "has parts that do not go from large to small",
    suggestion: sums.length === 1 ? sums[0]!.canonical : undefined,
  };
}

/**
 * Formats seconds for display with three significant digits: `3.5 s`, `52.6 min`, `8 h`, `30 y`. +Infinity is "never".
 */
export const formatDuration = (seconds: number): string => formatInBestUnit(seconds, 3);

/** Formats seconds for display with two significant digits. */
export const formatRoughDuration = (seconds: number): string => formatInBestUnit(seconds, 2);

function formatInBestUnit(seconds: number, digits: number): string {
  if (seconds === Number.POSITIVE_INFINITY) return "never";
  const format = (unit: number, word: string) => `${Number((seconds / unit).toPrecision(digits))} ${word}`;
  if (seconds === 0) return "0 s";
  if (seconds < 0.9995e-3) return format(1e-6, "µs");
  if (seconds < 0.9995) return format(1e-3, "ms");
  if (seconds < 59.98) return format(1, "s");
  if (seconds < 59.98 * 60) return format(60, "min");
  if (seconds < 99.95 * HOUR) return format(HOUR, "h");
  return seconds < YEAR ? format(DAY, "d") : format(YEAR, "y");
}

/**
 * Formats seconds at full precision in scenario notation: `250ms`, `40.95s`. Whole minutes and hours stay in seconds.
 */
export function serializeDuration(seconds: number): string {
  const digits = (value: number) => String(Number(value.toPrecision(12)));
  return seconds === 0 || seconds >= 1 ? `${digits(seconds)}s` : `${digits(seconds * 1000)}ms`;
}
