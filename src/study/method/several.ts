import { pool, resultsOf, type Task } from "../../kernel/tasks/task.js";
import { type Ask, DEFAULT_ASK, withPart } from "./ask.js";

/** Creates a query's task from its run options. */
type Asking<Result> = (ask: Ask) => Task<Result>;

/** Up to this many long queries would leave cores idle, so they run one after another, each on all cores. */
const FEW = 64;
const MANY_REPLICATIONS = 5_000;

const isLong = ({ replications, maxEvents }: Ask): boolean =>
  replications === "auto" ? maxEvents > DEFAULT_ASK.maxEvents : replications > MANY_REPLICATIONS;

interface Sharing {
  /** Returns how many queries share the time that is left when query `index` starts. Default: it and those after it. */
  readonly among?: (one: number) => number;
  /** True if these are the tasks that shards divide. */
  readonly isBulk?: boolean;
}

/** Yields the results of independent queries in order. Under a time limit they run in this thread. */
export function* answersTo<Result>(
  questions: readonly Asking<Result>[],
  ask: Ask,
  { among = (one) => questions.length - one, isBulk }: Sharing = {},
): Generator<Result> {
  if (ask.goOn || ask.left || ask.exact?.goOn) {
    for (const [i, asking] of questions.entries()) yield asking(withPart(ask, 1 / among(i))).run();
    return;
  }
  // Only this thread reports progress.
  const { progress: _, ...exact } = ask.exact ?? {};
  const quiet = { ...ask, progress: undefined, exact };
  const staysHere = questions.length <= FEW && isLong(ask);
  const tasks = questions.map((asking) => ({ ...asking(quiet), run: asking(ask).run, staysHere }));
  if (isBulk) pool.divide?.(tasks);
  yield* resultsOf(tasks);
}
