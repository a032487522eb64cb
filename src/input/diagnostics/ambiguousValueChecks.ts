import { type AcceptedScalarTypes, AMBIGUOUS_THOUSANDS_PATTERN } from "../document/coerceScalar.js";
import { parseDaysPerWeek } from "../units/daysPerWeek.js";
import { isFrequencyPhrase, parseDuration } from "../units/duration.js";
import { formatForInput } from "../units/parseNumber.js";
import { findRangeOfKeys } from "../units/plausibleRanges.js";
import { describeAmbiguousText, listPlausibleReadings } from "../units/plausibleReadings.js";
import { type FieldPathSegment, quoteValueForMessage, type ValidationFinding } from "./inputProblem.js";

/** Keys of plain numbers that may be in the thousands, and may have decimals. */
const LARGE_NUMBER = /^(?:people|staffHours|cores)$/;

/**
 * Decides between the readings of a value by what is plausible under its key.
 * @param getSource the value as it was typed, which tells `1` from `1.0`.
 * @returns the value, respelled if its schema could not decide without the key, or else the error.
 */
export function chooseReading(
  { quantity, number }: AcceptedScalarTypes,
  value: unknown,
  path: readonly FieldPathSegment[],
  getSource: () => string,
): { readonly value: unknown; readonly error?: string } {
  if (typeof value !== "string" && typeof value !== "number") return { value };
  if (!quantity) {
    const typed = number && LARGE_NUMBER.test(String(path.at(-1))) ? getSource() : "";
    const isAmbiguous = AMBIGUOUS_THOUSANDS_PATTERN.test(typed) && typed.endsWith("0");
    return isAmbiguous ? { value, error: describeAmbiguousNumber(typed) } : { value };
  }
  const text = String(value).trim();
  const parsed = quantity(text);
  const { readings } = parsed;
  if (!readings) return { value };
  const spellings = listPlausibleReadings(readings, findRangeOfKeys(listKeys(path), readings.range.kind)).map(
    ({ canonical }) => canonical,
  );
  if (spellings.length === 1) return { value: "value" in parsed || value === 1 ? value : spellings[0] };
  if (value === 1 && "value" in quantity(getSource())) return { value: spellings[0] };
  return { value, error: describeAmbiguousText(text, spellings) };
}

/** Words the error for a plain number whose mark may separate thousands or decimals, such as `12.000`. */
export const describeAmbiguousNumber = (text: string): string =>
  describeAmbiguousText(text, [formatForInput(Number(text.replace(",", "."))), text.replace(/[.,]/, "")]);

/** The schema's keys in a path, without indexes and the names that users give to services and failure modes. */
const listKeys = (path: readonly FieldPathSegment[]): string[] =>
  path.filter(
    (key, i): key is string => typeof key === "string" && path[i - 1] !== "services" && path[i - 1] !== "failures",
  );

/** Keys that may hold the time between two occurrences. */
const INTERVAL = /^(?:mtbf|every|rate|logs|snapshots|rpo|expect)$/;

/** Finds a value that is valid by itself but not under its key: `rto: twice daily`, `days: Sun-Thu`. */
export function findValueUnsuitedToKey(
  { quantity, number }: AcceptedScalarTypes,
  value: unknown,
  path: readonly FieldPathSegment[],
): Omit<ValidationFinding, "path"> | undefined {
  if (typeof value !== "string") return undefined;
  if (
    quantity &&
    isFrequencyPhrase(value) &&
    "value" in parseDuration(value) &&
    !listKeys(path).some((key) => INTERVAL.test(key))
  )
    return { message: `${quoteValueForMessage(value)} is a frequency; expected a duration (such as 30min)` };
  const days = number && path.at(-1) === "days" && /^[a-z]/i.test(value) ? parseDaysPerWeek(value) : undefined;
  return days && "message" in days ? { message: days.message, suggestion: days.suggestion } : undefined;
}
