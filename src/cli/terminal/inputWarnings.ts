import type { ScenarioWarning } from "../../cluster/scenarioSection.js";
import { formatInputError, type Problem } from "../../input/diagnostics/inputProblem.js";
import { ASSUMED_INPUT_WARNING_CODE, INPUT_NOTICE_CODE } from "../../study/warnings/inputWarnings.js";
import { withFlagAsTyped } from "../flags/flagAliases.js";
import { getReproductionArgs } from "../parallel/reproductionArgs.js";
import { printDiagnostic } from "./printDiagnostic.js";

/** The lines already printed, per invocation. A command reads its scenario several times. */
const printed = new WeakMap<object, Set<string>>();

/** Prints the warnings about a scenario's input to stderr, each once per invocation. Use it where no result lists them. */
export function printInputWarnings(warnings: readonly Problem[] = []): void {
  for (const warning of warnings)
    printOnce({
      code: INPUT_NOTICE_CODE,
      text: formatInputError(withFlagAsTyped(warning, getReproductionArgs())),
    });
}

/** Prints to stderr, once per invocation, what hasim assumes because the input does not say. */
export const printAssumption = (text: string): void => printOnce({ code: ASSUMED_INPUT_WARNING_CODE, text });

function printOnce(warning: ScenarioWarning): void {
  const seen = printed.get(getReproductionArgs()) ?? new Set<string>();
  printed.set(getReproductionArgs(), seen);
  if (!seen.has(warning.text)) printWarning(warning);
  seen.add(warning.text);
}

/** Prints a warning to stderr, for an output that does not list it. */
export const printWarning = ({ code, text }: ScenarioWarning): void => printDiagnostic(`warning: ${text} [${code}]`);
