import type { Flags } from "../../jobs/question/flagValues.js";
import type { SplitQuestion } from "../../scenario/question/splitQuestion.js";

/** A table, and the flag that takes a table of its kind. */
interface FlaggedTable {
  readonly file: string;
  readonly flag: string;
}

/** What the user has stated for a command. */
export interface CommandInput {
  /** The scenario, if the command was given exactly one. */
  readonly scenario?: { readonly file: string; readonly text: string; readonly split: SplitQuestion };
  /** The flags on the command line, without defaults. */
  readonly typed: Flags;
  /** True if the user asked `capacity`, even where it has another command answer. */
  readonly isPurchase?: boolean;
  /** The tables on the command line that are for another job. */
  readonly unusedTables?: readonly FlaggedTable[];
}

/** A command's arguments, with a flag for each table that needs one. */
export interface SortedArguments {
  readonly argv: readonly string[];
  /** The inventory or the history of load, if it is given beside a scenario. It is no longer in `argv`. */
  readonly subject: readonly string[];
  /** The tables that the command has no use for. */
  readonly unused: readonly FlaggedTable[];
}
