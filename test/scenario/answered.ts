import type { Result } from "../../src/results/result.js";
import { answer, designOf } from "../../src/study/answer.js";
import { type Ask, DEFAULT_ASK } from "../../src/study/method/ask.js";
import { scenario } from "./catalogue.js";

/** What the program answers to a scenario that must be right. */
export function answered(text: string, how: Partial<Ask> = {}): Result {
  const found = designOf(scenario(text));
  if ("complaints" in found) throw new Error(JSON.stringify(found.complaints));
  return answer(found.scenario, found.design, { ...DEFAULT_ASK, ...how });
}
