import type { int } from "../../../kernel/portable.js";
import { Bins } from "../../../kernel/statistics/durations/bins.js";

const SIZE = 256;

/**
 * Buffers durations before they go into histogram bins. The bins do not fit in the CPU cache, and the misses cost less
 * when many overlap.
 */
export class Batch {
  private readonly bins: Bins = new Bins();
  private readonly waiting: Float64Array = new Float64Array(SIZE);
  private count: int = 0;

  add(seconds: number): void {
    this.waiting[this.count++] = seconds;
    if (this.count === SIZE) this.counted();
  }

  /** Adds the buffered durations and returns the bins. */
  counted(): Bins {
    const { bins, waiting, count } = this;
    this.count = 0;
    for (let i = 0; i < count; i++) bins.add(waiting[i]);
    return bins;
  }
}
