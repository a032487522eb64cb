import { computed, signal } from "@preact/signals";
import type { Problem } from "../../input/diagnostics/inputProblem.js";
import { type EngineError, EngineWorker } from "../engineWorker.js";
import { userNoticeMessage } from "./activeTab.js";

/** The worker for calls that return at once. Long computations have their own workers. */
export const quickCallEngineWorker = new EngineWorker();

export const pendingChangeCount = signal(0);
export const isChanging = computed(() => pendingChangeCount.value > 0);

let queue = Promise.resolve();

export function showError({ message }: Error): void {
  userNoticeMessage.value = message;
}

export const toProblems = ({ problems, message }: EngineError): readonly Problem[] =>
  problems?.length ? problems : [{ file: "", path: "", message }];

/**
 * Queues a change, so that each starts from the state the previous one left. A change that fails leaves the state
 * untouched.
 */
export function enqueue(change: () => Promise<void>): Promise<void> {
  pendingChangeCount.value++;
  queue = queue
    .then(change)
    .catch(showError)
    .finally(() => pendingChangeCount.value--);
  return queue;
}

/** Queues a change that the user has asked for, which ends the last notice. */
export function enqueueAction(change: () => Promise<void>): Promise<void> {
  userNoticeMessage.value = "";
  return enqueue(change);
}
