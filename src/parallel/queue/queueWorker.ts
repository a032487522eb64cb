import { encodeTaskResult, sha256Hex } from "../serializedTask.js";
import { type ClaimableWorkerJob, createSharedAtomicInt32, type WorkerJobReply } from "../taskExecutor.js";
import { startWorkerThread } from "../threadExecutor.js";
import { MAX_RELAY_MESSAGE_BYTES } from "./bullmqRelay.js";
import { JobQueueConnection } from "./queueConnection.js";
import type { JobQueueUserNotice } from "./queueExecutor.js";
import type { JobQueueServerAddress } from "./queueUrl.js";
import { QUEUE_WORKER_PING_INTERVAL_MS, type QueueJobRequest, type QueueWorkerResponse } from "./workerMessages.js";

/** How long a job may wait for a free thread. */
const MAX_WAIT_MS = 1000;

interface Job extends QueueJobRequest {
  readonly asker: string;
  readonly since: number;
}

type Thread = ReturnType<typeof startWorkerThread> & { job?: Job | undefined };

/** A worker of a remote queue. It runs jobs in threads, so that its main thread is free to renew the lease. */
export class JobQueueWorker {
  /** Number of results sent. */
  done = 0;
  private readonly connection: JobQueueConnection<QueueWorkerResponse, QueueJobRequest>;
  private readonly threads = new Set<Thread>();
  /** The number of results sent to each connected client. */
  private readonly clients = new Map<string, number>();
  private waiting: Job[] = [];
  private timer: NodeJS.Timeout | undefined;

  constructor(
    address: JobQueueServerAddress,
    private readonly size: number,
    private readonly onEvent: (event: JobQueueUserNotice) => void,
  ) {
    this.connection = new JobQueueConnection(address, size, {
      onMessage: (request, client) => this.accept({ ...request, asker: client, since: performance.now() }),
      lost: (reason) => onEvent({ kind: "lost", reason }),
      back: () => onEvent({ kind: "back" }),
    });
  }

  /** @throws JobQueueError */
  async open(): Promise<void> {
    await this.connection.join();
    this.startThreads();
    this.timer = setInterval(() => this.housekeep(), QUEUE_WORKER_PING_INTERVAL_MS);
  }

  /** Stops the worker. Clients see it leave and give its unfinished jobs to others. */
  async close(): Promise<void> {
    clearInterval(this.timer);
    await Promise.all([this.connection.close(), ...[...this.threads].map((thread) => this.stop(thread))]);
  }

  private accept(job: Job): void {
    if (!this.clients.has(job.asker)) {
      this.clients.set(job.asker, 0);
      this.onEvent({ kind: "asked" });
    }
    this.waiting.push(job);
    this.assignJobs();
  }

  private assignJobs(): void {
    for (const thread of this.threads) {
      if (thread.job) continue;
      thread.job = this.waiting.shift();
      if (!thread.job) return;
      const about = { hash: sha256Hex(thread.job.about), bytes: Buffer.from(thread.job.about) };
      thread.port.postMessage({
        ...thread.job,
        about,
        status: createSharedAtomicInt32(),
        replyCounter: createSharedAtomicInt32(),
      } satisfies ClaimableWorkerJob);
    }
  }

  private finish(thread: Thread, done?: WorkerJobReply["done"]): void {
    if (!thread.job) return;
    const { id, key, asker: client } = thread.job;
    thread.job = undefined;
    this.assignJobs();
    const bytes = done && encodeTaskResult(key, done.result);
    if (!bytes || bytes.length > MAX_RELAY_MESSAGE_BYTES / 2)
      return void this.connection.send(client, { kind: "failed", id });
    this.done++;
    this.clients.set(client, this.clients.get(client)! + 1);
    void this.connection.send(client, { kind: "done", id, encoded: bytes.toString("base64") });
  }

  /** Starts threads until there are `size` of them. */
  private startThreads(): void {
    while (this.threads.size < this.size) {
      const thread: Thread = startWorkerThread("thread");
      this.threads.add(thread);
      thread.port.on("message", ({ done }: WorkerJobReply) => this.finish(thread, done));
      thread.worker.on("error", () => {});
      thread.worker.on("exit", () => {
        if (!this.threads.delete(thread)) return;
        this.onEvent({ kind: "died" });
        this.finish(thread);
      });
    }
    this.assignJobs();
  }

  private stop(thread: Thread): Promise<unknown> {
    thread.job = undefined;
    this.threads.delete(thread);
    return thread.worker.terminate();
  }

  /** Returns jobs that have waited too long, and stops those whose client is gone. */
  private housekeep(): void {
    this.startThreads();
    while (this.waiting[0] && performance.now() - this.waiting[0].since > MAX_WAIT_MS) {
      const { asker: client, id } = this.waiting.shift()!;
      void this.connection.send(client, { kind: "busy", id });
    }
    for (const client of this.clients.keys())
      void this.connection.send(client, { kind: "ping" }).then((arrived) => arrived || this.dropClient(client));
  }

  private dropClient(client: string): void {
    const blocks = this.clients.get(client);
    if (blocks === undefined) return;
    this.clients.delete(client);
    this.waiting = this.waiting.filter((job) => job.asker !== client);
    for (const thread of this.threads) if (thread.job?.asker === client) void this.stop(thread);
    this.onEvent({ kind: "served", blocks });
  }
}
