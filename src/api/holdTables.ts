// Reads the tables of a question, and keeps of each only what the question uses.

import { listVmSources } from "../importers/inventory/inventoryTotals.js";
import { hasRole, omitUnusedCells } from "../importers/recovery/omitUnusedCells.js";
import type { TierTable } from "../importers/recovery/tierTable.js";
import type { InputFile } from "../importers/tables/sheets.js";
import { unique } from "../kernel/collections.js";
import { type CapacityFileOptions, CapacityFileReader } from "./capacityInputs.js";
import type { TableRole } from "./namedTables.js";
import { type HeldTable, readTableContents } from "./tableContents.js";

/** One file, or several of one export. */
export interface GivenTable {
  readonly role: TableRole;
  readonly files: readonly InputFile[];
}

type ReadTable = Omit<HeldTable, "headers">;

/**
 * Returns what a page needs of each table, in their order.
 * @param hasOtherTables true if the columns and sheets may be meant for a table that is not among these.
 * @throws InputError
 */
export async function holdTables(
  tables: readonly GivenTable[],
  options: CapacityFileOptions,
  hasOtherTables: boolean,
): Promise<HeldTable[]> {
  const reader = new CapacityFileReader(options);
  const read: ReadTable[] = [];
  for (const { role, files } of tables) {
    const earlier = reader.finish(true).length;
    const contents = await readTableContents(role, files, reader, options.loadUnit);
    read.push({ contents, uses: reader.finish(true).slice(earlier) });
  }
  reader.finish(hasOtherTables);
  const [tiers] = read.flatMap(({ contents }) =>
    contents.kind === "tiers" && !contents.table.listsApplications ? contents.table : [],
  );
  return read.map((table) => reduceTable(table, tiers));
}

function reduceTable({ contents, uses }: ReadTable, tiers: TierTable | undefined): HeldTable {
  const withRole = uses.filter(hasRole).map(({ header }) => header);
  if (contents.kind === "tiers") {
    const [header = []] = contents.cells;
    const cells = contents.cells.map((row) => row.filter((_, i) => withRole.includes(header[i]!)));
    return { contents: { ...contents, cells }, uses, headers: unique(withRole).filter(Boolean) };
  }
  if (contents.kind !== "subject" || contents.subject.kind !== "inventory")
    return { contents, uses, headers: unique(withRole).filter(Boolean) };
  const subject = omitUnusedCells(contents.subject, uses, tiers);
  const headers = unique([...listVmSources(subject).flatMap(({ header }) => header), ...withRole]).filter(Boolean);
  return { contents: { ...contents, subject }, uses, headers };
}
