// Reads the columns of a list of VMs that only a recovery uses. A purchase does not need them, so none of their cells is an error.

import { catchUnparsable, UnparsableFileError } from "../../input/configFiles/configFileText.js";
import { getOrCompute } from "../../kernel/memoize.js";
import type { Column } from "../tables/columns.js";
import { describeFurtherRows } from "../tables/rowFindings.js";
import { getFileName } from "../tables/sheetChoices.js";
import type { SheetRow } from "../tables/sheets.js";
import {
  collectTargets,
  createTargetReaders,
  listTargetColumns,
  type RansomwareTargets,
  type RecoveryTargets,
  TARGET_LABELS,
  type TargetKind,
} from "../tables/targetColumns.js";
import { accountForOtherTargets } from "../tables/unreadTargets.js";
import type { VmSource } from "./inventoryTypes.js";
import type { VmTable } from "./machineColumns.js";

/** Returns what the rows share, and the targets of each. */
export function readRecoveryColumns(
  table: VmTable,
  rows: readonly SheetRow[],
  provisioned: Column | undefined,
): { readonly source: VmSource; readonly targets: readonly (RecoveryTargets & RansomwareTargets)[] } {
  const { columns, sheet } = table;
  const readers = createTargetReaders(table);
  const errors = new Map<TargetKind, UnparsableFileError[]>();
  const read = (row: SheetRow, kind: TargetKind): number | undefined => {
    const time = catchUnparsable(() => readers[kind](row));
    if (!(time instanceof UnparsableFileError)) return time;
    getOrCompute(errors, kind, () => []).push(time);
    table.addProblem(time, { isFatal: false });
    return undefined;
  };
  const stated = listTargetColumns(table).filter(({ sample }) => sample.length > 0);
  const targets = stated[0] ? rows.map((row) => collectTargets((kind) => read(row, kind))) : [];
  const unread = [...errors].map(([kind, [first, ...others]]) => ({
    kinds: [kind],
    text: `${kind === "rto" || kind === "rpo" ? "An" : "A"} ${TARGET_LABELS[kind]} in ${getFileName(sheet)} could not be read, in ${first!.problem.message}${others[0] ? `. ${describeFurtherRows(others.length)}` : ""}`,
  }));
  const tiers = table.isChosen("tier") ? [{ column: columns.tier!, match: "exact" as const }] : table.candidates.tier;
  for (const { column } of table.candidates.tier) table.explained.add(column.index);
  const source = {
    file: sheet.file,
    header: table.header.map(({ header }) => header),
    delimiter: sheet.delimiter,
    tierHeader: columns.tier?.header,
    tierColumns: tiers.map(({ column, match }) => ({ index: column.index, match })),
    provisionedHeader: provisioned?.header,
    targetHeaders: stated.map(({ header }) => header),
    unreadTargets: [...unread, ...accountForOtherTargets(table, false)],
  };
  return { source, targets };
}
