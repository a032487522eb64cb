import { once } from "node:events";
import { receiveMessageOnPort } from "node:worker_threads";
import {
  type ClaimableWorkerJob,
  createSharedAtomicInt32,
  type ParallelTaskExecutor,
  type WorkerJobReply,
} from "../taskExecutor.js";
import { startWorkerThread } from "../threadExecutor.js";
import { JobQueueError, type JobQueueServerAddress } from "./queueUrl.js";

/** An event on a queue that should be reported to the user. */
export type JobQueueUserNotice =
  | { readonly kind: "lost"; readonly reason: string }
  | { readonly kind: "foreign"; readonly build: string }
  | { readonly kind: "back" | "nobody" | "died" }
  | { readonly kind: "asked" }
  | { readonly kind: "served"; readonly blocks: number };

/**
 * Runs tasks on the workers of a remote queue. Its client, `scripts/queue.ts`, runs in a separate thread whose event
 * loop keeps going while this one computes.
 */
export class JobQueueExecutor implements ParallelTaskExecutor {
  private readonly threads = createSharedAtomicInt32();
  private readonly client: ReturnType<typeof startWorkerThread>;
  private readonly ended: Promise<unknown>;

  private constructor(
    address: JobQueueServerAddress,
    private readonly onEvent: (event: JobQueueUserNotice) => void,
  ) {
    this.client = startWorkerThread("queue", { address, capacity: this.threads });
    this.ended = once(this.client.worker, "exit").catch(() => {});
  }

  /** @throws JobQueueError */
  static async connect(
    address: JobQueueServerAddress,
    onEvent: (event: JobQueueUserNotice) => void,
  ): Promise<JobQueueExecutor> {
    const queue = new JobQueueExecutor(address, onEvent);
    const [error] = await once(queue.client.worker, "message");
    if (error !== null) {
      await queue.client.worker.terminate();
      throw new JobQueueError(error);
    }
    // Delivers the first events.
    queue.receive();
    return queue;
  }

  capacity(): number {
    return Atomics.load(this.threads, 0);
  }

  submit(job: ClaimableWorkerJob): void {
    this.client.port.postMessage(job);
  }

  receive(): WorkerJobReply | undefined {
    for (;;) {
      const message: WorkerJobReply | JobQueueUserNotice | undefined = receiveMessageOnPort(this.client.port)?.message;
      if (message && "kind" in message) this.onEvent(message);
      else return message;
    }
  }

  close(): Promise<unknown> {
    this.client.worker.postMessage("close");
    return this.ended;
  }
}
