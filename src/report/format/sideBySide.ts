import { duration } from "../../input/format/numbers.js";
import type { Told } from "../../metrics/list.js";
import type { Result } from "../../results/result.js";
import { COMPARED, cellOf, nameOf } from "./figureRows.js";

/** A column of a table: its heading, and what stands in the row of a design, a purchase, a place or a service. */
export type Column<Of> = readonly [head: string, cell: (of: Of) => string];

/** A row for each, under the headings. */
export const sideBySide = <Of>(all: readonly Of[], ...columns: readonly Column<Of>[]): string[][] => [
  columns.map(([head]) => head),
  ...all.map((one) => columns.map(([, cell]) => cell(one))),
];

/** The column that says what each row is. */
export const named = (head = ""): Column<{ readonly name: string }> => [head, ({ name }) => name];

/** A figure of one service, by the name and in the unit that it has everywhere. */
export const ofService = (key: keyof Told): Column<Result> => [nameOf(key), (result) => cellOf(key, result)];

/** How long most of its outages last at most. */
export const BACK_WITHIN: Column<Result> = [
  "95 % back within",
  ({ outageDuration }) => (outageDuration ? duration(outageDuration.p95) : ""),
];

/** The figures that ask to be told wherever answers stand side by side. */
export const COMPARED_COLUMNS = COMPARED.map(ofService);

export const withoutInterval = (text: string): string => text.replace(/ \(.*/, "");

/** A column without its intervals, where one a row is enough. */
export const bare = <Of>([head, cell]: Column<Of>): Column<Of> => [head, (of) => withoutInterval(cell(of))];

/** A list in a sentence: of a long one its ends and its length. */
export const abridged = (all: readonly string[]): string =>
  all.length <= 20 ? all.join(", ") : `${all.slice(0, 3).join(", ")}, …, ${all.at(-1)} (${all.length} in all)`;

/** Ends a sentence about the best. */
export const alikeText = (names: readonly string[]): string =>
  names.length === 0 ? "" : `; ${abridged(names)} cannot be told from it`;
