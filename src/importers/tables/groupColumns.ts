// Doubts the empty cells of a column that may be filled once for each group, as merged cells are when they are saved as CSV.

import { advice } from "../../input/format/messages/message.js";
import { columnChoice, FILL_DOWN_ROLE, IGNORED_ROLE, KEEP_EMPTY_ROLE } from "./columnChoices.js";
import type { Column } from "./columns.js";
import { nameColumns } from "./columns.js";
import type { Doubt } from "./doubts.js";
import type { SheetRow } from "./sheets.js";
import type { Table } from "./table.js";

/**
 * Returns the doubt about a column that has a value above its first empty cell, unless more rows repeat the value above than are empty.
 * @param members the rows whose empty cells would take the value above them.
 */
export function doubtEmptyCells(table: Table<string>, column: Column, members: readonly SheetRow[]): Doubt | undefined {
  const read = (row: SheetRow | undefined) => row?.cells[column.index] ?? "";
  const empty = members.find((row) => read(row) === "");
  if (!empty || [KEEP_EMPTY_ROLE, FILL_DOWN_ROLE, IGNORED_ROLE].some((role) => table.isMarked(column, role)))
    return undefined;
  const isBegun = table.sheet.rows.some(
    (row) => row.line > table.headerRow.line && row.line < empty.line && read(row) !== "",
  );
  const repeats = table.rows.filter((row, i) => read(row) !== "" && read(row) === read(table.rows[i - 1]));
  if (!isBegun || repeats.length > members.filter((row) => read(row) === "").length) return undefined;
  const name = table.identify(column);
  return {
    condition: `the empty cells of ${table.mentionColumn(column)} repeat the value above them`,
    remedy: advice`. To fill ${nameColumns([column])} down, use ${columnChoice(FILL_DOWN_ROLE, name)}; to leave its cells empty, use ${columnChoice(KEEP_EMPTY_ROLE, name)}`,
    choices: [{ role: FILL_DOWN_ROLE, name }],
  };
}
