import { type Begun, pool, type Task } from "../../kernel/tasks/task.js";

/** The bounds on activities per block: enough to be worth dispatching, and few enough to discard. */
const WORK = { least: 20_000, most: 1_000_000 } as const;
/**
 * Within those bounds, a block is this share of the replications before it, because a run waits for its last block or
 * wastes it.
 */
const SHARE = 1 / 20;

/** A block and its exclusive end replication. */
interface Cut<Block> {
  readonly block: Block;
  readonly end: number;
}

/**
 * Splits a run's replications into blocks for the pool. The first replications run locally to measure the work per
 * replication. Block boundaries depend only on that and on where the run ends, so all stored blocks but the last can be
 * reused by any run of the same model and seed.
 */
export class Blocks<Block> {
  /** The number of replications that may be needed; +Infinity if the run stops by itself. The last block ends there. */
  until = 0;
  /** Activities per replication; 0 until measured. */
  private each = 0;
  /** `next` is where the next block starts, and `end` where the last submitted one ends. */
  private next = 0;
  private end = 0;
  /**
   * The submitted blocks. Each stop starts a new list, so that the pool measures each list's pace without the pauses in
   * between.
   */
  private begun: Cut<Begun<Block>>[] = [];

  /**
   * Creates a scheduler for the blocks that `task` computes.
   * @param weight the CPU cost of an activity, relative to one of a plain replication.
   */
  constructor(
    private readonly task: (from: number, count: number) => Task<Block>,
    private readonly weight = 1,
  ) {}

  /**
   * Returns the block that starts after `done` replications, or null if none does and the next replication is to run
   * locally.
   * @param work the activities so far.
   */
  after(done: number, work: number): Block | null {
    if (done < this.next || work < WORK.least) return null;
    const { begun, until } = this;
    this.each ||= work / done;
    this.next = this.endOf(done);
    if (done >= until) {
      this.drop();
      return null;
    }
    if (begun.length === 0) this.end = done;
    const hasEnd = until < Number.POSITIVE_INFINITY;
    if (hasEnd) pool.divide?.(this.cuts(until).map(({ block }) => block));
    pool.advanced?.(begun, hasEnd ? done / until : null);
    for (const { block, end } of this.cuts(pool.room() - begun.length)) begun.push({ block: pool.begin(block), end });
    const first = begun.shift();
    this.next = first?.end ?? this.next;
    return first?.block.result() ?? null;
  }

  /** Cancels the pending blocks, because the run has enough for now. */
  drop(): void {
    for (const { block } of this.begun) block.drop();
    this.begun = [];
  }

  /** Creates up to `max` further blocks. */
  private cuts(most: number): Cut<Task<Block>>[] {
    const cuts: Cut<Task<Block>>[] = [];
    while (cuts.length < most && this.end < this.until) {
      const from = this.end;
      this.end = this.endOf(from);
      cuts.push({ block: this.task(from, this.end - from), end: this.end });
    }
    return cuts;
  }

  private endOf(from: number): number {
    const { each, weight, until } = this;
    const end = from + Math.ceil(Math.min(WORK.most / (weight * each), Math.max(WORK.least / each, SHARE * from)));
    return from < until ? Math.min(until, end) : end;
  }
}
