import { type Begun, pool, type Task } from "../../kernel/tasks/task.js";

/** Activities of a block: enough to be worth sending, and few enough to be lost. */
const WORK = { least: 20_000, most: 1_000_000 } as const;
/** Between these a block is a small share of what was before it: the last one is what a run waits for, or does in vain. */
const SHARE = 1 / 20;

/** A block, and the replication before which it ends. */
interface Cut<Block> {
  readonly block: Block;
  readonly end: number;
}

/**
 * The replications of a run, cut into blocks for the pool. The first ones are made alone and show how much work one is; the cuts follow
 * from that and from where the run ends, so that all but the last block that was kept of it fit any other of the same model and seed.
 */
export class Blocks<Block> {
  /** Replications that may be wanted; +Infinity where the run will stop by itself. The last block ends there. */
  until = 0;
  /** Activities of one; 0 until it is known. */
  private each = 0;
  /** Where the next block begins, and where the last one ends that is under way. */
  private next = 0;
  private end = 0;
  /** A new list once the run has had enough: the pool takes the pace of each by itself, without the pauses between them. */
  private begun: Cut<Begun<Block>>[] = [];

  /** @param weight how long an activity takes, in those of an ordinary replication. */
  constructor(
    private readonly task: (from: number, count: number) => Task<Block>,
    private readonly weight = 1,
  ) {}

  /**
   * The block that begins after so many replications; null where none does, and the next one is made alone.
   * @param work activities so far.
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

  /** The run has enough for now. */
  drop(): void {
    for (const { block } of this.begun) block.drop();
    this.begun = [];
  }

  /** The next blocks, so many at most. */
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
