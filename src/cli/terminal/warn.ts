import { printable } from "../../input/diagnostics/printable.js";
import { formatProblem, type Problem } from "../../input/diagnostics/problem.js";
import { AMBIGUOUS_INPUT } from "../../study/inputWarnings.js";
import { wordsOfCall } from "../parallel/call.js";

/** The lines already printed, per invocation. A command reads its scenario several times. */
const printed = new WeakMap<object, Set<string>>();

/** Prints warnings about ambiguous input to stderr, each once per invocation. Use it where no result lists them. */
export function printInputWarnings(warnings: readonly Problem[] = []): void {
  const seen = printed.get(wordsOfCall()) ?? new Set<string>();
  printed.set(wordsOfCall(), seen);
  for (const warning of warnings) {
    const line = `warning: ${formatProblem(warning)} [${AMBIGUOUS_INPUT}]\n`;
    if (!seen.has(line)) process.stderr.write(printable(line));
    seen.add(line);
  }
}
