import { calendarDateToTimestamp } from "../../input/dates/calendar.js";
import { createInputError, runStepsCollectingProblems } from "../../input/diagnostics/inputError.js";
import { quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import type { ReportHeading } from "../../report/html/reportDocument.js";

/** A longer title or date would take the room of the first page. */
const MAX_LENGTHS = { title: 120, date: 40 } as const;
const EXAMPLES = { title: "Billing", date: "2027-01-15" } as const;

/**
 * Checks the title and the date of a report. A date is printed as it is written, so "January 2027" is one too.
 * @param prefix turns their keys into the names of the flags or options, for messages.
 * @throws InputError if one is blank or too long, or if the date is none.
 */
export function parseReportHeading(
  given: { readonly title?: unknown; readonly date?: unknown },
  prefix: string,
): ReportHeading {
  const read = (key: keyof ReportHeading): string | undefined => {
    const value = given[key];
    if (value === undefined) return undefined;
    const fail = (message: string) => createInputError(prefix + key, message, EXAMPLES[key]);
    if (typeof value !== "string") throw fail("must be text");
    const text = value.trim().replaceAll(/\s+/g, " ");
    if (text === "") throw fail("is blank");
    if (text.length > MAX_LENGTHS[key])
      throw fail(`has ${text.length} characters, but at most ${MAX_LENGTHS[key]} fit`);
    if (key === "date" && !isDate(text)) throw fail(`${quoteValueForMessage(text)} is not a calendar date`);
    return text;
  };
  const [title, date] = runStepsCollectingProblems(
    () => read("title"),
    () => read("date"),
  );
  return { title, date };
}

/** A word such as "today" is no date, because no output depends on the clock. */
function isDate(text: string): boolean {
  const iso = /^(\d{4})-(\d\d?)-(\d\d?)$/.exec(text)?.slice(1).map(Number);
  return iso ? calendarDateToTimestamp(iso[0]!, iso[1]!, iso[2]!) !== undefined : /\d\d/.test(text);
}
