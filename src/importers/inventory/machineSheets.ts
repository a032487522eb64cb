// Decides which sheets list machines, and which of their rows are hosts.

import { quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { advice, flag, say } from "../../input/format/messages/message.js";
import { joinWithAnd } from "../../input/format/wordingHelpers.js";
import { groupBy } from "../../kernel/collections.js";
import { findTable } from "../tables/findTable.js";
import { isSummary } from "../tables/sheetChoices.js";
import type { Sheet, SheetRow } from "../tables/sheets.js";
import type { TableReading } from "../tables/tableReading.js";
import { hasDate } from "../tables/timeColumns.js";
import type { Inventory } from "./inventoryTypes.js";
import { HOST_COLUMNS, VM_COLUMNS, type VmTable } from "./machineColumns.js";

const HOST_KIND = /^(?:hosts?|nodes?|hypervisors?|esxi?)$/i;
/** RVTools' sheets besides vInfo and vHost list the same machines again. */
const DETAIL_SHEET = /(?:^|tab)(?:v(?!Info|Host)|dv)[A-Z]\w*$|Performance$/;

export const getSheetName = ({ name, file }: Sheet): string => name ?? file.replace(/^.*[\\/]|\.\w+$/g, "");
const hasKey = ({ header }: VmTable, pattern: RegExp): boolean => header.some(({ key }) => pattern.test(key));

/** A sheet that lists VMs, hosts or both. */
export interface MachineList {
  readonly sheet: Sheet;
  readonly table: VmTable;
  readonly vmRows: readonly SheetRow[] | undefined;
  readonly hostRows: readonly SheetRow[] | undefined;
}

interface MachineSheets {
  readonly format: Inventory["format"];
  readonly lists: readonly MachineList[];
  /** The tables that only add the use of the VMs in those lists. */
  readonly details: readonly VmTable[];
}

/**
 * Chooses the sheets to read. Returns undefined if none lists machines.
 * @throws UnparsableFileError
 */
export function chooseMachineSheets(sheets: readonly Sheet[], reading: TableReading): MachineSheets | undefined {
  const isDetail = (sheet: Sheet): boolean => sheets.length > 1 && DETAIL_SHEET.test(getSheetName(sheet));
  const tables = sheets.flatMap((sheet) => findTable(sheet, VM_COLUMNS, reading.choices) ?? []);
  const sized = tables.filter((table) => !isDetail(table.sheet) && hasSizes(table));
  const all = sized
    .filter((table) => !isPriceList(table))
    .map((table): MachineList => {
      const rows = groupBy(table.rows, createHostTest(table));
      return { sheet: table.sheet, table, vmRows: rows.get(false), hostRows: rows.get(true) };
    });
  if (sized[0] && !all[0])
    throw sized[0].createError(
      sized[0].headerRow,
      undefined,
      say`has prices, so it lists quotes${advice`; pass it with ${flag("--quotes")}`}`,
    );
  if (!all[0]) return undefined;
  const lists = [...groupBy(all, ({ sheet }) => sheet.file).values()].flatMap((same) => chooseInFile(same, reading));
  const format = detectFormat(lists.map(({ table }) => table));
  const getSheets = (some: readonly MachineList[]): Sheet[] => some.map(({ sheet }) => sheet);
  const offered = format === "table" ? sheets.filter((sheet) => !isDetail(sheet)) : getSheets(all);
  reading.warnings.push(
    ...reading.sheets.account("machines", offered, getSheets(lists), getSheets(all.filter(isFullList))),
  );
  const unread = offered.filter(({ file, rows }) => rows[1] && !lists.some(({ sheet }) => sheet.file === file));
  if (unread[0])
    reading.warnings.push(
      say`No list of VMs or hosts was found in ${joinWithAnd(unread.map((sheet) => quoteValueForMessage(getSheetName(sheet))))}.${advice` If there is one, name its columns with ${flag("--columns", "cores=HEADER,memory=HEADER")}.`}`,
    );
  return { format, lists, details: tables.filter(({ sheet }) => isDetail(sheet)) };
}

/** Takes the sheets that the user names, or else the full lists. Naming a sheet of VMs keeps that of the hosts, and the reverse. */
function chooseInFile(all: readonly MachineList[], { sheets }: TableReading): MachineList[] {
  const hasFullList = all.some((list) => list.vmRows && isFullList(list));
  const usable = all.filter((list) => !hasFullList || isFullList(list) || sheets.has(list.sheet));
  const vms = sheets.select(usable.filter(({ vmRows, hostRows }) => vmRows || !hostRows));
  const hosts = sheets.select(usable.filter(({ vmRows, hostRows }) => hostRows && !vmRows));
  return usable.filter(
    (list) =>
      vms.includes(list) || (hosts.includes(list) && (!vms[0] || !list.sheet.isHidden || sheets.has(list.sheet))),
  );
}

/** Whether a sheet has the sizes of single machines. A summary has those of clusters or other groups, or lacks some. */
function isFullList({ sheet, table, vmRows, hostRows }: MachineList): boolean {
  const { name, host, cluster, datacenter, cores, totalCores, gigahertz, memory, totalMemory } = table.columns;
  if (isSummary(sheet) && !/^(?:vm|virtualmachine)/.test(name?.key ?? "")) return false;
  if (!vmRows) {
    const ofHosts = hostRows && table.select(hostRows, HOST_COLUMNS).columns;
    return Boolean(ofHosts && (ofHosts.cores ?? ofHosts.cpus ?? ofHosts.coresPerSocket ?? ofHosts.totalCores));
  }
  const isOfGroups = !name && !host && (totalCores || totalMemory || [cluster, datacenter].includes(table.header[0]));
  return Boolean((cores ?? totalCores ?? gigahertz) && (memory ?? totalMemory) && !isOfGroups);
}

/** Whether a table has CPUs or memory. A history may mention them too, so unusual headers count only in pairs, and not after a time. */
function hasSizes(table: VmTable): boolean {
  const { cores, memory, totalCores, totalMemory } = table.columns;
  const isPlain = (["cores", "memory"] as const).some(
    (role) => table.isChosen(role) || table.candidates[role].some(({ match }) => match === "exact"),
  );
  const first = table.header[0]!;
  const isHistory = hasDate(first.sample[0]) && (!first.isNumeric || /time|date|^ts$/.test(first.key));
  return Boolean(isPlain || totalCores || totalMemory || (cores && memory && !isHistory));
}

const namesVms = (table: VmTable): boolean =>
  hasKey(table, /^(vm(name)?|virtualmachine|v(irtual)?cpus?|template|guestos)$/);

const isPriceList = (table: VmTable): boolean =>
  hasKey(table, /^(unit|list)?(price|preis)/) && !namesVms(table) && !table.columns.cluster && !table.columns.state;

function detectFormat(tables: readonly VmTable[]): Inventory["format"] {
  const has = (...keys: string[]) =>
    tables.some(({ header }) => keys.every((wanted) => header.some(({ key }) => key === wanted)));
  if (tables.some(({ sheet }) => /v(Info|Host)$/.test(getSheetName(sheet)))) return "RVTools";
  if (tables.some(({ header }) => header.some((column) => /^v(?:InfoVMName|HostName)$/.test(column.header))))
    return "RVTools";
  if (has("vm", "powerstate", "cpus", "memory", "host") || has("#cores", "#memory")) return "RVTools";
  return has("vmname", "virtualcpu", "provisionedmemory") ? "Live Optics" : "table";
}

/** Creates the test of whether a row is a host. A column of types decides, else the names of sheet and columns. */
function createHostTest(table: VmTable): (row: SheetRow) => boolean {
  const { kind, name, host } = table.columns;
  const isMarked = (row: SheetRow): boolean => HOST_KIND.test(table.readText(row, kind));
  if (table.rows.some((row) => isMarked(row) || /^vms?$/i.test(table.readText(row, kind)))) return isMarked;
  const title = getSheetName(table.sheet);
  if (hasKey(table, /^(vm(name|id)?|virtualmachine|template)$/) || /(?<![a-z])vms?(?![a-z])/i.test(title))
    return () => false;
  if (/(?:^|[^a-z]|tabv|^v)(?:host|node|hypervisor)s?(?![a-z])/i.test(title)) return () => true;
  const namesHosts = host ? !name && host.key !== "hostname" : false;
  const hasHardware = hasKey(table, /^(#|num)?(cpu)?sockets?$|^#cores$|^numcpucores$|^sn$/) && !(name && host);
  const listsHosts = !namesVms(table) && (namesHosts || hasHardware);
  return () => listsHosts;
}
