// The one line in which an answer names the columns of a table that it did not use.

import { quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { advice, flag, forTerminal, type Message, say } from "../../input/format/messages/message.js";
import { listSome } from "../../input/format/wordingHelpers.js";

export interface UnusedColumn {
  /** Empty if it has none. */
  readonly header: string;
  /** Its position, from 0. */
  readonly index: number;
  /** What `--columns` calls it, if that may not be its header. */
  readonly name?: string;
  /** The choices that give it a role, if its header and its values fit one. */
  readonly hint?: Message | undefined;
}

/** The columns of one table that have no role. It holds none of their cells. */
export interface UnusedColumns {
  /** A file or a sheet, as in "Column A of …". */
  readonly place: string;
  readonly columns: readonly UnusedColumn[];
}

/** Beyond this many, the columns are only counted. No table that people keep is as wide. */
const MAX_NAMED = 200;

/** A header that `--columns` takes between single quotes, in any table. */
const PLAIN_HEADER = /^\p{L}[\p{L}\d _.()/%-]{0,39}$/u;

const nameColumn = ({ header, index }: UnusedColumn): string =>
  header ? quoteValueForMessage(header) : `#${index + 1}`;

/** Names the columns, with the flag that gives one a role. The list is empty if there is none. */
export function describeUnusedColumns({ place, columns }: UnusedColumns): Message[] {
  const [first, second] = columns;
  if (!first) return [];
  const names = listSome(columns.map(nameColumn), MAX_NAMED);
  const { name = first.header } = first;
  const example = second ? "HEADER" : PLAIN_HEADER.test(name) ? `'${name}'` : first.index + 1;
  const hint = columns.find((column) => column.hint)?.hint;
  const choice = hint ?? flag("--columns", `ROLE=${example}`);
  return [
    second
      ? say`Columns ${names} of ${place} were not used.${advice` To give one a role, use ${hint ? forTerminal("a flag like ") : ""}${choice}.`}`
      : say`Column ${names} of ${place} was not used.${advice` To give it a role, use ${choice}.`}`,
  ];
}
