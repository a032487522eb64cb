import { escapeControlChars } from "../../input/diagnostics/escapeControlChars.js";
import { InputError } from "../../input/diagnostics/inputError.js";
import { formatInputError, type Problem } from "../../input/diagnostics/inputProblem.js";
import { ComputationTooLargeError } from "../../kernel/computationTooLargeError.js";
import { quoteShellWord } from "../../report/format/assumptionsAndProvenance.js";
import { withFlagAsTyped } from "../flags/flagAliases.js";
import { stripLineNumberIfImported } from "../inputFiles.js";
import { getReproductionArgs } from "../parallel/reproductionArgs.js";
import { readPackageVersion } from "../version.js";
import { ExitCode } from "./exitCodes.js";
import { printDiagnostic } from "./printDiagnostic.js";

/**
 * Prints the error that ended a command, and returns the exit code for it.
 * @param argv the arguments, so that a flag is called by the name that the user typed.
 */
export function reportError(error: unknown, argv: readonly string[]): number {
  if (error instanceof InputError) {
    for (const problem of error.problems) printProblem(withFlagAsTyped(stripLineNumberIfImported(problem), argv));
    return ExitCode.INVALID_INPUT;
  }
  const message = error instanceof Error ? error.message : String(error);
  if (error instanceof ComputationTooLargeError) {
    printDiagnostic(`hasim: ${message}`);
    return ExitCode.INVALID_INPUT;
  }
  if (error instanceof RangeError && message === "Array buffer allocation failed") {
    printDiagnostic("hasim: out of memory; use fewer --nodes or --runs, or a shorter --horizon");
    return ExitCode.INVALID_INPUT;
  }
  printDiagnostic(`hasim ${readPackageVersion()}: internal error: ${message}`);
  const command = ["hasim", ...getReproductionArgs().map(quoteShellWord)].join(" ");
  process.stderr.write(escapeControlChars(`This is a bug in hasim. To reproduce it, run: ${command}\n`));
  if (process.env.HASIM_DEBUG && error instanceof Error) process.stderr.write(`${error.stack}\n`);
  return ExitCode.INTERNAL_ERROR;
}

const printProblem = (problem: Problem): void => printDiagnostic(formatInputError(problem), problem.suggestion);
