import type { Assumption, Result } from "../../results/result.js";
import { ofAny } from "../../results/rows.js";
import type { Grounds } from "../format/groundsText.js";

/**
 * The content of a report for readers who do not have hasim: a verdict, key facts, then sections. It has no styling.
 */
export interface Report {
  readonly title: string;
  readonly verdict: { readonly standing: "good" | "bad" | "open"; readonly text: string };
  /** The key facts, as rows of label and value. */
  readonly facts: readonly (readonly string[])[];
  readonly warnings: readonly string[];
  readonly sections: Readonly<Partial<Record<Section, readonly Part[]>>>;
}

/**
 * The titles of a report's sections, in order: first the questions to ask of a critical system, then those of an
 * auditor.
 */
export const SECTIONS = {
  objectives: "What the business needs",
  forecast: "What to expect in production",
  architecture: "The architecture",
  state: "Data and state",
  automation: "Detection and recovery",
  testing: "Testing",
  trust: "How far to trust these figures",
  assumptions: "What was assumed",
} as const;
export type Section = keyof typeof SECTIONS;

/**
 * A block of report content: a paragraph, a list, a table whose first column labels the rows, or a chart referenced by
 * name.
 */
export type Part =
  | string
  | { readonly list: readonly string[] }
  | { readonly rows: readonly (readonly string[])[]; readonly hasHead?: boolean }
  | { readonly chart: string };

/** The version, command and input files needed to reproduce a report. */
export interface Made {
  readonly version: string;
  /** The command line as it was entered. */
  readonly command: string;
  readonly files: readonly { readonly name: string; readonly sha256: string; readonly text: string }[];
}

/** Creates a table block, or none if the table has no data rows. */
export const table = (rows: readonly (readonly string[])[], hasHead = false): Part[] =>
  rows.length > (hasHead ? 1 : 0) ? [{ rows, hasHead }] : [];

/** Creates an introductory paragraph and a list, or nothing if the list is empty. */
export const list = (words: string, texts: readonly string[]): Part[] =>
  texts.length > 0 ? [words, { list: texts }] : [];

/** Builds the table of defaults in use, without duplicates. Those that nobody has measured or published come first. */
export function assumptionParts(assumptions: readonly Assumption[]): Part[] {
  const order = ["assumed", "vendor", "measured"];
  const each = new Map(assumptions.map((one) => [`${one.what} ${one.value}`, one]));
  const rows = [...each.values()]
    .sort((a, b) => order.indexOf(a.grade) - order.indexOf(b.grade))
    .map(({ what, value, grade, source }) => [what, value, grade, source]);
  return table([["default", "value", "grade", "source"], ...rows], true);
}

export const warningTexts = (warnings: Result["warnings"]): string[] => warnings.map(({ text }) => text);

/**
 * Builds a report's closing sections: the `trust` blocks, followed by the omissions, notes and assumptions of the
 * results in `rows`.
 */
export const grounds = (
  rows: readonly (Grounds & { readonly forecast?: Result["forecast"] })[],
  ...trust: Part[]
): Report["sections"] => {
  const leftOut = ofAny(rows, ({ notModelled = [] }) => notModelled);
  const notes = ofAny(rows, (row) => row.notes);
  const assumptions = rows.flatMap((row) => [...row.assumptions, ...(row.forecast?.assumptions ?? [])]);
  return {
    trust: [...trust, ...list("Left out:", leftOut), ...list("Notes:", notes)],
    assumptions: assumptionParts(assumptions),
  };
};
