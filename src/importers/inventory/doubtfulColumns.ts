// Finds the columns of a list of VMs that may ask for more than was read.

import { joinMessages } from "../../input/format/messages/combineMessages.js";
import { advice, forTerminal, say, toText } from "../../input/format/messages/message.js";
import type { Candidate } from "../tables/assignRoles.js";
import { columnChoice, IGNORED_ROLE } from "../tables/columnChoices.js";
import type { Column } from "../tables/columns.js";
import { hasByteUnit, hasWord, holdsRates, holdsSizes, matchesAny, NO_VALUE, nameColumns } from "../tables/columns.js";
import type { Doubt } from "../tables/doubts.js";
import { doubtEmptyCells } from "../tables/groupColumns.js";
import { findCurrency } from "../tables/moneyHeaders.js";
import { contradicts } from "../tables/rivalColumns.js";
import type { SheetRow } from "../tables/sheets.js";
import type { TableReading } from "../tables/tableReading.js";
import { listTargetColumns } from "../tables/targetColumns.js";
import { findTimeUnit } from "../tables/timeCells.js";
import { findDisksInText, isPart } from "./diskColumns.js";
import {
  CORES_PER_SOCKET_PATTERNS,
  DISK_COUNT_PATTERNS,
  SOCKET_PATTERNS,
  VM_STORAGE,
  type VmTable,
} from "./machineColumns.js";

// These lists name what is surely something else. A header that they miss is a doubt, which errs on the safe side.
const OTHER_SIZE =
  /^(?:free|avail.*|unused|backups?|snapshots?|planned|proposed|recommended|future|new|target|rightsized|old|previous|growth|change|daily|monthly|traffic|transfer|bandwidth|limit|reserv.*|v?mem(?:ory)?(?:[mg]i?b)?|v?ram|gpu|video|heap|balloon.*|swapped|active|overhead|provisioned|unshared)$/;
const OTHER_NUMBER =
  /^(?:v?cpus?|v?cores?|threads?|sockets?|.*ids?|users?|sessions?|connections?|requests?|[km]?w|watts?|mbit|latency|ms|score|rank|order|wave|phase|batch|migration|impact|risk|level|weight|rating|criticality|ratio|floor|slot|u|gen|generation|hw|licen[sc].*|pods?)$/;
const OTHER_AMOUNT_PATTERNS = `.*(price|cost|iops|throughput|readops|writeops|adapters).* ${DISK_COUNT_PATTERNS} ${SOCKET_PATTERNS} ${CORES_PER_SOCKET_PATTERNS}`;
/** A number in a column with one of these words is a label or a date, and no amount. */
const LABEL_WORDS = new Set(
  `id uuid uid index line pos position code serial sn sku year date time created updated uptime age version build os port
   ports vlan ip nic nics phone priority tier rack room`.split(/\s+/),
);

/** Few rows stand for more machines than this. */
const MAX_USUAL_COUNT = 200;
/** No row stands for more machines than this. */
const MAX_PLAUSIBLE_COUNT = 5000;
/** A larger number under "Disks" is their size. */
const MAX_USUAL_DISKS = 32;

const listValues = ({ sample }: Column): string[] => sample.map(String).filter((text) => !NO_VALUE.test(text));

