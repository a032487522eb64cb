// Names the columns that were not used, and could change the answer.

import { joinMessages } from "../../input/format/messages/combineMessages.js";
import { advice, forTerminal, type Message, say } from "../../input/format/messages/message.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { columnChoice, IGNORED_ROLE } from "./columnChoices.js";
import type { Column } from "./columns.js";
import { hasByteUnit, matchesAny, nameColumns } from "./columns.js";
import type { Table } from "./table.js";

/** What a kind of table says about the columns that it does not use. */
export interface UnusedColumnRules {
  /** Patterns for those that cannot change the answer. */
  readonly harmless: string;
  /** Whether a column matters although it may hold no numbers. */
  matters?(column: Column, table: Table<string>): boolean;
  /** The roles whose columns are added up if there are several. */
  readonly additive?: readonly string[];
}

/** A number in a column with one of these words is a label or a date, and no amount. */
const LABEL_WORDS = new Set(
  `id uuid uid index line pos position code serial sn sku year date time created updated uptime age version build os port
   ports vlan ip nic nics phone priority tier rack room`.split(/\s+/),
);

/** Whether a column holds amounts, and not labels, flags or the numbers of its rows. */
export function holdsAmounts(table: Table<string>, column: Column): boolean {
  if (hasByteUnit(column)) return column.sample.some((cell) => Number(cell) !== 0);
  if (!column.isNumeric || LABEL_WORDS.has(column.words.at(-1)!)) return false;
  const values = table.rows.map((row) => table.readText(row, column)).filter(Boolean);
  const isNumbering =
    (values.length > (column.index === 0 ? 2 : 4) || /^(|#|no|nr)$/.test(column.key)) &&
    values.every((text, i) => +text === i + 1);
  return !isNumbering && !values.every((text) => text === "0" || text === "1");
}

/** Returns the flags that give a column a role, if its header and its values fit one. */
function suggestRole(table: Table<string>, column: Column, { additive = [] }: UnusedColumnRules): Message | undefined {
  const role = Object.keys(table.candidates).find((one) =>
    table.candidates[one]!.some((candidate) => candidate.column.index === column.index && candidate.fits),
  );
  if (!role) return undefined;
  const kept = additive.includes(role) ? table.header.filter((one) => table.findUse(one)?.role === role) : [];
  return joinMessages(
    [...kept, column].map((one) => columnChoice(role, table.identify(one))),
    forTerminal(" ", " and "),
  );
}

const MAX_HINTS = 2;

/**
 * Says which of some unused columns could matter, and how to use or to dismiss them.
 * @param views the table with each set of roles that it was read with.
 */
export function warnOfUnusedColumns(
  views: readonly Table<string>[],
  unused: readonly Column[],
  rules: UnusedColumnRules,
): Message[] {
  const table = views[0]!;
  const couldMatter = (view: Table<string>, column: Column): boolean =>
    !matchesAny(column, rules.harmless) && (holdsAmounts(view, column) || rules.matters?.(column, view) === true);
  const doubtful = unused
    .filter(({ index }) => !views.some((view) => view.explained.has(index)))
    .filter(({ index }) => views.some((view) => couldMatter(view, view.header[index]!)))
    .map((column) => ({ column, hint: views.map((view) => suggestRole(view, column, rules)).find(Boolean) }));
  const hinted = doubtful.filter(({ hint }) => hint).slice(0, MAX_HINTS);
  const rest = doubtful.filter((one) => !hinted.includes(one)).map(({ column }) => column);
  return flattenAndDropFalsy(
    hinted.map(
      ({ column, hint }) =>
        say`${table.describeColumn(column)} was not used.${advice` If it should be, use ${hint!}; if not, use the role ${IGNORED_ROLE}.`}`,
    ),
    rest[0] &&
      say`${table.describeColumn(rest[0])} was not used${rest[1] ? `, nor ${rest[2] ? "were" : "was"} ${nameColumns(rest.slice(1))}` : ""}.${advice` If that is right, use ${columnChoice(IGNORED_ROLE, table.identify(rest[0]))}${rest[1] ? ", and so on" : ""}.`}`,
  );
}
