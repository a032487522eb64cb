// The client thread of a queue. It claims jobs for the remote workers as far as they have capacity, and returns their
// results.
import { setTimeout as sleep } from "node:timers/promises";
import { type MessagePort, parentPort, workerData } from "node:worker_threads";
import { type Offer, reply, Ticket, take } from "../hands.js";
import { build, unsealed } from "../order.js";
import { type Address, whyNot } from "../queue/address.js";
import { Link, type Member } from "../queue/link.js";
import { PULSE, type Request, type Response } from "../queue/messages.js";
import type { News } from "../queue/queue.js";

const { address, threads, port } = workerData as { address: Address; threads: Int32Array; port: MessagePort };

/** Jobs in flight per worker thread: one runs while the other is in transit. */
const DEPTH = 2;
/** Interval at which the list of workers is refreshed. */
const GLANCE = 500;
/** A worker that is silent for this long loses its jobs, well before the server would notice. */
const SILENCE = 3 * PULSE;
/** A busy or silent worker gets no jobs for this long, unless it finishes one. */
const RESPITE = 5000;

interface Remote extends Member {
  readonly holds: Map<number, Offer>;
  busyUntil: number;
  silentSince: number;
}

const workers = new Map<string, Remote>();
/** Oldest first. */
let waiting: Offer[] = [];

const tell = (news: News): void => port.postMessage(news);
const loadOf = ({ holds, threads }: Remote): number => holds.size / threads;

const link = new Link<Request, Response>(address, 0, {
  heard,
  lost(why) {
    tell({ kind: "lost", why });
    present([]);
  },
  back: () => tell({ kind: "back" }),
});

function shareOut(): void {
  while (waiting.length > 0) {
    const free = [...workers.values()].filter((one) => loadOf(one) < DEPTH && one.busyUntil < performance.now());
    if (free.length === 0) return;
    const offer = waiting.shift()!;
    if (!take(offer)) continue;
    const worker = free.reduce((a, b) => (loadOf(b) < loadOf(a) ? b : a));
    const { id, key, name, about, part } = offer;
    if (worker.holds.size === 0) worker.silentSince = performance.now();
    worker.holds.set(id, offer);
    void link.send(worker.id, { id, key, name, about: Buffer.from(about.bytes).toString(), part }).then((arrived) => {
      if (!arrived) heard({ kind: "busy", id }, worker.id);
    });
  }
}

function heard(response: Response, from: string): void {
  const worker = workers.get(from);
  if (!worker) return;
  worker.silentSince = performance.now();
  if (response.kind === "ping") return;
  worker.busyUntil = response.kind === "busy" ? performance.now() + RESPITE : 0;
  const offer = worker.holds.get(response.id);
  if (!offer) return;
  worker.holds.delete(offer.id);
  if (response.kind === "busy") reopen(offer);
  else if (response.kind !== "done") reply(port, offer);
  else reply(port, offer, unsealed(offer.key, Buffer.from(response.sealed, "base64")));
  shareOut();
}

/** Releases a job, so that another worker or the calling thread (which is woken) can claim it. */
function reopen(offer: Offer): void {
  Atomics.compareExchange(offer.ticket, 0, Ticket.TAKEN, Ticket.OPEN);
  waiting.unshift(offer);
  Atomics.add(offer.bell, 0, 1);
  Atomics.notify(offer.bell, 0);
}

function relieveSilent(): void {
  const now = performance.now();
  for (const worker of workers.values()) {
    if (worker.holds.size === 0 || now - worker.silentSince < SILENCE) continue;
    worker.holds.forEach(reopen);
    worker.holds.clear();
    worker.busyUntil = now + RESPITE;
  }
  shareOut();
}

/** Replaces the set of known workers, releasing the jobs of those that are gone. */
function present(members: readonly Member[]): void {
  const ids = new Set(members.map(({ id }) => id));
  for (const { id, holds } of workers.values()) {
    if (ids.has(id)) continue;
    workers.delete(id);
    holds.forEach(reopen);
  }
  for (const one of members)
    if (!workers.has(one.id)) workers.set(one.id, { ...one, holds: new Map(), busyUntil: 0, silentSince: 0 });
  const count = members.reduce((sum, one) => sum + one.threads, 0);
  Atomics.store(threads, 0, count);
  shareOut();
}

async function look(): Promise<void> {
  waiting = waiting.filter(({ ticket }) => Atomics.load(ticket, 0) === Ticket.OPEN);
  const all = await link.workers();
  if (!all) return;
  for (const other of new Set(all.map((one) => one.build)))
    if (other !== build()) tell({ kind: "foreign", build: other });
  if (all.length === 0) tell({ kind: "nobody" });
  present(all.filter((one) => one.build === build()));
}

port.on("message", (offer: Offer) => {
  waiting.push(offer);
  shareOut();
});
parentPort!.once("message", () => link.close().then(() => process.exit()));

async function serve(): Promise<never> {
  await link.join();
  await look();
  parentPort!.postMessage(null);
  setInterval(relieveSilent, PULSE);
  for (;;) await sleep(GLANCE).then(look);
}

serve().catch((error: unknown) => parentPort!.postMessage(whyNot(error, address)));
