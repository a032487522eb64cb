import { signal } from "@preact/signals";
import type { PlannerRecommendation } from "../engine/plannerRecommendation.js";
import { EngineWorker } from "../engineWorker.js";

export const plannerFormAnswers = signal<Readonly<Record<string, string>>>({});
/** The planner's recommendation, or a message that says why there is none yet. */
export const plannerRecommendation = signal<PlannerRecommendation | string>("");

const thread = new EngineWorker();

export function clearPlannerRecommendation(): void {
  thread.cancel();
  plannerRecommendation.value = "";
}

/**
 * Runs the planner, canceling any earlier run.
 * @returns the scenario of the recommended design, or null if there is none.
 */
export async function requestPlannerRecommendation(needs: string): Promise<string | null> {
  thread.cancel();
  plannerRecommendation.value = "Evaluating designs…";
  const result = await thread.call("computePlannerRecommendation", needs).catch(({ message }: Error) => message);
  plannerRecommendation.value = result;
  return typeof result === "string" ? null : result.scenario;
}
