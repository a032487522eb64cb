import { createInputError } from "../../api/inputError.js";
import { escapeControlChars } from "../../input/diagnostics/escapeControlChars.js";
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
      return `lost the queue (${event.reason}); going on, and trying again every second`;
    case "back":
      return "the queue is back";
    case "nobody":
      return "no worker is there; computing here until one comes (hasim work)";
    case "foreign":
      return `workers of hasim ${event.build} are left out, as this is ${getBuildId()}; install the same on all machines`;
    case "died":
      return "a thread has died; its block is given back, and a new thread started";
    case "asked":
      return "began to work on a question";
    case "served":
      return `did ${formatCountWithNoun(event.blocks, "block")} of a question`;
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
