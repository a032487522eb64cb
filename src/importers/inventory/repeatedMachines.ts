// Finds the rows that describe the same machine, such as one for each of its disks, and merges them.

import { quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { groupBy, maxBy, omitUndefined, sumBy, unique } from "../../kernel/collections.js";
import { memoize } from "../../kernel/memoize.js";
import type { Column } from "../tables/columns.js";
import { holdsSizes, nameColumns } from "../tables/columns.js";
import { quoteLabel } from "../tables/rowLabels.js";
import type { Table } from "../tables/table.js";
import type { TableReading } from "../tables/tableReading.js";
import { collectTargets, findStrictest } from "../tables/targetColumns.js";
import type { HostRow } from "./hostRows.js";
import type { MachineRow } from "./machineRows.js";
import type { VmRow } from "./vmRows.js";

/** These never describe a disk, whatever else their headers say. */
const IDENTITY = /folder|^(?:device|vm|instance|asset)(?:id|name)$/;
const DISK_LABEL =
  /disk|drive|volume|mount|partition|path|(?<!pro)file|vmdk|vhd|lun|datastore|device|label|scsi|laufwerk/;
const DISK_NAME = /^[a-z]:(?![\da-f])|^\/dev\/|^sd[a-z]$|^(?:hard ?)?disk|\.(?:vmdk|a?vhdx?|qcow2)$/i;
/** What these say is compared after it has been read, and so in any unit or spelling. */
const COMPARED_ROLE = /^(?:name|host|cores|memory|gpus|gigahertz|count|state|storage|extraStorage|diskCount|total.*)$/;

interface ColumnKinds {
  readonly diskLabels: readonly Column[];
  /** The columns that can tell machines apart, by their keys. */
  readonly traits: ReadonlyMap<string, Column>;
}

const findColumns = memoize((table: Table<string>): ColumnKinds => {
  const namesDisks = ({ key, sample }: Column) =>
    !IDENTITY.test(key) && (DISK_LABEL.test(key) || DISK_NAME.test(String(sample[0])));
  const isTrait = (column: Column): boolean =>
    !namesDisks(column) && !holdsSizes(column) && !COMPARED_ROLE.test(table.findUse(column)?.role ?? "");
  const keys = table.header.map(({ key, words }) => key || words.join(""));
  const identify = ({ index }: Column): string => (keys.indexOf(keys[index]!) === index ? keys[index]! : `${index}`);
  return {
    diskLabels: table.header.filter((column) => !table.findUse(column) && namesDisks(column)),
    traits: new Map(table.header.filter(isTrait).map((column) => [identify(column), column])),
  };
}, new WeakMap());

const readDiskLabels = ({ table, row }: MachineRow): string =>
  findColumns(table)
    .diskLabels.map((column) => table.readText(row, column))
    .join();

/** Describes each of some namesakes by all that is not about its disks. An empty cell says nothing, and so repeats the one above. */
function describeTraits<Row extends MachineRow>(same: readonly Row[]): Map<Row, string> {
  const all = unique(same.map(({ table }) => table)).map((table) => findColumns(table).traits);
  const shared = [...all[0]!.keys()].filter((key) => all.every((traits) => traits.has(key)));
  let above: string[] = [];
  return new Map(
    same.map((machine) => {
      const { table, row } = machine;
      above = shared.map((key, i) => fold(table.readText(row, findColumns(table).traits.get(key))) || (above[i] ?? ""));
      return [machine, JSON.stringify(above)];
    }),
  );
}

const fold = (name: string): string => name.normalize("NFKC").toLowerCase().replace(/\.$/, "").trim();

type Group<Row> = readonly [Row, ...Row[]];

function describeRepeats(groups: readonly Group<MachineRow>[], noun: string): string {
  const [first, ...others] = groups[0]!;
  const elsewhere = others.find(({ table }) => table !== first.table);
  const rows = elsewhere
    ? `${first.table.describeRow(first.row)} and ${elsewhere.table.describeRow(elsewhere.row).replace("R", "r")}`
    : first.table.describeRows(groups[0]!.map(({ row }) => row));
  const more = groups[1] ? `, and ${groups.length - 1} more ${noun}${groups[2] ? "s have" : " has"} several rows` : "";
  return `${rows} list ${quoteLabel(first.table, first.row, first.label) ?? "the same text"}${more}`;
}

/** Groups the rows that nothing but their disks tells apart. It warns of those that look alike, but stay separate. */
function groupRepeats<Row extends MachineRow>(
  rows: readonly Row[],
  describe: (row: Row) => { readonly size: readonly unknown[]; readonly count: number },
  noun: string,
  reading: TableReading,
): Group<Row>[] {
  const split = (same: readonly Row[], getKey: (row: Row) => unknown): Group<Row>[] =>
    [...groupBy(same, getKey).values()].filter((group) => group[1]);
  // One row may have the short name, and another the name with its domain.
  const names = new Set(rows.map(({ label }) => fold(label)));
  const shorten = (name: string): string => [name.replace(/\.[a-z].*/, ""), name].find((one) => names.has(one))!;
  const alike = split(rows, (row) => shorten(fold(row.label)) || row).flatMap((namesakes) =>
    split(namesakes, (row) => [describe(row).size, row.cluster, row.datacenter, row.vcenter].join()),
  );
  const traits = alike.map(describeTraits);
  const groups = alike.map((same, i) =>
    split(same, (row) =>
      row.isNamed && describe(row).count === 1 ? fold([fold(row.label), row.host, traits[i]!.get(row)].join()) : row,
    ),
  );
  // Rows without a name of their own, such as the servers of an application, are in doubt if only their disks differ.
  const separate = alike.flatMap((same, i) =>
    groups[i]![0] ? [] : same[0].isNamed ? [same] : split(same, (row) => traits[i]!.get(row)),
  );
  if (separate[0])
    reading.rowWarnings.push(
      `${describeRepeats(separate, "name")}. They were counted as separate ${noun}s; remove any that are listed twice.`,
    );
  return groups.flat();
}

function replaceGroups<Row>(rows: readonly Row[], groups: readonly Group<Row>[], merge: (same: Group<Row>) => Row) {
  if (!groups[0]) return rows;
  const merged = new Map(groups.map((same) => [same[0], merge(same)]));
  const dropped = new Set(groups.flatMap((same) => same.slice(1)));
  return rows.filter((row) => !dropped.has(row)).map((row) => merged.get(row) ?? row);
}

const RENAME = "If they are different machines, give them different names.";

export function mergeRepeatedHosts(hosts: readonly HostRow[], reading: TableReading): readonly HostRow[] {
  const describe = ({ machine, count }: HostRow) => ({
    size: [machine.cores, machine.memoryBytes, machine.zone],
    count,
  });
  const groups = groupRepeats(hosts, describe, "host", reading);
  if (groups[0]) reading.rowWarnings.push(`${describeRepeats(groups, "host")}. Such rows count as one host. ${RENAME}`);
  return replaceGroups(hosts, groups, (same) => same.find(({ isIdle }) => isIdle) ?? same[0]);
}

const sumDisks = (disks: readonly VmRow[]): number => sumBy(disks, ({ listed }) => listed.storageBytes);

/** Selects a row for each disk of a VM. Another sheet lists the same disks again, and a merged cell is one figure. */
function selectDisks(same: readonly VmRow[]): VmRow[] {
  const bySheet = [...groupBy(same, ({ table }) => table).values()].map((rows) => {
    const sizes = rows[0].table.columns.storage;
    const own = rows.filter(({ row }, i) => i === 0 || (sizes && row.merged?.get(sizes.index) !== "above"));
    const disks = groupBy(own, (vm) => {
      const isBelowMergedName = vm.row.merged?.has(vm.table.columns.name?.index ?? -1);
      return isBelowMergedName ? vm : [vm.listed.storageBytes, vm.listed.provisionedBytes, readDiskLabels(vm)].join();
    });
    return [...disks.values()].map(([disk]) => disk);
  });
  return maxBy(bySheet, sumDisks);
}

/** Makes one VM of several rows, with the strictest of their targets. */
function mergeVms(same: Group<VmRow>, disks: readonly VmRow[]): VmRow {
  const [first] = same;
  const listed = same.map((vm) => vm.listed);
  return {
    ...first,
    emptySizes: first.emptySizes.filter(
      (size) => size !== "storageBytes" || same.every((vm) => vm.emptySizes.includes(size)),
    ),
    workload: { ...first.workload, storageBytes: sumBy(disks, ({ workload }) => workload.storageBytes) },
    listed: {
      ...first.listed,
      storageBytes: sumDisks(disks),
      otherRows: listed.flatMap(({ row, otherRows = [] }) => [row, ...otherRows]).slice(1),
      ...omitUndefined({
        provisionedBytes: sumBy(disks, (disk) => disk.listed.provisionedBytes ?? 0) || undefined,
        hasUnreadDisk: listed.some(({ hasUnreadDisk }) => hasUnreadDisk) || undefined,
      }),
      ...collectTargets((kind) => listed.reduce((least, vm) => findStrictest(least, vm[kind]), first.listed[kind])),
    },
  };
}

/** Groups each VM with the rows below it that have only a disk, as when merged cells are saved as CSV. */
function groupContinuations(vms: readonly VmRow[]): Group<VmRow>[] {
  const groups: [VmRow, ...VmRow[]][] = [];
  let owner: VmRow | undefined;
  for (const vm of vms) {
    const hasOnlyDisk = vm.workload.cores + vm.workload.memoryBytes === 0 && vm.listed.storageBytes > 0;
    const continues = hasOnlyDisk && owner?.table === vm.table && owner.label && ["", owner.label].includes(vm.label);
    if (!continues) owner = vm;
    else if (groups.at(-1)?.[0] === owner) groups.at(-1)!.push(vm);
    else groups.push([owner!, vm]);
  }
  return groups;
}

/** Whether one table has rows of a VM that neither the name of a disk nor a merged cell shows to be its disks. */
const mayBeSeveralVms = (same: Group<VmRow>): boolean =>
  [...groupBy(same, ({ table }) => table).values()].some(
    (rows) => rows.every(({ row }) => !row.merged) && unique(rows.map(readDiskLabels)).length < rows.length,
  );

/**
 * Merges the rows of each VM. Their disks are added up only if a column or their sizes tell them apart.
 * @param isExport true for a known export, in which a repeated row is surely the same VM.
 */
export function mergeRepeatedVms(all: readonly VmRow[], reading: TableReading, isExport: boolean): readonly VmRow[] {
  const continued = groupContinuations(all);
  const vms = replaceGroups(all, continued, (same) => mergeVms(same, same));
  const describe = ({ workload: { cores, gigahertz, memoryBytes, gpus, count }, whyLeftOut }: VmRow) => ({
    size: [cores, gigahertz, memoryBytes, gpus, whyLeftOut],
    count,
  });
  const repeats = groupRepeats(vms, describe, "VM", reading);
  const doubtful = new Set(repeats.filter((same) => !isExport && !same[0].whyLeftOut && mayBeSeveralVms(same)));
  const groups = reading.isDemanding ? repeats.filter((same) => !doubtful.has(same)) : repeats;
  const disks = new Map(groups.map((same) => [same, selectDisks(same)]));
  const byReading = groupBy([...continued, ...groups], (same) => (disks.get(same) ?? same).length > 1);
  for (const [areAdded, same] of byReading) {
    const { storage } = same[0][0].table.columns;
    const ofDisks = storage ? `, with ${nameColumns([storage])} ${areAdded ? "added up" : "counted once"}` : "";
    const warning = `${describeRepeats(same, "VM")}. Such rows count as one VM${ofDisks}. ${RENAME}`;
    reading.rowWarnings.push(warning);
    const [first, other] = same.filter((group) => doubtful.has(group));
    if (first)
      reading.doubts.push({
        condition: `the rows of ${quoteValueForMessage(first[0].label)}${other ? " and others" : ""} in ${first[0].table.describePlace()} are different VMs`,
        remedy: ". Give different VMs different names, and each VM one row with the sum of its disks",
        ...(same.every((group) => doubtful.has(group)) && { warning }),
      });
  }
  return replaceGroups(vms, groups, (same) => mergeVms(same, disks.get(same)!));
}
