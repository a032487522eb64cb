import { VM_COLUMNS } from "../importers/inventory/machineColumns.js";
import { QUOTE_COLUMNS } from "../importers/inventory/quoteColumns.js";
import { findPriceColumn } from "../importers/inventory/quotePrices.js";
import { APPLICATION_COLUMNS } from "../importers/recovery/applicationColumns.js";
import { RESTORE_COLUMNS } from "../importers/recovery/restoreTable.js";
import { findUnknownNames, statesTiers, TIER_COLUMNS } from "../importers/recovery/tierEntries.js";
import type { RoleRules } from "../importers/tables/assignRoles.js";
import { ColumnChoices } from "../importers/tables/columnChoices.js";
import { findTable } from "../importers/tables/findTable.js";
import { readSheets } from "../importers/tables/readSheets.js";
import type { InputFile, Sheet } from "../importers/tables/sheets.js";

/** What a file holds. The subject is what is planned for: an inventory, or a history of load. */
export type TableKind = "subject" | "quotes" | "tiers" | "restores";

export const readSheetsOrNone = (file: InputFile): Promise<Sheet[]> => readSheets(file).catch(() => []);

/** Tells by its headers what each file holds. */
export async function recognizeTables(files: readonly InputFile[]): Promise<TableKind[]> {
  const recognize = (sheets: readonly Sheet[]): TableKind => {
    const find = <Role extends string>(rules: RoleRules<Role>) =>
      sheets.flatMap((sheet) => findTable(sheet, rules, new ColumnChoices()) ?? []);
    if (find(QUOTE_COLUMNS).some((table) => table.columns.memory && findPriceColumn(table))) return "quotes";
    if (find(VM_COLUMNS).some(({ columns }) => columns.memory ?? columns.totalMemory)) return "subject";
    if (find(TIER_COLUMNS).some(statesTiers)) return "tiers";
    if (find(RESTORE_COLUMNS).some(({ columns }) => columns.size && columns.duration)) return "restores";
    // Its reader then says which header it does not know.
    return find<keyof typeof TIER_COLUMNS>(APPLICATION_COLUMNS).some(findUnknownNames) ? "tiers" : "subject";
  };
  return Promise.all(files.map((file) => readSheetsOrNone(file).then(recognize)));
}
