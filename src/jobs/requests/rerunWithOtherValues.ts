// Finds the stated values that a purchase or a site's recovery does not depend on. These jobs read much that no scenario holds, so they are repeated.

import type { ScenarioWarning } from "../../cluster/scenarioSection.js";
import { catchInputProblems, unwrapOrThrowInputError } from "../../input/diagnostics/inputError.js";
import { createDesignProbe, listRequestValues } from "../../planner/request/droppedRequestValues.js";
import { type RequestWithOverrides, resolveRequestKeys } from "../../planner/request/resolveRequestKeys.js";
import type { Assessment } from "../../results/assessmentSchema.js";
import { joinOverridePath } from "../../scenario/commandLineOverrides.js";
import { SET_FLAG } from "../../scenario/overrides/flaggedFields.js";
import { parseScenario } from "../../scenario/parseScenario.js";
import type { RawScenarioFields } from "../../scenario/rawScenarioFields.js";
import type { StatedValue } from "../../scenario/statedValues.js";
import { isWarnedOf, tryAlternatives } from "../../study/droppedValues/droppedValues.js";
import { explainDroppedValues, isServerOutageTime } from "../../study/droppedValues/explainDroppedValues.js";
import { haveSameFigures } from "../../study/droppedValues/haveSameFigures.js";
import {
  keepDoubtsOfMetTargets,
  warnOfUnusedInputs,
  withUncheckedTargets,
} from "../../study/unusedInputs/findUnusedInputs.js";

interface AdviceOutcome {
  readonly result: {
    readonly warnings?: readonly ScenarioWarning[];
    readonly assessment?: Assessment | null | undefined;
  };
  readonly areTargetsMet: boolean;
  /** The recommendation as a scenario. A value that this uses needs no repetition. */
  readonly document?: RawScenarioFields | undefined;
}

/**
 * Answers a request, and warns of each stated value that the answer does not depend on.
 * @param request with resolved keys.
 * @param answer may throw `InputError`.
 * @param alwaysUsed matches the fields that need no such test.
 */
export function answerAndReportDroppedValues<Request extends RequestWithOverrides, Outcome extends AdviceOutcome>(
  request: Request,
  answer: (request: Request) => Outcome,
  alwaysUsed?: RegExp,
): Outcome {
  const outcome = answer(request);
  const { result, document } = outcome;
  const { warnings = [], assessment } = result;
  const probe = createDesignProbe(request, () => document);
  const isDropped = (value: StatedValue): boolean => {
    // A stack turns the flag for a cluster's key into a default.
    const field = value.path.join(".").replace(/^defaults\./, "");
    if (alwaysUsed?.test(field)) return false;
    const path = request.overrides?.[field] === undefined ? joinOverridePath(value.path) : field;
    const use = isWarnedOf(value, warnings) ? "used" : probe(value);
    // The planner explains its own flags.
    const isOpen = /^(prices|defaults)\b/.test(path) || value.name.startsWith(SET_FLAG) || isServerOutageTime(value);
    if (use === "used" || (use === "unknown" && !(value.isFlag && isOpen))) return false;
    const isSame = (other: unknown): boolean | undefined => {
      const overrides = { ...request.overrides, [path]: JSON.stringify(other) };
      const again = catchInputProblems(() =>
        answer(unwrapOrThrowInputError(resolveRequestKeys({ ...request, overrides }))),
      );
      return "problems" in again ? undefined : haveSameFigures(again.result, result);
    };
    return tryAlternatives(value, isSame) === "dropped";
  };
  const dropped = listRequestValues(request).filter(isDropped);
  if (dropped.length === 0) return outcome;
  const parsed = document && parseScenario(JSON.stringify(document), "", request.catalog);
  const scenario = parsed && "scenario" in parsed ? parsed.scenario : undefined;
  const unused = keepDoubtsOfMetTargets(
    explainDroppedValues(dropped, scenario, "nothing in this answer depends on it"),
    assessment,
  );
  return {
    ...outcome,
    result: {
      ...result,
      warnings: [...warnOfUnusedInputs(unused), ...warnings],
      ...(assessment && { assessment: withUncheckedTargets(assessment, unused) }),
    },
    areTargetsMet: outcome.areTargetsMet && unused.every(({ wouldMiss }) => !wouldMiss?.length),
  };
}
