import type { Model } from "../../kernel/model.js";
import { remembered } from "../../kernel/remembered.js";
import { masterKey } from "../../kernel/streams.js";
import { task } from "../../kernel/tasks/task.js";
import type { Observation } from "../../readings/simulate/observers/observation.js";
import type { Pace } from "../../readings/simulate/tooManyEvents.js";
import { handlersOf, Watch } from "../../readings/simulate/watch.js";
import { Blocks } from "./blocks.js";

/** A model, and what is to be seen of it. */
export interface Seen {
  readonly model: Model;
  readonly observation: Observation;
  readonly seed: string;
  /** True where the single years of each replication are read. */
  readonly byYear?: boolean | undefined;
  /** True where nobody reads durations: they are not collected. */
  readonly isUntimed?: boolean | undefined;
}

/** Replications in a row: what a watch showed after each, end to end, and the durations of all. */
interface Block {
  readonly shown: Float64Array;
  readonly durations: readonly (readonly Float64Array[])[];
}

const handlersFor = remembered(
  ({ model, seed, observation }: Seen) => handlersOf(model, masterKey(seed), observation),
  new WeakMap(),
);

const watchOf = (seen: Seen): Watch => new Watch(handlersFor(seen), seen.observation, !seen.isUntimed);
const watchOfBlocks = remembered(watchOf, new WeakMap());

const shownBy = ({ row, worstOfYears, downOfYears, costOfYears }: Watch, { byYear }: Seen): Float64Array[] =>
  byYear ? [row, worstOfYears, downOfYears, costOfYears] : [row];

const blockOf = task("replications", (seen: Seen, from: number, count: number): Block => {
  const watch = watchOfBlocks(seen);
  // Those of a block that ended in an error.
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

/** Replications 0, 1, 2… as one watch sees them, whoever has simulated them. */
export class Watched {
  readonly watch: Watch;
  readonly blocks: Blocks<Block>;
  private readonly lists: readonly Float64Array[];
  private done = 0;
  /** The block that is being read, its first replication, and the place in it. */
  private block: Block | null = null;
  private from = 0;
  private at = 0;

  constructor(seen: Seen) {
    this.watch = watchOf(seen);
    this.lists = shownBy(this.watch, seen);
    this.blocks = new Blocks((from, count) => blockOf(seen, from, count));
  }

  /** The row of the next one. @param work activities so far. @throws what `pace` throws. */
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

  /** The watch with the durations of all so far. Those of a block cannot be taken apart: what has been read of it is simulated again. */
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
