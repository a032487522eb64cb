import { YEAR } from "../../input/units/time.js";
import type { Model } from "../../kernel/model.js";
import { masterKey } from "../../kernel/random/streams.js";
import { remembered } from "../../kernel/remembered.js";
import { task } from "../../kernel/tasks/task.js";
import { TooMuch } from "../../kernel/tooMuch.js";
import type { Observation } from "../../solvers/simulation/observers/observation.js";
import { mostEvents, type Pace } from "../../solvers/simulation/tooManyEvents.js";
import { handlersOf, Watch } from "../../solvers/simulation/watch.js";
import { Blocks } from "./blocks.js";
import { OutOfTime } from "./length.js";

/** A model and what to observe in its replications. */
export interface Seen {
  readonly model: Model;
  readonly observation: Observation;
  readonly seed: string;
  /** True if each replication's individual years are needed. */
  readonly byYear?: boolean | undefined;
  /** True to skip collecting durations. */
  readonly isUntimed?: boolean | undefined;
}

/** Consecutive replications: the observer's outputs after each, concatenated, and the durations of all. */
interface Block {
  readonly shown: Float64Array;
  readonly durations: readonly (readonly Float64Array[])[];
}

const handlersFor = remembered(
  ({ model, seed, observation }: Seen) => handlersOf(model, masterKey(seed), observation),
  new WeakMap(),
);

/** A replication keeps metrics for each year of each service, which take several gigabytes at this limit. */
const MAX_SERVICE_YEARS = 100_000_000;

/**
 * Creates the observer of a model's replications.
 * @throws TooLargeError before allocating anything, if a replication would not fit into memory.
 */
function watchOf(seen: Seen): Watch {
  const services = seen.model.services.count;
  const years = Math.floor(seen.observation.horizon / YEAR);
  const maxYears = Math.floor(MAX_SERVICE_YEARS / services);
  if (years > maxYears) {
    throw new TooMuch(
      `a horizon of ${years} years is too long to simulate ${services} services: services × years may be at most ` +
        `${MAX_SERVICE_YEARS / 1e6} million. Use a shorter one and more replications, such as --horizon 10y`,
    );
  }
  return new Watch(handlersFor(seen), seen.observation, !seen.isUntimed);
}

/** Up to this size the yearly metrics take less than 100 MB. */
const CHEAP_SERVICE_YEARS = 1_000_000;

/**
 * Rejects a replication with too many events before memory is allocated for all its years, by simulating its start
 * under a shorter horizon. Does nothing if that memory is small.
 * @throws if the replication would have too many events.
 */
export function requireFeasibleLength(seen: Seen): void {
  const { warmup, horizon } = seen.observation;
  const shorter = (CHEAP_SERVICE_YEARS / seen.model.services.count) * YEAR;
  if (horizon <= shorter) return;
  const trial = watchOf({ ...seen, isUntimed: true, observation: { ...seen.observation, horizon: shorter } });
  try {
    trial.replicate(0, (events, now) => {
      const next = mostEvents(events, now, warmup + horizon);
      if (events > 0) throw new OutOfTime();
      return next;
    });
  } catch (error) {
    if (!(error instanceof OutOfTime)) throw error;
  }
}

const watchOfBlocks = remembered(watchOf, new WeakMap());

const shownBy = ({ row, worstOfYears, downOfYears, costOfYears }: Watch, { byYear }: Seen): Float64Array[] =>
  byYear ? [row, worstOfYears, downOfYears, costOfYears] : [row];

const blockOf = task("replications", (seen: Seen, from: number, count: number): Block => {
  const watch = watchOfBlocks(seen);
  // Discard durations left over from a block that ended in an error.
  watch.takeDurations();
  const lists = shownBy(watch, seen);
  const shown = new Float64Array(count * lists.reduce((sum, { length }) => sum + length, 0));
  for (let r = from, at = 0; r < from + count; r++) {
    watch.replicate(r);
    for (const list of lists) {
      shown.set(list, at);
      at += list.length;
    }
  }
  return { shown, durations: watch.takeDurations() };
});

/** Delivers the replications 0, 1, 2… through one observer, whether they were simulated locally or by workers. */
export class Watched {
  readonly watch: Watch;
  readonly blocks: Blocks<Block>;
  private readonly lists: readonly Float64Array[];
  private done = 0;
  /** The block being read, its first replication, and the read offset in it. */
  private block: Block | null = null;
  private from = 0;
  private at = 0;

  constructor(seen: Seen) {
    this.watch = watchOf(seen);
    this.lists = shownBy(this.watch, seen);
    this.blocks = new Blocks((from, count) => blockOf(seen, from, count));
  }

  /**
   * Returns the row of the next replication.
   * @param work the activities so far.
   * @throws whatever `check` throws.
   */
  next(work: number, pace: Pace): Float64Array {
    if (!this.block) {
      this.block = this.blocks.after(this.done, work);
      this.from = this.done;
      this.at = 0;
    }
    if (this.block) this.read(this.block);
    else this.watch.replicate(this.done, pace);
    this.done++;
    return this.watch.row;
  }

  /**
   * Returns the observer with the durations of all replications so far. A block's durations cannot be split, so the
   * part of it already read is simulated again.
   */
  settled(): Watch {
    this.blocks.drop();
    for (let r = this.from; this.block && r < this.done; r++) this.watch.replicate(r);
    this.block = null;
    return this.watch;
  }

  private read({ shown, durations }: Block): void {
    for (const list of this.lists) {
      list.set(shown.subarray(this.at, this.at + list.length));
      this.at += list.length;
    }
    if (this.at < shown.length) return;
    for (const [i, one] of this.watch.durations().entries()) for (const some of durations[i]!) one.addPacked(some);
    this.block = null;
  }
}
