import { currentTaskPool, type PureFunctionTask, type SubmittedTaskHandle } from "../../kernel/tasks/taskPool.js";

/**
 * The bounds on activities per block: enough to be worth dispatching, and few enough to discard. Every block returns
 * its own histograms, so large blocks also mean fewer bytes to send through a queue.
 */
const BLOCK_EVENTS = { min: 20_000, max: 4_000_000 } as const;
/**
 * Within those bounds, a block is this share of the replications before it, because a run waits for its last block or
 * wastes it.
 */
const BLOCK_GROWTH = 1 / 20;

/** A block and its exclusive end replication. */
interface BlockRange<Block> {
  readonly block: Block;
  readonly end: number;
}

/**
 * Splits a run's replications into blocks for the pool. The first replications run locally to measure the work per
 * replication. Block boundaries depend only on that and on where the run ends, so all stored blocks but the last can be
 * reused by any run of the same model and seed.
 */
export class MonteCarloBatchScheduler<Block> {
  /** The number of replications that may be needed; +Infinity if the run stops by itself. The last block ends there. */
  until = 0;
  /** Activities per replication; 0 until measured. */
  private eventsEach = 0;
  /** `next` is where the next block starts, and `end` where the last submitted one ends. */
  private next = 0;
  private end = 0;
  /**
   * The submitted blocks. Each stop starts a new list, so that the pool measures each list's pace without the pauses in
   * between.
   */
  private pending: BlockRange<SubmittedTaskHandle<Block>>[] = [];

  /**
   * Creates a scheduler for the blocks that `task` computes.
   * @param weight the CPU cost of an activity, relative to one of a plain replication.
   */
  constructor(
    private readonly task: (from: number, count: number) => PureFunctionTask<Block>,
    private readonly weight = 1,
  ) {}

  /**
   * Returns the block that starts after `done` replications, or null if none does and the next replication is to run
   * locally.
   * @param work the activities so far.
   */
  takeBlock(done: number, work: number): Block | null {
    if (done < this.next || work < BLOCK_EVENTS.min) return null;
    const { pending, until } = this;
    this.eventsEach ||= work / done;
    this.next = this.findBlockEnd(done);
    if (done >= until) {
      this.drop();
      return null;
    }
    if (pending.length === 0) this.end = done;
    const hasEnd = until < Number.POSITIVE_INFINITY;
    if (hasEnd) currentTaskPool.runShard?.(this.planBlocks(until).map(({ block }) => block));
    currentTaskPool.reportProgress?.(pending, hasEnd ? done / until : null);
    for (const { block, end } of this.planBlocks(currentTaskPool.lookahead() - pending.length))
      pending.push({ block: currentTaskPool.submit(block), end });
    const first = pending.shift();
    this.next = first?.end ?? this.next;
    return first?.block.result() ?? null;
  }

  /** Cancels the pending blocks, because the run has enough for now. */
  drop(): void {
    for (const { block } of this.pending) block.drop();
    this.pending = [];
  }

  /** Creates up to `max` further blocks. */
  private planBlocks(max: number): BlockRange<PureFunctionTask<Block>>[] {
    const ranges: BlockRange<PureFunctionTask<Block>>[] = [];
    while (ranges.length < max && this.end < this.until) {
      const from = this.end;
      this.end = this.findBlockEnd(from);
      ranges.push({ block: this.task(from, this.end - from), end: this.end });
    }
    return ranges;
  }

  private findBlockEnd(from: number): number {
    const { eventsEach, weight, until } = this;
    const end =
      from +
      Math.ceil(
        Math.min(
          BLOCK_EVENTS.max / (weight * eventsEach),
          Math.max(BLOCK_EVENTS.min / eventsEach, BLOCK_GROWTH * from),
        ),
      );
    return from < until ? Math.min(until, end) : end;
  }
}
