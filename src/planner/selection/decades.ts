import { masterKey } from "../../kernel/random/streams.js";
import { remembered } from "../../kernel/remembered.js";
import { type Begun, pool, task } from "../../kernel/tasks/task.js";
import { handlersOf, Watch } from "../../solvers/simulation/watch.js";
import type { Seen } from "../../study/method/watched.js";

interface Replication {
  readonly row: Float64Array;
  readonly worstOfYears: Float64Array;
}

/** The smallest batch worth sending to a worker: this many replications, or `BATCH_GROWTH` of those already done. */
const LEAST = 10;
const SHARE = 1 / 4;

/**
 * Durations are not recorded: a race does not read them, and hundreds of contenders would fill the memory with them.
 */
const watching = remembered(
  ({ model, observation, seed }: Seen) =>
    new Watch(handlersOf(model, masterKey(seed), observation), observation, false),
  new WeakMap(),
);

const blockOf = task("decades", (seen: Seen, from: number, count: number): Replication[] => {
  const watch = watching(seen);
  return Array.from({ length: count }, (_, i) => ({
    row: watch.replicate(from + i).slice(),
    worstOfYears: watch.worstOfYears.slice(),
  }));
});

/** Supplies one contender's replications to a race, a few per round, computing them ahead in batches. */
export class Decades {
  private done = 0;
  private foreseen = 0;
  private readonly begun: Begun<readonly Replication[]>[] = [];
  private ready: Replication[] = [];

  constructor(private readonly seen: Seen) {}

  /** Announces that `count` more replications will be requested. */
  foresee(count: number): void {
    const missing = this.done + count - this.foreseen;
    if (missing <= 0) return;
    const more = pool.room() > 0 ? Math.max(missing, LEAST, Math.ceil(SHARE * this.done)) : missing;
    this.begun.push(pool.begin(blockOf(this.seen, this.foreseen, more)));
    this.foreseen += more;
  }

  next(): Replication {
    this.foresee(1);
    if (this.ready.length === 0) this.ready = this.begun.shift()!.result().toReversed();
    this.done++;
    return this.ready.pop()!;
  }
}
