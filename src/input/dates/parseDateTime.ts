import { DAY, HOUR } from "../units/timeConstants.js";
import { calendarDateToTimestamp } from "./calendar.js";

/** The possible orders of day, month and year in an all-numeric date that does not start with a four-digit year. */
export const DATE_ORDERS = ["dmy", "mdy", "ymd"] as const;
export type DateOrder = (typeof DATE_ORDERS)[number];

/** The parts of a parsed date and time, in seconds. At least one of `day` and `clock` (the time of day) is present. */
export interface DateTimeParts {
  /** Midnight of the date, in seconds since 1970. */
  readonly day?: number;
  readonly clock?: number;
  /** The offset ahead of UTC. */
  readonly zone?: number;
}

/** Converts parsed parts to seconds since 1970. A time without a zone is taken as UTC. */
export const toUnixSeconds = ({ day = 0, clock = 0, zone = 0 }: DateTimeParts): number => day + clock - zone;

/** Prefixes of the month names in English, German, French, Spanish, Italian, Portuguese and Dutch, without accents. */
const MONTHS =
  "jan|ene|gen fe[bv] mar|maa|mr[tz] a[pbv]r ma[yig]|mei jun|juin|giu jul|juil|lug aug|aou|ago se[pt] o[cktu]t nov de[cz]|dic"
    .split(" ")
    .map((names) => new RegExp(`^(${names})`));

/** UTC offsets in hours, by zone abbreviation. IST is omitted because it names three zones; CST means US Central. */
const ZONES = new Map(
  Object.entries({
    ...{ z: 0, utc: 0, gmt: 0, wet: 0, west: 1, bst: 1, cet: 1, mez: 1, cest: 2, mesz: 2, eet: 2, eest: 3, msk: 3 },
    ...{ sgt: 8, hkt: 8, jst: 9, kst: 9, aest: 10, aedt: 11, nzst: 12, nzdt: 13 },
    ...{ edt: -4, est: -5, cdt: -5, cst: -6, mdt: -6, mst: -7, pdt: -7, pst: -8 },
  }),
);

const TIME_OF_DAY =
  /(?<![\d:])(\d\d?)(?:[:h](\d\d)(?::(\d\d(?:[.,]\d+)?))?|(?= ?[ap]\.?m\b))(?: ?([ap])\.?m\b\.?)?(?: ?(?:utc|gmt)?([+-])(\d\d?):?(00|30|45)?(?![\d:]))?/;
const MAX_TEXT_LENGTH = 80;
const MAX_WORDS = 4;

/** Parses a date, a time of day or both, in common human and machine formats. Returns undefined for any other text. */
export function parseDateTime(raw: string, order: DateOrder): DateTimeParts | undefined {
  if (raw.length > MAX_TEXT_LENGTH) return undefined;
  const text = normalizeDateText(raw);
  if (/^\d+(\.\d+)?$/.test(text)) return parseNumericTime(Number(text));
  const time = TIME_OF_DAY.exec(text);
  const rest = text.replace(TIME_OF_DAY, " ");
  const words = rest.match(/[a-z]+/g) ?? [];
  const timeParts = time ? parseTimeOfDay(time, words) : {};
  if (!timeParts || words.length > MAX_WORDS) return undefined;
  if (!/\d/.test(rest)) return time ? timeParts : undefined;
  const day = parseDate(rest, words, order);
  return day === undefined ? undefined : { day, ...timeParts };
}

/** Parses a date and time, trying day-first order and then month-first. */
export const parseDateTimeAnyOrder = (text: string): DateTimeParts | undefined =>
  parseDateTime(text, "dmy") ?? parseDateTime(text, "mdy");

/**
 * Lowercases the text and strips accents and remarks. Adds separators to `20240309T140500`, and turns `14.05` after a
 * date into `14:05`.
 */
const normalizeDateText = (text: string): string =>
  text
    .normalize("NFKD")
    .toLowerCase()
    .replace(/\p{M}|\([^)]{6,}\)|\[[a-z_/]+\]/gu, "")
    .trim()
    .replace(/^(20\d\d)(\d\d)(\d\d)(?=$|[t _-]|\d{6}z?$)[t _-]?/, "$1-$2-$3 ")
    .replace(/(?<=^[\d-]{10} )(\d\d)(\d\d)(\d\d)/, "$1:$2:$3")
    .replace(/(?<=\d{4}):(?=\d\d:)/, " ")
    .replace(/(?<=^[\d./-]{6,10},? )\d\d?(\.\d\d){1,2}\b/, (clock) => clock.replaceAll(".", ":"));

