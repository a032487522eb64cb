import type { int } from "../../../kernel/portable.js";
import { LogLinearHistogramBins } from "../../../kernel/statistics/durations/histogramBins.js";

const SIZE = 256;

/**
 * Buffers durations before they go into histogram bins. The bins do not fit in the CPU cache, and the misses cost less
 * when many overlap.
 */
export class HistogramInsertBuffer {
  private readonly bins: LogLinearHistogramBins = new LogLinearHistogramBins();
  private readonly pending: Float64Array = new Float64Array(SIZE);
  private count: int = 0;

  add(seconds: number): void {
    this.pending[this.count++] = seconds;
    if (this.count === SIZE) this.flush();
  }

  /** Adds the buffered durations and returns the bins. */
  flush(): LogLinearHistogramBins {
    const { bins, pending, count } = this;
    this.count = 0;
    for (let i = 0; i < count; i++) bins.add(pending[i]);
    return bins;
  }
}
