// A table that can be read in two ways is read in both. The jobs check their answer against the more demanding reading.

import type { Message } from "../../input/format/messages/message.js";

/** A role for a column, as `--columns` gives it. */
export interface ColumnChoice {
  readonly role: string;
  /** Its header or its number. */
  readonly name: string;
}

/** Something in a table that could ask for more than was read. */
export interface Doubt {
  /** A clause that follows "if". */
  readonly condition: string;
  /** How to settle it either way: a sentence with the period before it, and without its own. */
  readonly remedy: Message;
  /** What makes the reader take the condition for true. Absent if only an edit of the table can. */
  readonly choices?: readonly ColumnChoice[];
  /** True if the other reading takes its figures from a column that has no role. */
  readonly isOfUnusedColumn?: true;
  /** The table's warning about it, which an answer that has judged the doubt leaves out. */
  readonly warning?: string;
  /** Present if it matters only to a recovery, or only to a rule that tests this column. */
  readonly matters?: "recovery" | { readonly column: string };
}

/** The doubts about a table, and what it holds if all of them are true. */
export interface OtherReading<Contents> {
  readonly doubts: readonly Doubt[];
  /** Absent if the table cannot be read in that way. */
  readonly contents?: Contents;
}
