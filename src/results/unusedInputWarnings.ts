import type { ScenarioWarning } from "../cluster/scenarioSection.js";
import { runResultSchema } from "./runResult.js";

/** The code of the warning that a stated requirement could not be judged. The result is then inconclusive. */
export const UNCHECKED_REQUIREMENT_CODE = "requirement-not-checked";

/** The code of the warning that `capacity` has left a target to `plan`. The verdict is that of the other targets. */
export const UNJUDGED_TARGET_CODE = "target-left-to-plan";

/** The code of the warning that a file may have been misread. */
export const DOUBTFUL_INPUT_CODE = "check-input";

/** The code of the note that an answer also holds for the most demanding reading of its tables. */
export const HELD_DOUBT_CODE = "assumed-reading";

/** Selects the warnings of a result that make it inconclusive. */
export const listUncheckedRequirements = <Warning extends ScenarioWarning>({
  warnings,
}: {
  readonly warnings: readonly Warning[];
}): Warning[] => warnings.filter(({ code }) => code === UNCHECKED_REQUIREMENT_CODE);

/** The key `warnings` of a plan or a sizing. */
export const unusedInputWarningsField = runResultSchema.shape.warnings.describe(
  "The inputs that have no effect. With the code requirement-not-checked, the result is inconclusive.",
);
