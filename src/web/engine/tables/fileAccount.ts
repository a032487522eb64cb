import type { TableRole } from "../../../api/namedTables.js";
import { readSheetsOrNone } from "../../../api/recognizeTables.js";
import type { Cells, TableContents } from "../../../api/tableContents.js";
import { LOAD_COLUMNS } from "../../../importers/inventory/loadTable.js";
import { HOST_COLUMNS, VM_COLUMNS } from "../../../importers/inventory/machineColumns.js";
import { QUOTE_COLUMNS } from "../../../importers/inventory/quoteColumns.js";
import { APPLICATION_COLUMNS } from "../../../importers/recovery/applicationColumns.js";
import { keepUnusedColumns } from "../../../importers/recovery/recoveryColumnUses.js";
import { RESTORE_COLUMNS } from "../../../importers/recovery/restoreTable.js";
import { TIER_COLUMNS } from "../../../importers/recovery/tierEntries.js";
import { LAYOUT_ROLES } from "../../../importers/tables/columnChoices.js";
import type { ColumnUse } from "../../../importers/tables/columns.js";
import type { Problem } from "../../../input/diagnostics/inputProblem.js";
import { joinMessages } from "../../../input/format/messages/combineMessages.js";
import type { Message } from "../../../input/format/messages/message.js";
import { restoreMessages } from "../../../input/format/messages/storedMessages.js";
import { formatCountWithNoun } from "../../../input/format/wordingHelpers.js";
import { unique } from "../../../kernel/collections.js";
import { describeInventory, describeLoadHistory, describeQuotes } from "../../../report/capacity/inventoryText.js";
import type { Form } from "../../forms/field.js";
import type { TableFile } from "../../forms/tableFile.js";
import { findEditableCells, type Reading, toInputFile } from "./readFiles.js";

/** How one file was read. */
export interface FileAccount {
  readonly name: string;
  readonly role: TableRole;
  /** What was read, in sentences. */
  readonly summary: Message;
  /** Why the file cannot be used. Empty if it can. */
  readonly problems: readonly Problem[];
  readonly columns: readonly Pick<ColumnUse, "header" | "role" | "unit">[];
  /** The roles that its columns can have. */
  readonly columnRoles: readonly string[];
  /** The sheets of a workbook. */
  readonly sheets: readonly string[];
  /** Present if it is a table of tiers or applications that can be edited. */
  readonly cells?: Cells | undefined;
}

const COLUMN_ROLES: Readonly<Record<TableRole, readonly object[]>> = {
  inventory: [VM_COLUMNS, HOST_COLUMNS, LAYOUT_ROLES],
  load: [LOAD_COLUMNS],
  quotes: [QUOTE_COLUMNS],
  tiers: [TIER_COLUMNS, LAYOUT_ROLES],
  applications: [APPLICATION_COLUMNS, LAYOUT_ROLES],
  restores: [RESTORE_COLUMNS],
};

/** Lists a role, and for a size also its forms with a unit, for a header that has none. */
const addUnits = (role: string): string[] =>
  ["memory", "storage"].includes(role) ? [role, ...["MB", "GB", "TB"].map((unit) => `${role} (${unit})`)] : [role];

function summarize(read: TableContents): Message {
  if (read.kind === "quotes") return describeQuotes(read.quotes.length, read.skipped);
  if (read.kind === "restores") return "These timed restores give the restore rate.";
  if (read.kind === "tiers")
    return `Read ${formatCountWithNoun(read.table.tiers.length, read.table.listsApplications ? "application" : "tier")}.`;
  const { subject } = read;
  // The answer names the unused columns, since a rule for a tier may yet test one.
  const sentences =
    subject.kind === "load" ? describeLoadHistory(subject) : describeInventory(keepUnusedColumns(subject, () => false));
  return joinMessages(restoreMessages(subject, sentences));
}

/** Lists the sheets and headers of a file that could not be read, so that the user can choose among them. */
async function listHeaders(file: TableFile, choices: Form): Promise<Pick<FileAccount, "columns" | "sheets">> {
  const sheets = await readSheetsOrNone(toInputFile(file));
  const sheet = sheets.find(({ name = "" }) => choices.sheet?.split("\n").includes(name)) ?? sheets[0];
  const headers = unique((sheet?.rows[0]?.cells ?? []).map(String).filter(Boolean));
  return {
    // A file that is no text has no headers.
    columns: (headers.some((header) => /[^\P{Cc}\s]/u.test(header)) ? [] : headers).map((header) => ({
      header,
      role: null,
      unit: null,
    })),
    sheets: sheets.flatMap(({ name }) => name ?? []),
  };
}

export async function accountForFile(
  role: TableRole,
  file: TableFile,
  reading: Reading,
  choices: Form,
): Promise<FileAccount> {
  const columnRoles = unique(COLUMN_ROLES[role].flatMap(Object.keys))
    .filter((one) => one !== "cpus")
    .flatMap(addUnits);
  const common = { name: file.name, role, columnRoles, cells: file.cells };
  if ("problems" in reading) return { ...common, ...reading, summary: "", ...(await listHeaders(file, choices)) };
  const { contents, uses, sheets } = reading;
  return {
    ...common,
    summary: summarize(contents),
    problems: [],
    columns: uses.filter((use) => use.file === file.name && use.header !== ""),
    sheets,
    ...(contents.kind === "tiers" && !file.cells && { cells: await findEditableCells(role, file, contents, choices) }),
  };
}
