// Finds lists of VMs that stand side by side in one sheet.

import { advice, say, toText } from "../../input/format/messages/message.js";
import { APPEND_ROLE, columnChoice, IGNORED_ROLE } from "../tables/columnChoices.js";
import type { Column } from "../tables/columns.js";
import { formatColumnIndex } from "../tables/columns.js";
import type { SheetRow } from "../tables/sheets.js";
import { Table } from "../tables/table.js";
import type { TableReading } from "../tables/tableReading.js";
import { VM_COLUMNS, type VmTable } from "./machineColumns.js";

/** Finds the first column of each further list: after the CPUs and the memory, it has names, CPUs and memory again. */
function findListStarts({ header, candidates }: VmTable): Column[] {
  const sizes = [candidates.cores, candidates.memory].map((found) =>
    found.filter(({ rank }) => rank === 0).map(({ column }) => column.index),
  );
  const hasSizes = (from: number, to: number): boolean =>
    sizes.every((indexes) => indexes.some((index) => index >= from && index < to));
  const isRepeated = ({ key, index }: Column): boolean =>
    key !== "" && header.some((other) => other.index < index && other.key === key);
  const starts: Column[] = [];
  for (const column of header) {
    const isName = !column.isNumeric && candidates.name.some((one) => one.column.index === column.index);
    const isAfterGap = column.key !== "" && header[column.index - 1]?.header === "";
    const isStart =
      isName || isAfterGap || (isRepeated(column) && (!column.isNumeric || column.key === header[0]!.key));
    if (isStart && hasSizes(starts.at(-1)?.index ?? 0, column.index) && hasSizes(column.index, header.length))
      starts.push(column);
  }
  return starts.filter(({ index }) =>
    header.some((column) => column.index >= index && !column.isNumeric && column.sample[0]),
  );
}

/** Returns the table in some columns. The others are emptied, so that each column keeps its letter and its number. */
function cropTable({ sheet, headerRow, choices }: VmTable, from: number, to: number): VmTable {
  const crop = (row: SheetRow): SheetRow => ({
    ...row,
    cells: row.cells.map((cell, i) => (i >= from && i < to ? cell : "")),
  });
  return new Table({ ...sheet, rows: sheet.rows.map(crop) }, crop(headerRow), VM_COLUMNS, choices);
}

/** Returns the lists of a sheet that are read: the first, and those that the user appends. Any other is a doubt. */
export function splitSideBySideLists(table: VmTable, reading: TableReading): VmTable[] {
  const starts = findListStarts(table.withoutChoices());
  if (!starts[0]) return [table];
  const isAppended = (start: Column): boolean => table.isMarked(start, APPEND_ROLE);
  // To choose a column of a further list is to read across the lists.
  const isCrossed = table.chosen.some(({ role, column }) => role !== IGNORED_ROLE && column.index >= starts[0]!.index);
  if (isCrossed && !starts.some(isAppended)) return [table];
  for (const start of starts.filter((one) => !isAppended(one) && !table.isMarked(one, IGNORED_ROLE))) {
    const name = `${start.index + 1}`;
    const place = `from column ${formatColumnIndex(start.index)} on`;
    if (/^(?:esxi?|(?:esxi?)?hosts?|hypervisors?)$/.test(start.key)) {
      reading.warnings.push(
        `${table.describeRow(table.headerRow)} begins a list of hosts beside the VMs, ${place}, which was not read. Move it to a sheet or a file of its own.`,
      );
      continue;
    }
    const remedy = advice`. To add that list, use ${columnChoice(APPEND_ROLE, name)}; to leave it out, use ${columnChoice(IGNORED_ROLE, name)}`;
    const warning = say`${table.describeRow(table.headerRow)} begins a second list beside the first, ${place}, which was not read${remedy}.`;
    reading.warnings.push(warning);
    reading.doubts.push({
      condition: `the second list in ${table.describePlace()}, ${place}, has further VMs`,
      remedy,
      choices: [{ role: APPEND_ROLE, name }],
      isOfUnusedColumn: true,
      warning: toText(warning),
    });
  }
  table.choices.markUsed(table.header, {});
  const bounds = [0, ...starts.map(({ index }) => index), Number.POSITIVE_INFINITY];
  return [undefined, ...starts].flatMap((start, i) =>
    !start || isAppended(start) ? cropTable(table, bounds[i]!, bounds[i + 1]!) : [],
  );
}
