import type { z } from "zod";
import { AMBIGUOUS_THOUSANDS_PATTERN } from "../document/coerceScalar.js";
import { foldCaseAndSeparators } from "../document/foldCaseAndSeparators.js";
import { isShorthandKey } from "../document/quantityFieldSchemas.js";
import { findClosestMatch } from "./didYouMean.js";
import {
  type FieldPathSegment,
  formatFieldPath,
  MAX_REPORTED_INPUT_ERRORS,
  quoteValueForMessage,
  type ValidationFinding,
} from "./inputProblem.js";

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
export function zodIssuesToFindings(
  issues: readonly Issue[],
  parentPath: readonly FieldPathSegment[] = [],
  findPaths: AllowedKeyPathsLookup = () => [],
): ValidationFinding[] {
  const misnamed = new Set(issues.filter(({ code }) => code === "unrecognized_keys").map(formatIssuePath));
  // A block with a misspelled key is not also reported as missing one of its alternative keys.
  const kept = issues.filter((issue) => issue.code !== "custom" || !misnamed.has(formatIssuePath(issue)));
  return kept
    .slice(0, MAX_REPORTED_INPUT_ERRORS)
    .flatMap((issue) =>
      describeIssue(issue, [...parentPath, ...issue.path.map((part) => part as FieldPathSegment)], findPaths),
    );
}

function formatIssuePath(issue: Issue): string {
  return formatFieldPath(issue.path as FieldPathSegment[]);
}

function describeIssue(
  issue: Issue,
  path: readonly FieldPathSegment[],
  findPaths: AllowedKeyPathsLookup,
): ValidationFinding[] {
  const report = (message: string, suggestion?: string): ValidationFinding[] => [{ path, message, suggestion }];
  switch (issue.code) {
    case "unrecognized_keys":
      return issue.keys
        .slice(0, MAX_REPORTED_INPUT_ERRORS)
        .map((key) => describeUnknownKey(key, path, issue.message.split(" "), findPaths));
    case "invalid_type":
      if (issue.input === undefined)
        return report(`is missing: ${EXPECTED[issue.expected] ?? issue.expected} is needed`);
      if (isAmbiguousNumber(issue))
        return report(
          `${quoteValueForMessage(issue.input)}: ${formatMeanings(String(issue.input))}? Write it without the sign`,
        );
      if (lacksSpaceAfterColon(issue))
        return report(`${quoteValueForMessage(issue.input)}: a blank is missing after the colon`);
      return report(
        `must be ${EXPECTED[issue.expected] ?? issue.expected}, not ${quoteValueForMessage(issue.input)}`,
        isShorthandKey(issue.message) ? `{${issue.message}: ${String(issue.input)}}` : undefined,
      );
    case "invalid_value": {
      const known = issue.values.map(String);
      if (issue.input === undefined) return report(`is missing: one of ${known.join(", ")} is needed`);
      return report(
        `${quoteValueForMessage(issue.input)} is not one of ${known.join(", ")}`,
        findClosestMatch(String(issue.input), known),
      );
    }
    case "too_small":
      return report(describeTooSmall(issue.origin, String(issue.minimum), issue.inclusive === true, issue.input));
    case "too_big":
      if (Array.isArray(issue.input))
        return report(`may have at most ${issue.maximum} entries, not ${issue.input.length}`);
      return report(
        `must be ${issue.inclusive === true ? "at most" : "less than"} ${issue.maximum}, not ${quoteValueForMessage(issue.input)}`,
      );
    case "invalid_key":
      return [{ path, message: issue.issues[0]!.message, at: "key" }];
    case "invalid_union":
      if (issue.errors.length === 0) return describeUnknownVariant(issue, path);
      return describeUnionError(issue.errors, issue.input, path, findPaths);
    case "custom": {
      const suggestion: unknown = issue.params?.suggestion;
      return report(issue.message, suggestion === undefined ? undefined : String(suggestion));
    }
    default:
      return report(issue.message.charAt(0).toLowerCase() + issue.message.slice(1));
  }
}

/**
 * Whether a number has a point or comma before exactly three digits: a decimal mark or a thousands separator, depending
 * on the locale.
 */
const isAmbiguousNumber = ({ expected, input }: z.core.$ZodIssueInvalidType): boolean =>
  (expected === "number" || expected === "int") && typeof input === "string" && AMBIGUOUS_THOUSANDS_PATTERN.test(input);

/**
 * Lists the meanings of an ambiguous number: "12.000" → "12, or 12000". Repeated marks can only be thousands
 * separators.
 */
const formatMeanings = (text: string): string =>
  [text.replace(",", "."), text.replace(/[.,]/g, "")].map(Number).filter(Number.isFinite).join(", or ");

/** Detects `need:2` below `service:`, which YAML parses as a string instead of a mapping. */
const lacksSpaceAfterColon = ({ expected, input }: z.core.$ZodIssueInvalidType): boolean =>
  expected === "object" && typeof input === "string" && /^[\w-]+:[^\s:/]/.test(input);

/**
 * Reports an unknown key as a spelling variant, a key that belongs elsewhere, or a typo. Suggests nothing if none of
 * these is likely.
 */
