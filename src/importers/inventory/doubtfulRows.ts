// Finds the rows of VMs that may ask for more than was read. No flag settles these doubts, only an edit of the row.

import { quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { listSome } from "../../input/format/wordingHelpers.js";
import { memoize } from "../../kernel/memoize.js";
import type { TableReading } from "../tables/tableReading.js";
import { countMachinesInName, describeOddNames } from "./machineRows.js";
import type { VmRow } from "./vmRows.js";

const MAX_NAMED_ROWS = 2;

type Size = VmRow["emptySizes"][number];

const nameRows = (vms: readonly VmRow[]): string =>
  listSome(
    vms.map(({ workload, row }) => `${quoteValueForMessage(workload.name)} (row ${row.line})`),
    MAX_NAMED_ROWS,
  );

/** Gives each VM with an empty cell the largest size that another has, or that the cell mentions, in the demanding reading. */
function settleEmptySizes(vms: readonly VmRow[], reading: TableReading): readonly VmRow[] {
  const findLargest = memoize((size: Size): number =>
    vms.reduce((most, { workload, whyLeftOut }) => (whyLeftOut ? most : Math.max(most, workload[size])), 0),
  );
  const assume = (vm: VmRow, size: Size): number =>
    Math.max(findLargest(size), (size === "storageBytes" && vm.mentionedBytes) || 0);
  const listEmpty = (vm: VmRow): Size[] =>
    vm.label && vm.workload.count > 0 && (!vm.whyLeftOut || vm.whyLeftOut === "noSize")
      ? vm.emptySizes.filter((size) => assume(vm, size) > vm.workload[size])
      : [];
  const unsized = vms.filter((vm) => vm.emptySizes[0] && listEmpty(vm)[0]);
  if (!unsized[0]) return vms;
  reading.doubts.push({
    condition: `the missing sizes of ${nameRows(unsized)} equal the largest in the list`,
    remedy: ". Fill in each size, with 0 for no disk, or remove the row",
  });
  if (!reading.isDemanding) return vms;
  return vms.map((vm) => {
    const sizes = Object.fromEntries(listEmpty(vm).map((size) => [size, assume(vm, size)]));
    if (!listEmpty(vm)[0]) return vm;
    const { hasUnreadDisk: _, ...listed } = vm.listed;
    const workload = { ...vm.workload, ...sizes };
    return { ...vm, workload, listed: { ...listed, storageBytes: workload.storageBytes }, whyLeftOut: false };
  });
}

/** Counts each machine that a name such as "web[01-10]" stands for, in the demanding reading. */
function settleGroupNames(vms: readonly VmRow[], reading: TableReading): readonly VmRow[] {
  const count = ({ table, label, whyLeftOut }: VmRow): number =>
    table.columns.count || whyLeftOut ? 1 : countMachinesInName(label);
  const groups = vms.filter((vm) => count(vm) > 1);
  if (!groups[0]) return vms;
  const { table, label } = groups[0];
  const warning = describeOddNames(
    table,
    groups.flatMap((vm) => (vm.table === table ? vm.row : [])),
    label,
  );
  reading.rowWarnings.push(warning);
  reading.doubts.push({
    condition: `${nameRows(groups)} ${groups[1] ? "each stand" : "stands"} for several VMs`,
    remedy: ". Add a column Count",
    warning,
  });
  if (!reading.isDemanding) return vms;
  return vms.map((vm) => (count(vm) > 1 ? { ...vm, workload: { ...vm.workload, count: count(vm) } } : vm));
}

/** Records the doubts about single rows. In the demanding reading, it returns the VMs with those doubts taken for true. */
export const settleDoubtfulRows = (vms: readonly VmRow[], reading: TableReading): readonly VmRow[] =>
  settleGroupNames(settleEmptySizes(vms, reading), reading);
