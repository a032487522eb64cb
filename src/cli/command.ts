import type { Argv } from "yargs";
import type { Flags } from "../jobs/question/flagValues.js";
import type { QuestionTables } from "../jobs/question/questionTables.js";
import type { Job } from "../scenario/question/keyUses.js";
import type { ImportedScenarioKind } from "./configImport.js";
import { listKnownFlags, stringFlag } from "./flags/flagHelpers.js";
import { withFormatFlag } from "./flags/formatFlag.js";
import { FORCE_FLAG, SAVE_QUESTION_HELP } from "./flags/outputFlags.js";
import { withWorkerPoolFlags } from "./flags/workerPoolFlags.js";
import { REPLACING_FLAGS } from "./outputs/outputPathValidation.js";
import type { SortedArguments } from "./question/commandInput.js";

/** What a file in `commands/` exports. Its summary and examples are in `help/commandHelp.ts`. */
export interface Command {
  /** The command's name and positional arguments, in yargs' notation. */
  readonly command: string;
  /**
   * What the command makes of imported config files. Default: one cluster. Null if it reads no scenario.
   */
  readonly scope?: ImportedScenarioKind | null;
  /** The job whose keys it takes from a scenario. It then has `--save`. Default: those of `run`. */
  readonly job?: Job;
  /** True if it reads all keys of a scenario itself. */
  readonly readsWholeQuestion?: boolean;
  /** True if the notes on imported files never precede its answer on stdout. */
  readonly printsNotesToStderr?: boolean;
  /**
   * Reads the tables among its files, which `parseCommandInputs` and `handler` then get.
   * @throws InputError
   */
  readonly readTables?: (flags: Flags) => Promise<QuestionTables>;
  /** Turns a file among its arguments into the flag for what it holds. */
  readonly nameTables?: (flags: Flags) => Promise<Flags>;
  /** True if the command can run long and distributes its work. It then gets the flags for parallel computing. */
  readonly isLong?: boolean;
  /** The flags that take a list in this command, separated by commas or by repeating the flag. */
  readonly listFlags?: readonly string[];
  /** Returns the command that answers these flags instead, if any. */
  readonly delegateTo?: (flags: Flags) => Promise<"run" | "plan" | undefined>;
  /** Does the same for flags that only the other command knows. Returns its name and its arguments. */
  readonly passOn?: (argv: readonly string[], sorted: SortedArguments) => readonly string[] | undefined;
  readonly builder: (yargs: Argv) => Argv;
  /**
   * Parses the command's flags and files without doing any work.
   * @throws InputError
   */
  readonly parseCommandInputs?: (flags: Flags, tables: QuestionTables) => Promise<unknown>;
  readonly handler: (flags: Flags, tables: QuestionTables) => Promise<number>;
}

/** Whether a command takes exactly one scenario, which other files may accompany. */
export const takesOneScenario = ({ scope, command }: Command): boolean =>
  scope !== null && /[[<]scenario[\]>]$/.test(command);

/** Adds a command's own flags to a parser, and those that follow from them. */
export function withCommandFlags(parser: Argv, { builder, isLong, job }: Command): Argv {
  builder(parser);
  if (job && !listKnownFlags(parser).includes("save")) parser.option("save", stringFlag("Output:", SAVE_QUESTION_HELP));
  if (listKnownFlags(parser).some((flag) => REPLACING_FLAGS.includes(flag))) parser.option("force", FORCE_FLAG);
  if (listKnownFlags(parser).includes("json")) withFormatFlag(parser);
  return isLong ? withWorkerPoolFlags(parser) : parser;
}
