// The flags without effect that the warnings of a result do not cover.

import type { Flags } from "../../jobs/question/flagValues.js";
import { NO_EFFECT_WARNING_CODE } from "../../platforms/shared/settings/noEffectAndAssumptionWarnings.js";
import type { ClusterOrStackResult } from "../../results/comparableResult.js";
import { SET_FLAG } from "../../scenario/overrides/flaggedFields.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { getReproductionArgs } from "../parallel/reproductionArgs.js";
import { printWarning } from "../terminal/inputWarnings.js";
import { isFlagGiven } from "./flagAliases.js";

/** Prints a warning to stderr for each of these flags that the user gave. `reason` completes "because…". */
export function warnOfUnusedFlags(names: readonly string[], reason: string): void {
  for (const flag of names.filter((name) => isFlagGiven(name, getReproductionArgs())))
    printWarning({ code: NO_EFFECT_WARNING_CODE, text: `${flag} has no effect, because ${reason}` });
}

/** Prints a warning to stderr for each key that `--set` has given a scenario, and that the command does not read. */
export function warnOfUnusedSetKeys(
  { statedInputs = {} }: Scenario,
  isRead: (path: string) => boolean,
  reason: string,
): void {
  for (const [path, { name }] of Object.entries(statedInputs))
    if (name.startsWith(`${SET_FLAG} `) && !isRead(path))
      printWarning({ code: NO_EFFECT_WARNING_CODE, text: `${name} has no effect, because ${reason}` });
}

/**
 * Warns of the flags of a method that was not used.
 * @param results one for each design.
 */
export function warnOfUnusedMethodFlags(flags: Flags, results: readonly Pick<ClusterOrStackResult, "solver">[]): void {
  // The limit on states may be why the exact solver was not chosen.
  const isAllEpisodes = results.every(({ solver }) => solver === "episodes");
  const isChosen = flags.method === "auto" || (flags.method === "episodes" && !isAllEpisodes);
  const chainFlags = isChosen ? ["--phases"] : ["--phases", "--max-states"];
  if (results.every(({ solver }) => solver === "monte-carlo" || solver === "rare-event"))
    warnOfUnusedFlags(chainFlags, "the result was simulated (see --method exact)");
  if (isAllEpisodes) warnOfUnusedFlags(chainFlags, "failure episodes need no Markov chain (see --method exact)");
  if (!isChosen && results.every(({ solver }) => solver === "markov" || solver === "episodes"))
    warnOfUnusedFlags(["--runs", "--length", "--precision", "--max-events", "--warmup"], "nothing is simulated");
  else if (flags.runs !== "auto") warnOfUnusedFlags(["--precision"], "--runs sets the number of runs");
}
