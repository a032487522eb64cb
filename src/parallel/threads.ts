import { readFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { MessageChannel, type MessagePort, receiveMessageOnPort, Worker } from "node:worker_threads";
import { packageFolder } from "../api/catalogue.js";
import type { Hands, Offer, Reply } from "./hands.js";

/** Milliseconds of work before the first thread is started, and from one to the next: a short question starts none, or few. */
const FIRST_AFTER = 500;
const NEXT_AFTER = 30;
/** Work that is foreseen to take so many milliseconds starts them at once. Its pace at first is several times slower than later. */
const LONG = 3000;
/**
 * Node compiles and collects on other cores, and every thread compiles for itself: while work is varied and young, a thread keeps so many
 * cores busy, and one too many slows the others by more than it does. That is over after so many milliseconds.
 */
const YOUNG = { cores: 1.4, until: 8000 } as const;

export const MOST_THREADS = 512;

/** A thread that runs a script of `scripts/`, as the build has bundled it, and the line to it. */
export function started(script: string, data: object = {}): { readonly worker: Worker; readonly port: MessagePort } {
  const { port1, port2 } = new MessageChannel();
  const worker = new Worker(join(packageFolder, "dist/bin", `${script}.js`), {
    workerData: { ...data, port: port2 },
    transferList: [port2],
    // Flags of the program that asks, such as --input-type, are not meant for it.
    execArgv: [],
  });
  return { worker, port: port1 };
}

/** Threads beside the one that asks. */
export class Threads implements Hands {
  private readonly all: ReturnType<typeof started>[] = [];
  private most: number;
  /** The most while work is young. */
  private readonly few: number;
  /** When work began, and from when on they are started. */
  private since: number | undefined;
  private from = Number.POSITIVE_INFINITY;

  /** @param workers threads in all; undefined: one for each core. */
  constructor(workers: number | undefined) {
    this.most = (workers ?? cores()) - 1;
    this.few = (workers ?? Math.floor(cores() / YOUNG.cores)) - 1;
  }

  count(foreseen: number): number {
    const { all } = this;
    if (all.length === this.most) return all.length;
    const now = performance.now();
    const isLong = foreseen >= LONG;
    this.since ??= now;
    this.from = Math.min(this.from, now + (isLong ? 0 : FIRST_AFTER));
    const allowed = isLong || now - this.since >= YOUNG.until ? this.most : Math.min(this.most, this.few);
    const wanted = Math.min(allowed, 1 + (now - this.from) / NEXT_AFTER);
    try {
      while (all.length + 1 <= wanted) {
        const thread = started("thread");
        // What a thread that has died had taken is done again (`PATIENCE`).
        thread.worker.on("error", () => {}).unref();
        all.push(thread);
      }
    } catch {
      // The system allows no more of them.
      this.most = all.length;
    }
    return all.length;
  }

  offer(offer: Offer): void {
    for (const { port } of this.all) port.postMessage(offer);
  }

  receive(): Reply | undefined {
    for (const { port } of this.all) {
      const received = receiveMessageOnPort(port);
      if (received) return received.message as Reply;
    }
    return undefined;
  }

  close(): Promise<unknown> {
    return Promise.all(this.all.splice(0).map(({ worker }) => worker.terminate()));
  }
}

/** The cores that this program may use: a container or a job of Slurm sees all of its machine, and is given some. */
export function cores(): number {
  const given = [quota(), Number(process.env.SLURM_CPUS_PER_TASK)].filter((count) => count > 0);
  return Math.ceil(Math.min(availableParallelism(), ...given));
}

function quota(): number {
  try {
    const [time, period] = readFileSync("/sys/fs/cgroup/cpu.max", "utf8").split(" ");
    return Number(time) / Number(period);
  } catch {
    return Number.NaN;
  }
}
