import { DAY, HOUR } from "../units/timeConstants.js";

// Gregorian calendar arithmetic in UTC. A timestamp is in seconds since 1970; a month index counts from January of year
// 0.

const DAYS_BEFORE_MONTH = [0, 31, 59, 90, 120, 151, 181, 212, 243, 273, 304, 334];

const leapYearsUpTo = (year: number): number => Math.floor(year / 4) - Math.floor(year / 100) + Math.floor(year / 400);

export function monthIndexToTimestamp(month: number): number {
  const year = Math.floor(month / 12);
  const leapDays = leapYearsUpTo(month % 12 < 2 ? year - 1 : year) - leapYearsUpTo(1969);
  return DAY * (365 * (year - 1970) + leapDays + DAYS_BEFORE_MONTH[month % 12]!);
}

/**
 * Returns the timestamp of midnight on a date (month and day count from 1), or undefined if the date does not exist.
 */
export function calendarDateToTimestamp(year: number, month: number, day: number): number | undefined {
  if (!(month >= 1 && month <= 12 && day >= 1)) return undefined;
  const start = monthIndexToTimestamp(12 * year + month - 1) + DAY * (day - 1);
  return start < monthIndexToTimestamp(12 * year + month) ? start : undefined;
}

export function timestampToMonthIndex(time: number): number {
  let month = 12 * 1970 + Math.floor(time / (30.436875 * DAY)) + 1;
  while (monthIndexToTimestamp(month) > time) month--;
  return month;
}

const twoDigits = (number: number): string => String(Math.floor(number)).padStart(2, "0");

/** Formats a month index as `2024-03`. */
export const formatIsoMonth = (month: number): string => `${Math.floor(month / 12)}-${twoDigits((month % 12) + 1)}`;

/** Formats a timestamp as `2024-03-09T14:05:00Z`. */
export function formatIsoTimestamp(time: number): string {
  const month = timestampToMonthIndex(time);
  const rest = time - monthIndexToTimestamp(month);
  const clock = [(rest % DAY) / HOUR, (rest % HOUR) / 60, rest % 60].map(twoDigits).join(":");
  return `${formatIsoMonth(month)}-${twoDigits(rest / DAY + 1)}T${clock}Z`;
}

/** Formats a timestamp as `2024-03-09`. */
export const formatIsoDate = (time: number): string => formatIsoTimestamp(time).slice(0, 10);
