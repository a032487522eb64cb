// Reads the files that are dropped on Decide and Buy. Each is used, or refused with a reason.

import { CapacityFileReader } from "../../../api/capacityInputs.js";
import { readSheetsOrNone, type TableKind } from "../../../api/recognizeTables.js";
import { type HeldTable, readTableContents, type TableContents } from "../../../api/tableContents.js";
import type { HostQuote, Inventory, LoadHistory } from "../../../importers/inventory/inventoryTypes.js";
import { LOAD_COLUMNS } from "../../../importers/inventory/loadTable.js";
import { HOST_COLUMNS, VM_COLUMNS } from "../../../importers/inventory/machineColumns.js";
import { QUOTE_COLUMNS } from "../../../importers/inventory/quoteColumns.js";
import { keepUnusedColumns } from "../../../importers/recovery/recoveryColumnUses.js";
import { type MeasuredRestores, RESTORE_COLUMNS } from "../../../importers/recovery/restoreTable.js";
import { TIER_COLUMNS } from "../../../importers/recovery/tierEntries.js";
import { LAYOUT_ROLES } from "../../../importers/tables/columnChoices.js";
import type { ColumnUse } from "../../../importers/tables/columns.js";
import type { InputFile } from "../../../importers/tables/sheets.js";
import { extractInputProblems } from "../../../input/diagnostics/inputError.js";
import type { Problem } from "../../../input/diagnostics/inputProblem.js";
import { joinMessages } from "../../../input/format/messages/combineMessages.js";
import type { Message } from "../../../input/format/messages/message.js";
import { restoreMessages } from "../../../input/format/messages/storedMessages.js";
import type { TableAccount } from "../../../jobs/requests/tableAccount.js";
import { unique } from "../../../kernel/collections.js";
import { describeInventory, describeLoadHistory, describeQuotes } from "../../../report/capacity/inventoryText.js";
import type { TierRow } from "../../forms/tierRows.js";
import { type TierDoubts, toTierRows } from "./tierTable.js";

export interface TableFile extends InputFile {
  readonly kind: TableKind;
  /** The roles that the user has given to its columns, by their headers. */
  readonly roles?: Readonly<Record<string, string>>;
  /** The sheet that the user has chosen. */
  readonly sheet?: string | undefined;
  /** What `hasim explore` read from it, which the files of one export share. Such a file has no bytes. */
  readonly held?: HeldTable;
}

/** How one file was read. */
export interface FileAccount {
  readonly name: string;
  /** What was read, in sentences. The files of one export have it once. */
  readonly summary: Message;
  /** Why the file is not used. Empty if it is. */
  readonly problems: readonly Problem[];
  readonly columns: readonly Pick<ColumnUse, "header" | "role" | "unit">[];
  /** The roles that its columns can have. */
  readonly roles: readonly string[];
  /** The sheets of a workbook. */
  readonly sheets: readonly string[];
}

export interface ReadTables {
  readonly subject?: Inventory | LoadHistory;
  readonly quotes?: readonly HostQuote[];
  readonly tiers?: readonly TierRow[];
  readonly tierDoubts?: TierDoubts;
  readonly restores?: MeasuredRestores;
  readonly skippedQuoteRows?: TableAccount["skippedQuoteRows"];
  /** The columns of the files in use, for the result. */
  readonly columnUses?: Readonly<Partial<Record<TableKind, readonly ColumnUse[]>>>;
  readonly accounts: readonly FileAccount[];
  /** The roles that the user gave to the columns of the files in use, as in `--columns`. */
  readonly columns: string;
  /** Likewise, the sheets that the user chose. */
  readonly sheets?: readonly string[];
}

const ROLES: Readonly<Record<TableKind, readonly object[]>> = {
  subject: [VM_COLUMNS, HOST_COLUMNS, LOAD_COLUMNS, LAYOUT_ROLES],
  quotes: [QUOTE_COLUMNS],
  tiers: [TIER_COLUMNS, LAYOUT_ROLES],
  restores: [RESTORE_COLUMNS],
};

/** Writes a role as in `--columns`. One with a unit, "memory (MB)", adds that to the header. */
const formatRole = ([header, role]: [string, string]): string =>
  role.replace(/^(\w+)(.*)$/, (_, name, unit) => `${name}=${header}${unit}`);

const formatRoles = (files: readonly TableFile[]): string =>
  unique(files.flatMap(({ roles = {} }) => Object.entries(roles).map(formatRole))).join();

const listChosenSheets = (files: readonly TableFile[]): string[] => files.flatMap(({ sheet }) => sheet ?? []);

/** Lists a role, and for a size also its forms with a unit, for a header that has none. */
const addUnits = (role: string): string[] =>
  ["memory", "storage"].includes(role) ? [role, ...["MB", "GB", "TB"].map((unit) => `${role} (${unit})`)] : [role];

type Contents = Omit<ReadTables, "accounts" | "columns">;
type Reading =
  | {
      readonly contents: Contents;
      readonly summary: Message;
      readonly uses: readonly ColumnUse[];
      readonly sheets: readonly string[];
    }
  | { readonly problems: readonly Problem[] };

