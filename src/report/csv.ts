import { stringify } from "csv-stringify/sync";
import { printable } from "../input/diagnostics/printable.js";
import type { Estimate, Result } from "../results/result.js";
import type { StackResult } from "../results/stack.js";

const COLUMNS = ["scenario", "architecture", "figure", "mean", "low", "high", "level"];

/** A CSV cell; null is written as an empty cell. */
export type Cell = string | number | null;

/**
 * Formats results as CSV, with one row per metric, named by its path in `--json`. Units are those of the JSON: seconds,
 * rates per year and fractions. `low`, `high` and `level` are empty for numbers without a confidence interval, as are
 * unknown bounds and the architecture of a stack.
 */
export function resultCsv(results: readonly (Result | StackResult)[]): string {
  const rows = results.flatMap((result) => {
    const architecture = "architecture" in result ? result.architecture : null;
    return figureRows(result, "").map((cells): Cell[] => [result.scenario, architecture, ...cells]);
  });
  return csvText([COLUMNS, ...rows]);
}

/**
 * Formats rows as CSV that is safe from formula injection, even in spreadsheets that split cells at semicolons, as in
 * much of Europe. It writes no byte order mark: Excel would recognize UTF-8 by it, but most programs read it as part of
 * the first column's name.
 */
export const csvText = (rows: readonly (readonly Cell[])[]): string =>
  stringify([...rows], { cast: { string: harmless, number: decimal }, quoted_match: /[;\t]/ });

/** Collects every number and estimate nested in `value`, each with its path. */
function figureRows(value: unknown, path: string): Cell[][] {
  if (typeof value === "number") return [[path, value, null, null, null]];
  if (typeof value !== "object" || value === null) return [];
  if (isEstimate(value)) return [[path, value.mean, value.low, value.high, value.level ?? FORECAST_LEVEL]];
  return Object.entries(value).flatMap(([key, part]) => {
    const place = Array.isArray(value) ? `[${key}]` : path === "" ? key : `.${key}`;
    return figureRows(part, path + place);
  });
}

/** The level reported for the ranges of a production forecast, which do not carry one. */
const FORECAST_LEVEL = 0.9;

function isEstimate(value: object): value is Omit<Estimate, "level"> & { readonly level?: number } {
  return "mean" in value && "low" in value && "high" in value;
}

/** Prefixes an apostrophe to text that a spreadsheet would evaluate as a formula. Numbers are unchanged. */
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
