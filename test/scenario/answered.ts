import type { Result } from "../../src/results/result.js";
import { answer, designOf, type Question } from "../../src/study/answer.js";
import { type Ask, DEFAULT_ASK } from "../../src/study/method/ask.js";
import { scenario } from "./catalogue.js";

/** Evaluates a scenario that must be valid. */
export function answered(text: string, how: Partial<Ask> = {}): Result {
  const { scenario, design } = parseQuestion(text);
  return answer(scenario, design, { ...DEFAULT_ASK, ...how });
}

/**
 * Evaluates a valid scenario for a test that reads only long-run figures. It skips what often takes most of the time: the simulated time to
 * the first outage and, in an exact solution, the transient analysis, the sensitivities and the distribution of yearly downtime.
 */
export function evaluateLongRun(text: string, options: Partial<Ask> = {}): Result {
  const { scenario, design } = parseQuestion(text);
  const horizon = options.method === "exact" ? 1 : scenario.horizon;
  return answer({ ...scenario, horizon }, design, {
    ...DEFAULT_ASK,
    mttfEvents: 0,
    exact: { insight: false },
    ...options,
  });
}

function parseQuestion(text: string): Question {
  const found = designOf(scenario(text));
  if ("complaints" in found) throw new Error(JSON.stringify(found.complaints));
  return found;
}