/** Whether a column holds amounts, and not labels, flags or the numbers of its rows. */
function holdsAmounts(table: VmTable, column: Column): boolean {
  if (hasByteUnit(column)) return column.sample.some((cell) => Number(cell) !== 0);
  if (!column.isNumeric || LABEL_WORDS.has(column.words.at(-1)!)) return false;
  const values = table.rows.map((row) => table.readText(row, column)).filter(Boolean);
  const isNumbering =
    (values.length > (column.index === 0 ? 2 : 4) || /^(|#|no|nr)$/.test(column.key)) &&
    values.every((text, i) => +text === i + 1);
  return !isNumbering && !values.every((text) => text === "0" || text === "1");
}

const readSizes = (table: VmTable, column: Column): (number | undefined)[] =>
  table.tryColumn(column, () => table.createSizeReader(column, VM_STORAGE));

const isSizeInText = (text: string): boolean => findDisksInText(text).length > 0;

/** Whether a column of totals has at least as much in every row, and so includes this one. */
function isWithinTotal(table: VmTable, column: Column): boolean {
  const total = [table.columns.storage, table.columns.totalStorage].find((one) =>
    /total|(?<!con)sum/.test(one?.key ?? ""),
  );
  if (!total || !table.candidates.storage.some((one) => one.column.index === column.index)) return false;
  const limits = readSizes(table, total);
  return readSizes(table, column).every((bytes = 0, i) => bytes <= (limits[i] ?? 0));
}

/** Whether a column for the whole disk, which has lost to another, may as well be a second disk: "Disk" beside "Storage". */
function mayBeSecondDisk(table: VmTable, { column, rank }: Candidate): boolean {
  const { storage } = table.columns;
  const isStated = table.choices.find(table.header, { storage: "" }).some(({ role }) => role === "storage");
  if (!storage || isStated || rank > 0 || !column.isNumeric) return false;
  if ([storage, column].some(({ key }) => /used|inuse|consumed|provisioned|total|max/.test(key))) return false;
  return contradicts(readSizes(table, column), readSizes(table, storage));
}

/** Whether the values of a column could count machines. Large numbers could only if every row has one. */
function holdsCounts(table: VmTable, column: Column): boolean {
  const toCount = (text: string): number => Number(/^(?:[x×] ?)?(\d+)(?:-\d+)?\+? ?\p{L}*$/iu.exec(text)?.[1]);
  const counts = listValues(column).flatMap((text) => (text === "0" ? [] : toCount(text)));
  const isPlausible = (count: number): boolean => count > 0 && count <= MAX_PLAUSIBLE_COUNT;
  return (
    2 * counts.filter((count) => count <= MAX_USUAL_COUNT).length > counts.length ||
    table.rows.every((row) => isPlausible(toCount(table.readText(row, column))))
  );
}

const FURTHER = /^(?:extra|additional|added|addon|further|more|plus|zusätzlich.*)$/;

/** Finds the size that a column such as "Extra RAM" adds to. */
const findIncreasedSize = (table: VmTable, column: Column): "memory" | "cores" | undefined =>
  (["memory", "cores"] as const).find(
    (role) =>
      table.columns[role] &&
      hasWord(column, FURTHER) &&
      table.candidates[role].some((one) => one.column.index === column.index),
  );

/** Finds the role with which an unused column would ask for more. */
function findDemandingRole(table: VmTable, column: Column): keyof typeof MEANINGS | undefined {
  if (holdsRates(column)) return undefined;
  const { storage, count } = table.columns;
  const values = listValues(column);
  const rival = table.candidates.storage.find((one) => one.column.index === column.index && !isPart(one));
  if (rival) return mayBeSecondDisk(table, rival) ? "extraStorage" : undefined;
  const increased = findIncreasedSize(table, column);
  if (increased || table.explained.has(column.index)) return increased;
  if (matchesAny(column, DISK_COUNT_PATTERNS) && !holdsSizes(column) && column.isNumeric) {
    if (values.some((text) => Number(text) > MAX_USUAL_DISKS)) return "extraStorage";
    const mayBeOfOne = /disksize|perdisk|each/.test(storage?.key ?? "") && !/total|used/.test(storage!.key);
    return mayBeOfOne && values.some((text) => Number(text) > 1) ? "diskCount" : undefined;
  }
  if (hasWord(column, OTHER_SIZE) || OTHER_SIZE.test(column.key)) return undefined;
  if (holdsSizes(column) || values.some(isSizeInText))
    return values.some((text) => /[1-9]/.test(text)) && !isWithinTotal(table, column) ? "extraStorage" : undefined;
  const isOther =
    column.unit !== "" ||
    hasWord(column, OTHER_NUMBER) ||
    matchesAny(column, OTHER_AMOUNT_PATTERNS) ||
    findTimeUnit(column) !== undefined ||
    findCurrency(`${column.header} ${values[0]}`) !== undefined;
  if (isOther || !holdsAmounts(table, column)) return undefined;
  const isAboutDisks = /disk|drive|vol|lun|stor|data|share|rdm/.test(column.key);
  // As a count, a number asks for more than as the size of a disk.
  if ((!count || table.isChosen("count")) && !isAboutDisks && holdsCounts(table, column)) return "count";
  return 2 * values.filter((text) => /^[\d.,' ]+$/.test(text)).length > values.length ? "extraStorage" : undefined;
}

const MEANINGS = {
  extraStorage: "holds further disks",
  count: "counts the VMs of each row",
  diskCount: "multiplies the size of a disk",
  memory: "holds further memory",
  cores: "holds further CPUs",
};

/** Doubts the unused columns that may hold a count or add to a size, and warns of each. */
export function doubtUnusedColumns(table: VmTable, reading: TableReading): void {
  for (const column of table.header) {
    const role = !table.findUse(column) && findDemandingRole(table, column);
    if (!role) continue;
    const name = table.identify(column);
    // A further column of a size is added only if the first is named too.
    const first = (role === "memory" || role === "cores") && !table.isChosen(role) && table.columns[role];
    const choices = [...(first ? [table.identify(first)] : []), name].map((one) => ({ role, name: one }));
    const accept = joinMessages(
      choices.map((one) => columnChoice(role, one.name)),
      forTerminal(" ", " and "),
    );
    const mayBeDisks = role === "count" && column.sample.some((cell) => Number(cell) > MAX_USUAL_DISKS);
    const asDisks = mayBeDisks ? say`; if it holds disks, use ${columnChoice("extraStorage", name)}` : "";
    const remedy = advice`. To count ${nameColumns([column])}, use ${accept}${asDisks}; to leave it out, use ${columnChoice(IGNORED_ROLE, name)}`;
    const warning = say`${table.describeColumn(column)} was not used${remedy}.`;
    table.accountedFor.add(column.index);
    table.warnings.push(warning);
    reading.doubts.push({
      condition: `${table.mentionColumn(column)} ${MEANINGS[role]}`,
      remedy,
      choices,
      isOfUnusedColumn: true,
      warning: toText(warning),
    });
  }
}

const REMARKS = /note|comment|remark|descr|bemerk|purpose/;

/**
 * Doubts the columns that sort VMs into clusters or tiers, if they may be filled once for each group.
 * @param rows the first row of each VM.
 */
export function doubtGroupColumns(table: VmTable, rows: readonly SheetRow[], reading: TableReading): void {
  const { cluster, datacenter, vcenter, tier } = table.columns;
  const ofRecovery = [tier, ...table.candidates.tier.map(({ column }) => column), ...listTargetColumns(table)];
  const amounts = reading.doubts.flatMap(({ choices = [] }) => choices).filter(({ role }) => role in MEANINGS);
  for (const column of table.header) {
    const isAmong = (some: readonly (Column | undefined)[]): boolean => some.some((one) => one?.index === column.index);
    const isPlace = isAmong([cluster, datacenter, vcenter]);
    const isAmount = holdsSizes(column) || amounts.some(({ name }) => name === table.identify(column));
    const mayBeTested = !table.findUse(column) && !isAmount && column.key !== "" && !REMARKS.test(column.key);
    const matters: Doubt["matters"] = isAmong(ofRecovery) ? "recovery" : { column: column.header };
    const doubt = (isPlace || mayBeTested || matters === "recovery") && doubtEmptyCells(table, column, rows);
    if (doubt) reading.doubts.push(isPlace ? doubt : { ...doubt, matters });
  }
}
