import { type Offer, type Reply, sharedCell } from "../hands.js";
import { hashOf, sealed } from "../order.js";
import { started } from "../threads.js";
import type { Address } from "./address.js";
import { Link } from "./link.js";
import { PULSE, type Request, type Response } from "./messages.js";
import type { News } from "./queue.js";
import { LARGEST } from "./relay.js";

/** How long a job may wait for a free thread. */
const WAIT = 1000;

interface Job extends Request {
  readonly asker: string;
  readonly since: number;
}

type Thread = ReturnType<typeof started> & { job?: Job | undefined };

/** A worker of a remote queue. It runs jobs in threads, so that its main thread is free to renew the lease. */
export class Workshop {
  /** Number of results sent. */
  done = 0;
  private readonly link: Link<Response, Request>;
  private readonly threads = new Set<Thread>();
  /** The number of results sent to each connected client. */
  private readonly askers = new Map<string, number>();
  private waiting: Job[] = [];
  private timer: NodeJS.Timeout | undefined;

  constructor(
    address: Address,
    private readonly size: number,
    private readonly tell: (news: News) => void,
  ) {
    this.link = new Link(address, size, {
      heard: (request, asker) => this.accept({ ...request, asker, since: performance.now() }),
      lost: (why) => tell({ kind: "lost", why }),
      back: () => tell({ kind: "back" }),
    });
  }

  /** @throws QueueError */
  async open(): Promise<void> {
    await this.link.join();
    this.fill();
    this.timer = setInterval(() => this.tidy(), PULSE);
  }

  /** Stops the worker. Clients see it leave and give its unfinished jobs to others. */
  async close(): Promise<void> {
    clearInterval(this.timer);
    await Promise.all([this.link.close(), ...[...this.threads].map((thread) => this.stop(thread))]);
  }

  private accept(job: Job): void {
    if (!this.askers.has(job.asker)) {
      this.askers.set(job.asker, 0);
      this.tell({ kind: "asked" });
    }
    this.waiting.push(job);
    this.begin();
  }

  private begin(): void {
    for (const thread of this.threads) {
      if (thread.job) continue;
      thread.job = this.waiting.shift();
      if (!thread.job) return;
      const about = { hash: hashOf(thread.job.about), bytes: Buffer.from(thread.job.about) };
      thread.port.postMessage({ ...thread.job, about, ticket: sharedCell(), bell: sharedCell() } satisfies Offer);
    }
  }

  private finish(thread: Thread, done?: Reply["done"]): void {
    if (!thread.job) return;
    const { id, key, asker } = thread.job;
    thread.job = undefined;
    this.begin();
    const bytes = done && sealed(key, done.result);
    if (!bytes || bytes.length > LARGEST / 2) return void this.link.send(asker, { kind: "failed", id });
    this.done++;
    this.askers.set(asker, this.askers.get(asker)! + 1);
    void this.link.send(asker, { kind: "done", id, sealed: bytes.toString("base64") });
  }

  /** Starts threads until there are `size` of them. */
  private fill(): void {
    while (this.threads.size < this.size) {
      const thread: Thread = started("thread");
      this.threads.add(thread);
      thread.port.on("message", ({ done }: Reply) => this.finish(thread, done));
      thread.worker.on("error", () => {});
      thread.worker.on("exit", () => {
        if (!this.threads.delete(thread)) return;
        this.tell({ kind: "died" });
        this.finish(thread);
      });
    }
    this.begin();
  }

  private stop(thread: Thread): Promise<unknown> {
    thread.job = undefined;
    this.threads.delete(thread);
    return thread.worker.terminate();
  }

  /** Returns jobs that have waited too long, and stops those whose client is gone. */
  private tidy(): void {
    this.fill();
    while (this.waiting[0] && performance.now() - this.waiting[0].since > WAIT) {
      const { asker, id } = this.waiting.shift()!;
      void this.link.send(asker, { kind: "busy", id });
    }
    for (const asker of this.askers.keys())
      void this.link.send(asker, { kind: "ping" }).then((arrived) => arrived || this.forget(asker));
  }

  private forget(asker: string): void {
    const blocks = this.askers.get(asker);
    if (blocks === undefined) return;
    this.askers.delete(asker);
    this.waiting = this.waiting.filter((job) => job.asker !== asker);
    for (const thread of this.threads) if (thread.job?.asker === asker) void this.stop(thread);
    this.tell({ kind: "served", blocks });
  }
}
