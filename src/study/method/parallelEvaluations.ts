import { currentTaskPool, type PureFunctionTask, yieldTaskResultsInOrder } from "../../kernel/tasks/taskPool.js";
import { DEFAULT_RUN_OPTIONS, type SolverRunOptions, withShareOfRemainingTime } from "./solverRunOptions.js";

/** Creates a query's task from its run options. */
type TaskFactory<Result> = (options: SolverRunOptions) => PureFunctionTask<Result>;

/** Up to this many long queries would leave cores idle, so they run one after another, each on all cores. */
const FEW_QUERIES = 64;
const MANY_REPLICATIONS = 5_000;

const isLong = ({ replications, maxEvents }: SolverRunOptions): boolean =>
  replications === "auto" ? maxEvents > DEFAULT_RUN_OPTIONS.maxEvents : replications > MANY_REPLICATIONS;

interface BatchOptions {
  /** Returns how many queries share the time that is left when query `index` starts. Default: it and those after it. */
  readonly among?: (index: number) => number;
  /** True if these are the tasks that shards divide. */
  readonly isBulk?: boolean;
}

/** Yields the results of independent queries in order. Under a time limit they run in this thread. */
export function* runEvaluationsInParallel<Result>(
  queries: readonly TaskFactory<Result>[],
  options: SolverRunOptions,
  { among = (index) => queries.length - index, isBulk }: BatchOptions = {},
): Generator<Result> {
  if (options.goOn || options.left || options.exact?.goOn) {
    for (const [i, createTask] of queries.entries())
      yield createTask(withShareOfRemainingTime(options, 1 / among(i))).run();
    return;
  }
  // Only this thread reports progress.
  const { progress: _, ...exact } = options.exact ?? {};
  const quiet = { ...options, progress: undefined, exact };
  const staysHere = queries.length <= FEW_QUERIES && isLong(options);
  const tasks = queries.map((createTask) => ({ ...createTask(quiet), run: createTask(options).run, staysHere }));
  if (isBulk) currentTaskPool.runShard?.(tasks);
  yield* yieldTaskResultsInOrder(tasks);
}
