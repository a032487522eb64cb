/** A call of a pure function that may run elsewhere or be served from a cache. Its result is plain data. */
export interface Task<Result = unknown> {
  readonly name: string;
  /**
   * The input: plain data and objects that have a recipe. Tasks that share this object also share its serialization.
   */
  readonly about: object;
  /** Which piece of the input to compute, such as the first replication and the count. */
  readonly part: readonly number[];
  /** True if the task always runs on the calling thread, because its subtasks keep all workers busy. */
  readonly staysHere?: boolean;
  /** Runs the task synchronously on this thread. */
  readonly run: () => Result;
}

/** A task that has been submitted to a pool. */
export interface Begun<Result> {
  /**
   * Waits for the result, or runs the task here.
   * @throws whatever the task throws.
   */
  result(): Result;
  /** Abandons the task; its result will not be requested. */
  drop(): void;
}

/**
 * Runs tasks on threads, through a queue or from a directory of cached results. A pool affects how long a result takes,
 * never its value.
 */
export interface Pool {
  /** Returns how many tasks are worth submitting before their results are needed; 0 while running inline is faster. */
  room(): number;
  begin<Result>(task: Task<Result>): Begun<Result>;
  /**
   * Reports the completed fraction of some work, so that the pool can tell early whether it will be long; null if the
   * total is unknown.
   */
  advanced?(work: object, share: number | null): void;
  /** Present only in a shard: receives the bulk of the tasks and ends the study at that point. */
  divide?(tasks: readonly Task[]): never;
}

const kinds = new Map<string, (about: never, ...part: never) => unknown>();

/** Registers a pure function under a name, and returns a factory of tasks that call it. */
export function task<About extends object, Part extends number[], Result>(
  name: string,
  run: (about: About, ...part: Part) => Result,
): (about: About, ...part: Part) => Task<Result> {
  if (kinds.has(name)) throw new Error(`two tasks are called "${name}"`);
  kinds.set(name, run);
  return (about, ...part) => ({ name, about, part, run: () => run(about, ...part) });
}

/**
 * Runs a task received from another thread or machine.
 * @throws Error if the module that defines it is not loaded.
 */
export function perform({ name, about, part }: Omit<Task, "run">): unknown {
  const run = kinds.get(name);
  if (!run) throw new Error(`no task is called "${name}"`);
  return run(about as never, ...(part as never));
}

/** Returns a pool without workers, which runs each task when its result is requested. */
const alone = (): Pool => ({ room: () => 0, begin: ({ run }) => ({ result: run, drop() {} }) });

/** The pool of this thread. No result depends on it, so it is a global rather than a parameter of every study. */
export let pool = alone();

/** Runs `work` with the given pool installed as `currentTaskPool`. Calls on one thread must not overlap. */
export async function withPool<Result>(helping: Pool, work: () => Result | Promise<Result>): Promise<Result> {
  const before = pool;
  pool = helping;
  try {
    return await work();
  } finally {
    pool = before;
  }
}

/**
 * Every task of a list will be needed, so the lookahead is multiplied by this. Workers then do not run dry while this
 * thread is busy with a long task.
 */
const FURTHER = 8;

/** Yields the results of tasks in order, while the following tasks run in the pool. */
export function* resultsOf<Result>(tasks: readonly Task<Result>[]): Generator<Result> {
  const begun: Begun<Result>[] = [];
  try {
    for (let done = 0; done < tasks.length; done++) {
      pool.advanced?.(tasks, done / tasks.length);
      const end = Math.min(tasks.length, done + FURTHER * Math.max(1, pool.room()));
      while (done + begun.length < end) begun.push(pool.begin(tasks[done + begun.length]!));
      yield begun.shift()!.result();
    }
  } finally {
    for (const one of begun) one.drop();
  }
}
