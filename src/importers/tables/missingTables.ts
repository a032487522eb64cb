// Says why a file has no table that hasim can read, where the file shows that.

import { UnparsableFileError } from "../../input/configFiles/configFileText.js";
import { range } from "../../kernel/collections.js";
import type { RoleRules } from "./assignRoles.js";
import { ColumnChoices } from "./columnChoices.js";
import { nameColumns } from "./columns.js";
import { findTable } from "./findTable.js";
import type { Sheet } from "./sheets.js";
import type { Table } from "./table.js";

/** A reader has found no table of its kind. Whoever has the file may know a more specific cause. */
export class MissingTableError extends UnparsableFileError {}

/** A table that is turned on its side shows that in so many rows and columns. */
const CORNER_SIZE = 60;

function transposeCorner(sheet: Sheet): Sheet {
  const top = sheet.rows.slice(0, CORNER_SIZE);
  const width = Math.min(CORNER_SIZE, Math.max(0, ...top.map(({ cells }) => cells.length)));
  const rows = range(width).map((i) => ({ line: i + 1, cells: top.map(({ cells }) => cells[i] ?? "") }));
  return { ...sheet, rows };
}

/** @throws UnparsableFileError if a sheet has a complete table whose headers run down a column. */
export function rejectTransposedTable<Role extends string>(
  sheets: readonly Sheet[],
  rules: RoleRules<Role>,
  isComplete: (table: Table<Role>) => unknown,
): void {
  for (const sheet of sheets) {
    const table = findTable(transposeCorner(sheet), rules, new ColumnChoices());
    if (!table?.rows[0] || !isComplete(table)) continue;
    const headers = nameColumns(table.header.filter((column) => table.findUse(column)).slice(0, 3));
    throw new UnparsableFileError(
      { file: sheet.file },
      `has its headers (${headers}) down a column, but hasim reads them from a row; swap rows and columns, as a spreadsheet does with Paste Special and Transpose`,
    );
  }
}
