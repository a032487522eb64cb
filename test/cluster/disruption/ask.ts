import { expect } from "vitest";
import type { Result } from "../../../src/results/result.js";
import { evaluateLongRun } from "../../scenario/answered.js";

/** What the program answers to a scenario: exact, or with 99.9 % intervals. */
export function ask(text: string, method: "exact" | "crude" | "accelerated" = "exact"): Result {
  const simulated = method === "exact" ? {} : { level: 0.999, replications: 200 };
  return evaluateLongRun(text, { method, ...simulated });
}

/** The interval holds the value, and says something: it is no wider than the value itself. */
export function covers({ low, high }: Result["unavailability"], value: number): void {
  expect(low).toBeLessThan(value);
  expect(high).toBeGreaterThan(value);
  expect(high - low).toBeLessThan(value);
}
