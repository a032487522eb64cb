import type { HostQuote, Inventory, LoadHistory } from "../importers/inventory/inventoryTypes.js";
import { LOAD_COLUMNS } from "../importers/inventory/loadTable.js";
import { findLoadUnit } from "../importers/inventory/loadUnits.js";
import { HOST_COLUMNS, VM_COLUMNS } from "../importers/inventory/machineColumns.js";
import { mergeQuotes, type QuoteList } from "../importers/inventory/mergeQuotes.js";
import { QUOTE_COLUMNS } from "../importers/inventory/quoteColumns.js";
import { readQuotes } from "../importers/inventory/quotes.js";
import { APPLICATION_COLUMNS } from "../importers/recovery/applicationColumns.js";
import { RESTORE_COLUMNS } from "../importers/recovery/restoreTable.js";
import { ColumnChoices } from "../importers/tables/columnChoices.js";
import type { ColumnUse } from "../importers/tables/columns.js";
import { MissingTableError } from "../importers/tables/missingTables.js";
import { decode, readSheets } from "../importers/tables/readSheets.js";
import { SheetChoices } from "../importers/tables/sheetChoices.js";
import type { InputFile, Sheet } from "../importers/tables/sheets.js";
import { isWorkbook } from "../importers/tables/sheets.js";
import { TableReading } from "../importers/tables/tableReading.js";
import { rejectOtherFormat } from "../importers/unread/otherFormats.js";
import { catchUnparsable, UnparsableFileError } from "../input/configFiles/configFileText.js";
import { createInputError, InputError, runStepsCollectingProblemsAsync } from "../input/diagnostics/inputError.js";
import { quoteValueForMessage } from "../input/diagnostics/inputProblem.js";
import { unique } from "../kernel/collections.js";
import { readInventoryOrLoad } from "./readInventoryOrLoad.js";

/** The roles that `--columns` can give in any table. */
const COLUMN_ROLES = unique(
  [VM_COLUMNS, HOST_COLUMNS, QUOTE_COLUMNS, LOAD_COLUMNS, APPLICATION_COLUMNS, RESTORE_COLUMNS].flatMap(Object.keys),
).filter((role) => role !== "cpus");

const rethrowAsInputError = (error: unknown): never => {
  throw error instanceof UnparsableFileError ? new InputError([error.problem, ...(error.others ?? [])]) : error;
};

const hasSameBytes = (a: InputFile, b: InputFile): boolean =>
  a.bytes.length === b.bytes.length && a.bytes.every((byte, i) => byte === b.bytes[i]);

/** How to read an inventory or a history of load. */
export interface CapacityFileOptions {
  /** What a history's values are, if its header does not say: "count", "counter", "/s", "/min", "/h" or "/d". */
  readonly loadUnit?: string | undefined;
  /** Skips Kubernetes objects and histories. */
  readonly onlyMachines?: boolean;
  /** The roles of columns, as in `--columns`: "count=Number of VMs,memory=RAM (MB)". */
  readonly columns?: string | undefined;
  /** The sheets of a workbook to read, as in `--sheet`. Default: the visible ones that hold the table. */
  readonly sheet?: string | readonly string[] | undefined;
}

/** How to read any table. */
export type TableOptions = Pick<CapacityFileOptions, "columns" | "sheet">;

/** Reads the files of one question, whose tables share the roles that the user gives to columns. Its methods throw `InputError`. */
export class CapacityFileReader {
  private readonly choices: ColumnChoices;
  private readonly sheets: SheetChoices;

  constructor({ columns, sheet = [] }: TableOptions = {}) {
    this.sheets = new SheetChoices([sheet].flat().map(String));
    const choices = catchUnparsable(() => new ColumnChoices(columns, COLUMN_ROLES));
    this.choices = choices instanceof UnparsableFileError ? rethrowAsInputError(choices) : choices;
  }

  /** Returns undefined for files that are neither an inventory nor a history of load. */
  async read(
    files: readonly InputFile[],
    { loadUnit: text, onlyMachines = false }: CapacityFileOptions,
  ): Promise<Inventory | LoadHistory | undefined> {
    const loadUnit = text === undefined ? undefined : (findLoadUnit(text) ?? findLoadUnit(`/${text}`));
    if (text !== undefined && loadUnit === undefined)
      throw createInputError(
        "--load-unit",
        `${quoteValueForMessage(text)} is not count, counter, /s, /min, /h or /d`,
        "/s",
      );
    return readInventoryOrLoad(files, {
      loadUnit,
      onlyMachines,
      reading: new TableReading(this.choices, this.sheets),
    }).catch(rethrowAsInputError);
  }

  /** Reads the quotes of all files as one list, by the rules of `mergeQuotes`. */
  async readQuotes(files: readonly InputFile[]): Promise<QuoteList> {
    const distinct = files.filter((file, i) => !files.slice(0, i).some((earlier) => hasSameBytes(earlier, file)));
    const lists = await runStepsCollectingProblemsAsync(
      ...distinct.map((file) => async () => {
        const reading = new TableReading(this.choices, this.sheets);
        return { file: file.name, quotes: await this.readTable(file, readQuotes, reading), skipped: reading.skipped };
      }),
    );
    return mergeQuotes(lists);
  }

  /** Reads a file with the reader of one kind of table. */
  readTable<Result>(
    file: InputFile,
    read: (file: string, sheets: readonly Sheet[], reading: TableReading) => Result,
    reading = new TableReading(this.choices, this.sheets),
  ): Promise<Result> {
    return readSheets(file, this.sheets.names)
      .then((sheets) => read(file.name, sheets, reading))
      .catch((error) => {
        if (error instanceof MissingTableError && !isWorkbook(file.bytes)) rejectOtherFormat(decode(file));
        throw error;
      })
      .catch(rethrowAsInputError);
  }

  /** Lists the sheets that there were to choose from. */
  listSheets = (): string[] => [...this.sheets.seen];

  /**
   * Checks that each sheet and column that the user named was read, and returns how all columns were read.
   * @param hasOtherTables true if they may have been named for a table that this reader was not given.
   */
  finish(hasOtherTables = false): readonly ColumnUse[] {
    if (hasOtherTables) return this.choices.uses;
    const error = catchUnparsable(() => {
      this.sheets.checkAllUsed();
      this.choices.checkAllUsed();
    });
    return error ? rethrowAsInputError(error) : this.choices.uses;
  }
}

/**
 * Parses an inventory or a history of load, from one file or from several of one export. Returns undefined for other files.
 * @throws InputError
 */
export async function parseCapacityFile(
  files: InputFile | readonly InputFile[],
  options: CapacityFileOptions = {},
): Promise<Inventory | LoadHistory | undefined> {
  const reader = new CapacityFileReader(options);
  const read = await reader.read([files].flat(), options);
  reader.finish();
  return read;
}

/**
 * Parses a CSV file or a workbook of quotes, or several as one list.
 * @throws InputError
 */
export async function parseQuotesFile(
  files: InputFile | readonly InputFile[],
  options: TableOptions = {},
): Promise<HostQuote[]> {
  const reader = new CapacityFileReader(options);
  const { quotes } = await reader.readQuotes([files].flat());
  reader.finish();
  return [...quotes];
}
