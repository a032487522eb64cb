import type { Begun, Task } from "../kernel/tasks/task.js";

interface Waiting {
  readonly task: Task;
  /** Set once the task has been handed over to executors. */
  begun?: Begun<unknown>;
}

/**
 * Tasks submitted while no executor was available. Each runs inline when its result is requested, unless it has been
 * handed over by then.
 */
export class Early {
  private readonly waiting = new Set<Waiting>();
  /** When this thread started running one of the tasks. */
  private since: number | undefined;

  /** The remaining work, assuming that each waiting task takes as long as the current one has so far. */
  get foreseen(): number {
    return this.since === undefined ? 0 : (performance.now() - this.since) * this.waiting.size;
  }

  begin<Result>(task: Task<Result>): Begun<Result> {
    const one: Waiting = { task };
    this.waiting.add(one);
    return {
      result: () => {
        this.waiting.delete(one);
        return one.begun ? (one.begun.result() as Result) : this.run(task);
      },
      drop: () => {
        this.waiting.delete(one);
        one.begun?.drop();
      },
    };
  }

  handOver(begin: (task: Task) => Begun<unknown>): void {
    for (const one of this.waiting) one.begun = begin(one.task);
    this.waiting.clear();
  }

  private run<Result>(task: Task<Result>): Result {
    const outer = this.since;
    this.since = performance.now();
    try {
      return task.run();
    } finally {
      this.since = outer;
    }
  }
}
