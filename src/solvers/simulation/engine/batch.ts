import type { int } from "../../../kernel/portable.js";
import { Bins } from "../../../kernel/statistics/durations/bins.js";

const SIZE = 256;

/** Durations on their way to the bins, which are too many for the cache of a processor: it waits for them less where it asks for many at once. */
export class Batch {
  private readonly bins: Bins = new Bins();
  private readonly waiting: Float64Array = new Float64Array(SIZE);
  private count: int = 0;

  add(seconds: number): void {
    this.waiting[this.count++] = seconds;
    if (this.count === SIZE) this.counted();
  }

  /** The bins, with all that has been added. */
  counted(): Bins {
    const { bins, waiting, count } = this;
    this.count = 0;
    for (let i = 0; i < count; i++) bins.add(waiting[i]);
    return bins;
  }
}
