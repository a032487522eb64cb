import type { Job, Queue } from "bullmq";
import { sha256Hex } from "../serializedTask.js";
import { type ClaimableWorkerJob, createSharedAtomicInt32, type WorkerJobReply } from "../taskExecutor.js";
import { startWorkerThread } from "../threadExecutor.js";
import type { QueueJobData } from "./bullmqSetup.js";
import { JobQueueConnection } from "./queueConnection.js";
import type { JobQueueUserNotice } from "./queueExecutor.js";
import { getJobOwner, listJobIds, listMembers } from "./queueMembers.js";
import type { JobQueueServerAddress } from "./queueUrl.js";

type Thread = ReturnType<typeof startWorkerThread> & {
  job?: { readonly client: string; finish(reply?: WorkerJobReply): void } | undefined;
};

/**
 * A BullMQ worker. It computes in threads, so that its main thread is free to renew the locks of their jobs.
 * Jobs hold data, never code. Clients cannot verify a result, so everyone with access to the server must be trusted.
 */
export class JobQueueWorker {
  /** Number of results stored. */
  done = 0;
  private readonly connection: JobQueueConnection;
  private readonly threads = new Set<Thread>();
  /** The number of results stored for each connected client. */
  private readonly clients = new Map<string, { blocks: number }>();

  constructor(
    address: JobQueueServerAddress,
    private readonly size: number,
    private readonly onEvent: (event: JobQueueUserNotice) => void,
  ) {
    this.connection = new JobQueueConnection(address, size, {
      createConsumer: ({ Worker }, name, options) =>
        new Worker(name, (job) => this.process(job), { ...options, concurrency: size }),
      poll: (queue) => this.dropDisconnectedClients(queue),
      lost: (reason) => {
        onEvent({ kind: "lost", reason });
        for (const thread of this.threads) if (thread.job) void this.stop(thread);
      },
      back: () => onEvent({ kind: "back" }),
    });
  }

  /** @throws JobQueueError */
  async open(): Promise<void> {
    await this.connection.join();
    while (this.threads.size < this.size) this.startThread();
  }

  /** Stops the worker at once. BullMQ finds its unfinished jobs stalled, and gives them to others. */
  async close(): Promise<void> {
    await Promise.all([this.connection.close(), ...[...this.threads].map((thread) => this.stop(thread))]);
  }

  private async process(job: Job<QueueJobData>): Promise<void> {
    const about = { hash: sha256Hex(job.data.about), bytes: Buffer.from(job.data.about) };
    const client = getJobOwner(job.id!);
    if (!this.clients.has(client)) this.onEvent({ kind: "asked" });
    const served = this.clients.get(client) ?? { blocks: 0 };
    this.clients.set(client, served);
    const thread = [...this.threads].find(({ job }) => !job) ?? this.startThread();
    const results: string[] = [];
    for (const { key, part } of job.data.tasks) {
      const cells = { status: createSharedAtomicInt32(), replyCounter: createSharedAtomicInt32() };
      thread.port.postMessage({ id: 0, key, name: job.name, about, part, ...cells } satisfies ClaimableWorkerJob);
      const reply = await new Promise<WorkerJobReply | undefined>((finish) => (thread.job = { client, finish }));
      thread.job = undefined;
      if (!this.clients.has(client)) return;
      if (!reply?.done) throw new Error(reply ? "the task threw an error" : "the worker thread crashed");
      results.push(reply.done.result as string);
    }
    await job.log(results.join(" "));
    this.done += results.length;
    served.blocks += results.length;
  }

  private startThread(): Thread {
    const thread: Thread = startWorkerThread("thread", { isRemote: true });
    this.threads.add(thread);
    thread.port.on("message", (reply: WorkerJobReply) => thread.job?.finish(reply));
    thread.worker.on("error", () => {});
    thread.worker.on("exit", () => {
      if (this.threads.delete(thread)) this.onEvent({ kind: "died" });
      thread.job?.finish();
    });
    return thread;
  }

  private stop(thread: Thread): Promise<unknown> {
    this.threads.delete(thread);
    return thread.worker.terminate();
  }

  /** Stops and removes the jobs of clients that are gone. */
  private async dropDisconnectedClients(queue: Queue): Promise<void> {
    // The members are listed last, so that a client that has just connected is not taken for gone.
    const clients = [...this.clients];
    const jobIds = await listJobIds(queue);
    const members = await listMembers(queue, this.connection.id);
    const isGone = (client: string) => members?.every(({ id }) => id !== client);
    await Promise.all(jobIds.map((id) => isGone(getJobOwner(id)) && queue.remove(id)));
    for (const [client, { blocks }] of clients.filter(([client]) => isGone(client))) {
      this.clients.delete(client);
      for (const thread of this.threads) if (thread.job?.client === client) void this.stop(thread);
      this.onEvent({ kind: "served", blocks });
    }
  }
}
