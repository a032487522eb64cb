import type { Argv } from "yargs";
import { inputProblem } from "../../api/inputProblems.js";
import { type Address, addressOf } from "../../parallel/queue/address.js";
import { MOST_THREADS } from "../../parallel/threads.js";
import type { OF_COMPUTING } from "../parallel/call.js";
import { type Flags, text, whole } from "./given.js";

/** The flags that control where the work is computed. None of them affects the result. */
export const POOL_FLAGS = {
  workers: text("Computing:", "threads, or auto: one a core (also HASIM_WORKERS); results never depend on how many"),
  keep: text("Computing:", "store finished blocks in this folder: what was killed or changed goes on from them"),
  queue: text(
    "Computing:",
    "share the work with each hasim work at this redis:// or postgres:// URL (also HASIM_QUEUE)",
  ),
} satisfies Record<(typeof OF_COMPUTING)[number], unknown>;

export const withPoolFlags = <T>(yargs: Argv<T>): Argv<T> => yargs.options(POOL_FLAGS) as unknown as Argv<T>;

/**
 * Returns the total number of threads, or undefined for one per core.
 * @throws InputError
 */
export function workersOf({ workers }: Flags): number | undefined {
  const [name, given] =
    workers === undefined ? ["HASIM_WORKERS", process.env.HASIM_WORKERS || "auto"] : ["--workers", workers];
  if (/^(auto|all)$/i.test(String(given))) return undefined;
  const count = whole(name, given, 1);
  if (count > MOST_THREADS)
    throw inputProblem(name, `${count} threads are more than the ${MOST_THREADS} possible`, "auto");
  return count;
}

/**
 * Returns the queue's address, or undefined if none is set or `--no-queue` is given.
 * @throws InputError
 */
export function queueOf({ queue }: Flags): Address | undefined {
  const [name, given] = queue === undefined ? ["HASIM_QUEUE", process.env.HASIM_QUEUE || false] : ["--queue", queue];
  try {
    return given === false ? undefined : addressOf(String(given));
  } catch (error) {
    throw inputProblem(name, (error as Error).message);
  }
}
