import { interpretClockDuration, parseDurationParts, sumDurationParts } from "./durationParts.js";
import { parseLeadingNumber } from "./parseNumber.js";
import { createQuantityParser, type QuantityInterpretation, type QuantitySyntax } from "./quantityParser.js";
import { DAY, HOUR, MINUTE, MONTH, YEAR } from "./timeConstants.js";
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
  plausible: { min: 0, max: 100_000 * YEAR },
  interpret: (text) => (isFrequencyPhrase(text) ? interpretFrequency(text) : listDurationInterpretations(text)),
  diagnose,
};

/**
 * Parses a duration such as `500ms`, `30 secs`, `8h`, `1h30` or `5y` into seconds ≥ 0. Only 0 may omit its unit. `m` is
 * minutes where months make no more sense. A year is 8,766 h, and a month is a twelfth of that. Compound parts must go from large to small. A frequency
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
  const months = parts.length === 1 && parts[0]!.word === "m" ? [{ ...parts[0]!, unit: MONTH, word: "months" }] : [];
  const inMonths = months.flatMap((part) => sumDurationParts([part])).map((sum) => ({ ...sum, isUnusual: true }));
  return [...sumDurationParts(parts), ...inMonths].filter(({ value }) => value <= MAX_INPUT_DURATION_SECONDS);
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
      message: `has no unit; write ${["ms", "s", "min", "h"].map((unit) => digits + unit).join(", ")}… (${ACCEPTED})`,
    };
  }
  if (amount.rest === "M")
    return {
      message: `can mean minutes or months; write ${digits}min or ${Math.round((number * MONTH) / DAY)}d (${digits} months)`,
    };
  const parts = parseDurationParts(text);
  if (!parts) return undefined;
  if (sumDurationParts(parts).every(({ value }) => value > MAX_INPUT_DURATION_SECONDS))
    return { message: "is longer than 1e15y" };
  const sorted = parts.toSorted((a, b) => b.unit - a.unit);
  const sums = sorted.every(({ unit }, i) => i === 0 || unit < sorted[i - 1]!.unit) ? sumDurationParts(sorted) : [];
  return {
    message: "must list its units from largest to smallest",
    suggestion: sums.length === 1 ? sums[0]!.canonical : undefined,
  };
}

/**
 * Formats a setting, a target or a well-known value in seconds: `250ms`, `25.4s`, `1m 28s`, `52m 36s`, `8h 46m`, `72h`,
 * `91.3d`, `30y`. +Infinity is "never". `parseDuration` accepts the text of every positive, finite value.
 */
export const formatDuration = (seconds: number): string => formatDurationWithDigits(seconds, 3);

/** Formats an estimate in seconds, with about two significant digits: `18s`, `1m 28s`, `17m`, `8h 50m`, `14h`, `5.6d`. */
export const formatRoughDuration = (seconds: number): string => formatDurationWithDigits(seconds, 2);

/** Formats an estimate like `formatRoughDuration`, but with another digit if rounding could take it past a limit that it meets. */
export const formatDurationWithin = (seconds: number, limit = 0): string =>
  seconds <= limit && formatRoughDuration(seconds) === formatRoughDuration(limit)
    ? formatDuration(seconds)
    : formatRoughDuration(seconds);

/**
 * Formats a recovery time or a data loss like an estimate, but rounded up, so that the text is a target that it meets.
 * @param target a limit that the text must not seem to miss if the time meets it.
 */
export function formatJudgedDuration(seconds: number, target: number | null = null): string {
  const rounded = roundRoughlyUp(seconds);
  return target !== null && seconds <= target && rounded > target
    ? formatDuration(target)
    : formatRoughDuration(rounded);
}

/** Returns the least value, of those that `formatRoughDuration` prints, that is at least `seconds`. */
function roundRoughlyUp(seconds: number): number {
  if (!(seconds > 0 && seconds < Number.POSITIVE_INFINITY)) return seconds;
  const raiseTo = (step: number): number => Math.ceil(seconds / step - 1e-9) * step;
  if (seconds > 10 && seconds <= 99 * HOUR)
    return raiseTo(seconds < 10 * MINUTE ? 1 : seconds < HOUR ? MINUTE : seconds < 10 * HOUR ? 10 * MINUTE : HOUR);
  const unit = seconds > 360 * DAY ? YEAR : seconds > DAY ? DAY : 1;
  const exponent = Number((seconds / unit).toExponential(6).split("e")[1]);
  return Math.max(unit === YEAR ? YEAR : 0, raiseTo(unit * Number(`1e${exponent - 1}`)));
}

/** Formats an estimated time between events, in words from one month up: `9 months`, `1 year`, `2.5 years`. */
export function formatInterval(seconds: number): string {
  const months = Number((seconds / MONTH).toPrecision(2));
  if (months < 1 || seconds === Number.POSITIVE_INFINITY) return formatDuration(seconds);
  const [count, unit] =
    months < 24 && months !== 12 ? [months, "month"] : [Number((seconds / YEAR).toPrecision(3)), "year"];
  return `${count} ${unit}${count === 1 ? "" : "s"}`;
}

function formatDurationWithDigits(seconds: number, digits: 2 | 3): string {
  if (seconds < 0) return `−${formatDurationWithDigits(-seconds, digits)}`;
  if (seconds === Number.POSITIVE_INFINITY) return "never";
  const inUnit = (unit: number): number => Number((seconds / unit).toPrecision(digits));
  const roundTo = (step: number): number => Math.round(seconds / step) * step;
  if (seconds === 0) return "0s";
  if (inUnit(1e-6) < 1000) return `${inUnit(1e-6)}µs`;
  if (inUnit(1e-3) < 1000) return `${inUnit(1e-3)}ms`;
  if (inUnit(1) < MINUTE) return `${inUnit(1)}s`;
  const inMinutes = roundTo(digits === 3 || seconds < 10 * MINUTE ? 1 : MINUTE);
  if (inMinutes < HOUR) return joinUnits(inMinutes, "m", "s");
  const inHours = roundTo(digits === 3 ? MINUTE : seconds < 10 * HOUR ? 10 * MINUTE : HOUR);
  if (inHours < 100 * HOUR) return joinUnits(inHours / MINUTE, "h", "m");
  return inUnit(YEAR) < 1 ? `${inUnit(DAY)}d` : `${inUnit(YEAR)}y`;
}

/** Formats a count of a minor unit, of which 60 make one major unit. */
function joinUnits(count: number, major: string, minor: string): string {
  const whole = `${Math.floor(count / 60)}${major}`;
  return count % 60 === 0 ? whole : `${whole} ${count % 60}${minor}`;
}

/** Returns the unit in which a chart's axis or a histogram shows durations up to `seconds`. */
export function chooseTimeUnit(seconds: number): { readonly unit: string; readonly seconds: number } {
  const symbol = /[a-zµ]+/.exec(formatDuration(Number.isFinite(seconds) ? seconds : YEAR))![0];
  const unit = symbol === "m" ? "min" : symbol;
  return { unit, seconds: secondsPerTimeUnit(unit) ?? 1 };
}

/**
 * Formats seconds at full precision in scenario notation: `250ms`, `40.95s`. Whole minutes and hours stay in seconds.
 */
export function serializeDuration(seconds: number): string {
  const digits = (value: number) => String(Number(value.toPrecision(12)));
  return seconds === 0 || seconds >= 1 ? `${digits(seconds)}s` : `${digits(seconds * 1000)}ms`;
}
