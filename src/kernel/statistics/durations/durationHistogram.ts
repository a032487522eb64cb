import type { ConfidenceInterval } from "../confidenceInterval.js";
import {
  BIN_COUNT_AT_MIN_OFFSET,
  BIN_MAX_FIELD_OFFSET,
  BIN_MIN_FIELD_OFFSET,
  BINS_PER_OCTAVE,
  HISTOGRAM_BIN_STRIDE,
  LogLinearHistogramBins,
  PACKED_BIN_STRIDE,
} from "./histogramBins.js";
import { quantileConfidenceRanks, quantileRank } from "./quantileRanks.js";

/** One occupied bin of a `DurationHistogram`. */
export interface DurationBin {
  readonly key: number;
  readonly count: number;
  readonly min: number;
  readonly max: number;
  /** Number of durations equal to the bin's minimum. It is large where a duration is constant. */
  readonly minCount: number;
}

const binAt = (packed: Float64Array, at: number): DurationBin => ({
  key: packed[at],
  count: packed[at + 1],
  min: packed[at + 1 + BIN_MIN_FIELD_OFFSET],
  max: packed[at + 1 + BIN_MAX_FIELD_OFFSET],
  minCount: packed[at + 1 + BIN_COUNT_AT_MIN_OFFSET],
});

/**
 * A log-linear histogram of durations in seconds (≥ 0), for estimating quantiles. A bin is identified by the exponent
 * and the first 8 bits of the mantissa, so it is 0.4% wide at every scale. Each bin keeps its count, minimum, maximum
 * and the count at the minimum, so that a constant is reported exactly even if some durations are slightly longer.
 * Results never depend on the order of additions or merges. For that reason there is no mean: a floating-point sum
 * depends on its order.
 */
export class DurationHistogram extends LogLinearHistogramBins {
  private total = 0;

  protected override addBin(key: number, count: number, min: number, max: number, minCount: number): void {
    super.addBin(key, count, min, max, minCount);
    this.total += count;
  }

  /** Number of durations added. */
  get count(): number {
    return this.total;
  }

  /** The shortest duration in seconds; +Infinity if empty. */
  get min(): number {
    return this.total > 0 ? this.atRank(1) : Number.POSITIVE_INFINITY;
  }

  /** The longest duration in seconds; 0 if empty. */
  get max(): number {
    return this.total > 0 ? this.atRank(this.total) : 0;
  }

  /** Returns the q-quantile in seconds for q in (0, 1), within 0.4% of the ⌈nq⌉-th shortest duration; null if empty. */
  quantile(q: number): number | null {
    return this.total > 0 ? this.atRank(quantileRank(this.total, q)) : null;
  }

  /**
   * Returns the q-quantile with a confidence interval from order statistics, assuming independent durations. With too
   * few values for a bound, `low` is 0 or `high` is +Infinity ("more than max").
   * @throws RangeError unless q and level are in (0, 1).
   */
  quantileInterval(q: number, level: number): ConfidenceInterval {
    if (this.total === 0) return { mean: null, low: 0, high: Number.POSITIVE_INFINITY, level };
    const { rank, low, high } = quantileConfidenceRanks(this.total, q, level);
    return {
      mean: this.atRank(rank),
      low: low < 1 ? 0 : this.atRank(low),
      high: high > this.total ? Number.POSITIVE_INFINITY : this.atRank(high),
      level,
    };
  }

  /** The occupied bins, shortest first. */
  bins(): DurationBin[] {
    const packed = this.serialize();
    const bins: DurationBin[] = [];
    for (let at = 0; at < packed.length; at += PACKED_BIN_STRIDE) bins.push(binAt(packed, at));
    return bins;
  }

  /** Returns the occupied bins as a flat array, for caching or for sending to another thread. */
  serialize(): Float64Array {
    const packed = new Float64Array(PACKED_BIN_STRIDE * BINS_PER_OCTAVE * this.exponents.length);
    let end = 0;
    for (const exponent of this.exponents) end = this.pack(exponent, packed, end);
    return packed.slice(0, end);
  }

  /** Merges in the output of another histogram's `serialize`. */
  addSerialized(packed: Float64Array): void {
    for (let at = 0; at < packed.length; at += PACKED_BIN_STRIDE)
      this.addBin(
        packed[at],
        packed[at + 1],
        packed[at + 1 + BIN_MIN_FIELD_OFFSET],
        packed[at + 1 + BIN_MAX_FIELD_OFFSET],
        packed[at + 1 + BIN_COUNT_AT_MIN_OFFSET],
      );
  }

  /**
   * Returns the rank-th shortest duration. Values above a bin's minimum are taken to be evenly spread up to its
   * maximum.
   */
  private atRank(rank: number): number {
    let left = rank;
    for (const exponent of this.exponents) {
      const octave = this.octaves[exponent]!;
      for (let at = 0; at < octave.length; at += HISTOGRAM_BIN_STRIDE) {
        const count = octave[at];
        if (count === 0 || left > count) {
          left -= count;
          continue;
        }
        const min = octave[at + BIN_MIN_FIELD_OFFSET];
        const max = octave[at + BIN_MAX_FIELD_OFFSET];
        const minCount = octave[at + BIN_COUNT_AT_MIN_OFFSET];
        if (left === count) return max;
        return left <= minCount ? min : min + ((max - min) * (left - minCount)) / (count - minCount);
      }
    }
    return Number.POSITIVE_INFINITY;
  }
}
