import { findClosestMatch } from "./didYouMean.js";
import { type FieldPathSegment, quoteValueForMessage, type ValidationFinding } from "./inputProblem.js";

/** The maximum number of names that a message lists. */
const MAX_LISTED_NAMES = 50;

/**
 * Checks that `name` refers to one of the `names` defined elsewhere.
 * @param noun the kind of thing that is named.
 * @param none the text to show when `names` is empty.
 */
export function checkNameIsDefined(
  noun: string,
  path: readonly FieldPathSegment[],
  name: string | undefined,
  names: readonly string[],
  none = "there are none",
): ValidationFinding[] {
  if (name === undefined || names.includes(name)) return [];
  const more = names.length > MAX_LISTED_NAMES ? ` and ${names.length - MAX_LISTED_NAMES} more` : "";
  const available = names.length > 0 ? `there are ${names.slice(0, MAX_LISTED_NAMES).join(", ")}${more}` : none;
  return [
    {
      path,
      message: `no ${noun} is called ${quoteValueForMessage(name)}; ${available}`,
      suggestion: findClosestMatch(name, names),
    },
  ];
}

/** The finding for a name that is not among the allowed ones, with the nearest of them as a suggestion. */
export function createUnknownNameFinding(
  path: readonly FieldPathSegment[],
  name: string,
  allowed: readonly string[],
): ValidationFinding {
  return {
    path,
    message: `${quoteValueForMessage(name)} is not one of ${allowed.join(", ")}`,
    suggestion: findClosestMatch(name, allowed),
  };
}
