import { ACTION } from "./lenientTemplates.js";

/** A string literal, or a call of a function whose result differs from run to run. */
const CALL =
  /"(?:[^"\\]|\\.)*"|`[^`]*`|(?<![\w.$])((?:printf "%s" )?now|uuidv4|rand(?:AlphaNum|Alpha|Numeric) +(\d{1,3}))\b/g;

/**
 * Replaces the clock and the random strings of a template with constants. Charts put them into the names of objects, and
 * a result must not change unless the files do. Every line keeps its number.
 */
export const makeTemplateRepeatable = (text: string): string =>
  text.replace(ACTION, (action) =>
    action.replace(CALL, (whole, call?: string, length?: string) => {
      // `date` takes the current time instead of a string.
      if (call?.endsWith("now")) return '(toDate "2006-01-02" "2000-01-01")';
      if (call === "uuidv4") return '"00000000-0000-4000-8000-000000000000"';
      return call ? `repeat ${length} "${call.startsWith("randNumeric") ? 1 : "a"}"` : whole;
    }),
  );
