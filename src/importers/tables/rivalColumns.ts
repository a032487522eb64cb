// Decides between columns that fit the same role, and names them if they differ.

import { advice, say } from "../../input/format/messages/message.js";
import { maxBy, sumBy } from "../../kernel/collections.js";
import type { Candidate } from "./assignRoles.js";
import { compareCandidates } from "./assignRoles.js";
import { columnChoice } from "./columnChoices.js";
import type { Column } from "./columns.js";
import { nameColumns } from "./columns.js";
import type { NumberReader, Table } from "./table.js";

/** The amount in each row of a column; undefined where it has none, or none that can be read. */
type Amounts = readonly (number | undefined)[];

/** Two columns may give one size in different units, rounded. */
const TOLERANCE = 0.025;

export const sumAmounts = (amounts: Amounts): number => sumBy(amounts, (amount = 0) => amount);

/** Whether a column says anything that the one in use does not. */
export const contradicts = (other: Amounts, used: Amounts, tolerance = TOLERANCE): boolean =>
  other.some((amount, i) => amount !== undefined && !(Math.abs(amount - used[i]!) <= tolerance * amount));

/** Lists the columns that compete for a role. There are none if the user has decided. */
export const listRivals = <Role extends string>(table: Table<Role>, role: Role): Candidate[] =>
  table.isChosen(role)
    ? []
    : table.candidates[role].filter(({ match }) => (match === "similar") === table.isGuessed(role));

/** Warns that a column was read in place of others. */
export function warnOfRivals(
  table: Table<string>,
  role: string,
  used: Column,
  others: readonly Pick<Candidate, "column" | "fits">[],
): void {
  const fitting = others.find(({ fits }) => fits)?.column;
  const hint = fitting ? advice` To change that, use ${columnChoice(role, table.identify(fitting))}.` : "";
  for (const { column } of others) table.accountedFor.add(column.index);
  if (others[0])
    table.warnings.push(
      say`${table.describeColumn(used)} was used, and not ${nameColumns(
        others.map(({ column }) => column),
        "or",
      )}, which ${others[1] ? "differ" : "differs"}.${hint}`,
    );
}

/**
 * Gives a role the most specific of its columns, and among equally specific ones the most cautious.
 * @param cautious which amounts err on the safe side.
 * @param rivals the best first. Default: all.
 */
export function settleRivals<Role extends string>(
  table: Table<Role>,
  role: Role,
  cautious: "larger" | "smaller",
  createReader: (column: Column) => NumberReader,
  rivals: readonly Candidate[] = listRivals(table, role),
): void {
  if (!rivals[1]) return;
  const read = rivals.map((rival) => ({ ...rival, amounts: table.tryColumn(rival.column, createReader) }));
  const first = read[0]!;
  const countFilled = (amounts: Amounts): number => amounts.filter((amount) => amount !== undefined).length;
  const peers = read.filter(
    (one) =>
      compareCandidates(one, first) === 0 &&
      contradicts(one.amounts, first.amounts) &&
      countFilled(one.amounts) >= countFilled(first.amounts),
  );
  const used = maxBy([first, ...peers], ({ amounts }) => sumAmounts(amounts) * (cautious === "larger" ? 1 : -1));
  table.columns[role] = used.column;
  for (const { column, amounts } of read) if (countFilled(amounts) > 0) table.explained.add(column.index);
  const others = read.filter(({ amounts }) => contradicts(amounts, used.amounts));
  warnOfRivals(table, role, used.column, others);
}
