import type { RunResult } from "../../src/results/runResult.js";
import { buildDesignFromScenario } from "../../src/study/design/buildDesignFromScenario.js";
import type { ScenarioWithDesign } from "../../src/study/design/scenarioWithDesign.js";
import { evaluateDesign } from "../../src/study/evaluateDesign.js";
import { DEFAULT_RUN_OPTIONS, type SolverRunOptions } from "../../src/study/method/solverRunOptions.js";
import { parseValidScenario } from "./fixtures.js";

/** Evaluates a scenario that must be valid. */
export function evaluateScenarioText(text: string, options: Partial<SolverRunOptions> = {}): RunResult {
  const { scenario, design } = parseQuestion(text);
  return evaluateDesign(scenario, design, { ...DEFAULT_RUN_OPTIONS, ...options });
}

/**
 * Evaluates a valid scenario for a test that reads only long-run figures. It skips what often takes most of the time: the simulated time to
 * the first outage and, in an exact solution, the transient analysis, the sensitivities and the distribution of yearly downtime.
 */
export function evaluateLongRun(text: string, options: Partial<SolverRunOptions> = {}): RunResult {
  const { scenario, design } = parseQuestion(text);
  const horizon = options.method === "exact" ? 1 : scenario.horizon;
  return evaluateDesign({ ...scenario, horizon }, design, {
    ...DEFAULT_RUN_OPTIONS,
    mttfEvents: 0,
    exact: { insight: false },
    ...options,
  });
}

function parseQuestion(text: string): ScenarioWithDesign {
  const found = buildDesignFromScenario(parseValidScenario(text));
  if ("validationErrors" in found) throw new Error(JSON.stringify(found.validationErrors));
  return found;
}