/** Distinguishes a Unix time, which is in UTC, from a spreadsheet serial date, which is local. */
export const isUnixTime = (text: string): boolean => /^\d{9,}(\.\d+)?$/.test(text);

/** The spreadsheet serial date of 1970-01-01. */
const SHEET_EPOCH = 25569;

/**
 * Reads a number as a Unix time (seconds to nanoseconds) or a spreadsheet serial date, whichever falls between 1990 and
 * 2100.
 */
function parseNumericTime(count: number): DateTimeParts | undefined {
  const seconds = [count, count / 1e3, count / 1e6, count / 1e9, Math.round((count - SHEET_EPOCH) * DAY)].find(
    (one) => one > 6.3e8 && one < 4.1e9,
  );
  return seconds === undefined ? undefined : { day: seconds - (seconds % DAY), clock: seconds % DAY };
}

function parseTimeOfDay(match: RegExpExecArray, words: readonly string[]): DateTimeParts | undefined {
  const [, h, m = "0", s = "0", meridiem, sign, hoursAhead, minutesAhead = "0"] = match;
  const hour = meridiem && Number(h) <= 12 ? (Number(h) % 12) + (meridiem === "p" ? 12 : 0) : Number(h);
  const second = Number(s.replace(",", "."));
  const clock = hour * HOUR + Number(m) * 60 + second;
  if (clock > DAY || Number(m) > 59 || second >= 61 || Number(hoursAhead) > 14) return undefined;
  const offset = sign
    ? Number(`${sign}1`) * (Number(hoursAhead) + Number(minutesAhead) / 60)
    : ZONES.get(words.find((word) => ZONES.has(word)) ?? "");
  return offset === undefined ? { clock } : { clock, zone: offset * HOUR };
}

function parseDate(text: string, words: readonly string[], order: DateOrder): number | undefined {
  const numbers = text.match(/\d+/g) ?? [];
  const [a = "", b = "", c = ""] = numbers;
  const isYearFirst = a.length === 4 || order === "ymd";
  if (numbers.length === 2) {
    // Take the last match: the French for Tuesday (mardi) begins like March.
    const month = words.map((word) => MONTHS.findIndex((name) => name.test(word)) + 1).findLast(Boolean) ?? 0;
    if (a.length === 4) return toMidnight(a, month, b);
    return b.length < 4 && /\d ?[-–/]+ ?\d/.test(text) && !/[a-z][-/]\d/.test(text)
      ? undefined
      : toMidnight(b, month, a);
  }
  if (numbers.length !== 3 || !/\d(?:([./ -]) ?\d+\1|[年년] ?\d+\D+) ?\d/.test(text.normalize())) return undefined;
  if (isYearFirst) return toMidnight(a, Number(b), c);
  return order === "dmy" ? toMidnight(c, Number(b), a) : toMidnight(c, Number(a), b);
}

function toMidnight(yearText: string, month: number, day: string): number | undefined {
  const century = Number(yearText) < 70 ? 2000 : 1900;
  const year = Number(yearText) + (yearText.length === 2 ? century : 0);
  return year >= 1970 && year < 2100 ? calendarDateToTimestamp(year, month, Number(day)) : undefined;
}

/** Returns the date order under which the most texts parse. Returns several if they tie and give different dates. */
export function inferDateOrders(texts: readonly string[]): DateOrder[] {
  const ambiguous = texts.filter((text) => /(?<![\d:./-])\d\d?([./ -]) ?\d\d?\1 ?\d\d/.test(text));
  const mayBeginWithYear = ambiguous.some((text) => /^\d\d-\d\d-\d\d\b/.test(text));
  const tried = DATE_ORDERS.filter((order) => order !== "ymd" || mayBeginWithYear).map((order) => ({
    order,
    days: ambiguous.flatMap((text) => parseDateTime(text, order)?.day ?? []),
  }));
  const max = Math.max(...tried.map(({ days }) => days.length));
  const best = tried.filter(({ days }) => days.length === max);
  // Dates written with dots put the day first.
  const isSettled =
    ambiguous.every((text) => /\d\. ?\d+\./.test(text)) || new Set(best.map(({ days }) => days.join())).size === 1;
  return best.slice(0, isSettled ? 1 : undefined).map(({ order }) => order);
}
