import { readFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { MessageChannel, type MessagePort, receiveMessageOnPort, Worker } from "node:worker_threads";
import { packageRootDir } from "../api/presetCatalog.js";
import type { ClaimableWorkerJob, ParallelTaskExecutor, WorkerJobReply } from "./taskExecutor.js";
import { readWorkClock } from "./workClock.js";

/** Delay before the first thread starts, and between later ones, so that a short request starts few or none. */
const FIRST_THREAD_DELAY_MS = 500;
const NEXT_THREAD_DELAY_MS = 30;
/** Work forecast to take this long starts threads at once. Its initial pace is several times slower than later. */
const LONG_WORK_MS = 3000;
/**
 * Node compiles and collects garbage on other cores, and every thread compiles separately. During warm-up a thread
 * therefore keeps `cores` cores busy, and one thread too many slows the others by more than it contributes.
 */
const JIT_WARMUP = { cores: 1.4, durationMs: 8000 } as const;

export const MAX_WORKER_THREADS = 512;

/** Starts a worker thread that runs a bundled script from `scripts/`, and returns it with its message port. */
export function startWorkerThread(
  script: string,
  data: object = {},
): { readonly worker: Worker; readonly port: MessagePort } {
  const { port1, port2 } = new MessageChannel();
  const worker = new Worker(join(packageRootDir, "dist/bin", `${script}.js`), {
    workerData: { ...data, port: port2 },
    transferList: [port2],
    // The parent process's flags, such as --input-type, do not apply to the worker.
    execArgv: [],
  });
  return { worker, port: port1 };
}

/** Runs tasks on worker threads in addition to the calling thread. */
export class ThreadExecutor implements ParallelTaskExecutor {
  private readonly threads: ReturnType<typeof startWorkerThread>[] = [];
  private max: number;
  /** The maximum number of threads during JIT warm-up. */
  private readonly maxDuringWarmup: number;
  /** When work began, and the time from which threads are started. */
  private since: number | undefined;
  private from = Number.POSITIVE_INFINITY;

  /** @param workers the total number of threads; defaults to one per core. */
  constructor(workers: number | undefined) {
    this.max = (workers ?? countAvailableCores()) - 1;
    this.maxDuringWarmup = (workers ?? Math.floor(countAvailableCores() / JIT_WARMUP.cores)) - 1;
  }

  capacity(remainingWorkMs: number): number {
    const { threads } = this;
    if (threads.length === this.max) return threads.length;
    const now = readWorkClock();
    const isLong = remainingWorkMs >= LONG_WORK_MS;
    this.since ??= now;
    this.from = Math.min(this.from, now + (isLong ? 0 : FIRST_THREAD_DELAY_MS));
    const allowed =
      isLong || now - this.since >= JIT_WARMUP.durationMs ? this.max : Math.min(this.max, this.maxDuringWarmup);
    const wanted = Math.min(allowed, 1 + (now - this.from) / NEXT_THREAD_DELAY_MS);
    try {
      while (threads.length + 1 <= wanted) {
        const thread = startWorkerThread("thread");
        // A task claimed by a thread that dies is run again (see `REPLY_TIMEOUT_MS`).
        thread.worker.on("error", () => {}).unref();
        threads.push(thread);
      }
    } catch {
      // The system allows no more threads.
      this.max = threads.length;
    }
    return threads.length;
  }

  submit(job: ClaimableWorkerJob): void {
    for (const { port } of this.threads) port.postMessage(job);
  }

  receive(): WorkerJobReply | undefined {
    for (const { port } of this.threads) {
      const received = receiveMessageOnPort(port);
      if (received) return received.message as WorkerJobReply;
    }
    return undefined;
  }

  close(): Promise<unknown> {
    return Promise.all(this.threads.splice(0).map(({ worker }) => worker.terminate()));
  }
}

/**
 * Returns the number of cores that this process may use. A container or a Slurm job sees all cores of its machine but
 * is allotted only some.
 */
export function countAvailableCores(): number {
  const limits = [readCgroupQuota(), Number(process.env.SLURM_CPUS_PER_TASK)].filter((count) => count > 0);
  return Math.ceil(Math.min(availableParallelism(), ...limits));
}

function readCgroupQuota(): number {
  try {
    const [time, period] = readFileSync("/sys/fs/cgroup/cpu.max", "utf8").split(" ");
    return Number(time) / Number(period);
  } catch {
    return Number.NaN;
  }
}
