// Reads the tier that a list of VMs states for each of them.

import { quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { advice, type Message, say } from "../../input/format/messages/message.js";
import { joinWithAnd } from "../../input/format/wordingHelpers.js";
import { groupBy, unique } from "../../kernel/collections.js";
import type { ListedRow, VmSource } from "../inventory/inventoryTypes.js";
import { columnChoice } from "../tables/columnChoices.js";
import { NO_VALUE } from "../tables/columns.js";
import { ALL_TARGET_KINDS } from "../tables/targetColumns.js";
import { listRows, type RuleTester, readCell, type TierCandidate } from "./ruleTests.js";
import { createTierFinder } from "./tierNames.js";
import type { TierTable } from "./tierTable.js";

/** The known tier that a VM states, and any cell of it that names an unknown one. */
interface StatedTierOfVm {
  readonly tier: string | undefined;
  readonly unknown: { readonly row: ListedRow; readonly header: string; readonly text: string } | undefined;
}

/** Finds the tier that each VM states. One that states several, in several rows, is in the strictest. */
export function readStatedTiers(
  vms: readonly TierCandidate[],
  { tiers, rules }: TierTable,
  tester: RuleTester,
): { readonly stated: StatedTierOfVm[]; readonly warnings: Message[] } {
  const warnings: Message[] = [];
  const findTier = createTierFinder(tiers.map(({ name }) => name));
  const needsColumn = tiers.some(({ name }) => !rules.some(({ tier }) => tier === name));
  const tested = unique(rules.flatMap(({ conditions }) => conditions.flatMap(({ column }) => column ?? [])));

  /** Takes the likeliest column that names tiers of the table. One such as "Criticality" counts only if rules cannot do. */
  const chooseColumn = (source: VmSource, rows: readonly ListedRow[]): number | undefined => {
    const {
      header,
      tierHeader,
      tierColumns = tierHeader ? [{ index: header.indexOf(tierHeader), match: "exact" }] : [],
    } = source;
    const isTested = (index: number) => tested.some((name) => tester.findColumn(source, name)?.index === index);
    const fitting = tierColumns.filter(({ index, match }) => {
      const texts = unique(rows.map((row) => readCell(row, index))).filter(
        (text) => findTier(text) ?? !NO_VALUE.test(text),
      );
      return texts.some(findTier) && (match === "exact" || texts.every(findTier));
    });
    const used =
      fitting.find(({ match }) => match !== "similar" || needsColumn) ??
      tierColumns.find(({ match, index }) => match === "exact" && !isTested(index));
    const differs = (index: number): boolean =>
      rows.some(
        (row) =>
          readCell(row, index) && (findTier(readCell(row, index)) ?? "") !== findTier(readCell(row, used?.index)),
      );
    const others = tierColumns.filter(
      (one) =>
        one !== used &&
        (one.match !== "similar" || fitting.includes(one) || (needsColumn && !used)) &&
        !isTested(one.index) &&
        differs(one.index),
    );
    const names = joinWithAnd(
      others.map(({ index }) => quoteValueForMessage(header[index])),
      "or",
    );
    const better = others.find((one) => fitting.includes(one));
    const hint = better ? advice` To change that, use ${columnChoice("tier", header[better.index]!)}.` : "";
    if (used && (others[0] || used.match === "similar"))
      warnings.push(
        say`The VMs' tiers were read from the column ${quoteValueForMessage(header[used.index])}${names && `, and not from ${names}`}.${hint}`,
      );
    else if (others[0])
      warnings.push(
        say`The VMs' tiers were not read from the column ${names}${better ? "" : ", which names tiers that the table of tiers lacks"}.${hint}`,
      );
    return used?.index;
  };

  const bySource = groupBy(vms.flatMap(listRows), ({ table }) => table);
  const columns = new Map([...bySource].map(([source, rows]) => [source, chooseColumn(source, rows)]));
  const never = Number.MAX_VALUE;
  const strictest = tiers.toSorted(
    (a, b) => ALL_TARGET_KINDS.map((kind) => (a[kind] ?? never) - (b[kind] ?? never)).find(Boolean) ?? 0,
  );
  const torn: string[] = [];
  const stated = vms.map((vm): StatedTierOfVm => {
    const cells = listRows(vm).map((row) => {
      const index = columns.get(row.table) ?? -1;
      const header = row.table.header[index] ?? "";
      return {
        row,
        header,
        text: row === vm.row && header === row.table.tierHeader ? (vm.tier ?? "") : readCell(row, index),
      };
    });
    // A program may have set the tier of a VM whose table has no such column.
    const texts = [...cells.map(({ text }) => text), vm.row?.table.tierHeader ? "" : (vm.tier ?? "")];
    const named = unique(texts.flatMap((text) => findTier(text) ?? []));
    const tier = named[1] ? strictest.find(({ name }) => named.includes(name))!.name : named[0];
    if (named[1])
      torn.push(
        `${quoteValueForMessage(vm.name)} is listed in the tiers ${joinWithAnd(named)}, and counts in ${tier}, the strictest`,
      );
    return { tier, unknown: cells.find(({ text }) => !findTier(text) && !NO_VALUE.test(text)) };
  });
  if (torn[0]) warnings.push(`${torn[0]}${torn[1] ? `; likewise ${torn.length - 1} more` : ""}.`);
  return { stated, warnings };
}
