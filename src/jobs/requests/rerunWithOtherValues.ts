// Finds the stated inputs that a plan or a purchase does not depend on. These jobs read much that no scenario holds, so they are repeated.

import type { ScenarioWarning } from "../../cluster/scenarioSection.js";
import { catchInputProblems, unwrapOrThrowInputError } from "../../input/diagnostics/inputError.js";
import { createDesignProbe, listRequestValues } from "../../planner/request/droppedRequestValues.js";
import { toCommonPath } from "../../planner/request/requestInputs.js";
import { type RequestWithOverrides, resolveRequestKeys } from "../../planner/request/resolveRequestKeys.js";
import type { Assessment } from "../../results/assessmentSchema.js";
import { filterOverrides, getValueAtPath, joinOverridePath } from "../../scenario/commandLineOverrides.js";
import { SET_FLAG } from "../../scenario/overrides/flaggedFields.js";
import { parseAndNormalizeScenario } from "../../scenario/parseNormalizedDocument.js";
import { parseScenario } from "../../scenario/parseScenario.js";
import type { ScenarioFields } from "../../scenario/scenarioFields.js";
import { listStatedInputs } from "../../scenario/statedInputs.js";
import type { StatedValue } from "../../scenario/statedValues.js";
import { isWarnedOf, tryAlternatives } from "../../study/droppedValues/droppedValues.js";
import { explainDroppedValues, isServerOutageTime } from "../../study/droppedValues/explainDroppedValues.js";
import { haveSameFigures } from "../../study/droppedValues/haveSameFigures.js";
import { hasEffect, listSuspects, omitField, withdrawWarnings } from "../../study/droppedValues/probeSuspects.js";
import {
  isAboutVerdictsOnly,
  keepDoubtsOfMetTargets,
  warnOfUnusedInputs,
  withUncheckedTargets,
} from "../../study/unusedInputs/findUnusedInputs.js";

interface Advice {
  readonly warnings?: readonly ScenarioWarning[];
  readonly assessment?: Assessment | null | undefined;
}

/**
 * Answers a request. It may throw `InputError`.
 * @param omitted the option of a purchase to leave out, if any. No scenario holds those.
 */
type AnswerFn<Request, Answer> = (request: Request, omitted?: string) => Answer;

/** Returns undefined if the changed request is invalid. */
function answerAgain<Request extends RequestWithOverrides, Result extends Advice>(
  request: Request,
  answer: (request: Request) => Result,
): Result | undefined {
  const again = catchInputProblems(() => ({ result: answer(unwrapOrThrowInputError(resolveRequestKeys(request))) }));
  return "problems" in again ? undefined : again.result;
}

/** A stack turns the flag for a cluster's key into a default. */
const getField = ({ path }: StatedValue): string => path.join(".").replace(/^defaults\./, "");

function withValue<Request extends RequestWithOverrides>(
  request: Request,
  value: StatedValue,
  other: unknown,
): Request {
  const path = request.overrides?.[getField(value)] === undefined ? joinOverridePath(value.path) : getField(value);
  return { ...request, overrides: { ...request.overrides, [path]: JSON.stringify(other) } };
}

/** Returns a request without a field. If a flag or `needs:` overrides the value at the top of its file, only that value goes. */
function omitInput<Request extends RequestWithOverrides>(
  request: Request,
  field: string,
  omitsEmptyBlocks: boolean,
): { without: Request; isOverridden: boolean } {
  const { text = "{}", fileName = "", catalog, overrides = {} } = request;
  const file = parseAndNormalizeScenario(text, fileName, catalog).data;
  const stated = Object.keys(listStatedInputs(file, overrides)).filter((path) => toCommonPath(path) === field);
  const isOverridden =
    toCommonPath(`needs.${field}`) === field &&
    getValueAtPath(file, [field]) !== undefined &&
    (stated.length > 1 || field in overrides);
  const paths = isOverridden ? [field] : stated;
  const inFile = paths.filter((path) => getValueAtPath(file, path.split(".")) !== undefined);
  const rest = inFile.reduce((data, path) => omitField(data, path.split("."), omitsEmptyBlocks), file);
  const without = {
    ...request,
    ...(inFile.length > 0 && { text: JSON.stringify(rest) }),
    overrides: filterOverrides(overrides, (key) => isOverridden || !paths.includes(key === "mtbf" ? "node" : key)),
  };
  return { without, isOverridden };
}

