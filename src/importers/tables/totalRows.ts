import { catchUnparsable, UnparsableFileError } from "../../input/configFiles/configFileText.js";
import { maxBy } from "../../kernel/collections.js";
import type { Column } from "./columns.js";
import { splitWords } from "./columns.js";
import { quoteLabel } from "./rowLabels.js";
import type { SheetRow } from "./sheets.js";
import type { Table } from "./table.js";
import type { TableReading } from "./tableReading.js";

/** A label that no machine has. It may go on, as in "Total (3 VMs)". */
const ONLY_TOTAL =
  /^(?:(?:grand[ -]?|sub-?)?totals?|gesamt(?:summe|ergebnis)?|(?:zwischen)?summe|totaal|totale)\s*(?:[:(].*)?$/i;
const TOTAL_WORDS = new Set("total totals subtotal sum summe gesamt ergebnis all overall".split(" "));

export const isOnlyTotal = (label: string): boolean => ONLY_TOTAL.test(label);
export const saysTotal = (label: string): boolean =>
  isOnlyTotal(label) || splitWords(label).some((word) => TOTAL_WORDS.has(word));

/** The amounts in a row that a total would add up, each undefined if the row lacks it. */
export interface RowAmounts {
  readonly amounts: readonly (number | undefined)[];
  readonly count: number;
}

interface Entry extends RowAmounts {
  readonly row: SheetRow;
  readonly label: string;
  /** Whether its label is empty or speaks of a total. */
  readonly mayBeTotal: boolean;
  isSum: boolean;
}

/** A total may have been rounded. */
const TOLERANCE = 0.005;

/** The sums of some rows, with and without their counts. */
class Sums {
  rows = 0;
  unnamed = 0;
  private items = 0;
  private readonly plain: number[] = [];
  private readonly weighted: number[] = [];

  add({ amounts, count, label }: Entry, sign = 1): this {
    this.rows += sign;
    this.items += sign * count;
    if (!label) this.unnamed += sign;
    for (const [i, amount = 0] of amounts.entries()) {
      this.plain[i] = (this.plain[i] ?? 0) + sign * amount;
      this.weighted[i] = (this.weighted[i] ?? 0) + sign * amount * count;
    }
    return this;
  }

  equals({ amounts }: Entry): boolean {
    const matches = (sums: readonly number[]) =>
      amounts.every((amount, i) => amount === undefined || Math.abs(amount - sums[i]!) <= TOLERANCE * amount);
    return (
      amounts.some(Boolean) && ((this.items > 1 && matches(this.weighted)) || (this.rows > 1 && matches(this.plain)))
    );
  }
}

const isTotal = ({ isSum, label, amounts }: Entry): boolean =>
  isSum || isOnlyTotal(label) || (saysTotal(label) && amounts.every((amount) => amount === undefined));

const sumEntries = (entries: readonly Entry[]): Sums => entries.reduce((sums, entry) => sums.add(entry), new Sums());

/** Marks each row that may be a total and is the sum of all other rows, or of those since the last total. */
function markSums(entries: readonly Entry[]): void {
  const all = sumEntries(entries.filter((entry) => !isTotal(entry)));
  let block = new Sums();
  for (const entry of entries) {
    if (entry.mayBeTotal && !entry.isSum) {
      const wasCounted = !isTotal(entry);
      if (wasCounted) all.add(entry, -1);
      // Below a merged cell, rows have no name either.
      entry.isSum = all.equals(entry) || (block.equals(entry) && (entry.label !== "" || block.unnamed === 0));
      if (wasCounted && !entry.isSum) all.add(entry);
    }
    block = isTotal(entry) ? new Sums() : block.add(entry);
  }
}

/**
 * Leaves out the totals and subtotals among some rows, and warns of the rows that are in doubt. A row is a total if it is
 * the sum of others and its name is empty or says so, or if it is called nothing but a total.
 * @param read may throw, as for a label among the numbers.
 */
export function dropTotals<Role extends string>(
  table: Table<Role>,
  rows: readonly SheetRow[],
  name: Column | undefined,
  read: (row: SheetRow) => RowAmounts,
  reading: TableReading,
): SheetRow[] {
  const labels = rows.map((row) => {
    const first = String(row.cells.find((cell) => cell !== ""));
    return isOnlyTotal(first) ? first : table.readText(row, name) || (saysTotal(first) ? first : "");
  });
  const hasNames = 2 * labels.filter(Boolean).length >= rows.length;
  const entries = rows.map((row, i): Entry => {
    const label = labels[i]!;
    const amounts = catchUnparsable(() => read(row));
    const mayBeTotal = label ? saysTotal(label) : hasNames;
    // The reader reports a bad cell in a row that stays.
    const known = amounts instanceof UnparsableFileError ? { amounts: [Number.NaN], count: 1 } : amounts;
    return { ...known, row, label, mayBeTotal, isSum: false };
  });
  // Subtotals stand below or above their rows, and must be known before the total that spans them.
  if (entries.some(({ mayBeTotal }) => mayBeTotal))
    for (const order of [entries, entries.toReversed(), entries]) markSums(order);
  const kept = entries.filter((entry) => !isTotal(entry));
  reading.skipped.totals += entries.length - kept.length;
  const describe = ({ row, label }: Entry) => {
    const quoted = quoteLabel(table, row, label);
    return `${table.describeRow(row)}${quoted ? ` (${quoted})` : ""}`;
  };
  const stale = entries.find((entry) => isTotal(entry) && !entry.isSum && entry.amounts.some(Boolean));
  if (stale && kept.length > 1)
    reading.rowWarnings.push(
      `${describe(stale)} was left out as a total, but the other rows do not add up to it. Check that none is missing.`,
    );
  const largest = kept.length > 1 && maxBy(kept, ({ amounts }) => amounts.find(Boolean) ?? 0);
  if (largest && !entries.some(({ isSum }) => isSum)) {
    const others = kept.filter((entry) => entry !== largest);
    const areSeveral = others.length > 1 && others.some(({ label }) => !label || label !== others[0]!.label);
    const isSum = areSeveral && sumEntries(others).equals(largest);
    const isAlone = others.every(({ amounts }) => amounts[0] !== largest.amounts[0]);
    if (isSum || (largest.mayBeTotal && isAlone))
      reading.rowWarnings.push(
        `${describe(largest)} was counted, but ${isSum ? "is the sum of the other rows" : "looks like a total"}. If it is a total, call it Total.`,
      );
  }
  return kept.map(({ row }) => row);
}
