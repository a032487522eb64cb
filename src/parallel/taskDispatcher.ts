import type { PureFunctionTask, SubmittedTaskHandle, TaskPool } from "../kernel/tasks/taskPool.js";
import { serializeTask } from "./serializedTask.js";
import {
  type ClaimableWorkerJob,
  createSharedAtomicInt32,
  JobClaimStatus,
  type ParallelTaskExecutor,
  tryClaimJob,
  type WorkerJobReply,
} from "./taskExecutor.js";
import { TasksAwaitingExecutor } from "./tasksAwaitingExecutor.js";
import { readWorkClock } from "./workClock.js";

/** A cache of task results by key. */
export interface TaskResultCache {
  get(key: string): WorkerJobReply["done"];
  put(key: string, result: unknown): void;
}

/** Tasks in flight per worker, so that none idles while the calling thread is busy with a long task. */
const TASKS_PER_WORKER = 4;
/** A task that has run this long has its subtasks distributed too. */
const LONG_TASK_MS = 500;
/**
 * Limits on how long to wait idly before also running a task here, since its worker may be gone. Within them, the
 * timeout is as long as the work has lasted. A task started here cannot be interrupted if the reply arrives after all.
 */
const REPLY_TIMEOUT_MS = { min: 2000, max: 20_000 } as const;

/** Work must have run this long before its pace is extrapolated. */
const MIN_PROGRESS_MS = 30;
/** Work of unknown length is assumed to continue for this many times as long as it has lasted. */
const OPEN_ENDED_FACTOR = 5;

interface Submission {
  readonly task: PureFunctionTask;
  readonly job: ClaimableWorkerJob;
  /** Set when the task has ended. A failed task is run again here when its result is requested. */
  outcome?: WorkerJobReply["done"] | "failed";
}

/**
 * Distributes tasks to executors. The calling thread also works: it runs the task it needs unless that is taken, and
 * other tasks while it waits.
 */
export class TaskDispatcher implements TaskPool {
  /** Number of results by source. */
  readonly counts = { here: 0, elsewhere: 0, stored: 0, failed: 0 };
  /** Number of results that each executor delivered in time. */
  readonly deliveredBy = new Map<ParallelTaskExecutor, number>();
  private readonly open = new Map<number, Submission>();
  private readonly deferred = new TasksAwaitingExecutor();
  private readonly replyCounter = createSharedAtomicInt32();
  private readonly since = performance.now();
  private nextId = 0;
  /** The task that this thread is running: its start time, and the id of its first subtask. */
  private currentTask = { since: Number.NEGATIVE_INFINITY, from: 0 };
  private longestTaskMs = 0;
  /**
   * The time and fraction of each piece of work's first progress report. `remainingWorkMs` is the largest remaining
   * time extrapolated from them.
   */
  private readonly progress = new WeakMap<object, { readonly since: number; readonly share: number }>();
  private remainingWorkMs = 0;

  constructor(
    private readonly executors: readonly ParallelTaskExecutor[],
    private readonly store?: TaskResultCache,
  ) {}

  lookahead(): number {
    this.remainingWorkMs = Math.max(this.remainingWorkMs, this.deferred.remainingWorkMs);
    const capacity = this.executors.reduce((sum, executor) => sum + executor.capacity(this.remainingWorkMs), 0);
    this.collectReplies();
    if (performance.now() - this.currentTask.since < LONG_TASK_MS) return 0;
    if (capacity > 0) this.deferred.handOver((task) => this.dispatch(task));
    return capacity > 0 ? TASKS_PER_WORKER * (1 + capacity) : this.store ? 1 : 0;
  }

  reportProgress(work: object, share: number | null): void {
    const now = readWorkClock();
    const first = this.progress.get(work) ?? { since: now, share: share ?? 0 };
    this.progress.set(work, first);
    const elapsed = now - first.since;
    if (elapsed <= MIN_PROGRESS_MS || (share !== null && share <= first.share)) return;
    const factor = share === null ? OPEN_ENDED_FACTOR : (1 - share) / (share - first.share);
    this.remainingWorkMs = Math.max(this.remainingWorkMs, elapsed * factor);
  }

