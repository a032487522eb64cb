import type { z } from "zod";
import { isName } from "../document/fields.js";
import { alike } from "../document/keys.js";
import { ONE_OR_THOUSAND } from "../document/scalars.js";
import { nearest } from "./nearest.js";
import { type Finding, MOST_PROBLEMS, type PathPart, pathText, quote } from "./problem.js";

type Issue = z.core.$ZodIssue;

const EXPECTED: Readonly<Record<string, string>> = {
  object: "a block of keys",
  record: "a block of keys",
  array: "a list",
  string: "text",
  number: "a number",
  int: "a whole number",
  boolean: "true or false",
  tuple: "a list",
};

/** Converts zod issues into findings worded for the scenario's author. Each unknown key gets its own finding. */
export function findings(
  issues: readonly Issue[],
  above: readonly PathPart[] = [],
  places: Places = () => [],
): Finding[] {
  const misnamed = new Set(issues.filter(({ code }) => code === "unrecognized_keys").map(placeOf));
  // A block with a misspelled key is not also reported as missing one of its alternative keys.
  const kept = issues.filter((issue) => issue.code !== "custom" || !misnamed.has(placeOf(issue)));
  return kept
    .slice(0, MOST_PROBLEMS)
    .flatMap((issue) => worded(issue, [...above, ...issue.path.map((part) => part as PathPart)], places));
}

function placeOf(issue: Issue): string {
  return pathText(issue.path as PathPart[]);
}

function worded(issue: Issue, path: readonly PathPart[], places: Places): Finding[] {
  const say = (message: string, suggestion?: string): Finding[] => [{ path, message, suggestion }];
  switch (issue.code) {
    case "unrecognized_keys":
      return issue.keys.slice(0, MOST_PROBLEMS).map((key) => unknownKey(key, path, issue.message.split(" "), places));
    case "invalid_type":
      if (issue.input === undefined) return say(`is missing: ${EXPECTED[issue.expected] ?? issue.expected} is needed`);
      if (hasTwoMeanings(issue))
        return say(`${quote(issue.input)}: ${meanings(String(issue.input))}? Write it without the sign`);
      if (lacksBlank(issue)) return say(`${quote(issue.input)}: a blank is missing after the colon`);
      return say(
        `must be ${EXPECTED[issue.expected] ?? issue.expected}, not ${quote(issue.input)}`,
        isName(issue.message) ? `{${issue.message}: ${String(issue.input)}}` : undefined,
      );
    case "invalid_value": {
      const known = issue.values.map(String);
      if (issue.input === undefined) return say(`is missing: one of ${known.join(", ")} is needed`);
      return say(`${quote(issue.input)} is not one of ${known.join(", ")}`, nearest(String(issue.input), known));
    }
    case "too_small":
      return say(tooSmall(issue.origin, String(issue.minimum), issue.inclusive === true, issue.input));
    case "too_big":
      if (Array.isArray(issue.input))
        return say(`may have at most ${issue.maximum} entries, not ${issue.input.length}`);
      return say(
        `must be ${issue.inclusive === true ? "at most" : "less than"} ${issue.maximum}, not ${quote(issue.input)}`,
      );
    case "invalid_key":
      return [{ path, message: issue.issues[0]!.message, at: "key" }];
    case "invalid_union":
      if (issue.errors.length === 0) return unknownVariant(issue, path);
      return closestBranch(issue.errors, issue.input, path, places);
    case "custom": {
      const suggestion: unknown = issue.params?.suggestion;
      return say(issue.message, suggestion === undefined ? undefined : String(suggestion));
    }
    default:
      return say(issue.message.charAt(0).toLowerCase() + issue.message.slice(1));
  }
}

/**
 * Whether a number has a point or comma before exactly three digits: a decimal mark or a thousands separator, depending
 * on the locale.
 */
const hasTwoMeanings = ({ expected, input }: z.core.$ZodIssueInvalidType): boolean =>
  (expected === "number" || expected === "int") && typeof input === "string" && ONE_OR_THOUSAND.test(input);

/**
 * Lists the meanings of an ambiguous number: "12.000" → "12, or 12000". Repeated marks can only be thousands
 * separators.
 */
const meanings = (text: string): string =>
  [text.replace(",", "."), text.replace(/[.,]/g, "")].map(Number).filter(Number.isFinite).join(", or ");

/** Detects `need:2` below `service:`, which YAML parses as a string instead of a mapping. */
const lacksBlank = ({ expected, input }: z.core.$ZodIssueInvalidType): boolean =>
  expected === "object" && typeof input === "string" && /^[\w-]+:[^\s:/]/.test(input);