function describeContents(read: TableContents): { contents: Contents; summary: Message } {
  if (read.kind === "quotes") {
    const { quotes, skipped } = read;
    return { contents: { quotes, skippedQuoteRows: skipped }, summary: describeQuotes(quotes.length, skipped) };
  }
  if (read.kind === "tiers") return { contents: toTierRows(read), summary: "Read into the tiers." };
  if (read.kind === "restores")
    return { contents: { restores: read.restores }, summary: "These timed restores give the restore rate." };
  const { subject } = read;
  // The answer names the unused columns, since a rule for a tier may yet test one.
  const sentences =
    subject.kind === "load" ? describeLoadHistory(subject) : describeInventory(keepUnusedColumns(subject, () => false));
  return { contents: { subject }, summary: joinMessages(restoreMessages(subject, sentences)) };
}

/** Reads one file, or several of one export. */
async function readTogether(files: readonly TableFile[], loadUnit: string | undefined): Promise<Reading> {
  const [{ kind, held }] = files;
  if (held) return { ...describeContents(held.contents), uses: held.uses, sheets: [] };
  try {
    const reader = new CapacityFileReader({ columns: formatRoles(files), sheet: listChosenSheets(files) });
    const contents = await readTableContents(kind, files, reader, loadUnit);
    return { ...describeContents(contents), uses: reader.finish(), sheets: reader.listSheets() };
  } catch (error) {
    return { problems: extractInputProblems(error) };
  }
}

/** The files of RVTools' export to CSV that only add to its list of VMs. */
const RVTOOLS_SUPPLEMENT = /^RVTools_tabv(?:Host|CPU|Memory)\.csv$/i;

/** Lists the sheets and headers of a file that could not be read, so that the user can choose among them. */
async function listHeaders(file: TableFile): Promise<Pick<FileAccount, "columns" | "sheets">> {
  const sheets = await readSheetsOrNone(file);
  const sheet = sheets.find(({ name }) => name === file.sheet) ?? sheets[0];
  const headers = unique((sheet?.rows[0]?.cells ?? []).map(String).filter(Boolean));
  return {
    columns: headers.map((header) => ({ header, role: null, unit: null })),
    sheets: sheets.flatMap(({ name }) => name ?? []),
  };
}

/**
 * Reads the files of a tab. Inventories are read together, and of any other kind only the first file is used.
 * @param takes what the tab can use.
 */
export async function readTables(
  files: readonly TableFile[],
  takes: readonly (Exclude<TableKind, "subject"> | "inventory" | "load")[],
  loadUnit?: string,
): Promise<ReadTables> {
  const readings = new Map<TableFile, Reading>();
  const refuse = (file: TableFile, message: string) =>
    readings.set(file, { problems: [{ file: file.name, path: "", message }] });
  const used = new Map<TableKind, TableFile[]>();
  const holds = (file: TableFile) => {
    const reading = readings.get(file)!;
    if (file.kind !== "subject") return file.kind;
    return "contents" in reading ? reading.contents.subject!.kind : "inventory";
  };
  for (const file of files) {
    const reading = await readTogether([file], loadUnit);
    readings.set(file, reading);
    if ("problems" in reading && !RVTOOLS_SUPPLEMENT.test(file.name)) continue;
    const earlier = used.get(file.kind) ?? [];
    if (!takes.includes(holds(file)))
      refuse(file, `holds ${holds(file) === "load" ? "a history of load" : holds(file)}, which this tab does not use`);
    else if (
      earlier[0] &&
      (earlier[0].held !== file.held || [earlier[0], file].some((one) => holds(one) !== "inventory"))
    )
      refuse(file, `is of the same kind as ${earlier[0].name}, and only one can be used`);
    else used.set(file.kind, [...earlier, file]);
  }
  const parts = used.get("subject") ?? [];
  if (parts.length > 1) {
    const whole = await readTogether(parts, loadUnit);
    for (const [i, file] of parts.entries())
      readings.set(file, i > 0 && "summary" in whole ? { ...whole, summary: `Read with ${parts[0].name}.` } : whole);
  }
  const accounts = files.map(async (file): Promise<FileAccount> => {
    const reading = readings.get(file)!;
    const roles = unique(ROLES[file.kind].flatMap(Object.keys))
      .filter((role) => role !== "cpus")
      .flatMap(addUnits);
    const common = { name: file.name, roles };
    if ("problems" in reading) return { ...common, ...reading, summary: "", ...(await listHeaders(file)) };
    const columns = reading.uses.filter((use) => use.file === file.name && use.header !== "");
    return { ...common, summary: reading.summary, problems: [], columns, sheets: reading.sheets };
  });
  const contents = [...readings.values()].flatMap((reading) => ("contents" in reading ? reading.contents : []));
  const passed = files.filter((file) => file.kind !== "tiers" && "contents" in readings.get(file)!);
  return {
    ...Object.assign({}, ...contents),
    columnUses: Object.fromEntries(
      [...readings].flatMap(([{ kind }, reading]) => ("uses" in reading ? [[kind, reading.uses]] : [])),
    ),
    accounts: await Promise.all(accounts),
    columns: formatRoles(passed),
    sheets: listChosenSheets(passed),
  };
}
