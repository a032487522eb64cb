// A list of VMs is read before the tiers are known. A recovery uses some of the columns that have no role in it.

import { toText } from "../../input/format/messages/message.js";
import { restoreMessages, storeMessages } from "../../input/format/messages/storedMessages.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { groupBy } from "../../kernel/collections.js";
import type { Inventory, ListedVm } from "../inventory/inventoryTypes.js";
import { describeUnusedColumns } from "../unread/unusedColumns.js";
import { listAllRules } from "./assignTiers.js";
import { listRows, RuleTester, readCell } from "./ruleTests.js";
import { createTierFinder } from "./tierNames.js";
import type { TierTable } from "./tierTable.js";

/** Lists the headers of the columns that a recovery reads, or names in a warning of its own. */
function listRecoveryHeaders(vms: readonly ListedVm[], table: TierTable | undefined): string[] {
  const tester = new RuleTester(vms, table?.file ?? "", "VM");
  const findTier = createTierFinder(table?.tiers.map(({ name }) => name) ?? []);
  const conditions = table ? listAllRules(table).flatMap((rule) => rule.conditions) : [];
  return [...groupBy(vms.flatMap(listRows), (row) => row.table)].flatMap(([source, rows]) =>
    flattenAndDropFalsy(
      source.provisionedHeader,
      source.unreadTargets?.flatMap(({ header }) => header ?? []),
      source.tierColumns
        ?.filter(({ index }) => table && rows.some((row) => findTier(readCell(row, index))))
        .map(({ index }) => source.header[index]!),
      conditions.flatMap((condition) => tester.listTestedColumns(source, condition)).map(({ header }) => header),
    ),
  );
}

/** Returns an inventory whose line on unused columns names only those that pass a test. */
export function keepUnusedColumns(inventory: Inventory, isUnused: (header: string) => boolean): Inventory {
  const { unusedColumns: all = [] } = inventory;
  const unusedColumns = all.map((one) => ({ ...one, columns: one.columns.filter(({ header }) => isUnused(header)) }));
  const outdated = all.flatMap(describeUnusedColumns).map(toText);
  const others = inventory.warnings.filter((text) => !outdated.includes(text));
  const warnings = [...restoreMessages(inventory, others), ...unusedColumns.flatMap(describeUnusedColumns)];
  return { ...inventory, unusedColumns, ...storeMessages({ warnings }) };
}

/** Returns an inventory that does not call a column unused if its recovery uses it. */
export function useRecoveryColumns(inventory: Inventory, tiers: TierTable | undefined): Inventory {
  if (!inventory.unusedColumns) return inventory;
  const used = listRecoveryHeaders(inventory.listedVms ?? [], tiers);
  return keepUnusedColumns(inventory, (header) => !used.includes(header));
}
