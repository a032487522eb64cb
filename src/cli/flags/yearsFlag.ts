import { createInputError } from "../../input/diagnostics/inputError.js";
import { quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { parseDuration } from "../../input/units/duration.js";
import { isOfKind } from "../../input/units/quantityParser.js";
import { MAX_HORIZON_SECONDS } from "../../scenario/semanticChecks.js";

/**
 * Converts `--years`, a bare number or a duration, to a duration.
 * @throws InputError
 */
export function yearsToYaml(text: string): string {
  const duration = [`${text}y`, text].find((candidate) => isOfKind(parseDuration(candidate)));
  if (duration === undefined)
    throw createInputError("--years", `${quoteValueForMessage(text)} is not a number of years (such as 10)`);
  const parsed = parseDuration(duration);
  if (!("value" in parsed)) throw createInputError("--years", parsed.message);
  if (parsed.value <= MAX_HORIZON_SECONDS) return duration;
  throw createInputError("--years", `${text} is above the limit of one million years`);
}
