import { reader, type Way } from "./quantity.js";
import { DAY, HOUR } from "./time.js";

/** A range of the day, in seconds from midnight. If `to` is not after `from`, it runs past midnight. */
export interface DayHours {
  readonly from: number;
  readonly to: number;
}

const TIME = String.raw`(\d{1,2})(?:[:.h]([0-5]\d))?\s*(?:h|o'clock)?\s*([ap]\.?m\.?)?`;
const HOURS = new RegExp(`^(?:from )?${TIME}\\s*(?:-|to|until)\\s*${TIME}$`, "i");

/** Matches `24x7` and `24/7`. */
export const ALL_WEEK = /^24 ?[x×/*] ?7$/i;

/** Parses a range of the day: `08:00-20:00`, `8-20`, `8 am to 8 pm`, `22:00-06:00`, `24x7`. */
export const parseDayHours = reader<DayHours>({
  name: "span of hours",
  accepted: "such as 08:00-20:00",
  words: [],
  fault: (text) => ({
    message: `is not a span of hours (such as 08:00-20:00)${/\bmon/i.test(text) ? "; days of the week go in days: or --days" : ""}`,
  }),
  ways(text) {
    if (ALL_WEEK.test(text)) return wayOf({ from: 0, to: DAY });
    const [, fromHour, fromMinute, fromHalf, toHour, toMinute, toHalf] = HOURS.exec(text) ?? [];
    if (fromHour === undefined || toHour === undefined) return [];
    const from = secondsAt(fromHour, fromMinute, fromHalf) % DAY;
    const to = secondsAt(toHour, toMinute, toHalf);
    // "9-5" is a working day to most people, but a long night on a 24-hour clock.
    const mayBeAfternoon = to < from && from <= DAY / 2 && !toHalf && !toHour.startsWith("0");
    return [...(mayBeAfternoon ? [to + DAY / 2] : []), to].flatMap((end) => wayOf({ from, to: end }));
  },
});

function secondsAt(hour: string, minute = "0", half = ""): number {
  const isTwelve = half !== "" && Number(hour) === 12;
  const hours = (isTwelve ? 0 : Number(hour)) + (/^p/i.test(half) ? 12 : 0);
  return hours * HOUR + Number(minute) * 60;
}

const wayOf = (hours: DayHours): Way<DayHours>[] =>
  hours.from < DAY && hours.to <= DAY && hours.from !== hours.to
    ? [{ value: hours, written: formatDayHours(hours) }]
    : [];

/** Returns the length of a daily time range, in seconds. */
export const lengthOf = ({ from, to }: DayHours): number => (to > from ? to - from : to + DAY - from);

const clock = (seconds: number): string =>
  [seconds / HOUR, (seconds % HOUR) / 60].map((part) => String(Math.floor(part)).padStart(2, "0")).join(":");

export const formatDayHours = ({ from, to }: DayHours): string => `${clock(from)}-${clock(to)}`;
