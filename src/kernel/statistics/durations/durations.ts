import type { Interval } from "../interval.js";
import { AT_LEAST, BINS, Bins, GREATEST, LEAST, PACKED, WIDTH } from "./bins.js";
import { quantileRank, quantileRanks } from "./quantileRanks.js";

/** One occupied bin of a `DurationHistogram`. */
export interface DurationBin {
  readonly key: number;
  readonly count: number;
  readonly min: number;
  readonly max: number;
  /** Number of durations equal to the bin's minimum. It is large where a duration is constant. */
  readonly atLeast: number;
}

const binAt = (packed: Float64Array, at: number): DurationBin => ({
  key: packed[at],
  count: packed[at + 1],
  min: packed[at + 1 + LEAST],
  max: packed[at + 1 + GREATEST],
  atLeast: packed[at + 1 + AT_LEAST],
});

/**
 * A log-linear histogram of durations in seconds (≥ 0), for estimating quantiles. A bin is identified by the exponent
 * and the first 8 bits of the mantissa, so it is 0.4% wide at every scale. Each bin keeps its count, minimum, maximum
 * and the count at the minimum, so that a constant is reported exactly even if some durations are slightly longer.
 * Results never depend on the order of additions or merges. For that reason there is no mean: a floating-point sum
 * depends on its order.
 */
export class Durations extends Bins {
  private total = 0;

  protected override addBin(key: number, count: number, min: number, max: number, atLeast: number): void {
    super.addBin(key, count, min, max, atLeast);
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
  quantileInterval(q: number, level: number): Interval {
    if (this.total === 0) return { mean: null, low: 0, high: Number.POSITIVE_INFINITY, level };
    const { rank, low, high } = quantileRanks(this.total, q, level);
    return {
      mean: this.atRank(rank),
      low: low < 1 ? 0 : this.atRank(low),
      high: high > this.total ? Number.POSITIVE_INFINITY : this.atRank(high),
      level,
    };
  }

  /** The occupied bins, shortest first. */
  bins(): DurationBin[] {
    const packed = this.packed();
    const found: DurationBin[] = [];
    for (let at = 0; at < packed.length; at += PACKED) found.push(binAt(packed, at));
    return found;
  }

  /** Returns the occupied bins as a flat array, for caching or for sending to another thread. */
  packed(): Float64Array {
    const packed = new Float64Array(PACKED * BINS * this.opened.length);
    let end = 0;
    for (const exponent of this.opened) end = this.pack(exponent, packed, end);
    return packed.slice(0, end);
  }

  /** Merges in the output of another histogram's `serialize`. */
  addPacked(packed: Float64Array): void {
    for (let at = 0; at < packed.length; at += PACKED)
      this.addBin(
        packed[at],
        packed[at + 1],
        packed[at + 1 + LEAST],
        packed[at + 1 + GREATEST],
        packed[at + 1 + AT_LEAST],
      );
  }

  /**
   * Returns the rank-th shortest duration. Values above a bin's minimum are taken to be evenly spread up to its
   * maximum.
   */
  private atRank(rank: number): number {
    let left = rank;
    for (const exponent of this.opened) {
      const octave = this.octaves[exponent]!;
      for (let at = 0; at < octave.length; at += WIDTH) {
        const count = octave[at];
        if (count === 0 || left > count) {
          left -= count;
          continue;
        }
        const [min, max, atLeast] = [octave[at + LEAST], octave[at + GREATEST], octave[at + AT_LEAST]];
        if (left === count) return max;
        return left <= atLeast ? min : min + ((max - min) * (left - atLeast)) / (count - atLeast);
      }
    }
    return Number.POSITIVE_INFINITY;
  }
}
