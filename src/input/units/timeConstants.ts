// Units of time, in seconds.

export const MINUTE = 60;
export const HOUR = 60 * MINUTE;
export const DAY = 24 * HOUR;
export const WEEK = 7 * DAY;
/** A Julian year: 365.25 days, or 8,766 hours. */
export const YEAR = 365.25 * DAY;
/** One twelfth of a year, not a calendar month. */
export const MONTH = YEAR / 12;
