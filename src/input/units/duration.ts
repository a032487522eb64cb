import { leadingNumber } from "./digits.js";
import { asPeriod, flowIn, LONGEST, periods, TIMES } from "./period.js";
import { type Kind, reader, type Way } from "./quantity.js";
import { DAY, HOUR, MONTH, YEAR } from "./time.js";
import { clockTimes, sumsOf, timeParts } from "./timeParts.js";

/** Returns the seconds in a time unit ("min" → 60), or undefined for any other word. */
export const secondsIn = (unit: string): number | undefined => TIMES.of(unit);

const ACCEPTED = "a number with ms, s, min, h, d, w or y";

const DURATION: Kind<number> = {
  name: "duration",
  accepted: ACCEPTED,
  words: [...TIMES.words, "month", "months"],
  bound: "upper",
  released: {
    form: /^(?:[\d.]+ *(?:[nuµμm]?s|sec|min|hr|yr|[mhdwy]|(?:second|minute|hour|day|week|year)s?) *)+$/,
    way: 0,
  },
  ways: (text) => (isFrequency(text) ? listIntervals(text) : listDurations(text)),
  fault,
};

/**
 * Parses a duration such as `500ms`, `30 secs`, `8h`, `1h30` or `5y` into seconds ≥ 0. Only 0 may omit its unit. `m` is
 * minutes, a year is 8,766 h, and a month is a twelfth of that. Compound parts must go from large to small. A frequency
 * such as `twice daily` gives its interval.
 */
export const parseDuration = reader(DURATION);

const FREQUENCY = /^(?:(?:once )?every\s|once\s|twice\s|[1-9]\d*(?: times| ?x)\s)/i;

/** Whether a text says in words how often something happens: `every 6 hrs`, `twice daily`, `once a quarter`. */
export const isFrequency = (text: string): boolean => FREQUENCY.test(text);

/** Lists every interpretation of a frequency, as the time between two occurrences. */
function listIntervals(text: string): readonly Way<number>[] {
  const interval = /^(?:once )?every\s+(.*)$/i.exec(text)?.[1];
  if (interval !== undefined) return listDurations(/^\p{L}/u.test(interval) ? `1 ${interval}` : interval);
  const { of = "", per = "" } = flowIn(text) ?? {};
  const times = Number(
    of
      .replace(/^once$/i, "1")
      .replace(/^twice$/i, "2")
      .replace(/ ?(?:times|x)$/i, ""),
  );
  return times > 0
    ? periods(per).map(({ value, written }) => ({ value: value / times, written: `${times} times per ${written}` }))
    : [];
}

/** Lists every interpretation of a duration, in seconds. */
export function listDurations(written: string): readonly Way<number>[] {
  const text = asPeriod(written);
  if (/^(?:0+(\.0*)?|zero)$/i.test(text)) return [{ value: 0, written: "0s" }];
  if (text.includes(":")) return clockTimes(text);
  const parts = timeParts(asProgramsWrite(text));
  if (!parts?.length || parts.some(({ unit }, i) => i > 0 && unit >= parts[i - 1]!.unit)) return [];
  return sumsOf(parts).filter(({ value }) => value <= LONGEST);
}

/** Rewrites an ISO 8601 duration (`PT1H30M`, `P1DT12H`, `P6M`) with ordinary units. */
function asProgramsWrite(text: string): string {
  const [, days, time = ""] = /^p([\d.,ymwd]*)(?:t([\d.,hms]+))?$/i.exec(text) ?? [];
  return days === undefined ? text : `${days.replace(/m/i, "mo")} ${time.replace(/m/i, "min")}`.trim();
}

function fault(written: string): ReturnType<NonNullable<Kind<number>["fault"]>> {
  const text = asPeriod(written);
  const amount = leadingNumber(text);
  const [reading] = amount?.readings ?? [];
  if (!amount || !reading) return undefined;
  const { number, digits } = reading;
  if (amount.rest === "") {
    return {
      message: `has no unit: write ${["ms", "s", "min", "h"].map((unit) => digits + unit).join(", ")}… (${ACCEPTED})`,
    };
  }
  if (amount.rest === "M")
    return {
      message: `can mean minutes or months: write ${digits}min or ${Math.round((number * MONTH) / DAY)}d (${digits} months)`,
    };
  const parts = timeParts(text);
  if (!parts) return undefined;
  if (sumsOf(parts).every(({ value }) => value > LONGEST)) return { message: "is longer than 1e15y" };
  const sorted = parts.toSorted((a, b) => b.unit - a.unit);
  const meant = sorted.every(({ unit }, i) => i === 0 || unit < sorted[i - 1]!.unit) ? sumsOf(sorted) : [];
  return {
    message: "has parts that do not go from large to small",
    suggestion: meant.length === 1 ? meant[0]!.written : undefined,
  };
}

/**
 * Formats seconds for display with three significant digits: `3.5 s`, `52.6 min`, `8 h`, `30 y`. +Infinity is "never".
 */
export const formatDuration = (seconds: number): string => inItsUnit(seconds, 3);

/** Formats seconds for display with two significant digits. */
export const roughDuration = (seconds: number): string => inItsUnit(seconds, 2);

function inItsUnit(seconds: number, digits: number): string {
  if (seconds === Number.POSITIVE_INFINITY) return "never";
  const told = (unit: number, word: string) => `${Number((seconds / unit).toPrecision(digits))} ${word}`;
  if (seconds === 0) return "0 s";
  if (seconds < 0.9995e-3) return told(1e-6, "µs");
  if (seconds < 0.9995) return told(1e-3, "ms");
  if (seconds < 59.98) return told(1, "s");
  if (seconds < 59.98 * 60) return told(60, "min");
  if (seconds < 99.95 * HOUR) return told(HOUR, "h");
  return seconds < YEAR ? told(DAY, "d") : told(YEAR, "y");
}

/**
 * Formats seconds at full precision in scenario notation: `250ms`, `40.95s`. Whole minutes and hours stay in seconds.
 */
export function writtenDuration(seconds: number): string {
  const digits = (value: number) => String(Number(value.toPrecision(12)));
  return seconds === 0 || seconds >= 1 ? `${digits(seconds)}s` : `${digits(seconds * 1000)}ms`;
}
