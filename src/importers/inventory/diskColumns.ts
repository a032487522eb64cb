// Decides which columns make up the disks of a VM.

import { catchUnparsable } from "../../input/configFiles/configFileText.js";
import { quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { advice, say } from "../../input/format/messages/message.js";
import { keepDistinct, minBy, sumBy } from "../../kernel/collections.js";
import { memoize } from "../../kernel/memoize.js";
import type { Candidate } from "../tables/assignRoles.js";
import { columnChoice, IGNORED_ROLE } from "../tables/columnChoices.js";
import type { Column } from "../tables/columns.js";
import { hasByteUnit, matchesAny, NO_VALUE } from "../tables/columns.js";
import { contradicts, settleRivals, sumAmounts, warnOfRivals } from "../tables/rivalColumns.js";
import type { SheetRow } from "../tables/sheets.js";
import { addReaders, type NumberReader } from "../tables/table.js";
import {
  PROVISIONED_PATTERNS,
  USED_SPACE_PATTERNS,
  VM_COLUMNS,
  VM_MEMORY,
  VM_STORAGE,
  type VmTable,
} from "./machineColumns.js";

const isUsedSpace = ({ key }: Column): boolean => /used|inuse|consumed/.test(key);

const FIRST_DISK = /^(?:os|boot|root|system|c$|cdrive)|(?<!data|extra)(?:disk|drive)(?:0?[01](?!\d)|c$)/;

/** Whether a column may hold only one of several disks, as "Data", "OS disk" and "Disk 2" do. */
export const isPart = ({ column, match }: Candidate): boolean =>
  !/total/.test(column.key) && (match === "similar" || /^data|system/.test(column.key));

/** Whether a column that is just called "Used" follows no disk, and never exceeds the memory. */
function mayBeUsedMemory(table: VmTable, column: Column): boolean {
  const { memory } = table.columns;
  const followsDisk = table.candidates.storage.some((one) => one.column.index === column.index - 1);
  if (!memory || followsDisk || !/^(?:used|inuse)$/.test(column.key)) return false;
  const read = (one: Column) => table.tryColumn(one, () => table.createSizeReader(one, VM_MEMORY));
  const limits = read(memory);
  return !read(column).some((bytes, i) => bytes! > limits[i]!);
}

/** Unlike an empty cell or a dash, these say that there is a disk. */
const UNKNOWN_SIZE = /^(?:\?|tbd|unknown|nan|#n\/a)$/i;

/**
 * Creates the reader of a column of disks. Unless its header is a standard one, a cell that is no size only gets a warning.
 * @param unread collects the rows with a disk of unknown size.
 */
export function createDiskReader(
  table: VmTable,
  column: Column | undefined,
  unit: string,
  unread: Set<SheetRow>,
): NumberReader {
  const read = table.createSizeReader(column, VM_STORAGE, unit);
  if (!column) return read;
  const isStandard = matchesAny(column, `${USED_SPACE_PATTERNS} ${PROVISIONED_PATTERNS} ${VM_COLUMNS.totalStorage}`);
  return (row) => {
    const bytes = isStandard ? read(row) : catchUnparsable(() => read(row));
    if (typeof bytes === "number") return bytes;
    if (!bytes && !UNKNOWN_SIZE.test(table.readText(row, column))) return undefined;
    unread.add(row);
    table.warnOfRow(
      `unclear ${column.index}`,
      row,
      () =>
        `${table.describeColumn(column)} has ${quoteValueForMessage(row.cells[column.index])} in row ${row.line}, which is no clear size. Such cells count as empty; write a size such as 500 GB.`,
    );
    return undefined;
  };
}

const SIZE_IN_TEXT = /(?<![\w.,])(?:\d{1,3} ?[x×] ?)?\d[\d.,]{0,12} ?[gtp]i?b\b(?! ?(?:\/|(?:of )?(?:v?ram|mem)))/gi;

/** Finds the sizes in a remark such as "plus a 9 TB LUN", except those of memory. */
export const findDisksInText = (text: string): string[] => text.match(SIZE_IN_TEXT) ?? [];

function createRemarkReader(table: VmTable, column: Column): NumberReader {
  const read = table.createSizeReader(column, VM_STORAGE);
  const readOne = (row: SheetRow, size: string): number =>
    Number(catchUnparsable(() => read({ ...row, cells: row.cells.with(column.index, size) }))) || 0;
  return (row) => sumBy(findDisksInText(table.readText(row, column)), (size) => readOne(row, size)) || undefined;
}

/** Creates the reader of all sizes that a row's cells of disks mention. It is for a row in which one of them is no clear size. */
export const createMentionedStorageReader = (table: VmTable): NumberReader =>
  addReaders(
    table.header
      .filter((column) => /storage$/i.test(table.findUse(column)?.role ?? ""))
      .map((column) => createRemarkReader(table, column)),
  );

/**
 * Creates the reader of the further disks that the user has named. Without a unit, they have that of the storage. In a column of
 * remarks, each size counts.
 */
export function createExtraStorageReader(table: VmTable, unit: string, unread: Set<SheetRow>): NumberReader {
  const columns = table.chosen.flatMap(({ role, column }) => (role === "extraStorage" ? column : []));
  const usual = unit || (table.columns.storage?.unit ?? "");
  const createReader = (column: Column): NumberReader =>
    column.isNumeric || hasByteUnit(column)
      ? createDiskReader(table, column, usual, unread)
      : createRemarkReader(table, column);
  return addReaders(keepDistinct(columns, ({ index }) => `${index}`).map(createReader));
}

/**
 * Gives the role `storage` its columns. The space in use beats the provisioned space. The columns of single disks are added,
 * unless another column clearly includes them.
 * @param unit that of a known export, or "".
 * @returns the column of the provisioned space, if there is one beside the space in use.
 */
export function settleDiskColumns(table: VmTable, unit: string): Column | undefined {
  const { columns } = table;
  // Words under "Data (GB)" stand for a disk of unknown size.
  const hasWords = (one: Candidate): boolean =>
    isPart(one) && one.column.sample.some((cell) => UNKNOWN_SIZE.test(String(cell)) || !NO_VALUE.test(String(cell)));
  const filled = table.candidates.storage.filter((one) => one.column.sample.length > 0 && (one.fits || hasWords(one)));
  const all = filled.filter(({ column }) => unit || !filled[1] || !mayBeUsedMemory(table, column));
  const wholes = all.filter((one) => !isPart(one));
  const provisioned = wholes.filter(({ column }) => !isUsedSpace(column));
  if (!table.isChosen("storage")) {
    const createReader = (column: Column): NumberReader => table.createSizeReader(column, VM_STORAGE, unit);
    const used = wholes.filter(({ column }) => isUsedSpace(column));
    const rivals = used[0] ? used : provisioned;
    if (rivals[0]) columns.storage = rivals[0].column;
    // An export gives the use as both the hypervisor and the guest see it.
    if (!unit) settleRivals(table, "storage", "larger", createReader, rivals);
    const whole = rivals[0] && columns.storage;
    addParts(table, whole, all.filter(isPart), provisioned[0]?.column, createReader);
    const doubtful = filled.filter((one) => !all.includes(one));
    for (const { column } of doubtful) table.explained.add(column.index);
    if (columns.storage) warnOfRivals(table, "storage", columns.storage, doubtful);
  }
  const beside = provisioned.find(({ column }) => column.isNumeric)?.column;
  if (!beside || table.findUse(beside) || !(table.isChosen("storage") || isUsedSpace(columns.storage!)))
    return undefined;
  table.explained.add(beside.index);
  return beside;
}

function addParts(
  table: VmTable,
  whole: Column | undefined,
  candidates: readonly Candidate[],
  provisioned: Column | undefined,
  createReader: (column: Column) => NumberReader,
): void {
  const { columns } = table;
  // A disk may have both its size and its use, or its size in two units.
  const getDisk = ({ key }: Column): string => key.replace(/used|inuse|consumed|size|provisioned|capacity|space/g, "");
  const present = candidates.filter(({ rank, column }) => rank === 0 && !column.isHidden).map(({ column }) => column);
  const parts = present.filter((column) => {
    const same = present.filter((other) => getDisk(other) === getDisk(column));
    return column === (same.find(isUsedSpace) ?? same[0]);
  });
  if (!parts[0]) return;
  for (const column of present)
    if (!isUsedSpace(column) && parts.some((part) => isUsedSpace(part) && getDisk(part) === getDisk(column)))
      table.explained.add(column.index);
  // The sizes of all disks, from the first on, are the provisioned space beside the space in use.
  if (whole && isUsedSpace(whole) && !parts.some(isUsedSpace) && parts.some(({ key }) => FIRST_DISK.test(key))) {
    for (const { index } of present) table.explained.add(index);
    return;
  }
  const read = memoize((column: Column) => table.tryColumn(column, createReader));
  const sums = table.rows.map((_, i) => sumBy(parts, (part) => read(part)[i] ?? 0));
  const isSum = (column: Column): boolean => parts.length > 1 && !contradicts(sums, read(column));
  const isBound = (column: Column): boolean =>
    (/total|sum|provisioned/.test(column.key) || isUsedSpace(whole ?? column)) &&
    sums.every((bytes, i) => bytes <= (read(column)[i] ?? 0));
  const including = [whole, provisioned, columns.totalStorage].find((one) => one && (isSum(one) || isBound(one)));
  if (including) {
    if (!whole) delete columns.storage;
    if (isSum(including)) for (const { index } of present) table.explained.add(index);
    return;
  }
  const added = whole ? [whole, ...parts] : parts;
  columns.storage = added[0]!;
  if (!added[1]) return;
  table.chosen.push(...added.map((column) => ({ role: "storage", column })));
  const smallest = minBy(added, (column) => sumAmounts(read(column)));
  table.warnings.push(
    say`${table.describeColumns(added)} were added up as separate disks.${advice` If one is part of another, leave it out, as in ${columnChoice(IGNORED_ROLE, table.identify(smallest))}.`}`,
  );
}
