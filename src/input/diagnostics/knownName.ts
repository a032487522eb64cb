import { nearest } from "./nearest.js";
import { type Finding, type PathPart, quote } from "./problem.js";

/** The maximum number of names that a message lists. */
const LISTED = 50;

/**
 * Checks that `name` refers to one of the `names` defined elsewhere.
 * @param noun the kind of thing that is named.
 * @param none the text to show when `names` is empty.
 */
export function knownName(
  what: string,
  path: readonly PathPart[],
  name: string | undefined,
  names: readonly string[],
  none = "there are none",
): Finding[] {
  if (name === undefined || names.includes(name)) return [];
  const more = names.length > LISTED ? ` and ${names.length - LISTED} more` : "";
  const there = names.length > 0 ? `there are ${names.slice(0, LISTED).join(", ")}${more}` : none;
  return [{ path, message: `no ${what} is called ${quote(name)}; ${there}`, suggestion: nearest(name, names) }];
}

/** The finding for a name that is not among the allowed ones, with the nearest of them as a suggestion. */
export function reportUnknownName(path: readonly PathPart[], name: string, allowed: readonly string[]): Finding {
  return { path, message: `${quote(name)} is not one of ${allowed.join(", ")}`, suggestion: nearest(name, allowed) };
}