function describeUnknownKey(
  key: string,
  path: readonly FieldPathSegment[],
  known: readonly string[],
  findPaths: AllowedKeyPathsLookup,
): ValidationFinding {
  const report = (message: string, suggestion?: string): ValidationFinding => ({
    path: [...path, key],
    message,
    suggestion,
    at: "key",
  });
  const equivalent = known.find((other) => foldCaseAndSeparators(other) === foldCaseAndSeparators(key));
  if (equivalent !== undefined) return report("unknown key", equivalent);
  const elsewhere = findPaths(key);
  if (elsewhere.length > 0) {
    return report(
      `unknown key here; it belongs to ${formatParentPaths(elsewhere)}`,
      path.length === 0 && DOTTED_PATH.test(elsewhere[0]!) ? elsewhere[0] : undefined,
    );
  }
  const closest = findClosestMatch(key, known) ?? findKeyByPrefix(key, known);
  return closest === undefined
    ? report(`unknown key; known here: ${known.join(", ")}`)
    : report("unknown key", closest);
}

/**
 * Matches a path that can be written as a top-level key, such as `objectives.rto`. A path through a list or a
 * user-chosen name cannot.
 */
const DOTTED_PATH = /^\w+(?:\.\w+)+$/;

/** The shortest known key that may be suggested as a prefix of an unknown one. */
const MIN_PREFIX_LENGTH = 3;

/** Finds the only known key that is a prefix of `key`: `downAfter` for the platform's own `down-after-milliseconds`. */
function findKeyByPrefix(key: string, known: readonly string[]): string | undefined {
  const matches = known.filter(
    (other) => other.length >= MIN_PREFIX_LENGTH && foldCaseAndSeparators(key).startsWith(foldCaseAndSeparators(other)),
  );
  return matches.length === 1 ? matches[0] : undefined;
}

/** Returns every path in the document at which a key is allowed. */
export type AllowedKeyPathsLookup = (key: string) => readonly string[];

/** How many paths a message lists before it only counts the rest. */
const MAX_LISTED_PATHS = 3;

function formatParentPaths(paths: readonly string[]): string {
  const listed = paths
    .slice(0, MAX_LISTED_PATHS)
    .map((path) => path.split(".").slice(0, -1).join(".") || "the top level");
  const more = paths.length - listed.length;
  return `${[...new Set(listed)].join(" or ")}${more > 0 ? ` or ${more} other ${more === 1 ? "place" : "places"}` : ""}`;
}

function describeTooSmall(origin: string, minimum: string, inclusive: boolean, input: unknown): string {
  if (origin === "array") return `needs at least ${minimum} entr${minimum === "1" ? "y" : "ies"}`;
  return `must be ${inclusive ? "at least" : "more than"} ${minimum}, not ${quoteValueForMessage(input)}`;
}

/** Reports a discriminated union whose discriminator matches no variant. */
function describeUnknownVariant(issue: Issue, path: readonly FieldPathSegment[]): ValidationFinding[] {
  const { options = [], discriminator = "" } = issue as { options?: readonly unknown[]; discriminator?: string };
  const known = options.map(String);
  const word = (issue.input as Record<string, unknown> | undefined)?.[discriminator];
  if (word === undefined) return [{ path, message: `is missing: one of ${known.join(", ")} is needed` }];
  return [
    {
      path,
      message: `${quoteValueForMessage(word)} is not one of ${known.join(", ")}`,
      suggestion: findClosestMatch(String(word), known),
    },
  ];
}

/** Reports a failed union such as "text or block", using only the branch that matches the type of the input. */
function describeUnionError(
  branches: readonly Issue[][],
  input: unknown,
  path: readonly FieldPathSegment[],
  findPaths: AllowedKeyPathsLookup,
): ValidationFinding[] {
  const forms = branches.map(([first]) => describeExpected(first)).filter((form) => form !== undefined);
  const fitting = branches.filter((issues) => !issues.some(isTypeMismatch));
  const words = fitting.flatMap(([first]) => (first.code === "invalid_value" ? first.values.map(String) : []));
  if (fitting.length > 1 && words.length > 0 && typeof input === "string" && /^[a-z]/i.test(input)) {
    const suggestion = findClosestMatch(input, words);
    return [{ path, message: `${quoteValueForMessage(input)} is neither ${forms.join(" nor ")}`, suggestion }];
  }
  if (fitting.length > 0) return zodIssuesToFindings(fitting[fitting.length - 1], path, findPaths);
  return [{ path, message: `must be ${forms.join(" or ")}, not ${quoteValueForMessage(input)}` }];
}

/** Describes what a union branch would have accepted. */
function describeExpected(issue: Issue): string | undefined {
  if (issue.code === "invalid_type") return EXPECTED[issue.expected];
  if (issue.code === "invalid_value") return `one of ${issue.values.join(", ")}`;
  return issue.code === "custom" ? `a ${String(issue.params?.kind)}` : undefined;
}

function isTypeMismatch(issue: Issue): boolean {
  if (issue.path.length > 0) return false;
  if (issue.code === "custom") return issue.params?.otherType === true;
  return issue.code === "invalid_type" || (issue.code === "invalid_value" && typeof issue.input !== "string");
}
