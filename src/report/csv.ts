import { stringify } from "csv-stringify/sync";
import { printable } from "../input/diagnostics/printable.js";
import type { Estimate, Result } from "../results/result.js";
import type { StackResult } from "../results/stack.js";

const COLUMNS = ["scenario", "architecture", "figure", "mean", "low", "high", "level"];

/** A cell: a text, a number, or empty for null. */
export type Cell = string | number | null;

/**
 * Every figure of the results as CSV, one row a figure, named by its path in `--json`; a stack has no architecture. Units as there:
 * seconds, per year, shares of one. Numbers without an interval leave low, high and level empty, as do bounds that are not known.
 */
export function resultCsv(results: readonly (Result | StackResult)[]): string {
  const rows = results.flatMap((result) => {
    const architecture = "architecture" in result ? result.architecture : null;
    return figureRows(result, "").map((cells): Cell[] => [result.scenario, architecture, ...cells]);
  });
  return csvText([COLUMNS, ...rows]);
}

/**
 * Rows as CSV that no spreadsheet takes for formulas, not even one that divides cells at semicolons, as in half of Europe. There
 * is no byte order mark, by which Excel would know UTF-8: to most programs it is a part of the first column's name.
 */
export const csvText = (rows: readonly (readonly Cell[])[]): string =>
  stringify([...rows], { cast: { string: harmless, number: decimal }, quoted_match: /[;\t]/ });

/** Numbers and estimates anywhere in a value, each with its path. */
function figureRows(value: unknown, path: string): Cell[][] {
  if (typeof value === "number") return [[path, value, null, null, null]];
  if (typeof value !== "object" || value === null) return [];
  if (isEstimate(value)) return [[path, value.mean, value.low, value.high, value.level ?? FORECAST_LEVEL]];
  return Object.entries(value).flatMap(([key, part]) => {
    const place = Array.isArray(value) ? `[${key}]` : path === "" ? key : `.${key}`;
    return figureRows(part, path + place);
  });
}

/** The ranges of a production forecast have no level of their own. */
const FORECAST_LEVEL = 0.9;

function isEstimate(value: object): value is Omit<Estimate, "level"> & { readonly level?: number } {
  return "mean" in value && "low" in value && "high" in value;
}

/** A text that a spreadsheet would take for a formula, made a text again; numbers stay. */
function harmless(given: string): string {
  const text = printable(given);
  return /^[=+\-@＝＋－＠\t\r\n]/.test(text) && !isNumeric(text) ? `'${text}` : text;
}

function isNumeric(text: string): boolean {
  return text.trim() !== "" && Number.isFinite(Number(text));
}

function decimal(value: number): string {
  return Number.isFinite(value) ? String(value) : "";
}
