import { collectDistinctTexts } from "../../results/namedRunResults.js";
import type { ReportedAssumption, RunResult } from "../../results/runResult.js";
import type { ResultCaveats } from "../format/assumptionsAndProvenance.js";

/**
 * The content of a report for readers who do not have hasim: a verdict, key facts, then sections. It has no styling.
 */
export interface ReportDocument {
  readonly title: string;
  readonly verdict: { readonly status: "good" | "bad" | "open"; readonly text: string };
  /** The key facts, as rows of label and value. */
  readonly facts: readonly (readonly string[])[];
  readonly warnings: readonly string[];
  readonly sections: Readonly<Partial<Record<ReportSectionName, readonly ReportBlock[]>>>;
}

/**
 * The titles of a report's sections, in order: first the questions to ask of a critical system, then those of an
 * auditor.
 */
export const REPORT_SECTION_TITLES = {
  objectives: "What the business needs",
  forecast: "What to expect in production",
  architecture: "The architecture",
  state: "Data and state",
  automation: "Detection and recovery",
  testing: "Testing",
  trust: "How far to trust these figures",
  assumptions: "What was assumed",
} as const;
export type ReportSectionName = keyof typeof REPORT_SECTION_TITLES;

/**
 * A block of report content: a paragraph, a list, a table whose first column labels the rows, or a chart referenced by
 * name.
 */
export type ReportBlock =
  | string
  | { readonly list: readonly string[] }
  | { readonly rows: readonly (readonly string[])[]; readonly hasHeader?: boolean }
  | { readonly chart: string };

/** The version, command and input files needed to reproduce a report. */
export interface ReportProvenance {
  readonly version: string;
  /** The command line as it was entered. */
  readonly command: string;
  readonly files: readonly { readonly name: string; readonly sha256: string; readonly text: string }[];
}

/** Creates a table block, or none if the table has no data rows. */
export const createReportTableBlock = (rows: readonly (readonly string[])[], hasHeader = false): ReportBlock[] =>
  rows.length > (hasHeader ? 1 : 0) ? [{ rows, hasHeader }] : [];

/** Creates an introductory paragraph and a list, or nothing if the list is empty. */
export const createReportListBlocks = (intro: string, texts: readonly string[]): ReportBlock[] =>
  texts.length > 0 ? [intro, { list: texts }] : [];

/** Builds the table of defaults in use, without duplicates. Those that nobody has measured or published come first. */
export function buildAssumptionsTable(assumptions: readonly ReportedAssumption[]): ReportBlock[] {
  const order = ["assumed", "vendor", "measured"];
  const unique = new Map(assumptions.map((assumption) => [`${assumption.what} ${assumption.value}`, assumption]));
  const rows = [...unique.values()]
    .sort((a, b) => order.indexOf(a.grade) - order.indexOf(b.grade))
    .map(({ what, value, grade, source }) => [what, value, grade, source]);
  return createReportTableBlock([["default", "value", "grade", "source"], ...rows], true);
}

export const listWarningTexts = (warnings: RunResult["warnings"]): string[] => warnings.map(({ text }) => text);

/**
 * Builds a report's closing sections: the `trust` blocks, followed by the omissions, notes and assumptions of the
 * results in `rows`.
 */
export const buildReportCaveatSections = (
  rows: readonly (ResultCaveats & { readonly forecast?: RunResult["forecast"] })[],
  ...trust: ReportBlock[]
): ReportDocument["sections"] => {
  const leftOut = collectDistinctTexts(rows, ({ notModelled = [] }) => notModelled);
  const notes = collectDistinctTexts(rows, (row) => row.notes);
  const assumptions = rows.flatMap((row) => [...row.assumptions, ...(row.forecast?.assumptions ?? [])]);
  return {
    trust: [...trust, ...createReportListBlocks("Left out:", leftOut), ...createReportListBlocks("Notes:", notes)],
    assumptions: buildAssumptionsTable(assumptions),
  };
};
