import type { z } from "zod";
import { AMBIGUOUS_THOUSANDS_PATTERN } from "../document/coerceScalar.js";
import { isShorthandKey } from "../document/quantityFieldSchemas.js";
import { withIndefiniteArticle } from "../format/wordingHelpers.js";
import { describeAmbiguousNumber } from "./ambiguousValueChecks.js";
import {
  type FieldPathSegment,
  formatFieldPath,
  MAX_REPORTED_INPUT_ERRORS,
  quoteValueForMessage,
  type ValidationFinding,
} from "./inputProblem.js";
import { suggestNames, withSuggestions } from "./suggestNames.js";
import { createMissingNameFinding, createUnknownNameFinding, type DocumentVocabulary } from "./undefinedNameCheck.js";
import { createUnknownKeyFinding } from "./unknownKeyFinding.js";

type Issue = z.core.$ZodIssue;

const EXPECTED: Readonly<Record<string, string>> = {
  object: "a mapping",
  record: "a mapping",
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
  vocabulary: DocumentVocabulary = {},
): ValidationFinding[] {
  const misnamed = new Set(issues.filter(({ code }) => code === "unrecognized_keys").map(formatIssuePath));
  // A block with a misspelled key is not also reported as missing one of its alternative keys.
  const kept = issues.filter((issue) => issue.code !== "custom" || !misnamed.has(formatIssuePath(issue)));
  return kept
    .slice(0, MAX_REPORTED_INPUT_ERRORS)
    .flatMap((issue) => describeIssue(issue, [...parentPath, ...(issue.path as FieldPathSegment[])], vocabulary));
}

function formatIssuePath(issue: Issue): string {
  return formatFieldPath(issue.path as FieldPathSegment[]);
}

function describeIssue(
  issue: Issue,
  path: readonly FieldPathSegment[],
  vocabulary: DocumentVocabulary,
): ValidationFinding[] {
  const report = (message: string, suggestion?: string): ValidationFinding[] => [{ path, message, suggestion }];
  switch (issue.code) {
    case "unrecognized_keys":
      return issue.keys
        .slice(0, MAX_REPORTED_INPUT_ERRORS)
        .map((key) => createUnknownKeyFinding(key, path, issue.message.split(" "), vocabulary));
    case "invalid_type":
      if (issue.input === undefined)
        return report(`is missing; expected ${EXPECTED[issue.expected] ?? issue.expected}`);
      if (isAmbiguousNumber(issue)) return report(describeAmbiguousNumber(String(issue.input)));
      if (lacksSpaceAfterColon(issue))
        return report(`${quoteValueForMessage(issue.input)} needs a space after the colon`);
      return report(
        `must be ${EXPECTED[issue.expected] ?? issue.expected}, not ${quoteValueForMessage(issue.input)}`,
        isShorthandKey(issue.message) ? `{${issue.message}: ${String(issue.input)}}` : undefined,
      );
    case "invalid_value":
      return describeWrongName(issue.input, issue.values, path, vocabulary);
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
      if (issue.errors.length === 0) return describeUnknownVariant(issue, path, vocabulary);
      return describeUnionError(issue.errors, issue.input, path, vocabulary);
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

/** Detects `need:2` below `service:`, which YAML parses as a string instead of a mapping. */
const lacksSpaceAfterColon = ({ expected, input }: z.core.$ZodIssueInvalidType): boolean =>
  expected === "object" && typeof input === "string" && /^[\w-]+:[^\s:/]/.test(input);

function describeTooSmall(origin: string, minimum: string, inclusive: boolean, input: unknown): string {
  if (origin === "array") return `needs at least ${minimum} entr${minimum === "1" ? "y" : "ies"}`;
  return `must be ${inclusive ? "at least" : "more than"} ${minimum}, not ${quoteValueForMessage(input)}`;
}

/** Reports a discriminated union whose discriminator matches no variant. */
function describeUnknownVariant(
  issue: Issue,
  path: readonly FieldPathSegment[],
  vocabulary: DocumentVocabulary,
): ValidationFinding[] {
  const { options = [], discriminator = "" } = issue as { options?: readonly unknown[]; discriminator?: string };
  const word = (issue.input as Record<string, unknown> | undefined)?.[discriminator];
  return describeWrongName(word, options, path, vocabulary);
}

function describeWrongName(
  name: unknown,
  allowed: readonly unknown[],
  path: readonly FieldPathSegment[],
  vocabulary: DocumentVocabulary,
): ValidationFinding[] {
  const known = allowed.map(String);
  if (name === undefined) return [createMissingNameFinding(path, known, vocabulary)];
  return [createUnknownNameFinding(path, name, known, vocabulary)];
}

/** Reports a failed union such as "text or block", using only the branch that matches the type of the input. */
function describeUnionError(
  branches: readonly Issue[][],
  input: unknown,
  path: readonly FieldPathSegment[],
  vocabulary: DocumentVocabulary,
): ValidationFinding[] {
  const forms = branches.map(([first]) => describeExpected(first)).filter((form) => form !== undefined);
  const fitting = branches.filter((issues) => !issues.some(isTypeMismatch));
  const words = fitting.flatMap(([first]) => (first.code === "invalid_value" ? first.values.map(String) : []));
  if (fitting.length > 1 && words.length > 0 && typeof input === "string" && /^[a-z]/i.test(input)) {
    const message = `${quoteValueForMessage(input)} is neither ${forms.join(" nor ")}`;
    return [{ path, ...withSuggestions(message, suggestNames(input, words, vocabulary.related)) }];
  }
  if (fitting.length > 0) return zodIssuesToFindings(fitting[fitting.length - 1], path, vocabulary);
  return [{ path, message: `must be ${forms.join(" or ")}, not ${quoteValueForMessage(input)}` }];
}

/** Describes what a union branch would have accepted. */
function describeExpected(issue: Issue): string | undefined {
  if (issue.code === "invalid_type") return EXPECTED[issue.expected];
  if (issue.code === "invalid_value") return `one of ${issue.values.join(", ")}`;
  return issue.code === "custom" ? withIndefiniteArticle(String(issue.params?.kind)) : undefined;
}

function isTypeMismatch(issue: Issue): boolean {
  if (issue.path.length > 0) return false;
  if (issue.code === "custom") return issue.params?.otherType === true;
  return issue.code === "invalid_type" || (issue.code === "invalid_value" && typeof issue.input !== "string");
}
