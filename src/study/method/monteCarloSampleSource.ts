import { TooLargeWithAdviceError } from "../../input/diagnostics/tooLargeWithAdviceError.js";
import { forTerminal, say } from "../../input/format/messages/message.js";
import { formatInteger } from "../../input/format/numbers.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { memoize } from "../../kernel/memoize.js";
import { deriveRngKeyFromSeed } from "../../kernel/random/namedStreams.js";
import type { Model } from "../../kernel/stochasticModel.js";
import { registerTaskFunction } from "../../kernel/tasks/taskPool.js";
import { enforceEventLimit, type SimulationProgressCallback } from "../../solvers/simulation/eventLimit.js";
import { createEngineToModelBridge, MonteCarloRunner } from "../../solvers/simulation/monteCarloRunner.js";
import type { SimulationMeasurementSpec } from "../../solvers/simulation/observers/measurementSpec.js";
import { ColumnStore, type IndexedColumn } from "./columnarNumberTable.js";
import { MonteCarloBatchScheduler } from "./replicationBatchScheduler.js";
import { WallClockLimitReachedError } from "./replicationLengthLimits.js";

/** A model and what to observe in its replications. */
export interface MonteCarloRunSpec {
  readonly model: Model;
  readonly observation: SimulationMeasurementSpec;
  readonly seed: string;
  /** True if each replication's individual years are needed. */
  readonly byYear?: boolean | undefined;
  /** True to skip collecting durations. */
  readonly skipDurations?: boolean | undefined;
}

/** The results of consecutive replications. */
interface ReplicationBlock {
  readonly count: number;
  /** Their rows by column, which compresses well. Most columns are all zero and left out. */
  readonly columns: readonly IndexedColumn[];
  /** The yearly outputs of each, concatenated. */
  readonly years: Float64Array;
  readonly durations: readonly (readonly Float64Array[])[];
}

const getHandlers = memoize(
  ({ model, seed, observation }: MonteCarloRunSpec) =>
    createEngineToModelBridge(model, deriveRngKeyFromSeed(seed), observation),
  new WeakMap(),
);

/** A replication keeps metrics for each year of each service, which take several gigabytes at this limit. */
const MAX_SERVICE_YEARS = 100_000_000;

/**
 * Creates the observer of a model's replications.
 * @throws TooLargeWithAdviceError before allocating anything, if a replication would not fit into memory.
 */
function createObserver(setup: MonteCarloRunSpec): MonteCarloRunner {
  const services = setup.model.services.count;
  const years = Math.floor(setup.observation.horizon / YEAR);
  const maxYears = Math.floor(MAX_SERVICE_YEARS / services);
  if (years > maxYears) {
    throw new TooLargeWithAdviceError(
      say`a simulated period of ${formatInteger(years)} years is too long for ${formatInteger(services)} services: services × years must be at most ${MAX_SERVICE_YEARS / 1e6} million. Use a shorter period${forTerminal(", such as --horizon 10y, and more --runs")}`,
    );
  }
  return new MonteCarloRunner(getHandlers(setup), setup.observation, !setup.skipDurations);
}

/** Up to this size the yearly metrics take less than 100 MB. */
const CHEAP_SERVICE_YEARS = 1_000_000;

/**
 * Rejects a replication with too many events before memory is allocated for all its years, by simulating its start
 * under a shorter horizon. Does nothing if that memory is small.
 * @throws if the replication would have too many events.
 */
export function assertSimulationNotTooLong(setup: MonteCarloRunSpec): void {
  const { warmup, horizon } = setup.observation;
  const shortHorizon = (CHEAP_SERVICE_YEARS / setup.model.services.count) * YEAR;
  if (horizon <= shortHorizon) return;
  const trial = createObserver({
    ...setup,
    skipDurations: true,
    observation: { ...setup.observation, horizon: shortHorizon },
  });
  try {
    trial.replicate(0, (events, now) => {
      const next = enforceEventLimit(events, now, warmup + horizon);
      if (events > 0) throw new WallClockLimitReachedError();
      return next;
    });
  } catch (error) {
    if (!(error instanceof WallClockLimitReachedError)) throw error;
  }
}

const getBlockObserver = memoize(createObserver, new WeakMap());

const listYearlyOutputs = (
  { worstOfYears, yearlyDowntime, yearlyCost }: MonteCarloRunner,
  { byYear }: MonteCarloRunSpec,
): Float64Array[] => (byYear ? [worstOfYears, yearlyDowntime, yearlyCost] : []);

const replicateBlockTask = registerTaskFunction(
  "replications",
  (setup: MonteCarloRunSpec, from: number, count: number): ReplicationBlock => {
    const runner = getBlockObserver(setup);
    // Discard durations left over from a block that ended in an error.
    runner.takeDurations();
    const lists = listYearlyOutputs(runner, setup);
    const rows = new ColumnStore(runner.row.length);
    const years = new Float64Array(count * lists.reduce((sum, { length }) => sum + length, 0));
    for (let r = from, at = 0; r < from + count; r++) {
      rows.add(runner.replicate(r));
      for (const list of lists) {
        years.set(list, at);
        at += list.length;
      }
    }
    return { count, columns: rows.copyNonzeroColumns(), years, durations: runner.takeDurations() };
  },
);

/** Delivers the replications 0, 1, 2… through one observer, whether they were simulated locally or by workers. */
export class MonteCarloSampleSource {
  readonly runner: MonteCarloRunner;
  readonly blocks: MonteCarloBatchScheduler<ReplicationBlock>;
  private readonly lists: readonly Float64Array[];
  private done = 0;
  /** The block being read, its first replication, and the read offset in its years. */
  private block: ReplicationBlock | null = null;
  private from = 0;
  private at = 0;

  constructor(setup: MonteCarloRunSpec) {
    this.runner = createObserver(setup);
    this.lists = listYearlyOutputs(this.runner, setup);
    this.blocks = new MonteCarloBatchScheduler((from, count) => replicateBlockTask(setup, from, count));
  }

  /**
   * Returns the row of the next replication.
   * @param work the activities so far.
   * @throws whatever `check` throws.
   */
  next(work: number, check: SimulationProgressCallback): Float64Array {
    if (!this.block) {
      this.block = this.blocks.takeBlock(this.done, work);
      this.from = this.done;
      this.at = 0;
    }
    if (this.block) this.read(this.block);
    else this.runner.replicate(this.done, check);
    this.done++;
    return this.runner.row;
  }

  /**
   * Returns the observer with the durations of all replications so far. A block's durations cannot be split, so the
   * part of it already read is simulated again.
   */
  finish(): MonteCarloRunner {
    this.blocks.drop();
    for (let r = this.from; this.block && r < this.done; r++) this.runner.replicate(r);
    this.block = null;
    return this.runner;
  }

  private read({ count, columns, years, durations }: ReplicationBlock): void {
    const row = this.runner.row.fill(0);
    const position = this.done - this.from;
    for (const { index, values } of columns) row[index] = values[position]!;
    for (const list of this.lists) {
      list.set(years.subarray(this.at, this.at + list.length));
      this.at += list.length;
    }
    if (position + 1 < count) return;
    for (const [i, one] of this.runner.durations().entries())
      for (const serialized of durations[i]!) one.addSerialized(serialized);
    this.block = null;
  }
}
