import { signal } from "@preact/signals";
import type { Advice } from "../engine/advice.js";
import { Thread } from "../thread.js";

export const answers = signal<Readonly<Record<string, string>>>({});
/** The advice, or why there is none yet. */
export const advice = signal<Advice | string>("");

const thread = new Thread();

export function forgetAdvice(): void {
  thread.abandon();
  advice.value = "";
}

/** @returns the scenario of the design that is advised, if one is. */
export async function decide(needs: string): Promise<string | null> {
  thread.abandon();
  advice.value = "Weighing the designs…";
  const found = await thread.ask("adviceFor", needs).catch(({ message }: Error) => message);
  advice.value = found;
  return typeof found === "string" ? null : found.scenario;
}
