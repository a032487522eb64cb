import { quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import type { SheetRow } from "./sheets.js";
import type { Table } from "./table.js";

/**
 * Quotes what a row is called, for a warning. A table without a column of names is labeled by any column of text, which
 * may hold notes. So this returns undefined unless the column is read, or is the first with text.
 */
export function quoteLabel(table: Table<string>, row: SheetRow, label: string): string | undefined {
  const first = table.header.find(({ isNumeric, sample }) => !isNumeric && sample.length > 0);
  const isName = table.header.some(
    (column) =>
      table.readText(row, column) === label &&
      (column === first || column.index === 0 || table.accountedFor.has(column.index) || table.findUse(column)),
  );
  return label && isName ? quoteValueForMessage(label) : undefined;
}
