// A worker thread, which runs each job that no other thread has claimed first.
import { type MessagePort, workerData } from "node:worker_threads";
import { perform } from "../../kernel/tasks/task.js";
import "../tasks.js";
import { type Offer, reply, take } from "../hands.js";
import { unpacked } from "../packing.js";

const port: MessagePort = workerData.port;

/** LRU cache of recent jobs' inputs, oldest first, so that the next block of a model finds it already built. */
const known = new Map<string, object>();
const MOST_KNOWN = 256;

function aboutOf({ about: { hash, bytes }, part }: Offer): object {
  const about = known.get(hash) ?? unpacked(Buffer.from(bytes).toString());
  known.delete(hash);
  if (part.length > 0) known.set(hash, about);
  if (known.size > MOST_KNOWN) known.delete(known.keys().next().value!);
  return about;
}

port.on("message", (offer: Offer) => {
  if (!take(offer)) return;
  try {
    reply(port, offer, { result: perform({ ...offer, about: aboutOf(offer) }) });
  } catch {
    reply(port, offer);
  }
});
