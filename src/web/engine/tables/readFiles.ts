// Reads one table, from one file or from several that belong together.
import { CapacityFileReader } from "../../../api/capacityInputs.js";
import type { TableRole } from "../../../api/namedTables.js";
import { type Cells, readTableContents, type TableContents } from "../../../api/tableContents.js";
import { readTierTableWithCells, type TierTable } from "../../../importers/recovery/tierTable.js";
import type { ColumnUse } from "../../../importers/tables/columns.js";
import type { InputFile } from "../../../importers/tables/sheets.js";
import { catchUnparsable, UnparsableFileError } from "../../../input/configFiles/configFileText.js";
import { createInputError, extractInputProblems } from "../../../input/diagnostics/inputError.js";
import type { Problem } from "../../../input/diagnostics/inputProblem.js";
import { BoundedCache, getOrCompute } from "../../../kernel/memoize.js";
import { formatCsv } from "../../../report/csv.js";
import { type Form, toFlag } from "../../forms/field.js";
import type { TableFile } from "../../forms/tableFile.js";
import { nameCell } from "../../forms/tierCells.js";

export type Reading =
  | { readonly contents: TableContents; readonly uses: readonly ColumnUse[]; readonly sheets: readonly string[] }
  | { readonly problems: readonly Problem[] };

/** Returns a table as the file that the command would read. */
export const toInputFile = ({ name, bytes, cells = [] }: TableFile): InputFile => ({
  name,
  bytes: bytes ?? new TextEncoder().encode(formatCsv(cells.map((row) => row.map((cell) => cell.trim())))),
});

/** Enough for the tables of a question, each alone and together, and for their last versions. */
const readings = new BoundedCache<Promise<Reading>>(40);

/** @param choices the values of the fields `columns`, `sheet` and `load-unit`. */
export function readFiles(role: TableRole, files: readonly TableFile[], choices: Form): Promise<Reading> {
  const { columns, sheet, "load-unit": unit } = choices;
  const loadUnit = role === "load" || role === "inventory" ? unit || undefined : undefined;
  return getOrCompute(
    readings,
    JSON.stringify([role, files.map(({ id }) => id), columns, sheet, loadUnit]),
    async () => {
      const [file] = files as [TableFile];
      if (file.held) return { contents: file.held.contents, uses: file.held.uses, sheets: [] };
      try {
        const reader = new CapacityFileReader({ columns, sheet: sheet ? sheet.split("\n") : [] });
        const contents = file.cells
          ? await readCells(role, file, reader)
          : await readTableContents(role, files.map(toInputFile), reader, loadUnit);
        return { contents, uses: reader.finish(true), sheets: reader.listSheets() };
      } catch (error) {
        return { problems: extractInputProblems(error) };
      }
    },
  );
}

/** Reads a typed table. The problem of a cell names that in place of the file. */
const readCells = (role: TableRole, file: TableFile, reader: CapacityFileReader): Promise<TableContents> =>
  reader.readTable(toInputFile(file), (...args) => {
    const read = catchUnparsable(() => readTierTableWithCells(...args, role === "applications"));
    if (!(read instanceof UnparsableFileError)) return { kind: "tiers", ...read };
    if (!read.cell) throw read;
    const { line, columnIndex, message } = read.cell;
    throw createInputError(toFlag({ name: nameCell(line - 1, columnIndex) }), message);
  });

/** Leaves out the numbers of rows, which a title above the table changes. */
const describeTiers = ({ tiers, rules }: TierTable): string =>
  JSON.stringify([tiers, rules], (key, value) => (key === "row" || key === "line" ? undefined : value));

/** Returns the cells of a file to edit. Undefined if they would be read differently by themselves, as merged cells can be. */
export async function findEditableCells(
  role: TableRole,
  file: TableFile,
  { table, cells }: Extract<TableContents, { kind: "tiers" }>,
  choices: Form,
): Promise<Cells | undefined> {
  const copy = await readFiles(
    role,
    [{ id: `cells of ${file.id} ${JSON.stringify(choices)}`, name: file.name, cells }],
    choices,
  );
  const isSame =
    "contents" in copy && copy.contents.kind === "tiers" && describeTiers(copy.contents.table) === describeTiers(table);
  return isSame ? cells : undefined;
}
