import { type PureFunctionTask, type TaskPool, withTaskPool } from "../src/kernel/tasks/taskPool.js";
import { DiskResultCache } from "../src/parallel/diskResultCache.js";
import { serializeTask } from "../src/parallel/serializedTask.js";

/** The tasks of plans, sizings and stacks that different questions have in common. */
const STORED_TASKS = [
  "chain",
  "episodes",
  "recoveries",
  "fine recoveries",
  "rare events",
  "years",
  "levers",
  "flip",
  "size",
  "service",
];
/** A quicker task is not worth a file. */
const MIN_STORED_MS = 4;

const createPool = (run: <Result>(task: PureFunctionTask<Result>) => Result): TaskPool => ({
  lookahead: () => 0,
  submit: (task) => ({ result: () => run(task), drop() {} }),
});

/**
 * Creates a pool that runs tasks on this thread, and only once if many questions share them.
 * @param folder holds the results. Several processes may use it at once.
 */
export function createCachingPool(folder: string): TaskPool {
  const cache = new DiskResultCache(folder);
  return createPool(<Result>(task: PureFunctionTask<Result>) => {
    if (!STORED_TASKS.includes(task.name)) return task.run();
    const { key } = serializeTask(task);
    const found = cache.get(key);
    if (found) return found.result as Result;
    const start = performance.now();
    const result = task.run();
    if (performance.now() - start >= MIN_STORED_MS) cache.put(key, result);
    return result;
  });
}

/** Runs `work` without the cache that tests share. A test of determinism, progress or speed needs that. */
export const computeAfresh = <Result>(work: () => Result | Promise<Result>): Promise<Result> =>
  withTaskPool(
    createPool((task) => task.run()),
    work,
  );
