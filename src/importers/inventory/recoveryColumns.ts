// Reads the columns of a list of VMs that only a recovery uses. A purchase does not need them, so none of their cells is an error.

import { catchUnparsable, UnparsableFileError } from "../../input/configFiles/configFileText.js";
import { advice, type Message, say } from "../../input/format/messages/message.js";
import { formatCountWithNoun } from "../../input/format/wordingHelpers.js";
import { getOrCompute } from "../../kernel/memoize.js";
import { columnChoice, IGNORED_ROLE } from "../tables/columnChoices.js";
import { type Column, hasWord } from "../tables/columns.js";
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
import { readYesNo } from "../tables/yesNoCells.js";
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
    warnings: warnOfExemptions(table, rows),
  };
  return { source, targets };
}

const ABOUT_RECOVERY = /^(?:dr|bcp?|disaster|recover.*|protect.*|replicat.*|restore.*|failover)$/;

/** Warns of the unused columns, such as "DR required", which say that some VMs need no recovery. */
function warnOfExemptions(table: VmTable, rows: readonly SheetRow[]): Message[] {
  return table.header.flatMap((column) => {
    if (table.findUse(column) || !hasWord(column, ABOUT_RECOVERY)) return [];
    const exempt = rows.filter((row) => catchUnparsable(() => readYesNo(table, row, column)) === false);
    if (!exempt[0]) return [];
    const dismiss = columnChoice(IGNORED_ROLE, table.identify(column));
    return say`${table.describeColumn(column)} says no in ${formatCountWithNoun(exempt.length, "row")}, but was not used, so the plan recovers those VMs too. To leave them out, remove their rows${advice`; to keep them, use ${dismiss}`}.`;
  });
}
