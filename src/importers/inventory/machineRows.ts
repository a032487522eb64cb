// What the rows of VMs and of hosts have in common.

import { catchUnparsable } from "../../input/configFiles/configFileText.js";
import { quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { advice, say } from "../../input/format/messages/message.js";
import { keepDistinct, sumBy, unique } from "../../kernel/collections.js";
import { columnChoice } from "../tables/columnChoices.js";
import type { Column } from "../tables/columns.js";
import { contradicts, sumAmounts, warnOfRivals } from "../tables/rivalColumns.js";
import { quoteLabel } from "../tables/rowLabels.js";
import type { SheetRow } from "../tables/sheets.js";
import type { NumberReader, Table } from "../tables/table.js";
import { addReaders } from "../tables/table.js";
import type { TableReading } from "../tables/tableReading.js";
import type { RowAmounts } from "../tables/totalRows.js";
import { dropTotals } from "../tables/totalRows.js";

/** Where a row says that its machine is. */
export interface Placement {
  readonly host: string;
  readonly cluster: string;
  readonly datacenter: string;
  readonly vcenter: string;
}

/** A machine with the row that lists it. */
export interface MachineRow extends Placement {
  readonly table: Table<string>;
  readonly row: SheetRow;
  /** What the row is called, or "". */
  readonly label: string;
  /** Whether that is the name of one machine, and not of an application or a model. */
  readonly isNamed: boolean;
}

type Size = "cores" | "memory" | "storage";
type MachineTable = Table<"cluster" | "datacenter" | "vcenter" | "count" | Size | `total${Capitalize<Size>}`>;

export const MAX_COUNT = 100_000;

export const readPlacement = (table: MachineTable, row: SheetRow, host: string): Placement => ({
  host,
  cluster: table.readText(row, table.columns.cluster),
  datacenter: table.readText(row, table.columns.datacenter),
  vcenter: table.readText(row, table.columns.vcenter),
});

/** Creates the reader of the number of machines in a row. Several columns that the user has named, as for each stage, add up. */
export function createCountReader(table: MachineTable, max = MAX_COUNT): NumberReader {
  const chosen = table.chosen.flatMap(({ role, column }) => (role === "count" ? column : []));
  const columns = chosen[1] ? keepDistinct(chosen, ({ index }) => `${index}`) : [table.columns.count];
  return addReaders(columns.map((column) => (row) => table.readCount(row, column, max)));
}

const TOTALS = { cores: "totalCores", memory: "totalMemory", storage: "totalStorage" } as const;

/**
 * Creates the reader of one machine's size. A column of totals is divided by the row's count. Beside sizes of one machine,
 * "total" may as well mean all of its disks or sockets, so it is divided only if that comes out even, with a warning.
 * @param createReader creates the reader of a column's own values.
 */
export function createSizeOfOneReader(
  table: MachineTable,
  rows: readonly SheetRow[],
  size: Size,
  createReader: (column: Column | undefined) => NumberReader,
): NumberReader {
  const { columns, chosen } = table;
  const parts = chosen.filter(({ role }) => role === size);
  if (parts.length > 1) return addReaders(unique(parts.map(({ column }) => column)).map(createReader));
  const total = columns[TOTALS[size]];
  const isChosen = chosen.some(({ role }) => role === TOTALS[size]);
  const readStated = createCountReader(table);
  const readCount = (row: SheetRow): number => Number(catchUnparsable(() => readStated(row))) || 1;
  const column = isChosen ? total : settleTotal(table, size, readCount, createReader);
  const read = createReader(column);
  if (!(column && /total|(?<!con)sum/.test(column.key)) && !isChosen) return read;
  if (chosen.some(({ role }) => role === size) || rows.every((row) => readCount(row) === 1)) return read;
  const isEven = rows.every(
    (row) => (Number(catchUnparsable(() => table.readQuantity(row, column, true)?.number)) || 0) % readCount(row) === 0,
  );
  const isClear = isChosen || (column === total && !columns.cores && !columns.memory && (isEven || size !== "cores"));
  const isDivided = isClear || (column === total && isEven && size !== "storage");
  if (!isClear)
    table.warnings.push(
      say`${table.describeColumn(column!)} was read as the ${isDivided ? "sum over a row's machines" : "size of each machine in a row"}.${advice` If it is ${isDivided ? "the size of each" : "their sum"}, use ${columnChoice(isDivided ? size : TOTALS[size], column!.header)}.`}`,
    );
  return (row) => {
    const amount = read(row);
    return amount && isDivided ? amount / readCount(row) : amount;
  };
}

/** Chooses between the size of each machine and a total that contradicts it: the larger counts. */
function settleTotal(
  table: MachineTable,
  size: Size,
  readCount: (row: SheetRow) => number,
  createReader: (column: Column) => NumberReader,
): Column | undefined {
  const { [size]: each, [TOTALS[size]]: total } = table.columns;
  if (!each || !total || table.isChosen(size)) return each ?? total;
  const sizes = table.tryColumn(each, createReader);
  const totals = table.tryColumn(total, createReader);
  const counts = table.rows.map(readCount);
  const shares = totals.map((amount, i) =>
    amount === undefined || sizes[i] === undefined ? undefined : amount / counts[i]!,
  );
  if (sumAmounts(sizes) === 0) return total;
  // The space in use beside the total space is a known pair.
  if (/used|inuse/.test(each.key) || !contradicts(shares, sizes)) return each;
  const [used, other] = sumAmounts(shares) > sumAmounts(sizes) ? [total, each] : [each, total];
  warnOfRivals(table, other === each ? size : TOTALS[size], used, [{ column: other, fits: true }]);
  delete table.columns[other === each ? size : TOTALS[size]];
  table.explained.add(other.index);
  return used;
}

const STATISTIC = /^(?:average|avg|mean|median|max(?:imum)?|min(?:imum)?)$/i;
const MULTIPLE = /[ (][x×] ?(?!64|86)(\d+)\)?$|^(\d+) ?[x×] |\((\d+) ?(?:[x×]|vms|nodes|servers|instances)\)$/i;
const NUMBERED =
  /[[{(](\d+)(?:[-–]|\.\.|:)(\d+)[\]})]|^[a-z]+(01)(?:-|\.\.)([1-9]\d|0[2-9])$|^[a-z-]+(\d+)(?:\.\.|–|~)(\d+)$/i;

/** The first and the last of a series, which differ only in a number. A hyphen alone needs both names in full. */
const SERIES =
  /^(?<stem>.*\D)(\d+)(?<end>\D*?)(?:(?: ?(?:[-–—~…]|\.\.\.?) ?| (?:to|thru|through|bis) )\k<stem>| (?:[-–]|to|thru|through|bis) )(\d+)\k<end>$/i;
/** Longer names are not searched for a series, which takes quadratic time. */
const MAX_SERIES_LENGTH = 200;

function findNumbering(name: string): readonly string[] {
  const [, , first, , last] = (name.length <= MAX_SERIES_LENGTH && SERIES.exec(name)) || [];
  return first && last ? [first, last] : (NUMBERED.exec(name)?.slice(1).filter(Boolean) ?? []);
}

/** Counts the machines in a name such as "db (x3)", "web[01-10]", "web01-web10" or "web1 / web2". Any other name is one. */
export function countMachinesInName(name: string): number {
  const parts = name.split(/ ?[/,&+] ?| and /);
  if (parts[1] && parts.some((part) => findNumbering(part)[1]))
    return Math.min(
      MAX_COUNT,
      sumBy(parts, (part) => countMachinesInName(part)),
    );
  const [times] = MULTIPLE.exec(name)?.slice(1).filter(Boolean) ?? [];
  const [first, last] = findNumbering(name);
  if (times ?? last) return Math.max(1, Math.min(MAX_COUNT, Number(times ?? Number(last) - Number(first) + 1)));
  const stems = unique(parts.map((part) => part.replace(/\d+$/, "")).filter(Boolean));
  return parts[1] && stems.length === 1 && parts.every((part) => /\d$/.test(part)) ? parts.length : 1;
}

/** Says that some rows, of which the first has this name, may not be single machines. */
export const describeOddNames = (table: Table<string>, rows: readonly SheetRow[], name: string): string =>
  `${table.describeRows(rows)} counted as one machine${rows[1] ? " each" : ""}, but ${quoteLabel(table, rows[0]!, name) ?? "its description"} does not sound like one. Remove statistics, and give groups a column Count.`;

/**
 * Leaves out the totals among the rows of machines.
 * @param doubtsGroups true if the caller deals with the names that stand for several machines.
 */
export function selectMachineRows(
  table: MachineTable,
  rows: readonly SheetRow[],
  { name, cores, readMemory }: { name: Column | undefined; cores: Column | undefined; readMemory: NumberReader },
  reading: TableReading,
  doubtsGroups = false,
): SheetRow[] {
  const names = table.findNames(name);
  const read = (row: SheetRow): RowAmounts => ({
    amounts: [table.readQuantity(row, cores)?.number, readMemory(row)],
    count: table.readQuantity(row, table.columns.count, true)?.number ?? 1,
  });
  const kept = dropTotals(table, rows, names, read, reading);
  const { count } = table.columns;
  const readCount = createCountReader(table);
  const uncounted = count && kept.find((row) => catchUnparsable(() => readCount(row)) === undefined);
  if (uncounted)
    table.warnings.push(
      `${table.describeRow(uncounted)} has no number under ${quoteValueForMessage(count.header)}. Such rows count once.`,
    );
  const isOdd = (label: string): boolean => STATISTIC.test(label) || (!doubtsGroups && countMachinesInName(label) > 1);
  const odd = count ? [] : kept.filter((row) => isOdd(table.readText(row, names)));
  if (odd[0]) reading.rowWarnings.push(describeOddNames(table, odd, table.readText(odd[0], names)));
  return kept;
}
