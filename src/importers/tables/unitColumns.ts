import { secondsPerTimeUnit } from "../../input/units/duration.js";
import { SIZE_SYNTAX } from "./cellGrammar.js";
import { NO_VALUE } from "./columns.js";
import type { SheetRow } from "./sheets.js";

const UNIT_HEADER = /^$|unit|uom|einheit|measure/i;
/** A period beside an amount of money is its billing period, which has a role of its own. */
const MONEY_HEADER = /price|preis|cost|rent|rate|[$€£]/i;

const isUnit = (text: string): boolean => SIZE_SYNTAX.unit.test(text) || secondsPerTimeUnit(text) !== undefined;

/** Finds the columns that hold the unit of size or time for the number before them. */
export const findUnitColumns = (header: SheetRow, rows: readonly SheetRow[]): number[] =>
  [...header.cells.keys()].filter((i) => {
    if (i === 0 || !UNIT_HEADER.test(String(header.cells[i])) || MONEY_HEADER.test(String(header.cells[i - 1])))
      return false;
    const units = rows.map(({ cells }) => String(cells[i] ?? "")).filter((text) => !NO_VALUE.test(text));
    // A misspelled unit is joined too, so that the reader of the number reports it.
    return units.length > 0 && 2 * units.filter(isUnit).length >= units.length;
  });

/** Moves the unit in each of these columns to the number before it. */
export function joinUnitColumns(indexes: readonly number[], rows: readonly SheetRow[]): readonly SheetRow[] {
  if (indexes.length === 0) return rows;
  return rows.map((row) => {
    const cells = [...row.cells];
    for (const i of indexes.filter((index) => !NO_VALUE.test(String(cells[index] ?? "")))) {
      if (/[\d+]$/.test(String(cells[i - 1]))) cells[i - 1] = `${cells[i - 1]} ${cells[i]}`;
      cells[i] = "";
    }
    return { ...row, cells };
  });
}
