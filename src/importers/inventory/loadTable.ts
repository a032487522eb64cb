// Reads a history of load from a table: long, with a row for each server and time, or wide, with a column for each server.

import { catchUnparsable, UnparsableFileError } from "../../input/configFiles/configFileText.js";
import { quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { uniqueMessages } from "../../input/format/messages/combineMessages.js";
import { advice, flag, forTerminal, say, setFlag } from "../../input/format/messages/message.js";
import { formatNumber } from "../../input/format/numbers.js";
import { joinWithAnd } from "../../input/format/wordingHelpers.js";
import { formatInterval } from "../../input/units/duration.js";
import { groupBy, maxBy, sumBy, unique } from "../../kernel/collections.js";
import { getOrCompute, memoize } from "../../kernel/memoize.js";
import { type ColumnChoices, columnChoice } from "../tables/columnChoices.js";
import type { Column } from "../tables/columns.js";
import { hasWord, isNumericCell, NO_VALUE, splitWords } from "../tables/columns.js";
import { isSummary } from "../tables/sheetChoices.js";
import type { Sheet, SheetRow } from "../tables/sheets.js";
import { Table } from "../tables/table.js";
import type { TableReading } from "../tables/tableReading.js";
import { hasDate, readTimes } from "../tables/timeColumns.js";
import { saysTotal } from "../tables/totalRows.js";
import type { LoadHistory } from "./inventoryTypes.js";
import { looksLikeCounter, summarizeSeries, toRates } from "./loadSeries.js";
import type { LoadUnit } from "./loadUnits.js";
import { findLoadUnit, findRatePeriod } from "./loadUnits.js";
import type { LoadSample } from "./summarizeLoad.js";

/** Only the user names these columns. Otherwise their cells tell them apart. */
export const LOAD_COLUMNS = { time: "", load: "", series: "" };
type LoadTable = Table<keyof typeof LOAD_COLUMNS>;

const LOAD_WORD = /^(?:load|values?|rates?|req|reqs|requests?|traffic|throughput|demand)$/;
const OTHER_METRIC = /^(?:latency|duration|ms|errors?|failed|failures?|cpu|mem|memory|bytes|%|p\d\d+|[45]xx)$/;
const STATISTIC = /^(?:avg|average|mean|median|min|minimum|max|maximum|peak)$/;
/** "Per min" is no minimum. */
const isStatistic = ({ header }: Column): boolean =>
  splitWords(header.replace(/(?:\/|per) ?_?min/i, "")).some((word) => STATISTIC.test(word));
const SERIES_WORD = /^(?:id|server|host|node|instance|pod|shard|port|code)$/;
const OUTAGE_WORD = /^(?:duration|down|downtime|outages?|incidents?|minutes)$/;

/** A load, with any prefix and unit that Grafana writes. */
const SUFFIX = /^(?:(k)|(m|mil)(?= |$))? ?([a-z]*\/[a-z]+|[rqte]ps|[rqt]pm|i?ops|reqps)?$/i;
const CLOCK = /^\d\d?:\d\d(:\d\d)?( ?[ap]m)?$/i;

const isAmount = (cell: string | number | undefined): boolean =>
  isNumericCell(cell) && SUFFIX.test(String(cell).replace(/^-?[\d.,'’\s]+(?:e[+-]?\d+)? ?/i, ""));

/**
 * Reads the sheet that has a column of times and one or more of load. Returns undefined if there is none.
 * @throws UnparsableFileError
 */
export function readLoadTable(
  sheets: readonly Sheet[],
  unit: LoadUnit | undefined,
  reading: TableReading,
): LoadHistory | undefined {
  const all = sheets.flatMap((sheet) => {
    const found = catchUnparsable(() => findLoadTable(sheet, reading.choices));
    return found ? { sheet, found } : [];
  });
  if (!all[0]) return undefined;
  // A summary by day or by month hides the peaks.
  const selected = reading.sheets.select(all);
  const { sheet, found } = selected.find((one) => !isSummary(one.sheet)) ?? selected[0]!;
  if (found instanceof UnparsableFileError) throw found;
  reading.warnings.push(
    ...reading.sheets.account(
      "load",
      sheets,
      [sheet],
      all.map((one) => one.sheet),
    ),
  );
  return readLoad(found, unit, reading);
}

interface LoadColumns {
  readonly table: LoadTable;
  readonly times: readonly Column[];
  readonly loads: readonly Column[];
}

function findLoadTable(sheet: Sheet, choices: ColumnChoices): LoadColumns | undefined {
  const isEntry = ({ cells }: SheetRow): boolean =>
    cells.some((cell, i) => hasDate(cell) && cells.some((other, j) => j !== i && isAmount(other)));
  const top = sheet.rows.slice(0, 40).filter(({ cells }) => cells.some((cell) => cell !== ""));
  const first = top.findIndex((row, i) => isEntry(row) && top.slice(i + 1, i + 6).some(isEntry));
  if (first < 0) return undefined;
  const { cells, line } = top[first]!;
  const above = top.slice(0, first).findLast((row) => row.cells.length >= cells.length && !row.cells.some(hasDate));
  const table = new Table(sheet, above ?? { line: line - 1, cells: cells.map(() => "") }, LOAD_COLUMNS, choices);
  const isOutage = (column: Column) => hasWord(column, OUTAGE_WORD) || /^(?:up|end|status)$/.test(column.key);
  const namesLoad = (column: Column) => findRatePeriod(column.header) !== undefined;
  if (!table.columns.load && table.header.some(isOutage) && !table.header.some(namesLoad)) return undefined;
  const free = () => table.header.filter((column) => !table.findUse(column));
  const dated = free().filter(({ index }) => hasDate(cells[index]));
  // A large load can pass for a spreadsheet's serial date.
  const time =
    table.columns.time ??
    dated.find(({ index }) => !isAmount(cells[index])) ??
    dated.find(({ key }) => /time|date|^ts$/.test(key)) ??
    dated[0];
  if (!time) return undefined;
  const times = [
    time,
    ...free()
      .filter(({ index }) => index !== time.index && CLOCK.test(String(cells[index])))
      .slice(0, 1),
  ];
  table.chosen.push(...times.map((column) => ({ role: "time", column })));
  const loads = chooseLoadColumns(table, free(), cells);
  if (!loads[0]) return undefined;
  table.chosen.push(...loads.map((column) => ({ role: "load", column })));
  // Any text tells series apart, and so does a number such as a server's id.
  const isLabel = (column: Column) =>
    column.isNumeric ? hasWord(column, SERIES_WORD) : table.rows.slice(0, 40).some((row) => row.cells[column.index]);
  if (!table.columns.series)
    table.chosen.push(
      ...free()
        .filter((one) => isLabel(one) && !hasDate(cells[one.index]))
        .map((column) => ({ role: "series", column })),
    );
  return { table, times, loads };
}

/** Chooses the column of load, or those of several servers. */
function chooseLoadColumns(table: LoadTable, free: readonly Column[], first: SheetRow["cells"]): Column[] {
  if (table.columns.load) return table.chosen.filter(({ role }) => role === "load").map(({ column }) => column);
  const numeric = free.filter(
    (column) =>
      column.key !== "#" &&
      (isAmount(first[column.index]) || (column.isNumeric && NO_VALUE.test(String(first[column.index] ?? "")))),
  );
  const plausible = numeric.filter(
    (column) => !hasWord(column, OTHER_METRIC) && !SERIES_WORD.test(column.key) && column.words.at(-1) !== "id",
  );
  const named = plausible.filter((column) => hasWord(column, LOAD_WORD) || findLoadUnit(column.header) !== undefined);
  const columns = named[0] ? named : plausible[0] ? plausible : numeric;
  const [column, other] = columns;
  const units = unique(columns.filter(({ header }) => !saysTotal(header)).map(({ header }) => findLoadUnit(header)));
  if (!other || (plausible[0] && units.length <= 1 && !columns.some(isStatistic))) return columns;
  throw table.createError(
    table.headerRow,
    other,
    say`may be the load, as may ${quoteValueForMessage(column!.header)}${advice`; choose one with ${columnChoice("load", other.header)}${forTerminal(", or repeat load= to add them up")}`}`,
  );
}

/** Returns what a header such as "k req/s" or "Requests (millions)" multiplies its numbers by. */
const findLoadScale = memoize(
  ({ header }: Column): number =>
    /\bk[ _]?(?:req|[rqt]p[sm]|ops)|\((?:k|'?000s?)\)|thousands?|(?<![a-z])[x×] ?1,?000(?![\d,])/i.test(header)
      ? 1000
      : /millions?/i.test(header)
        ? 1e6
        : 1,
  new WeakMap(),
);

/** Reads a cell's load. If it has a unit of its own, that is the seconds to which it refers. */
function readCell(
  table: LoadTable,
  row: SheetRow,
  column: Column,
  isCount: boolean,
): [number, number | undefined] | undefined {
  const quantity = table.readQuantity(row, column, isCount && !/[a-z]/i.test(String(row.cells[column.index])));
  if (!quantity || !(quantity.before || quantity.after))
    return quantity && [quantity.number * findLoadScale(column), undefined];
  const [suffix, thousands, millions, rate] = SUFFIX.exec(quantity.after) ?? [];
  const period = rate === undefined ? undefined : findRatePeriod(rate);
  if (quantity.before || suffix === undefined || (rate && !period))
    throw table.reject(row, column, "is not a load such as 350 or 1.2K req/s; correct it");
  return [quantity.number * (thousands ? 1000 : millions === "m" ? 0.001 : millions ? 1e6 : 1), period];
}

/** Times repeat for an hour a year, when the clocks go back. */
const MAX_REPEATED_SHARE = 0.1;

/** Merges the samples that a series has for one time: by their maximum if few do, and otherwise by their sum. */
function mergeRepeats(table: LoadTable, samples: LoadSample[]): LoadSample[] {
  if (samples.every(([time], i) => i === 0 || time > samples[i - 1]![0])) return samples;
  const byTime = groupBy(samples, ([time]) => time);
  const areServers = samples.length - byTime.size > Math.max(1, MAX_REPEATED_SHARE * samples.length);
  if (areServers)
    table.warnings.push(
      "Many times occur in several rows, which were added up as if each were a server. Remove any rows that were pasted twice.",
    );
  return [...byTime].map(([time, same]) => [
    time,
    areServers ? sumBy(same, ([, value]) => value) : maxBy(same, ([, value]) => value)[1],
  ]);
}

function readLoad(
  { table, times, loads }: LoadColumns,
  unit: LoadUnit | undefined,
  reading: TableReading,
): LoadHistory {
  const isFooter = ({ cells }: SheetRow) => !/\d/.test(String(cells[times[0]!.index])) && saysTotal(String(cells[0]));
  const rows = table
    .require({})
    .rows.filter((row) => row.cells.some((cell, i) => i !== times[0]!.index && cell !== "") && !isFooter(row));
  const at = readTimes(table, rows, times);
  const labels = table.chosen.filter(({ role }) => role === "series").map(({ column }) => column.index);
  const inHeaders = (loads.find(({ header }) => !saysTotal(header)) ?? loads[0]!).header;
  const stated = unit ?? findLoadUnit(inHeaders);
  const series = new Map<string, { name: string; samples: LoadSample[] }>();
  const periods = new Set<number>();
  const bare: [number, number][] = [];
  for (const [i, row] of rows.entries())
    for (const column of loads) {
      const [amount, period] = readCell(table, row, column, stated === "count") ?? [];
      if (amount === undefined) continue;
      const label =
        labels[0] === undefined
          ? ""
          : labels
              .map((index) => row.cells[index])
              .join(" ")
              .trim();
      const name = loads[1] ? `${label} ${column.header}`.trim() : label;
      const sample: [number, number] = [at[i]!, amount / (period ?? 1)];
      getOrCompute(series, loads[1] ? `${column.index} ${name}` : name, () => ({ name, samples: [] })).samples.push(
        sample,
      );
      if (period) periods.add(period);
      else bare.push(sample);
    }
  // The cells' own unit beats that of the header, and also holds for cells that omit it.
  const [inCells] = periods;
  if (inCells) for (const sample of bare) sample[1] /= typeof stated === "number" ? stated : inCells;
  if (inCells && unit !== undefined && unit !== inCells)
    table.warnings.push(say`The cells state their own unit, which replaces ${flag("--load-unit")}.`);
  if (loads[1])
    table.warnings.push(
      say`The columns ${joinWithAnd(
        loads
          .filter(({ header }) => !saysTotal(header))
          .slice(0, 5)
          .map(({ header }) => quoteValueForMessage(header)),
      )}${loads[5] ? " and more" : ""} were read as parts of one load${inCells || stated ? "" : ", in requests per second"}.${advice` To change that, use ${flag("--columns", "load=HEADER")}${inCells || stated ? "" : say` or ${flag("--load-unit")}`}.`}`,
    );
  const read = inCells ? 1 : (stated ?? (loads[1] ? 1 : undefined));
  const merged = [...series.values()].map(({ name, samples }) => ({ name, samples: mergeRepeats(table, samples) }));
  if (
    read === "count" &&
    unit === undefined &&
    merged.every(({ samples }) => samples.length > 12 && looksLikeCounter(samples))
  )
    table.warnings.push(
      say`The values only rise.${advice` If they are a running total, ${setFlag("--load-unit", "counter", "add")}.`}`,
    );
  const unitName = inCells ? "" : typeof read === "number" ? `per ${formatInterval(read)}` : (read ?? "");
  for (const { index } of loads) table.units.set(index, unitName);
  reading.account([table]);
  const all = read === "counter" ? merged.map(({ name, samples }) => ({ name, samples: toRates(samples) })) : merged;
  const history = summarizeSeries(
    table.sheet.file,
    all,
    read === "counter" ? 1 : (read ?? 1),
    uniqueMessages(reading.warnings),
  );
  const skippedRows = { totals: table.rows.filter(isFooter).length, remarks: table.remarks };
  if (read !== undefined) return { ...history, skippedRows };
  const { peak, interval } = history;
  throw table.createError(
    table.headerRow,
    loads[0],
    say`may hold counts per ${formatInterval(interval)}, with a peak of ${formatNumber(peak / interval)}/s, or rates, with a peak of ${formatNumber(peak)}; ${advice`say which with ${flag("--load-unit")}${forTerminal(" count or --load-unit /s")}, or `}name the column "count" or "requests/s"`,
  );
}
