import { escapeControlChars } from "../../input/diagnostics/escapeControlChars.js";
import { createInputError } from "../../input/diagnostics/inputError.js";
import { formatCountWithNoun } from "../../input/format/wordingHelpers.js";
import type { JobQueueUserNotice } from "../../parallel/queue/queueExecutor.js";
import { JobQueueError, type JobQueueServerAddress } from "../../parallel/queue/queueUrl.js";
import { getBuildId } from "../../parallel/serializedTask.js";
import { clearProgressLine } from "../terminal/progressLine.js";

/** Prints a line about a queue to stderr. */
export function logJobQueueStatus({ shown }: JobQueueServerAddress, text: string): void {
  clearProgressLine();
  process.stderr.write(escapeControlChars(`${shown}: ${text}\n`));
}

export function describeJobQueueEvent(event: JobQueueUserNotice): string {
  switch (event.kind) {
    case "lost":
      return `lost the connection to the queue (${event.reason}); continuing, and retrying every second`;
    case "back":
      return "reconnected to the queue";
    case "nobody":
      return "no workers are connected; computing locally until one joins (start one with hasim work)";
    case "foreign":
      return `ignoring workers that run hasim ${event.build}, because this is ${getBuildId()}; install the same version on all machines`;
    case "died":
      return "a worker thread crashed; its task was requeued, and a new thread was started";
    case "asked":
      return "started a job";
    case "served":
      return `completed ${formatCountWithNoun(event.blocks, "task")} of a job`;
  }
}

/**
 * Waits for a connection to a queue.
 * @throws InputError if the queue cannot be used.
 */
export const awaitJobQueueConnection = <T>({ shown }: JobQueueServerAddress, connecting: Promise<T>): Promise<T> =>
  connecting.catch((error) => {
    throw error instanceof JobQueueError
      ? createInputError(shown, `cannot be used as a queue: ${error.message}`)
      : error;
  });
