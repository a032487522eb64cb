import { memoize } from "../../kernel/memoize.js";
import { deriveRngKeyFromSeed } from "../../kernel/random/namedStreams.js";
import { currentTaskPool, registerTaskFunction, type SubmittedTaskHandle } from "../../kernel/tasks/taskPool.js";
import { createEngineToModelBridge, MonteCarloRunner } from "../../solvers/simulation/monteCarloRunner.js";
import type { MonteCarloRunSpec } from "../../study/method/monteCarloSampleSource.js";

interface Replication {
  readonly row: Float64Array;
  readonly worstOfYears: Float64Array;
}

/** The smallest batch worth sending to a worker: this many replications, or `BATCH_GROWTH` of those already done. */
const MIN_BATCH = 10;
const BATCH_GROWTH = 1 / 4;

/**
 * Durations are not recorded: a race does not read them, and hundreds of contenders would fill the memory with them.
 */
const cachedRunner = memoize(
  ({ model, observation, seed }: MonteCarloRunSpec) =>
    new MonteCarloRunner(createEngineToModelBridge(model, deriveRngKeyFromSeed(seed), observation), observation, false),
  new WeakMap(),
);

const batchTask = registerTaskFunction(
  "decades",
  (setup: MonteCarloRunSpec, from: number, count: number): Replication[] => {
    const runner = cachedRunner(setup);
    return Array.from({ length: count }, (_, i) => ({
      row: runner.replicate(from + i).slice(),
      worstOfYears: runner.worstOfYears.slice(),
    }));
  },
);

/** Supplies one contender's replications to a race, a few per round, computing them ahead in batches. */
export class MonteCarloSamplePrefetcher {
  private done = 0;
  private requested = 0;
  private readonly pending: SubmittedTaskHandle<readonly Replication[]>[] = [];
  private ready: Replication[] = [];

  constructor(private readonly setup: MonteCarloRunSpec) {}

  /** Announces that `count` more replications will be requested. */
  prefetch(count: number): void {
    const missing = this.done + count - this.requested;
    if (missing <= 0) return;
    const size =
      currentTaskPool.lookahead() > 0 ? Math.max(missing, MIN_BATCH, Math.ceil(BATCH_GROWTH * this.done)) : missing;
    this.pending.push(currentTaskPool.submit(batchTask(this.setup, this.requested, size)));
    this.requested += size;
  }

  next(): Replication {
    this.prefetch(1);
    if (this.ready.length === 0) this.ready = this.pending.shift()!.result().toReversed();
    this.done++;
    return this.ready.pop()!;
  }
}
