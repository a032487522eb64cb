import { expect } from "vitest";
import type { Estimate } from "../../../src/results/result.js";
import type { Ask } from "../../../src/study/method/ask.js";
import { evaluateLongRun } from "../../scenario/answered.js";

/** What the program answers to a scenario: exact unless told. */
export const ask = (text: string, how: Partial<Ask> = { method: "exact" }) => evaluateLongRun(text, how);

/** By ordinary replications, with intervals at 99.9 %. */
export const simulated = { method: "crude", level: 0.999, maxEvents: 3e5 } as const;

export function expectCovered({ low, high }: Estimate, value: number): void {
  expect(low).toBeLessThan(value);
  expect(high).toBeGreaterThan(value);
}
