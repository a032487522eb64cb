import { expect } from "vitest";
import type { Estimate } from "../../../src/results/result.js";
import type { Ask } from "../../../src/study/method/ask.js";
import { evaluateLongRun } from "../../scenario/answered.js";

/** Evaluates a scenario, exactly by default. */
export const ask = (text: string, how: Partial<Ask> = { method: "exact" }) => evaluateLongRun(text, how);

/** Options for plain Monte Carlo simulation with 99.9% confidence intervals. */
export const simulated = { method: "crude", level: 0.999, maxEvents: 3e5 } as const;

export function expectCovered({ low, high }: Estimate, value: number): void {
  expect(low).toBeLessThan(value);
  expect(high).toBeGreaterThan(value);
}
