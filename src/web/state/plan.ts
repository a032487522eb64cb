import { signal } from "@preact/signals";
import type { Advice } from "../engine/advice.js";
import { Thread } from "../thread.js";

export const answers = signal<Readonly<Record<string, string>>>({});
/** The planner's recommendation, or a message that says why there is none yet. */
export const advice = signal<Advice | string>("");

const thread = new Thread();

export function forgetAdvice(): void {
  thread.abandon();
  advice.value = "";
}

/**
 * Runs the planner, canceling any earlier run.
 * @returns the scenario of the recommended design, or null if there is none.
 */
export async function decide(needs: string): Promise<string | null> {
  thread.abandon();
  advice.value = "Weighing the designs…";
  const found = await thread.ask("adviceFor", needs).catch(({ message }: Error) => message);
  advice.value = found;
  return typeof found === "string" ? null : found.scenario;
}