/**
 * Reports an unknown key as a spelling variant, a key that belongs elsewhere, or a typo. Suggests nothing if none of
 * these is likely.
 */
function unknownKey(key: string, path: readonly PathPart[], known: readonly string[], places: Places): Finding {
  const say = (message: string, suggestion?: string): Finding => ({
    path: [...path, key],
    message,
    suggestion,
    at: "key",
  });
  const sameWord = known.find((other) => alike(other) === alike(key));
  if (sameWord !== undefined) return say("unknown key", sameWord);
  const elsewhere = places(key);
  if (elsewhere.length > 0) {
    return say(
      `unknown key here; it belongs to ${inWords(elsewhere)}`,
      path.length === 0 && PLAIN.test(elsewhere[0]!) ? elsewhere[0] : undefined,
    );
  }
  const meant = nearest(key, known) ?? beginningOf(key, known);
  return meant === undefined ? say(`unknown key; known here: ${known.join(", ")}`) : say("unknown key", meant);
}

/**
 * Matches a path that can be written as a top-level key, such as `objectives.rto`. A path through a list or a
 * user-chosen name cannot.
 */
const PLAIN = /^\w+(?:\.\w+)+$/;

/** The shortest known key that may be suggested as a prefix of an unknown one. */
const LONG_ENOUGH = 3;

/** Finds the only known key that is a prefix of `key`: `downAfter` for the platform's own `down-after-milliseconds`. */
function beginningOf(key: string, known: readonly string[]): string | undefined {
  const found = known.filter((other) => other.length >= LONG_ENOUGH && alike(key).startsWith(alike(other)));
  return found.length === 1 ? found[0] : undefined;
}

/** Returns every path in the document at which a key is allowed. */
export type Places = (key: string) => readonly string[];

/** How many paths a message lists before it only counts the rest. */
const MOST_PLACES = 3;

function inWords(places: readonly string[]): string {
  const told = places.slice(0, MOST_PLACES).map((place) => place.split(".").slice(0, -1).join(".") || "the top level");
  const more = places.length - told.length;
  return `${[...new Set(told)].join(" or ")}${more > 0 ? ` or ${more} other ${more === 1 ? "place" : "places"}` : ""}`;
}

function tooSmall(origin: string, minimum: string, inclusive: boolean, input: unknown): string {
  if (origin === "array") return `needs at least ${minimum} entr${minimum === "1" ? "y" : "ies"}`;
  return `must be ${inclusive ? "at least" : "more than"} ${minimum}, not ${quote(input)}`;
}

/** Reports a discriminated union whose discriminator matches no variant. */
function unknownVariant(issue: Issue, path: readonly PathPart[]): Finding[] {
  const { options = [], discriminator = "" } = issue as { options?: readonly unknown[]; discriminator?: string };
  const known = options.map(String);
  const word = (issue.input as Record<string, unknown> | undefined)?.[discriminator];
  if (word === undefined) return [{ path, message: `is missing: one of ${known.join(", ")} is needed` }];
  return [
    { path, message: `${quote(word)} is not one of ${known.join(", ")}`, suggestion: nearest(String(word), known) },
  ];
}

/** Reports a failed union such as "text or block", using only the branch that matches the type of the input. */
function closestBranch(
  branches: readonly Issue[][],
  input: unknown,
  path: readonly PathPart[],
  places: Places,
): Finding[] {
  const forms = branches.map(([first]) => formOf(first)).filter((form) => form !== undefined);
  const fitting = branches.filter((issues) => !issues.some(isOtherType));
  const words = fitting.flatMap(([first]) => (first.code === "invalid_value" ? first.values.map(String) : []));
  if (fitting.length > 1 && words.length > 0 && typeof input === "string" && /^[a-z]/i.test(input)) {
    const suggestion = nearest(input, words);
    return [{ path, message: `${quote(input)} is neither ${forms.join(" nor ")}`, suggestion }];
  }
  if (fitting.length > 0) return findings(fitting[fitting.length - 1], path, places);
  return [{ path, message: `must be ${forms.join(" or ")}, not ${quote(input)}` }];
}

/** Describes what a union branch would have accepted. */
function formOf(issue: Issue): string | undefined {
  if (issue.code === "invalid_type") return EXPECTED[issue.expected];
  if (issue.code === "invalid_value") return `one of ${issue.values.join(", ")}`;
  return issue.code === "custom" ? `a ${String(issue.params?.kind)}` : undefined;
}

function isOtherType(issue: Issue): boolean {
  if (issue.path.length > 0) return false;
  if (issue.code === "custom") return issue.params?.otherType === true;
  return issue.code === "invalid_type" || (issue.code === "invalid_value" && typeof issue.input !== "string");
}
