import { splitIntoCharacters } from "../format/characters.js";
import type { MessagePart } from "../format/messages/message.js";

/** An error in the user's input, with its source location, a message and possibly a suggestion. */
export interface Problem {
  /** The file as the user named it, or the flag ("--nodes"). */
  readonly file: string;
  /** The line and column count from 1 and are absent for a flag. */
  readonly line?: number | undefined;
  readonly column?: number | undefined;
  /** The dotted path of the field, or "" for the whole file. */
  readonly path: string;
  /** The offending value; absent if it is missing or unreadable. */
  readonly value?: unknown;
  readonly message: string;
  /** The parts of the message, if it names a flag or gives advice. */
  readonly parts?: readonly MessagePart[] | undefined;
  /** What to write instead. */
  readonly suggestion?: string | undefined;
  /** The parts of the suggestion, if it names a flag. */
  readonly suggestionParts?: readonly MessagePart[];
}

/** A problem reported by a check, before its field path is resolved to a source location. */
export interface ValidationFinding {
  readonly path: readonly FieldPathSegment[];
  readonly message: string;
  readonly parts?: Problem["parts"];
  readonly suggestion?: string | undefined;
  /** An example of a valid value, for when the intended one cannot be guessed. */
  readonly example?: string | undefined;
  /** Whether the key or its value (the default) is at fault. */
  readonly at?: "key" | "value";
  /**
   * Other parts of the document that the check read. If one of them is malformed, this finding is only a follow-on
   * error.
   */
  readonly dependsOn?: readonly string[] | undefined;
}

export type FieldPathSegment = string | number;

/** The maximum number of problems reported. Nobody fixes more at once, and hostile input could produce a million. */
export const MAX_REPORTED_INPUT_ERRORS = 100;

/** Formats a problem as one line: `file:line:col path: message; try "…"`. */
export function formatInputError(problem: Problem): string {
  const location = problem.line === undefined ? problem.file : `${problem.file}:${problem.line}:${problem.column ?? 1}`;
  const path = problem.path === "" ? "" : ` ${problem.path}`;
  const hint = problem.suggestion === undefined ? "" : `; try "${problem.suggestion}"`;
  return `${location}${path}: ${problem.message}${hint}`;
}

/** Orders problems by line and column. Flags have no line and come first. */
export function compareBySourcePosition(a: Problem, b: Problem): number {
  return (a.line ?? 0) - (b.line ?? 0) || (a.column ?? 0) - (b.column ?? 0);
}

/** Formats `["nodeClasses", 0, "count"]` as `nodeClasses[0].count`. */
export function formatFieldPath(path: readonly FieldPathSegment[]): string {
  return path
    .map((segment, i) => (typeof segment === "number" ? `[${segment}]` : i === 0 ? segment : `.${segment}`))
    .join("");
}

/** Enough for any name. A longer value is a misplaced part of a file, and only its start is quoted. */
const MAX_QUOTED_CHARACTERS = 120;
const START_CHARACTERS = 37;

/** Quotes a value for a message, truncating long ones and escaping control characters. */
export function quoteValueForMessage(value: unknown): string {
  if (value === null) return "nothing";
  const text = typeof value === "string" ? value : (JSON.stringify(value) ?? String(value));
  const characters = splitIntoCharacters(text.slice(0, 8 * MAX_QUOTED_CHARACTERS));
  const isWhole = characters.slice(0, MAX_QUOTED_CHARACTERS).join("") === text;
  const short = isWhole ? text : `${characters.slice(0, START_CHARACTERS).join("")}…`;
  return typeof value === "string" ? JSON.stringify(short) : short;
}

/** What a parser returns in place of its result when the input is invalid. */
export type InvalidInputResult = { readonly problems: readonly Problem[] };
