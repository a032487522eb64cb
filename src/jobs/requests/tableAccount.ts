import type { SkippedQuoteRows } from "../../importers/inventory/mergeQuotes.js";
import type { ColumnUse } from "../../importers/tables/columns.js";
import { InputError } from "../../input/diagnostics/inputError.js";
import type { InvalidInputResult } from "../../input/diagnostics/inputProblem.js";
import type { Message } from "../../input/format/messages/message.js";
import { toProblemText } from "../../input/format/messages/problemText.js";

/** How the tables of a question were read. The library is given tables that are parsed already, and so has no account. */
export interface TableAccount {
  readonly columns?: readonly ColumnUse[] | undefined;
  /** The rows of the tables of quotes that hold none. */
  readonly skippedQuoteRows?: SkippedQuoteRows | undefined;
  /** The number of quotes that were read, if the job is given only the one that `--model` names. */
  readonly quoteCount?: number | undefined;
}

/** Adds to a result which column was used for what. */
export const addColumnUses = <Result extends object>(result: Result, { columns = [] }: TableAccount = {}): Result =>
  columns.length > 0 ? { ...result, columns } : result;

/**
 * Returns a plan for the machines in a file. If they fit on no host, a misread table may be the cause, so the error includes what is in doubt.
 * @throws InputError
 */
export function unwrapOrThrowWithDoubts<Plan extends object>(
  plan: Plan | InvalidInputResult,
  file: string,
  doubts: readonly Message[],
): Plan {
  if (!("problems" in plan)) return plan;
  const isAboutSizes = plan.problems.some((problem) => [file, "--host", "--quotes"].includes(problem.file));
  throw new InputError([
    ...plan.problems,
    ...(isAboutSizes ? doubts : []).map((message) => ({ file, path: "", ...toProblemText(message) })),
  ]);
}
