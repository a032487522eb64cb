import { calendarDateToTimestamp, formatIsoDate } from "../../input/dates/calendar.js";
import { createInputError } from "../../input/diagnostics/inputError.js";
import { quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { DAY } from "../../input/units/timeConstants.js";

/**
 * Returns a function that gives the ISO date a number of seconds after a start date.
 * @param source the flag or argument that gave the date, for messages.
 * @throws InputError if it is not a date.
 */
export function parseStartDate(text: string, source: string): (seconds: number) => string {
  const [year = 0, month = 0, day = 0] = /^(\d{4})-(\d\d)-(\d\d)$/.exec(text)?.slice(1).map(Number) ?? [];
  const first = calendarDateToTimestamp(year, month, 1);
  // A day beyond the end of a short month has always counted on into the next.
  if (first !== undefined && day >= 1 && day <= 31)
    return (seconds) => formatIsoDate(first + (day - 1) * DAY + seconds);
  throw createInputError(source, `${quoteValueForMessage(text)} is not a date in the form YYYY-MM-DD`, "2027-01-15");
}
