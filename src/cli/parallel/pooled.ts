import { eachAwaited, inputProblem } from "../../api/inputProblems.js";
import { printable } from "../../input/diagnostics/printable.js";
import { counted } from "../../input/format/said.js";
import { withPool } from "../../kernel/tasks/task.js";
import { Dispatcher, type Store } from "../../parallel/dispatcher.js";
import { Kept } from "../../parallel/kept.js";
import type { Address } from "../../parallel/queue/address.js";
import { type News, Queue } from "../../parallel/queue/queue.js";
import { Threads } from "../../parallel/threads.js";
import type { Flags } from "../flags/given.js";
import { queueOf, workersOf } from "../flags/poolFlags.js";
import { reasonOf } from "../outputs/place.js";
import { joined, newsText, say } from "./queueNews.js";

/** The work of a command. */
interface Work {
  readonly run: () => Promise<number>;
  /** Only parses the command's input, so that its problems are reported together with those of the pool's flags. */
  readonly read?: () => unknown;
  /** Results that are already available. */
  readonly store?: Store;
}

/**
 * Runs a command with the threads, queue and cache that its flags specify.
 * @throws InputError
 */
export async function pooled(flags: Flags, { run, read = () => {}, store }: Work): Promise<number> {
  const [threads, address, kept] = await helpOf(flags, store).catch(async (error: unknown) => {
    await eachAwaited(read, () => Promise.reject(error));
    throw error;
  });
  const queue = address && (await queueAt(address));
  const pool = new Dispatcher(queue ? [threads, queue] : [threads], store ?? kept);
  try {
    const exit = await withPool(pool, run);
    if (kept) process.stderr.write(printable(`${flags.keep}: ${keptText(kept, pool)}\n`));
    if (queue) say(address, sharedText(queue, pool));
    if (process.env.HASIM_DEBUG) process.stderr.write(`blocks: ${JSON.stringify(pool.counts)}\n`);
    return exit;
  } finally {
    await pool.close();
  }
}

const helpOf = (flags: Flags, store: Store | undefined) =>
  eachAwaited(
    () => new Threads(workersOf(flags)),
    () => (store ? undefined : queueOf(flags)),
    () => (flags.keep === undefined ? undefined : keptIn(String(flags.keep))),
  );

/** Connects to a queue, reporting each kind of event only once. */
function queueAt(address: Address): Promise<Queue> {
  const told = new Set<News["kind"]>();
  const tell = (news: News): void => {
    if (!told.has(news.kind)) say(address, newsText(news));
    told.add(news.kind);
  };
  return joined(address, Queue.at(address, tell));
}

const sharedText = ({ done }: Queue, { counts: { here, elsewhere } }: Dispatcher): string =>
  done === 0 ? "all was computed here" : `workers did ${done} of ${counted(here + elsewhere, "block")}`;

function keptIn(folder: string): Kept {
  if (folder === "") throw inputProblem("--keep", '"" is no name of a folder (such as .hasim)');
  try {
    return new Kept(folder);
  } catch (error) {
    throw inputProblem(folder, `cannot keep blocks (--keep), ${reasonOf(error)}`, "another folder");
  }
}

const keptText = ({ damaged, trouble }: Kept, { counts: { stored, here, elsewhere } }: Dispatcher): string =>
  [
    `blocks: ${stored} found, ${here + elsewhere} computed`,
    ...(damaged > 0 ? [`${damaged} damaged and done again`] : []),
    ...(trouble ? [`not all could be kept, ${reasonOf(trouble)}`] : []),
  ].join("; ");
