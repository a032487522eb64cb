import { readFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { MessageChannel, type MessagePort, receiveMessageOnPort, Worker } from "node:worker_threads";
import { packageFolder } from "../api/catalogue.js";
import type { Hands, Offer, Reply } from "./hands.js";

/** Delay before the first thread starts, and between later ones, so that a short request starts few or none. */
const FIRST_AFTER = 500;
const NEXT_AFTER = 30;
/** Work forecast to take this long starts threads at once. Its initial pace is several times slower than later. */
const LONG = 3000;
/**
 * Node compiles and collects garbage on other cores, and every thread compiles separately. During warm-up a thread
 * therefore keeps `cores` cores busy, and one thread too many slows the others by more than it contributes.
 */
const YOUNG = { cores: 1.4, until: 8000 } as const;

export const MOST_THREADS = 512;

/** Starts a worker thread that runs a bundled script from `scripts/`, and returns it with its message port. */
export function started(script: string, data: object = {}): { readonly worker: Worker; readonly port: MessagePort } {
  const { port1, port2 } = new MessageChannel();
  const worker = new Worker(join(packageFolder, "dist/bin", `${script}.js`), {
    workerData: { ...data, port: port2 },
    transferList: [port2],
    // The parent process's flags, such as --input-type, do not apply to the worker.
    execArgv: [],
  });
  return { worker, port: port1 };
}

/** Runs tasks on worker threads in addition to the calling thread. */
export class Threads implements Hands {
  private readonly all: ReturnType<typeof started>[] = [];
  private most: number;
  /** The maximum number of threads during JIT warm-up. */
  private readonly few: number;
  /** When work began, and the time from which threads are started. */
  private since: number | undefined;
  private from = Number.POSITIVE_INFINITY;

  /** @param workers the total number of threads; defaults to one per core. */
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
        // A task claimed by a thread that dies is run again (see `REPLY_TIMEOUT_MS`).
        thread.worker.on("error", () => {}).unref();
        all.push(thread);
      }
    } catch {
      // The system allows no more threads.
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

/**
 * Returns the number of cores that this process may use. A container or a Slurm job sees all cores of its machine but
 * is allotted only some.
 */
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
