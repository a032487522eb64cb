/** A call of a pure function that may be made elsewhere, or may have been made before. Its result is plain data. */
export interface Task<Result = unknown> {
  readonly name: string;
  /** Plain data, and things with a recipe. Tasks that share this object share its packing and unpacking. */
  readonly about: object;
  /** Which part of that: the first replication and how many, say. */
  readonly part: readonly number[];
  /** True: it is not sent anywhere, as its own tasks keep all busy. */
  readonly staysHere?: boolean;
  /** Does it here and now. */
  readonly run: () => Result;
}

/** A task that is under way. */
export interface Begun<Result> {
  /** Waits for it, or does it. @throws what the task throws. */
  result(): Result;
  /** Nobody will ask. */
  drop(): void;
}

/** Those who help: threads, a queue, a folder of results. They change how long an answer takes, never what it is. */
export interface Pool {
  /** How many tasks are worth beginning before their results are needed; 0 while one is better off alone. */
  room(): number;
  begin<Result>(task: Task<Result>): Begun<Result>;
  /** Told which share of some work is done, so that it sees early whether that will be long; null where its end is not known. */
  advanced?(work: object, share: number | null): void;
  /** Of a shard: it is told the bulk of the work, and ends the study there. */
  divide?(tasks: readonly Task[]): never;
}

const kinds = new Map<string, (about: never, ...part: never) => unknown>();

/** Makes tasks of a pure function. */
export function task<About extends object, Part extends number[], Result>(
  name: string,
  run: (about: About, ...part: Part) => Result,
): (about: About, ...part: Part) => Task<Result> {
  if (kinds.has(name)) throw new Error(`two tasks are called "${name}"`);
  kinds.set(name, run);
  return (about, ...part) => ({ name, about, part, run: () => run(about, ...part) });
}

/** Does a task that came from elsewhere. @throws Error for one whose module is not loaded. */
export function perform({ name, about, part }: Omit<Task, "run">): unknown {
  const run = kinds.get(name);
  if (!run) throw new Error(`no task is called "${name}"`);
  return run(about as never, ...(part as never));
}

/** Nobody helps: a task is done when its result is asked for. */
const alone = (): Pool => ({ room: () => 0, begin: ({ run }) => ({ result: run, drop() {} }) });

/** As no result depends on it, it is not handed down through every study. */
export let pool = alone();

/** Does some work with a pool; one at a time in a thread. */
export async function withPool<Result>(helping: Pool, work: () => Result | Promise<Result>): Promise<Result> {
  const before = pool;
  pool = helping;
  try {
    return await work();
  } finally {
    pool = before;
  }
}

/** All of a list will be needed, so it is begun so many times further ahead: nobody runs out of tasks while this thread is in a long one. */
const FURTHER = 8;

/** The results of tasks, one after another, while the next ones are under way. */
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
