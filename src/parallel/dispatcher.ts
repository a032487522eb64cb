import type { Begun, Pool, Task } from "../kernel/tasks/task.js";
import { Early } from "./early.js";
import { type Hands, type Offer, type Reply, sharedCell, Ticket, take } from "./hands.js";
import { orderOf } from "./order.js";

/** A cache of task results by key. */
export interface Store {
  get(key: string): Reply["done"];
  put(key: string, result: unknown): void;
}

/** Tasks in flight per worker, so that none idles while the calling thread is busy with a long task. */
const AHEAD = 4;
/** A task that has run this long has its subtasks distributed too. */
const LONG = 500;
/**
 * Limits on how long to wait idly before also running a task here, since its worker may be gone. Within them, the
 * timeout is as long as the work has lasted. A task started here cannot be interrupted if the reply arrives after all.
 */
const PATIENCE = { least: 2000, most: 20_000 } as const;

/** Work must have run this long before its pace is extrapolated. */
const PACE = 30;
/** Work of unknown length is assumed to continue for this many times as long as it has lasted. */
const OPEN_ENDED = 5;

interface Job {
  readonly task: Task;
  readonly offer: Offer;
  /** Set when the task has ended. A failed task is run again here when its result is requested. */
  outcome?: Reply["done"] | "failed";
}

/**
 * Distributes tasks to executors. The calling thread also works: it runs the task it needs unless that is taken, and
 * other tasks while it waits.
 */
export class Dispatcher implements Pool {
  /** Number of results by source. */
  readonly counts = { here: 0, elsewhere: 0, stored: 0, failed: 0 };
  private readonly open = new Map<number, Job>();
  private readonly early = new Early();
  private readonly bell = sharedCell();
  private readonly since = performance.now();
  private offers = 0;
  /** The task that this thread is running: its start time, and the id of its first subtask. */
  private within = { since: Number.NEGATIVE_INFINITY, from: 0 };
  private longest = 0;
  /**
   * The time and fraction of each piece of work's first progress report. `remainingWorkMs` is the largest remaining
   * time extrapolated from them.
   */
  private readonly works = new WeakMap<object, { readonly since: number; readonly share: number }>();
  private foreseen = 0;

  constructor(
    private readonly hands: readonly Hands[],
    private readonly store?: Store,
  ) {}

  room(): number {
    this.foreseen = Math.max(this.foreseen, this.early.foreseen);
    const others = this.hands.reduce((sum, some) => sum + some.count(this.foreseen), 0);
    this.collect();
    if (performance.now() - this.within.since < LONG) return 0;
    if (others > 0) this.early.handOver((task) => this.offered(task));
    return others > 0 ? AHEAD * (1 + others) : this.store ? 1 : 0;
  }

  advanced(work: object, share: number | null): void {
    const now = performance.now();
    const first = this.works.get(work) ?? { since: now, share: share ?? 0 };
    this.works.set(work, first);
    const lasted = now - first.since;
    if (lasted <= PACE || (share !== null && share <= first.share)) return;
    const times = share === null ? OPEN_ENDED : (1 - share) / (share - first.share);
    this.foreseen = Math.max(this.foreseen, lasted * times);
  }

  begin<Result>(task: Task<Result>): Begun<Result> {
    return this.room() === 0 ? this.early.begin(task) : this.offered(task);
  }

  async close(): Promise<void> {
    this.collect();
    for (const job of this.open.values()) this.withdraw(job);
    await Promise.all(this.hands.map((some) => some.close()));
  }

  private offered<Result>(task: Task<Result>): Begun<Result> {
    const offer = { ...orderOf(task), id: this.offers++, ticket: sharedCell(), bell: this.bell };
    const job: Job = { task, offer, outcome: this.store?.get(offer.key) };
    if (job.outcome) this.counts.stored++;
    else if (!task.staysHere) {
      this.open.set(offer.id, job);
      for (const some of this.hands) some.offer(offer);
    }
    return { result: () => this.resultOf(job) as Result, drop: () => this.withdraw(job) };
  }

  private resultOf(job: Job): unknown {
    const lasted = Math.min(performance.now() - this.since, PATIENCE.most);
    for (let idle = 0; ; ) {
      const rung = Atomics.load(this.bell, 0);
      this.collect();
      if (job.outcome && job.outcome !== "failed") return job.outcome.result;
      const patience = Math.max(PATIENCE.least, lasted, this.longest) - idle;
      if (job.outcome || take(job.offer) || patience <= 0) return this.perform(job);
      if (this.help()) continue;
      const since = performance.now();
      Atomics.wait(this.bell, 0, rung, patience);
      idle += performance.now() - since;
    }
  }

  /** Runs the oldest unclaimed task; inside a task, only one of its subtasks. Returns false if there is none. */
  private help(): boolean {
    for (const job of this.open.values()) {
      if (job.offer.id < this.within.from || !take(job.offer)) continue;
      try {
        this.perform(job);
      } catch {
        this.end(job, "failed");
      }
      return true;
    }
    return false;
  }

  private perform(job: Job): unknown {
    const outer = this.within;
    const since = performance.now();
    if (!job.task.staysHere) this.within = { since, from: this.offers };
    try {
      const result = job.task.run();
      this.counts.here++;
      this.end(job, { result });
      return result;
    } finally {
      if (!job.task.staysHere) this.longest = Math.max(this.longest, performance.now() - since);
      this.within = outer;
    }
  }

  private collect(): void {
    for (const some of this.hands) {
      for (let reply = some.receive(); reply; reply = some.receive()) {
        const job = this.open.get(reply.id);
        if (!job) continue;
        this.counts[reply.done ? "elsewhere" : "failed"]++;
        this.end(job, reply.done ?? "failed");
      }
    }
  }

  private end(job: Job, outcome: NonNullable<Job["outcome"]>): void {
    job.outcome = outcome;
    this.withdraw(job);
    if (outcome !== "failed") this.store?.put(job.offer.key, outcome.result);
  }

  private withdraw({ offer }: Job): void {
    Atomics.store(offer.ticket, 0, Ticket.OVER);
    this.open.delete(offer.id);
  }
}
