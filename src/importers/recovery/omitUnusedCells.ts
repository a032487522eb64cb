// Reduces an inventory to the columns that a question uses. It is the only result of a reader that keeps whole rows.

import { memoize } from "../../kernel/memoize.js";
import type { Inventory, ListedRow, ListedVm, VmSource } from "../inventory/inventoryTypes.js";
import { IGNORED_ROLE } from "../tables/columnChoices.js";
import { type ColumnUse, formatColumnIndex } from "../tables/columns.js";
import { listAllRules } from "./assignTiers.js";
import { listRows, RuleTester, readCell } from "./ruleTests.js";
import { createTierFinder } from "./tierNames.js";
import type { TierTable } from "./tierTable.js";

export const hasRole = ({ role }: ColumnUse): boolean => role !== null && role !== IGNORED_ROLE;

/**
 * Empties the cells and the headers of the columns that have no role, and on which no tier depends. The same question
 * has the same answer, and a new rule on such a column is an error. Only a doubt about such a column can no longer be
 * judged, because the other reading holds its values.
 * @param uses how the columns of the inventory were read.
 */
export function omitUnusedCells(
  inventory: Inventory,
  uses: readonly ColumnUse[],
  tiers: TierTable | undefined,
): Inventory {
  const { listedVms, otherReading } = inventory;
  if (!listedVms) return inventory;
  const tester = new RuleTester(listedVms, inventory.file, "VM");
  const reduceSource = memoize((source: VmSource) => {
    const vms = listedVms.filter((vm) => listRows(vm).some((row) => row.table === source));
    const own = uses.filter((use) => use.file === source.file && hasRole(use));
    const tested = tiers ? listTestedColumns(source, vms, tiers, tester) : [];
    // The names may come from a column without a role, such as "Application".
    const names = source.header.findIndex((_, i) => vms.every((vm) => vm.row && readCell(vm.row, i) === vm.name));
    const isKept = source.header.map(
      (header, i) =>
        i === names ||
        tested.includes(i) ||
        header === source.provisionedHeader ||
        own.some((use) => use.header === header && use.column === formatColumnIndex(i)),
    );
    const table: VmSource = {
      ...source,
      header: source.header.map((header, i) => (isKept[i] ? header : "")),
      tierColumns: (source.tierColumns ?? []).filter(({ index }) => isKept[index]),
    };
    return { table, isKept };
  });
  const reduceRow = ({ table: source, line, cells }: ListedRow): ListedRow => {
    const { table, isKept } = reduceSource(source);
    return { table, line, cells: isKept.map((kept, i) => (kept ? (cells[i] ?? "") : "")) };
  };
  const reduceVm = (vm: ListedVm): ListedVm => ({
    ...vm,
    ...(vm.row && { row: reduceRow(vm.row) }),
    ...(vm.otherRows && { otherRows: vm.otherRows.map(reduceRow) }),
  });
  return {
    ...inventory,
    listedVms: listedVms.map(reduceVm),
    ...(otherReading?.contents && {
      otherReading: otherReading.doubts.some(({ isOfUnusedColumn }) => isOfUnusedColumn)
        ? { doubts: otherReading.doubts }
        : { ...otherReading, contents: omitUnusedCells(otherReading.contents, uses, tiers) },
    }),
  };
}

/** Lists the indexes of the columns on which a tier can depend: those that rules test, and those that may name tiers. */
function listTestedColumns(source: VmSource, vms: readonly ListedVm[], table: TierTable, tester: RuleTester): number[] {
  const rules = listAllRules(table);
  const hasTierWithoutRule = rules.length > table.rules.length;
  const findTier = createTierFinder(table.tiers.map(({ name }) => name));
  const rows = vms.flatMap(listRows).filter((row) => row.table === source);
  const naming = (source.tierColumns ?? []).filter(
    ({ index, match }) =>
      match !== "similar" || hasTierWithoutRule || rows.some((row) => findTier(readCell(row, index))),
  );
  const tested = rules.flatMap(({ conditions }) => conditions.flatMap((one) => tester.listTestedColumns(source, one)));
  return [...naming, ...tested].map(({ index }) => index);
}
