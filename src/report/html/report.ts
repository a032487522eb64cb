import type { Assumption, Result } from "../../results/result.js";
import { ofAny } from "../../results/rows.js";
import type { Grounds } from "../format/groundsText.js";

/** A report for people who do not have this program: the verdict, a few figures, then sections. Nothing of how it looks. */
export interface Report {
  readonly title: string;
  readonly verdict: { readonly standing: "good" | "bad" | "open"; readonly text: string };
  /** The figures to remember: name and value. */
  readonly facts: readonly (readonly string[])[];
  readonly warnings: readonly string[];
  readonly sections: Readonly<Partial<Record<Section, readonly Part[]>>>;
}

/** What to ask of a system that must not fail, in this order; then what an auditor asks. */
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

/** A paragraph, a list, a table (the first cell of a row names it), or a chart by its name. */
export type Part =
  | string
  | { readonly list: readonly string[] }
  | { readonly rows: readonly (readonly string[])[]; readonly hasHead?: boolean }
  | { readonly chart: string };

/** With what a report was made, so that it can be made again. */
export interface Made {
  readonly version: string;
  /** The command as it was given. */
  readonly command: string;
  readonly files: readonly { readonly name: string; readonly sha256: string; readonly text: string }[];
}

/** A table, where there is anything in it. */
export const table = (rows: readonly (readonly string[])[], hasHead = false): Part[] =>
  rows.length > (hasHead ? 1 : 0) ? [{ rows, hasHead }] : [];

/** A list, where there is anything in it, after the words that introduce it. */
export const list = (words: string, texts: readonly string[]): Part[] =>
  texts.length > 0 ? [words, { list: texts }] : [];

/** Defaults in use, each once, those that nobody has measured or published first. */
export function assumptionParts(assumptions: readonly Assumption[]): Part[] {
  const order = ["assumed", "vendor", "measured"];
  const each = new Map(assumptions.map((one) => [`${one.what} ${one.value}`, one]));
  const rows = [...each.values()]
    .sort((a, b) => order.indexOf(a.grade) - order.indexOf(b.grade))
    .map(({ what, value, grade, source }) => [what, value, grade, source]);
  return table([["default", "value", "grade", "source"], ...rows], true);
}

export const warningTexts = (warnings: Result["warnings"]): string[] => warnings.map(({ text }) => text);

/** The sections that end a report: what is said of `trust`, then what its rows leave out, note and assume. */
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
