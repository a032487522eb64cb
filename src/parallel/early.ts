import type { Begun, Task } from "../kernel/tasks/task.js";

interface Waiting {
  readonly task: Task;
  /** Set once it has been handed over. */
  begun?: Begun<unknown>;
}

/** Tasks that were begun while nobody could help. Each is done when its result is asked for, unless help has come by then. */
export class Early {
  private readonly waiting = new Set<Waiting>();
  /** Since when this thread is in one of them. */
  private since: number | undefined;

  /** Milliseconds of work, if each that waits takes as long as the present one has so far. */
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
