import type { Argv } from "yargs";
import { inputProblem } from "../../api/inputProblems.js";
import { counted } from "../../input/format/said.js";
import { build } from "../../parallel/order.js";
import { Workshop } from "../../parallel/queue/workshop.js";
import { cores } from "../../parallel/threads.js";
import { type Flags, text } from "../flags/given.js";
import { POOL_FLAGS, queueOf, workersOf } from "../flags/poolFlags.js";
import { joined, newsText, say } from "../parallel/queueNews.js";
import { Exit } from "../terminal/exit.js";

export const command = "work";
export const describe = "lend this machine's cores to the commands that name the same --queue, until stopped";

export const builder = (yargs: Argv): Argv =>
  yargs
    .options({
      queue: text("Computing:", "the URL of a Redis, Valkey or PostgreSQL (also HASIM_QUEUE)"),
      workers: POOL_FLAGS.workers,
    })
    .example("$0 work --queue redis://HOST:6379", "work with all cores");

/** The delay after which the process exits even if an unresponsive server keeps a connection open. */
const LINGER = 200;

export async function handler(flags: Flags): Promise<number> {
  const threads = workersOf(flags) ?? cores();
  const address = queueOf(flags);
  if (!address) throw inputProblem("work", "needs --queue or HASIM_QUEUE (such as redis://HOST:6379)");
  const workshop = new Workshop(address, threads, (news) => say(address, newsText(news)));
  const stopped = new Promise<string>((resolve) => process.once("SIGTERM", resolve).once("SIGINT", resolve));
  try {
    const early = await Promise.race([joined(address, workshop.open()), stopped]);
    if (!early) say(address, `hasim ${build()} waits for work with ${counted(threads, "thread")}`);
    const signal = await stopped;
    await workshop.close();
    say(address, `stopped by ${signal} after ${counted(workshop.done, "block")}`);
    return Exit.DONE;
  } finally {
    setTimeout(() => process.exit(), LINGER).unref();
  }
}
