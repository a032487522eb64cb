import { expect } from "vitest";
import type { RunResult } from "../../../src/results/runResult.js";
import { evaluateLongRun } from "../../scenario/evaluateScenario.js";

/** Evaluates a scenario, exactly or with 99.9% confidence intervals. */
export function evaluate(text: string, method: "exact" | "crude" | "accelerated" = "exact"): RunResult {
  const simulated = method === "exact" ? {} : { level: 0.999, replications: 200 };
  return evaluateLongRun(text, { method, ...simulated });
}

/** Checks that a confidence interval contains the value and is narrower than the value itself. */
export function expectTightCover({ low, high }: RunResult["unavailability"], value: number): void {
  expect(low).toBeLessThan(value);
  expect(high).toBeGreaterThan(value);
  expect(high - low).toBeLessThan(value);
}
