import { groupBy } from "../../kernel/collections.js";
import { memoize } from "../../kernel/memoize.js";
import type { Column } from "../tables/columns.js";
import type { SheetRow } from "../tables/sheets.js";
import type { NumberReader } from "../tables/table.js";
import type { HostRow } from "./hostRows.js";
import type { InventoryWorkload } from "./inventoryTypes.js";
import { VM_MEMORY, type VmTable } from "./machineColumns.js";

/** What one VM was measured to use. */
export interface Usage {
  readonly cores?: number | undefined;
  readonly memoryBytes?: number | undefined;
}

export type UsageReader = (table: VmTable, row: SheetRow, vm: InventoryWorkload) => Record<"peak" | "usual", Usage>;

export const findHighest = (amounts: readonly (number | undefined)[], limit: number): number | undefined =>
  amounts.some((amount) => amount !== undefined)
    ? Math.min(limit, Math.max(...amounts.map((one) => one ?? 0)))
    : undefined;

export const USAGE_ROLE = /^(?:gigahertz|usedMemory|peak.*|.*Use)$/;
const NOT_MEASURED = { peak: {}, usual: {} };

/** The most rows of details that are read for one VM's name. */
const MAX_DETAILS = 10;

/** Creates the reader of a VM's measured use, from its own row or from its rows in the sheets of details. */
export function createUsageReader(
  details: readonly VmTable[],
  hosts: readonly HostRow[],
  isVmware: boolean,
): UsageReader {
  const byName = groupBy(
    details.flatMap((table) => table.rows.map((row) => ({ table, row }))),
    ({ table, row }) => table.readText(row, table.columns.name),
  );
  // The slowest clock turns a frequency into the most cores.
  const clock = hosts.reduce((least, { machine }) => Math.min(least, machine.gigahertz ?? least), Number.MAX_VALUE);
  const getReaders = memoize((table: VmTable) => {
    const { columns } = table;
    const createMemoryReader = (column: Column | undefined) =>
      table.createSizeReader(column, VM_MEMORY, isVmware ? "mib" : "");
    const readCpu = table.createFrequencyReader(clock < Number.MAX_VALUE ? columns.gigahertz : undefined);
    const createReader = (cpu?: Column, memory?: Column, bytes?: Column, readFrequency?: NumberReader) => {
      const readCpuShare = table.createShareReader(cpu);
      const readMemoryShare = table.createShareReader(memory);
      const readBytes = createMemoryReader(bytes);
      return (row: SheetRow, vm: InventoryWorkload) => {
        const cpuShare = readCpuShare(row);
        const memoryShare = readMemoryShare(row);
        const gigahertz = readFrequency?.(row);
        return {
          cores: [cpuShare && cpuShare * vm.cores, gigahertz && gigahertz / clock],
          memoryBytes: [memoryShare && Math.round(memoryShare * vm.memoryBytes), readBytes(row)],
        };
      };
    };
    return {
      peak: createReader(columns.peakCpuUse, columns.peakMemoryUse, columns.peakMemory),
      usual: createReader(columns.cpuUse, columns.memoryUse, columns.usedMemory, readCpu),
    };
  });
  const hasUsage = memoize(({ columns }: VmTable) => Object.keys(columns).some((role) => USAGE_ROLE.test(role)));
  return (table, row, vm) => {
    if (!details[0] && !hasUsage(table)) return NOT_MEASURED;
    const sources = [{ table, row }, ...(byName.get(vm.name)?.slice(0, MAX_DETAILS) ?? [])];
    const read = (kind: "peak" | "usual"): Usage => {
      const all = sources.map((source) => getReaders(source.table)[kind](source.row, vm));
      const find = (key: keyof Usage) =>
        findHighest(
          all.flatMap((one) => one[key]),
          vm[key],
        );
      return { cores: find("cores"), memoryBytes: find("memoryBytes") };
    };
    return { peak: read("peak"), usual: read("usual") };
  };
}
