import { duration } from "../../input/format/numbers.js";
import type { Told } from "../../metrics/list.js";
import type { Result } from "../../results/result.js";
import { COMPARED, cellOf, nameOf } from "./figureRows.js";

/** A table column: its heading, and a function that formats its cell for one row's item. */
export type Column<Of> = readonly [head: string, cell: (of: Of) => string];

/** Builds a table with a header row and one row per item. */
export const sideBySide = <Of>(all: readonly Of[], ...columns: readonly Column<Of>[]): string[][] => [
  columns.map(([head]) => head),
  ...all.map((one) => columns.map(([, cell]) => cell(one))),
];

/** Creates the column that shows each item's name. */
export const named = (head = ""): Column<{ readonly name: string }> => [head, ({ name }) => name];

/** Creates the column for a per-service metric, with its standard label and unit. */
export const ofService = (key: keyof Told): Column<Result> => [nameOf(key), (result) => cellOf(key, result)];

/** The column for the p95 outage duration. */
export const BACK_WITHIN: Column<Result> = [
  "95 % back within",
  ({ outageDuration }) => (outageDuration ? duration(outageDuration.p95) : ""),
];

/** The columns for the metrics that appear in every comparison and sweep. */
export const COMPARED_COLUMNS = COMPARED.map(ofService);

export const withoutInterval = (text: string): string => text.replace(/ \(.*/, "");

/** Returns a column whose cells omit their confidence intervals, for tables in which one per row is enough. */
export const bare = <Of>([head, cell]: Column<Of>): Column<Of> => [head, (of) => withoutInterval(cell(of))];

/** Joins items with commas. More than 20 are shortened to the first three, the last and the count. */
export const abridged = (all: readonly string[]): string =>
  all.length <= 20 ? all.join(", ") : `${all.slice(0, 3).join(", ")}, …, ${all.at(-1)} (${all.length} in all)`;

/** Returns the clause, for a sentence about the best option, that names those not significantly different from it. */
export const alikeText = (names: readonly string[]): string =>
  names.length === 0 ? "" : `; ${abridged(names)} cannot be told from it`;
