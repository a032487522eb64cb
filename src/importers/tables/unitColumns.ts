import { secondsPerTimeUnit } from "../../input/units/duration.js";
import { SIZE_SYNTAX } from "./cellGrammar.js";
import { NO_VALUE } from "./columns.js";
import type { SheetRow } from "./sheets.js";

const UNIT_HEADER = /^$|unit|uom|einheit|measure/i;
/** A period beside an amount of money is its billing period, which has a role of its own. */
const MONEY_HEADER = /price|preis|cost|rent|rate|[$€£]/i;

const isUnit = (text: string): boolean => SIZE_SYNTAX.unit.test(text) || secondsPerTimeUnit(text) !== undefined;

/** Returns the index of the column that a column of units belongs to: the one that its header names, or else the one before it. */
function findOwner({ cells }: SheetRow, index: number): number {
  const headers = cells.map((cell) => String(cell).toLowerCase());
  const names = headers[index]!.split(/[^\p{L}\d]+/u).filter((word) => !UNIT_HEADER.test(word) && word !== "of");
  const isNamed = (header = ""): boolean =>
    names.length > 0 && !UNIT_HEADER.test(header) && names.every((name) => header.includes(name));
  return [index - 1, index + 1, ...headers.keys()].find((i) => isNamed(headers[i])) ?? index - 1;
}

/** Finds the columns that hold the unit of size or time for the numbers of another column. */
export const findUnitColumns = (header: SheetRow, rows: readonly SheetRow[]): number[] =>
  [...header.cells.keys()].filter((i) => {
    if (!UNIT_HEADER.test(String(header.cells[i]))) return false;
    const owner = findOwner(header, i);
    if (owner < 0 || MONEY_HEADER.test(String(header.cells[owner]))) return false;
    const units = rows.map(({ cells }) => String(cells[i] ?? "")).filter((text) => !NO_VALUE.test(text));
    // A misspelled unit is joined too, so that the reader of the number reports it.
    return units.length > 0 && 2 * units.filter(isUnit).length >= units.length;
  });

/** Moves the unit in each of these columns to its number. */
export function joinUnitColumns(
  header: SheetRow,
  indexes: readonly number[],
  rows: readonly SheetRow[],
): readonly SheetRow[] {
  if (indexes.length === 0) return rows;
  const pairs = indexes.map((index) => ({ index, owner: findOwner(header, index) }));
  return rows.map((row) => {
    const cells = [...row.cells];
    for (const { index, owner } of pairs) {
      if (NO_VALUE.test(String(cells[index] ?? ""))) continue;
      if (/[\d+]$/.test(String(cells[owner]))) cells[owner] = `${cells[owner]} ${cells[index]}`;
      cells[index] = "";
    }
    return { ...row, cells };
  });
}
