import { type Begun, pool, type Task } from "../../kernel/tasks/task.js";

/** Activities of a block: enough to be worth sending, and few enough to be lost. */
const WORK = { least: 20_000, most: 500_000 } as const;
/** Between these a block is a small share of what was before it: the last one is what a run does alone, or in vain. */
const SHARE = 1 / 10;

/**
 * The replications of a run, cut into blocks for the pool. The first ones are made alone and show how much work one is; the cuts follow
 * from that and nothing else, so that what was kept of a run fits any other of the same model and seed.
 */
export class Blocks<Block> {
  /** Replications that may be wanted; +Infinity where the run will stop by itself. No block goes beyond. */
  until = 0;
  /** Activities of one; 0 until it is known. */
  private each = 0;
  /** Where the next block begins, and where the last one ends that is under way. */
  private next = 0;
  private end = 0;
  private readonly begun: Begun<Block>[] = [];

  constructor(private readonly task: (from: number, count: number) => Task<Block>) {}

  /**
   * The block that begins after so many replications; null where none does, and the next one is made alone.
   * @param work activities so far.
   */
  after(done: number, work: number): Block | null {
    if (done < this.next || work < WORK.least) return null;
    const { begun, until } = this;
    this.each ||= work / done;
    this.next = this.endOf(done);
    if (this.next > until) return null;
    if (begun.length === 0) this.end = done;
    if (until < Number.POSITIVE_INFINITY) pool.divide?.(this.tasks(until));
    pool.advanced?.(this, done / until);
    for (const task of this.tasks(pool.room() - begun.length)) begun.push(pool.begin(task));
    return begun.shift()?.result() ?? null;
  }

  /** The run has enough for now. */
  drop(): void {
    for (const one of this.begun.splice(0)) one.drop();
  }

  /** The next blocks, so many at most. */
  private tasks(most: number): Task<Block>[] {
    const tasks: Task<Block>[] = [];
    for (let to = this.endOf(this.end); tasks.length < most && to <= this.until; to = this.endOf(to)) {
      tasks.push(this.task(this.end, to - this.end));
      this.end = to;
    }
    return tasks;
  }

  private endOf(from: number): number {
    const { each } = this;
    return from + Math.ceil(Math.min(WORK.most / each, Math.max(WORK.least / each, SHARE * from)));
  }
}
