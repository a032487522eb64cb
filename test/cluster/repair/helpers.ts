import { expect } from "vitest";
import type { Estimate } from "../../../src/results/runResult.js";
import type { SolverRunOptions } from "../../../src/study/method/solverRunOptions.js";
import { evaluateLongRun } from "../../scenario/evaluateScenario.js";

/** Evaluates a scenario, exactly by default. */
export const evaluate = (text: string, how: Partial<SolverRunOptions> = { method: "exact" }) =>
  evaluateLongRun(text, how);

/** Options for plain Monte Carlo simulation with 99.9% confidence intervals. */
export const MONTE_CARLO = { method: "crude", level: 0.999, maxEvents: 3e5 } as const;

export function expectCovered({ low, high }: Estimate, value: number): void {
  expect(low).toBeLessThan(value);
  expect(high).toBeGreaterThan(value);
}
