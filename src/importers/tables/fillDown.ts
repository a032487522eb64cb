import type { Column } from "./columns.js";
import { isNumericCell } from "./columns.js";
import type { SheetRow } from "./sheets.js";

const readLabel = ({ cells }: SheetRow): string | number => cells.find((cell) => cell !== "") ?? "";

/**
 * Gives each empty cell of some columns the value above it.
 * @param all the rows below the header, with the headings that are no entries.
 */
export function fillDown(
  entries: readonly SheetRow[],
  all: readonly SheetRow[],
  columns: readonly Column[],
): SheetRow[] {
  const above = new Map<Column, string | number>();
  const filled = new Map<number, SheetRow>();
  const byLine = new Map(entries.map((row) => [row.line, row]));
  for (const raw of all) {
    const row = byLine.get(raw.line) ?? raw;
    const cells = [...row.cells];
    const label = readLabel(row);
    for (const column of columns) {
      const own = cells[column.index] ?? "";
      // A total, or a row with only a further disk, has no size of its own.
      const isSizeless = column.isNumeric && (isNumericCell(label) || /total/i.test(String(label)));
      if (own !== "") above.set(column, own);
      else if (!isSizeless) cells[column.index] = above.get(column) ?? "";
    }
    filled.set(row.line, { ...row, cells: Array.from(cells, (cell = "") => cell) });
  }
  return entries.map(({ line }) => filled.get(line)!);
}
