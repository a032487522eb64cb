import { createInputError, extractInputProblems, unwrapOrThrowInputError } from "../input/diagnostics/inputError.js";
import type { InvalidInputResult } from "../input/diagnostics/inputProblem.js";
import { planJob } from "../jobs/plan.js";
import { resolveDesignOrThrow, resolveStackDesignsOrThrow } from "../jobs/requests/resolveScenarioDesigns.js";
import { registerTaskFunction } from "../kernel/tasks/taskPool.js";
import type { ExpectedMetricCheck } from "../results/verifyResultSchema.js";
import type { ScenarioOverrides } from "../scenario/commandLineOverrides.js";
import { parseScenario } from "../scenario/parseScenario.js";
import type { SolverRunOptions } from "../study/method/solverRunOptions.js";
import { checkExpectedMetricValues } from "../study/verify/checkExpectations.js";
import {
  verifyDrillExpectations,
  verifyExperimentExpectations,
  verifyScenarioExpectations,
  verifyStackExpectations,
} from "../study/verify/verifyScenario.js";
import { loadPresetCatalog } from "./presetCatalog.js";

/** The text of a scenario, and the options for verifying it. */
interface VerifyRequest {
  readonly text: string;
  readonly fileName: string;
  readonly overrides?: ScenarioOverrides;
  /** Undefined means the scenario's own seed. */
  readonly seeds: readonly string[] | undefined;
  readonly options: SolverRunOptions;
}

/**
 * The task that checks a scenario's expected values against its drill, plan, experiment or metrics. It returns the
 * checks, or the scenario's problems.
 */
export const verifyScenarioTask = registerTaskFunction(
  "verify",
  (request: VerifyRequest): ExpectedMetricCheck[] | InvalidInputResult => {
    try {
      return runChecks(request);
    } catch (error) {
      return { problems: extractInputProblems(error) };
    }
  },
);

function runChecks({ text, fileName, overrides = {}, seeds, options }: VerifyRequest): ExpectedMetricCheck[] {
  const catalog = loadPresetCatalog();
  const parsed = unwrapOrThrowInputError(parseScenario(text, fileName, catalog, overrides));
  const input = parsed.scenario;
  const { drill, needs, expect, seed } = input;
  if (expect.length === 0 && !needs)
    throw createInputError(
      fileName,
      "has no expect section, so there is nothing to verify",
      "expect: [{figure: availability, value: 99.99%}]",
    );
  if (drill) return verifyDrillExpectations(input, drill, seeds ?? [seed]);
  if (needs) {
    const { result } = planJob({
      kind: input.stack ? "stackPlan" : "plan",
      scenario: { text, fileName, catalog, overrides },
    });
    return checkExpectedMetricValues(expect, result, null);
  }
  const stack = resolveStackDesignsOrThrow(parsed);
  if (stack) return verifyStackExpectations(stack, seeds ?? [seed], options);
  const { scenario, design } = resolveDesignOrThrow(parsed);
  if (scenario.experiment)
    return verifyExperimentExpectations(scenario, design, scenario.experiment, seeds ?? [scenario.seed]);
  return verifyScenarioExpectations(scenario, design, seeds ?? [scenario.seed], options);
}

/** Returns the run options for verification: a relative precision of 2%, within `maxEvents` events. */
export function createVerifyRunOptions(options: SolverRunOptions, maxEvents: number): SolverRunOptions {
  return { ...options, precision: 0.02, maxEvents, mttfEvents: 3 * maxEvents };
}
