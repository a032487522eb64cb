import { extractInputProblems, InputError } from "../../../input/diagnostics/inputError.js";
import type { PlanRequest } from "../../../planner/request/planRequest.js";
import { SET_FLAG } from "../../../scenario/overrides/flaggedFields.js";
import { parseScenario } from "../../../scenario/parseScenario.js";

/**
 * Runs a plan. If it fails, bad values for `--set` are reported under the keys of their fields, not those that they resolve to.
 * @throws InputError
 */
export function blameSetKeys<Result>({ text, fileName, catalog, overrides }: PlanRequest, plan: () => Result): Result {
  try {
    return plan();
  } catch (error) {
    const messages = extractInputProblems(error).map(({ message }) => message);
    const parsed = parseScenario(text, fileName, catalog, overrides);
    const own = ("problems" in parsed ? parsed.problems : []).filter(
      ({ file, message }) => file === SET_FLAG && messages.includes(message),
    );
    throw own.length > 0 ? new InputError(own) : error;
  }
}