  submit<Result>(task: PureFunctionTask<Result>): SubmittedTaskHandle<Result> {
    return this.lookahead() === 0 ? this.deferred.submit(task) : this.dispatch(task);
  }

  async close(): Promise<void> {
    this.collectReplies();
    for (const entry of this.open.values()) this.withdraw(entry);
    await Promise.all(this.executors.map((executor) => executor.close()));
  }

  private dispatch<Result>(task: PureFunctionTask<Result>): SubmittedTaskHandle<Result> {
    const job = {
      ...serializeTask(task),
      id: this.nextId++,
      status: createSharedAtomicInt32(),
      replyCounter: this.replyCounter,
    };
    const entry: Submission = { task, job, outcome: this.store?.get(job.key) };
    if (entry.outcome) this.counts.stored++;
    else if (!task.staysHere) {
      this.open.set(job.id, entry);
      for (const executor of this.executors) executor.submit(job);
    }
    return { result: () => this.awaitResult(entry) as Result, drop: () => this.withdraw(entry) };
  }

  private awaitResult(entry: Submission): unknown {
    const elapsed = Math.min(performance.now() - this.since, REPLY_TIMEOUT_MS.max);
    for (let idle = 0; ; ) {
      const replies = Atomics.load(this.replyCounter, 0);
      this.collectReplies();
      if (entry.outcome && entry.outcome !== "failed") return entry.outcome.result;
      const timeout = Math.max(REPLY_TIMEOUT_MS.min, elapsed, this.longestTaskMs) - idle;
      if (entry.outcome || tryClaimJob(entry.job) || timeout <= 0) return this.runHere(entry);
      if (this.stealTask()) continue;
      if (tryClaimJob(entry.job, JobClaimStatus.QUEUED)) return this.runHere(entry);
      const since = performance.now();
      Atomics.wait(this.replyCounter, 0, replies, timeout);
      idle += performance.now() - since;
    }
  }

  /** Runs the oldest unclaimed task; inside a task, only one of its subtasks. Returns false if there is none. */
  private stealTask(): boolean {
    for (const entry of this.open.values()) {
      if (entry.job.id < this.currentTask.from || !tryClaimJob(entry.job)) continue;
      try {
        this.runHere(entry);
      } catch {
        this.complete(entry, "failed");
      }
      return true;
    }
    return false;
  }

  private runHere(entry: Submission): unknown {
    const outer = this.currentTask;
    const since = performance.now();
    if (!entry.task.staysHere) this.currentTask = { since, from: this.nextId };
    try {
      const result = entry.task.run();
      this.counts.here++;
      this.complete(entry, { result });
      return result;
    } finally {
      if (!entry.task.staysHere) this.longestTaskMs = Math.max(this.longestTaskMs, performance.now() - since);
      this.currentTask = outer;
    }
  }

  private collectReplies(): void {
    for (const executor of this.executors) {
      for (let reply = executor.receive(); reply; reply = executor.receive()) {
        const entry = this.open.get(reply.id);
        if (!entry) continue;
        this.counts[reply.done ? "elsewhere" : "failed"]++;
        if (reply.done) this.deliveredBy.set(executor, (this.deliveredBy.get(executor) ?? 0) + 1);
        this.complete(entry, reply.done ?? "failed");
      }
    }
  }

  private complete(entry: Submission, outcome: NonNullable<Submission["outcome"]>): void {
    entry.outcome = outcome;
    this.withdraw(entry);
    if (outcome !== "failed") this.store?.put(entry.job.key, outcome.result);
  }

  private withdraw({ job }: Submission): void {
    Atomics.store(job.status, 0, JobClaimStatus.OVER);
    this.open.delete(job.id);
  }
}
