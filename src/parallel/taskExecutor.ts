import type { MessagePort } from "node:worker_threads";
import type { SerializedTask } from "./serializedTask.js";

/** A serialized task that is offered to all workers. The first to claim it runs it. */
export interface ClaimableWorkerJob extends SerializedTask {
  readonly id: number;
  /** A shared cell with the `JobClaimStatus`. */
  readonly status: Int32Array;
  /** A shared cell that counts replies. The calling thread sleeps on it. */
  readonly replyCounter: Int32Array;
}

export interface WorkerJobReply {
  readonly id: number;
  /**
   * Absent if the job failed. The caller then runs it itself, so that an error is thrown where it would be without
   * workers.
   */
  readonly done?: { readonly result: unknown };
}

/**
 * Runs tasks outside the calling thread: on worker threads or through a remote queue. Studies are synchronous, so
 * nothing here may depend on the calling thread's event loop.
 */
export interface ParallelTaskExecutor {
  /**
   * Returns how many tasks its workers can currently take at once.
   * @param remainingWorkMs the work known to be left.
   */
  capacity(remainingWorkMs: number): number;
  submit(job: ClaimableWorkerJob): void;
  /** Returns the next reply that has arrived, if any. */
  receive(): WorkerJobReply | undefined;
  close(): Promise<unknown>;
}

/**
 * The values of a job's shared status cell, which threads change atomically to claim it. A QUEUED job waits for a remote
 * worker, and the calling thread takes it only if it would otherwise be idle. Nobody needs the result of one that is OVER.
 */
export const JobClaimStatus = { OPEN: 0, TAKEN: 1, OVER: 2, QUEUED: 3 } as const;

export const createSharedAtomicInt32 = (): Int32Array => new Int32Array(new SharedArrayBuffer(4));

/** Atomically claims a job that has the status `from`. Returns true only for the first caller. */
export const tryClaimJob = ({ status }: ClaimableWorkerJob, from: number = JobClaimStatus.OPEN): boolean =>
  Atomics.compareExchange(status, 0, from, JobClaimStatus.TAKEN) === from;

export function sendWorkerJobReply(
  port: MessagePort,
  { id, replyCounter }: ClaimableWorkerJob,
  done?: WorkerJobReply["done"],
): void {
  port.postMessage({ id, done });
  Atomics.add(replyCounter, 0, 1);
  Atomics.notify(replyCounter, 0);
}
