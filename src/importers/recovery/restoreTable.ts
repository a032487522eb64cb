import { quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { storeMessages, type WithMessages } from "../../input/format/messages/storedMessages.js";
import { formatDataSize } from "../../input/format/numbers.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { maxBy, minBy, sumBy } from "../../kernel/collections.js";
import { type Column, holdsSizes, nameColumns } from "../tables/columns.js";
import { MissingTableError } from "../tables/missingTables.js";
import { listRivals, settleRivals } from "../tables/rivalColumns.js";
import type { Sheet, SheetRow } from "../tables/sheets.js";
import { addReaders, type NumberReader, type SizeRules, type Table } from "../tables/table.js";
import type { TableReading } from "../tables/tableReading.js";
import { holdsDurations, readDuration, selectTimeParts } from "../tables/timeCells.js";
import { isOnlyTotal } from "../tables/totalRows.js";
import { createUnfinishedFinder } from "./restoreStates.js";

/** What a table of timed restores shows. Rates are in bytes per second. */
export interface MeasuredRestores extends WithMessages {
  readonly kind: "restores";
  readonly file: string;
  readonly count: number;
  readonly bytes: number;
  /** All their bytes over all their time. */
  readonly rate: number;
  readonly slowest: number;
  readonly fastest: number;
  /** Whole sentences. */
  readonly warnings: readonly string[];
}

export const RESTORE_COLUMNS = {
  size: {
    headers:
      "restored?(size|data|volume|bytes)|(data|size|bytes)?restored (data|backup|vm|total)?(size|data|volume|bytes)|transferred",
    ranks: { current: 0, plain: 0 },
    fits: (column: Column) => column.isNumeric,
    resembles: (column: Column) => holdsSizes(column) && !/mem|ram|speed|rate|throughput/.test(column.key),
    mayGuess: true,
  },
  duration: {
    headers:
      "(restore|total)?duration.*|(elapsed|took|timetaken|restoretime|runtime).* days|hours|hrs|minutes|mins|seconds|secs time(in)?[a-z]{0,7}",
    // What a restore should have taken is no measurement.
    ranks: { current: 0, plain: 1 },
    fits: (column: Column) => holdsDurations(column) && !/target|plan|estimat|expect|sla/.test(column.key),
    resembles: ({ key }: Column) => /duration|dauer|recoverytime/.test(key),
  },
  /** It only labels the rows. */
  name: "(vm|server|system|machine|job)(name)? name",
  state: "status result state outcome",
};

/** Beyond these bytes per second, a wrong unit is more likely than the rate. */
const MIN_RATE = 1e6;
const MAX_RATE = 5e9;
const SIZES: SizeRules = { usual: [10, 10_000], isDecimal: true };

/** Creates the reader of a restore's duration, which may be spread over columns such as "Hours" and "Minutes". */
function createDurationReader(table: Table<"duration">): NumberReader {
  const createReader = (column: Column | undefined) => (row: SheetRow) => readDuration(table, row, column);
  const chosen = table.chosen.filter(({ role }) => role === "duration").map(({ column }) => column);
  const parts = chosen[0]
    ? chosen
    : selectTimeParts(
        table,
        listRivals(table, "duration").map(({ column }) => column),
      );
  if (parts[1]) table.chosen.push(...parts.map((column) => ({ role: "duration", column })));
  settleRivals(table, "duration", "larger", createReader);
  return parts[1] ? addReaders(parts.map(createReader)) : createReader(table.columns.duration);
}

/**
 * Reads a table of timed restores. Its sizes are decimal unless their unit says otherwise.
 * @throws UnparsableFileError
 */
export function readRestoreTable(file: string, sheets: readonly Sheet[], reading: TableReading): MeasuredRestores {
  const table = reading.chooseTable(
    "restores",
    sheets,
    RESTORE_COLUMNS,
    ({ columns }) => columns.size && columns.duration,
  );
  if (!table?.rows[0])
    throw new MissingTableError(
      { file },
      "has no table of restores, with the size and the duration of each below the header",
      "Size (GB),Duration (min)",
    );
  const { columns } = table.require({ size: "Size (GB)", duration: "Duration (min)" });
  table.lowerEnds.add("size");
  settleRivals(table, "size", "smaller", (column) => table.createSizeReader(column, SIZES));
  const readSize = table.createSizeReader(columns.size, SIZES);
  const readTime = createDurationReader(table);
  const rows = table.rows.filter(({ cells }) => !isOnlyTotal(String(cells.find((cell) => cell !== ""))));
  const findUnfinished = createUnfinishedFinder(table);
  const unfinished = rows.filter(findUnfinished);
  const finished = rows.filter((row) => !findUnfinished(row));
  const state = unfinished[0] && findUnfinished(unfinished[0]);
  if (!finished[0])
    throw state
      ? table.reject(
          unfinished[0]!,
          state,
          "does not say that the restore finished; write Success for each one that did",
        )
      : table.createError(table.rows[0], undefined, "is no finished restore; add one");
  const restores = finished.map((row) => {
    const need = (read: NumberReader, column: Column | undefined): number =>
      table.collect(() => {
        const amount = read(row);
        if (amount) return amount;
        throw table.createError(row, column, "needs a value above 0; add it, or remove the row");
      }) ?? 0;
    const bytes = need(readSize, columns.size);
    const seconds = need(readTime, columns.duration);
    return { row, bytes, seconds, rate: bytes / seconds };
  });
  reading.account([table]);
  const slowest = minBy(restores, ({ rate }) => rate);
  const fastest = maxBy(restores, ({ rate }) => rate);
  const bytes = sumBy(restores, (one) => one.bytes);
  const warnings = flattenAndDropFalsy(
    reading.warnings,
    columns.state?.sample.length === 0 &&
      !state &&
      `${table.describeColumn(columns.state)} is empty, and all restores were taken to have finished.`,
    state &&
      `${table.describeRows(unfinished)} ${unfinished[1] ? "are" : "is"} not known to be ${unfinished[1] ? "finished restores" : "a finished restore"} (${nameColumns([state])} is ${table.readText(unfinished[0]!, state) ? quoteValueForMessage(unfinished[0]!.cells[state.index]) : "empty"}). The rate counts only those that are, such as with the status Success.`,
    (fastest.rate > MAX_RATE || slowest.rate < MIN_RATE) &&
      `${table.describeColumns([columns.size!, columns.duration!])} give ${formatDataSize(fastest.rate > MAX_RATE ? fastest.rate : slowest.rate)}/s, which is unlikely for a restore. Check their units.`,
    fastest.rate > 10 * slowest.rate &&
      `${table.describeRow(fastest.row)} ran at ${formatDataSize(fastest.rate)}/s, and row ${slowest.row.line} at only ${formatDataSize(slowest.rate)}/s. Check their units.`,
  );
  return {
    ...{ kind: "restores", file, count: restores.length, bytes, rate: bytes / sumBy(restores, (one) => one.seconds) },
    slowest: slowest.rate,
    fastest: fastest.rate,
    ...storeMessages({ warnings }),
  };
}
