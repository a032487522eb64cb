import { type AcceptedScalarTypes, INTEGER_DOT_000_PATTERN } from "../document/coerceScalar.js";
import { parseDaysPerWeek } from "../units/daysPerWeek.js";
import { isFrequencyPhrase, parseDuration } from "../units/duration.js";
import { formatAmbiguousValueWarning, parseAllowingLegacyAmbiguity } from "../units/quantityParser.js";
import { type FieldPathSegment, quoteValueForMessage, type ValidationFinding } from "./inputProblem.js";

/**
 * Finds the warning for a value that is accepted but may not mean what its author meant.
 * @param getSource the value as it was typed, which tells `1` from `1.0`.
 */
export function findAmbiguousValueWarning(
  { quantity, number, text }: AcceptedScalarTypes,
  value: unknown,
  path: readonly FieldPathSegment[],
  getSource: () => string,
): string | undefined {
  if (typeof value !== "string" && typeof value !== "number") return undefined;
  const typed = String(value).trim();
  if (!quantity) {
    if (number !== "whole" || text || !INTEGER_DOT_000_PATTERN.test(typed)) return undefined;
    const count = typed.slice(0, -4);
    return formatAmbiguousValueWarning(typed, [count, `${count}000`], count);
  }
  const parsed = parseAllowingLegacyAmbiguity(quantity, typed);
  if (!("value" in parsed)) return undefined;
  if (parsed.warning === undefined) return isLongTime(path) ? describeMinutesOrMonths(typed) : undefined;
  return value === 1 && "value" in quantity(getSource()) ? undefined : parsed.warning;
}

/**
 * Keys whose durations are usually days or more. This includes `every`, except for things that repeat within minutes.
 */
const LONG_TIME = /^(?:mtbf|every|horizon|warmup|reorder|work)$/;
const REPEATS_OFTEN = /^(?:heartbeat|check|checkpoints|logs|snapshots|batch|backup|experiment)$/;

function isLongTime(path: readonly FieldPathSegment[]): boolean {
  const keys = listKeys(path);
  const at = keys.findLastIndex((key) => LONG_TIME.test(key));
  return at >= 0 && (keys[at] !== "every" || !keys.some((key) => REPEATS_OFTEN.test(key)));
}

/** The schema's keys in a path, without the names that users give to services and failure modes. */
const listKeys = (path: readonly FieldPathSegment[]): string[] =>
  path.filter((_, i) => path[i - 1] !== "services" && path[i - 1] !== "failures").map(String);

function describeMinutesOrMonths(text: string): string | undefined {
  const [, amount, per] = /^(?:every )?([\d.,]+) ?(\/ ?)?m$/.exec(text) ?? [];
  if (amount === undefined || Number(amount) === 0) return undefined;
  const [minutes, months] = per ? [`${amount}/min`, `${amount}/month`] : [`${amount} minutes`, `${amount} months`];
  return formatAmbiguousValueWarning(text, [minutes, months], minutes);
}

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