/** The keys of advice that repeat a suspect. A priced loss of data is in each total. */
const ECHOES_OF_SUSPECTS = [
  "added",
  "dataLossCost",
  "delivery",
  "isRateAssumed",
  "orderEvery",
  "restoreRate",
  "scope",
  "seed",
];

/** The keys that hold sentences or the name of a design. A design is known by its nodes, its bill and its figures. */
const WORDS = ["assumed", "because", "id", "messages", "reasons", "rules", "settings"];

/**
 * Takes back each warning of a reason that the probe refutes. Without such a warning, it repeats nothing.
 * @param request with resolved keys.
 * @returns the warnings that remain.
 */
export function confirmSuspects<Request extends RequestWithOverrides, Result extends Advice>(
  request: Request,
  result: Result,
  answer: AnswerFn<Request, Result>,
): ScenarioWarning[] {
  const isUsed = (field: string): boolean => {
    const select = (one: Result): unknown => (isAboutVerdictsOnly(field) ? one.assessment : one);
    const isSame = (changed: Request, omitted?: string): boolean | undefined => {
      const again = answerAgain(changed, (one) => answer(one, omitted));
      return again && haveSameFigures(select(again), select(result), [...ECHOES_OF_SUSPECTS, ...WORDS]);
    };
    const [block, option] = field.split(".");
    if (block === "purchase") return isSame(request, option) === false;
    const { without, isOverridden } = omitInput(request, field, false);
    return hasEffect(
      isOverridden ? undefined : listRequestValues(request).find((value) => toCommonPath(getField(value)) === field),
      {
        // A block may be invalid without its only key.
        isSameWithout: () => isSame(without) ?? isSame(omitInput(request, field, true).without),
        isSameWith: (value, other) => isSame(withValue(request, value, other)),
      },
    );
  };
  return withdrawWarnings(result.warnings ?? [], listSuspects(result.warnings).filter(isUsed));
}

interface AdviceOutcome {
  readonly result: Advice;
  readonly areTargetsMet: boolean;
  /** The recommendation as a scenario. A value that this uses needs no repetition. */
  readonly document?: ScenarioFields | undefined;
}

/** The fields for which the scenario of a recommendation does not tell whether the answer depends on them. */
interface ProbeExceptions {
  /** Matches the fields that need no test. */
  readonly alwaysUsed?: RegExp | undefined;
  /** Matches the fields whose flags are tested by repeating the answer, even if that scenario uses them. */
  readonly alwaysRepeated?: RegExp;
}

/**
 * Answers a request, and warns of each stated value that the answer does not depend on.
 * @param request with resolved keys.
 */
export function answerAndReportDroppedValues<Request extends RequestWithOverrides, Outcome extends AdviceOutcome>(
  request: Request,
  answer: AnswerFn<Request, Outcome>,
  { alwaysUsed, alwaysRepeated }: ProbeExceptions,
): Outcome {
  const outcome = answer(request);
  const { result, document } = outcome;
  const { warnings = [], assessment } = result;
  const confirmed = confirmSuspects(request, result, (...question) => answer(...question).result);
  const probe = createDesignProbe(request, () => document);
  const isDropped = (value: StatedValue): boolean => {
    const field = getField(value);
    if (alwaysUsed?.test(field) || isWarnedOf(value, warnings)) return false;
    const isSame = (other: unknown): boolean | undefined => {
      const again = answerAgain(withValue(request, value, other), (one) => answer(one).result);
      return again && haveSameFigures(again, result);
    };
    if (value.isFlag && alwaysRepeated?.test(field)) return tryAlternatives(value, isSame) === "dropped";
    const path = request.overrides?.[field] === undefined ? joinOverridePath(value.path) : field;
    const use = probe(value);
    // The planner explains its own flags.
    const isOpen = /^(prices|defaults)\b/.test(path) || value.name.startsWith(SET_FLAG) || isServerOutageTime(value);
    if (use === "used" || (use === "unknown" && !(value.isFlag && isOpen))) return false;
    return tryAlternatives(value, isSame) === "dropped";
  };
  const dropped = listRequestValues(request).filter(isDropped);
  if (dropped.length === 0 && confirmed.length === warnings.length) return outcome;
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
      warnings: [...warnOfUnusedInputs(unused), ...confirmed],
      ...(assessment && { assessment: withUncheckedTargets(assessment, unused) }),
    },
    areTargetsMet: outcome.areTargetsMet && unused.every(({ wouldMiss }) => !wouldMiss?.length),
  };
}
