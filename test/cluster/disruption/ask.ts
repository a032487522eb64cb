import { expect } from "vitest";
import type { Result } from "../../../src/results/result.js";
import { answer, designOf } from "../../../src/study/answer.js";
import { DEFAULT_ASK } from "../../../src/study/method/ask.js";
import { scenario } from "../../scenario/catalogue.js";

/** What the program answers to a scenario: exact, or with 99.9 % intervals. */
export function ask(text: string, method: "exact" | "crude" | "accelerated" = "exact"): Result {
  const found = designOf(scenario(text));
  if ("complaints" in found) throw new Error(JSON.stringify(found.complaints));
  const simulated = method === "exact" ? {} : { level: 0.999, replications: 200 };
  return answer(found.scenario, found.design, { ...DEFAULT_ASK, method, ...simulated });
}

/** The interval holds the value, and says something: it is no wider than the value itself. */
export function covers({ low, high }: Result["unavailability"], value: number): void {
  expect(low).toBeLessThan(value);
  expect(high).toBeGreaterThan(value);
  expect(high - low).toBeLessThan(value);
}
