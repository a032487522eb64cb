import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import type * as BullMQ from "bullmq";
import { getBuildId } from "../serializedTask.js";
import { BULLMQ_OPTIONS, createDriverOptions, getQueueName, loadBullmq, SERVER_TIMEOUT_MS } from "./bullmqSetup.js";
import { formatMemberName, leaveQueue } from "./queueMembers.js";
import { describeJobQueueError, JobQueueError, type JobQueueServerAddress } from "./queueUrl.js";

type Consumer = BullMQ.Worker | BullMQ.QueueEvents;

/** What a client or a worker does with its connection. */
interface QueueRole {
  /** Creates a worker's Worker or a client's QueueEvents. */
  createConsumer(bullmq: typeof BullMQ, name: string, options: BullMQ.WorkerOptions): Consumer;
  /** Called on connecting, and then every second. */
  poll(queue: BullMQ.Queue): Promise<void>;
  lost(reason: string): void;
  back(): void;
}

/** The interval between polls, and between attempts to reconnect. */
const INTERVAL_MS = 1000;
const CLOSE_TIMEOUT_MS = 2000;

/** A BullMQ Queue and its consumer. If the server fails or loses its data, both are replaced, under a new id. */
export class JobQueueConnection {
  /** The id of this member of the queue. */
  id = "";
  private current: { readonly queue: BullMQ.Queue; readonly consumer: Consumer } | undefined;
  private isClosed = false;

  /** @param threads the number of threads offered to others; 0 for a client. */
  constructor(
    private readonly address: JobQueueServerAddress,
    private readonly threads: number,
    private readonly role: QueueRole,
  ) {}

  /** @throws JobQueueError */
  async join(): Promise<void> {
    const bullmq = loadBullmq(this.address.driver);
    this.id = randomUUID().slice(0, 8);
    const name = formatMemberName({ id: this.id, build: getBuildId(), threads: this.threads });
    const retry = () => (this.current?.queue === queue ? INTERVAL_MS : null);
    const options = { ...BULLMQ_OPTIONS, connection: createDriverOptions(this.address, name, retry) };
    const queue: BullMQ.Queue = new bullmq.Queue(getQueueName(), options);
    let consumer: Consumer | undefined;
    try {
      const failed = new Promise<never>((_, reject) => {
        queue.on("error", reject);
        setTimeout(reject, 2 * SERVER_TIMEOUT_MS, new Error("timed out")).unref();
      });
      await Promise.race([failed, queue.getVersion()]);
      consumer = this.role.createConsumer(bullmq, queue.name, options);
      // BullMQ recovers from the consumer's errors, such as an expired lock, as long as the queue exists.
      (consumer as BullMQ.QueueBase).on("error", () => this.query(requireData));
      await Promise.race([failed, consumer.waitUntilReady()]);
      if (this.isClosed) throw new Error("closed");
      this.current = { queue, consumer };
    } catch (error) {
      await closeInTime(consumer?.close(true), queue.close());
      throw new JobQueueError(describeJobQueueError(error, this.address));
    }
    queue.on("error", (error) => this.reconnect(queue, error));
    queue.on("ioredis:close", () => this.reconnect(queue, new Error("connection is closed")));
    await this.poll(queue);
  }

  /** Makes a request. Returns undefined while the server is unreachable. */
  async query<Result>(request: (queue: BullMQ.Queue) => Promise<Result>): Promise<Result | undefined> {
    const queue = this.current?.queue;
    return queue && request(queue).catch((error) => void this.reconnect(queue, error));
  }

  async close(): Promise<void> {
    const { current } = this;
    this.isClosed = true;
    this.current = undefined;
    if (current) await closeInTime(current.consumer.close(true).then(() => leaveQueue(current.queue, this.id)));
  }

  private async poll(queue: BullMQ.Queue): Promise<void> {
    if (queue !== this.current?.queue) return;
    await this.query(() => requireData(queue).then(() => this.role.poll(queue)));
    setTimeout(() => this.poll(queue), INTERVAL_MS).unref();
  }

  private async reconnect(queue: BullMQ.Queue, error: unknown): Promise<void> {
    if (queue !== this.current?.queue) return;
    void closeInTime(this.current.consumer.close(true), queue.close());
    this.current = undefined;
    this.role.lost(describeJobQueueError(error, this.address));
    // Joining recreates a deleted queue, so the other members first get the time to notice that their jobs are gone.
    await sleep(INTERVAL_MS);
    for (let isBack = false; !isBack; ) {
      await sleep(INTERVAL_MS);
      if (this.isClosed) return;
      isBack = await this.join().then(
        () => true,
        () => false,
      );
    }
    this.role.back();
  }
}

async function requireData(queue: BullMQ.Queue): Promise<void> {
  if (!(await queue.getVersion())) throw new JobQueueError("the queue's data was deleted from the server");
}

/** Waits for connections to close, but not for a server that does not respond. */
const closeInTime = (...closing: unknown[]): Promise<unknown> =>
  Promise.race([Promise.allSettled(closing), sleep(CLOSE_TIMEOUT_MS)]);
