import { catchUnparsable, UnparsableFileError } from "../../input/configFiles/configFileText.js";
import { formatCountWithNoun } from "../../input/format/wordingHelpers.js";
import { omitUndefined, sumBy } from "../../kernel/collections.js";
import { memoize } from "../../kernel/memoize.js";
import { type Processors, parseProcessorName } from "../tables/cellGrammar.js";
import type { Column } from "../tables/columns.js";
import { settleRivals } from "../tables/rivalColumns.js";
import type { SheetRow } from "../tables/sheets.js";
import type { Table } from "../tables/table.js";
import type { TableReading } from "../tables/tableReading.js";
import { warnOfImplausibleSizes } from "./implausibleSizes.js";
import type { InventoryHost } from "./inventoryTypes.js";
import { type HOST_COLUMNS, HOST_MEMORY, HOST_STORAGE, MAX_CORES } from "./machineColumns.js";
import {
  createCountReader,
  createSizeOfOneReader,
  MAX_COUNT,
  type MachineRow,
  readPlacement,
  selectMachineRows,
} from "./machineRows.js";
import { OFF, settleStates, UNAVAILABLE, YES } from "./machineStates.js";

export type HostTable = Table<keyof typeof HOST_COLUMNS>;

export interface HostRow extends MachineRow {
  readonly machine: InventoryHost;
  readonly count: number;
  /** In maintenance or offline. */
  readonly isIdle: boolean;
  /** What one host reports. */
  readonly usedMemoryBytes: number | undefined;
  readonly vms: number | undefined;
}

const CAPACITY_ROLES = ["cores", "cpus", "threads", "coresPerSocket", "sockets", "memory", "storage", "gpus", "count"];

/** Chooses among the columns for each size of a host. Less capacity is the cautious reading. */
export function settleHostSizes(table: Table<"cores" | "memory" | "storage" | "gpus">): void {
  for (const role of CAPACITY_ROLES) table.lowerEnds.add(role);
  for (const role of ["cores", "gpus"] as const)
    settleRivals(table, role, "smaller", (column) => (row) => table.readNumber(row, column, MAX_CORES));
  settleRivals(table, "memory", "smaller", (column) => table.createSizeReader(column, HOST_MEMORY));
  settleRivals(table, "storage", "smaller", (column) => table.createSizeReader(column, HOST_STORAGE));
}

