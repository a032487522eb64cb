// Reads the tables that the web page takes: in the browser, or beforehand for the page that `hasim explore` writes.

import type { HostQuote, Inventory, LoadHistory } from "../importers/inventory/inventoryTypes.js";
import { type MeasuredRestores, readRestoreTable } from "../importers/recovery/restoreTable.js";
import { readTierTableWithCells, type TierTable } from "../importers/recovery/tierTable.js";
import type { ColumnUse } from "../importers/tables/columns.js";
import type { InputFile } from "../importers/tables/sheets.js";
import type { TableReading } from "../importers/tables/tableReading.js";
import { createInputError } from "../input/diagnostics/inputError.js";
import type { CapacityFileReader } from "./capacityInputs.js";
import type { TableRole } from "./namedTables.js";

/** The text of a table by row and column. The first row is the header. */
export type Cells = readonly (readonly string[])[];

/** What a file holds, or several files of one export. */
export type TableContents =
  | { readonly kind: "subject"; readonly subject: Inventory | LoadHistory }
  | { readonly kind: "quotes"; readonly quotes: readonly HostQuote[]; readonly skipped: TableReading["skipped"] }
  | { readonly kind: "tiers"; readonly table: TierTable; readonly cells: Cells }
  | { readonly kind: "restores"; readonly restores: MeasuredRestores };

/** What a page holds in place of a file, or of several files of one export. It has no cell that the question did not use. */
export interface HeldTable {
  readonly contents: TableContents;
  readonly uses: readonly ColumnUse[];
  /** The headers of the columns whose values it has. Empty for a dump of Proxmox or Kubernetes. */
  readonly headers: readonly string[];
}

/** The question that `hasim explore` writes into its page. */
export interface PageQuestion {
  /** The scenario that fills the tabs. */
  readonly text: string;
  /** The files that it names, each with its index in `tables`. */
  readonly files: readonly { readonly name: string; readonly table: number }[];
  /** A list of `HeldTable`, serialized by devalue. Unlike JSON, that keeps infinite numbers, and shared objects shared. */
  readonly tables?: string;
}

/** @throws InputError */
export async function readTableContents(
  role: TableRole,
  files: readonly InputFile[],
  reader: CapacityFileReader,
  loadUnit: string | undefined,
): Promise<TableContents> {
  const file = files[0]!;
  if (role === "quotes") return { kind: role, ...(await reader.readQuotes(files)) };
  if (role === "restores") return { kind: role, restores: await reader.readTable(file, readRestoreTable) };
  if (role === "tiers" || role === "applications") {
    const read = await reader.readTable(file, (...args) => readTierTableWithCells(...args, role === "applications"));
    return { kind: "tiers", ...read };
  }
  const subject = await reader.read(files, { loadUnit });
  if (!subject) throw createInputError(file.name, "is not an inventory, a history of load or a table of quotes");
  return { kind: "subject", subject };
}
