import { inputProblem } from "../../api/inputProblems.js";
import { printable } from "../../input/diagnostics/printable.js";
import { counted } from "../../input/format/said.js";
import { build } from "../../parallel/order.js";
import { type Address, QueueError } from "../../parallel/queue/address.js";
import type { News } from "../../parallel/queue/queue.js";
import { endProgress } from "../terminal/progress.js";

/** Prints a line about a queue to stderr. */
export function say({ shown }: Address, text: string): void {
  endProgress();
  process.stderr.write(printable(`${shown}: ${text}\n`));
}

export function newsText(news: News): string {
  switch (news.kind) {
    case "lost":
      return `lost the queue (${news.why}); going on, and trying again every second`;
    case "back":
      return "the queue is back";
    case "nobody":
      return "no worker is there; computing here until one comes (hasim work)";
    case "foreign":
      return `workers of hasim ${news.build} are left out, as this is ${build()}; install the same on all machines`;
    case "died":
      return "a thread has died; its block is given back, and a new thread started";
    case "asked":
      return "began to work on a question";
    case "served":
      return `did ${counted(news.blocks, "block")} of a question`;
  }
}

/**
 * Waits for a connection to a queue.
 * @throws InputError if the queue cannot be used.
 */
export const joined = <T>({ shown }: Address, joining: Promise<T>): Promise<T> =>
  joining.catch((error) => {
    throw error instanceof QueueError ? inputProblem(shown, `cannot be used as a queue: ${error.message}`) : error;
  });
