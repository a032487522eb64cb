import type { PureFunctionTask, SubmittedTaskHandle } from "../kernel/tasks/taskPool.js";
import { readWorkClock } from "./workClock.js";

interface Waiting {
  readonly task: PureFunctionTask;
  /** Set once the task has been handed over to executors. */
  pending?: SubmittedTaskHandle<unknown>;
}

/**
 * Tasks submitted while no executor was available. Each runs inline when its result is requested, unless it has been
 * handed over by then.
 */
export class TasksAwaitingExecutor {
  private readonly waiting = new Set<Waiting>();
  /** When this thread started running one of the tasks. */
  private since: number | undefined;

  /** The remaining work, assuming that each waiting task takes as long as the current one has so far. */
  get remainingWorkMs(): number {
    return this.since === undefined ? 0 : (readWorkClock() - this.since) * this.waiting.size;
  }

  submit<Result>(task: PureFunctionTask<Result>): SubmittedTaskHandle<Result> {
    const waiting: Waiting = { task };
    this.waiting.add(waiting);
    return {
      result: () => {
        this.waiting.delete(waiting);
        return waiting.pending ? (waiting.pending.result() as Result) : this.run(task);
      },
      drop: () => {
        this.waiting.delete(waiting);
        waiting.pending?.drop();
      },
    };
  }

  handOver(submit: (task: PureFunctionTask) => SubmittedTaskHandle<unknown>): void {
    for (const waiting of this.waiting) waiting.pending = submit(waiting.task);
    this.waiting.clear();
  }

  private run<Result>(task: PureFunctionTask<Result>): Result {
    const outer = this.since;
    this.since = readWorkClock();
    try {
      return task.run();
    } finally {
      this.since = outer;
    }
  }
}