/** Reads the rows of a table that are hosts. */
export function readHostRows(table: HostTable, isVmware: boolean, reading: TableReading): HostRow[] {
  const { columns } = table;
  if (!isVmware) settleHostSizes(table);
  // Beside "Cores per socket", or a number of CPUs that RVTools gives, the cores are not the CPUs.
  const countsSockets = columns.cores ?? columns.coresPerSocket ?? columns.totalCores;
  table.require(
    columns.cpus || countsSockets !== columns.coresPerSocket || (columns.sockets && countsSockets)
      ? {}
      : { cores: "Cores" },
  );
  const createMemoryReader = memoize((column: Column | undefined) =>
    table.createSizeReader(column, HOST_MEMORY, isVmware ? "mib" : ""),
  );
  const sizes = { cores: countsSockets ?? columns.cpus, readMemory: createMemoryReader(columns.memory) };
  const rows = selectMachineRows(table, table.rows, { ...sizes, name: columns.name }, reading);
  const readCores = createSizeOfOneReader(
    table,
    rows,
    "cores",
    (column) => (row) => table.readNumber(row, column, MAX_CORES),
  );
  const readMemory = createSizeOfOneReader(table, rows, "memory", createMemoryReader);
  const readStorage = createSizeOfOneReader(table, rows, "storage", (column) =>
    table.createSizeReader(column, HOST_STORAGE),
  );
  const readCpuUse = table.createShareReader(columns.cpuUse);
  const readMemoryUse = table.createShareReader(columns.memoryUse);
  if (!isVmware) settleStates(table, rows, "smaller");
  const hosts = rows.map((row): HostRow => {
    const read = (role: keyof typeof columns, max = MAX_CORES) =>
      table.collect(() => table.readNumber(row, columns[role], max));
    const cpus = countsSockets && columns.cpus?.isNumeric && columns.cpus.key[0] !== "v" ? columns.cpus : undefined;
    const named = countsSockets ? undefined : readProcessors(table, row, columns.cpus);
    const sockets = table.collect(() => table.readCount(row, columns.sockets ?? cpus, 64)) || named?.sockets;
    const name = table.readText(row, columns.name);
    const [stated, memoryBytes = 0, storageBytes = 0, cpuUse, memoryUse] = [
      readCores,
      readMemory,
      readStorage,
      readCpuUse,
      readMemoryUse,
    ].map((reader) => table.collect(() => reader(row)));
    const readCpus = () => (named ? named.cores * (sockets ?? 1) : read("cpus"));
    const cores = (countsSockets ? (stated ?? (read("coresPerSocket") ?? 0) * (sockets ?? 0)) : readCpus()) ?? 0;
    const machine = {
      ...{ name: name || `row ${row.line}`, cores, memoryBytes, gpus: read("gpus") ?? 0 },
      ...{ storageBytes, sockets, zone: table.readText(row, columns.zone) || undefined },
      ...omitUndefined({
        disks: storageBytes ? countDisks(table, row, columns.storage) : undefined,
        gigahertz: readClock(table, row, columns.clock),
        usedCores: cpuUse && cpuUse * cores,
      }),
    };
    const state = table.readText(row, columns.state);
    return {
      ...readPlacement(table, row, name),
      table,
      row,
      label: name,
      isNamed: true,
      machine,
      count: table.collect(() => createCountReader(table, MAX_CORES)(row)) ?? 1,
      isIdle: YES.test(table.readText(row, columns.maintenance)) || OFF.test(state) || UNAVAILABLE.test(state),
      usedMemoryBytes: memoryUse && memoryUse * memoryBytes,
      vms: read("vms", MAX_COUNT),
    };
  });
  if (sumBy(hosts, ({ count }) => count) > 2 * MAX_COUNT)
    throw table.createError(table.headerRow, columns.count, `adds up to more than ${2 * MAX_COUNT} hosts; correct it`);
  if (!isVmware)
    warnOfImplausibleSizes(
      table,
      "host",
      rows,
      hosts.map(({ machine }) => machine),
    );
  const unknown = hosts.filter(({ machine }) => machine.cores > 0 && machine.memoryBytes === 0).length;
  if (unknown > 0)
    table.warnings.push(`The file does not state the memory of ${formatCountWithNoun(unknown, "host")}.`);
  return hosts;
}

/** Reads a cell of cores that holds no number, but the name of a processor with its cores. */
export function readProcessors(
  table: Table<string>,
  row: SheetRow,
  column: Column | undefined,
): Processors | undefined {
  const isNumber = !(catchUnparsable(() => table.readNumber(row, column, MAX_CORES)) instanceof UnparsableFileError);
  return isNumber ? undefined : parseProcessorName(table.readText(row, column));
}

/** Counts the disks of a host, if its storage is written with a product such as `6 x 3.84TB`. */
export function countDisks(table: Table<string>, row: SheetRow, column: Column | undefined): number | undefined {
  const parts = table.readQuantities(row, column, true);
  return parts.some(({ factor }) => factor) ? sumBy(parts, ({ factor = 1 }) => factor) : undefined;
}

/** The slowest and the fastest clock of a core, in GHz. */
const CLOCKS = [0.5, 10] as const;

/** Reads the clock of one core in GHz. Its size tells the unit; any other frequency is that of a whole host. */
export function readClock(table: Table<string>, row: SheetRow, column: Column | undefined): number | undefined {
  const quantity = catchUnparsable(() => table.readQuantity(row, column, true));
  const number = quantity && "number" in quantity ? quantity.number : 0;
  return [number, number / 1000].find((clock) => clock >= CLOCKS[0] && clock <= CLOCKS[1]);
}
