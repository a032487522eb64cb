import type { Interval } from "../interval.js";
import { AT_LEAST, BINS, Bins, GREATEST, LEAST, PACKED, WIDTH } from "./bins.js";
import { quantileRank, quantileRanks } from "./quantileRanks.js";

/** One bin. */
export interface DurationBin {
  readonly key: number;
  readonly count: number;
  readonly min: number;
  readonly max: number;
  /** How many are as short as the least: many, where something takes exactly so long. */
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
 * A collection of durations in seconds (≥ 0) from which quantiles are read. A bin is the exponent and the first 8 bits of
 * the mantissa of the number, so it is 0.4 % wide at every scale; each keeps its count, least and greatest, and how many are as short as
 * the least, so that a constant comes out exactly, also where some last a little longer. What it says depends only on which durations were added, never on their order or on how parts were
 * merged. For that reason it knows no mean: a sum of floats depends on its order.
 */
export class Durations extends Bins {
  private total = 0;

  protected override addBin(key: number, count: number, min: number, max: number, atLeast: number): void {
    super.addBin(key, count, min, max, atLeast);
    this.total += count;
  }

  /** How many were added. */
  get count(): number {
    return this.total;
  }

  /** The shortest in seconds; +Infinity when empty. */
  get min(): number {
    return this.total > 0 ? this.atRank(1) : Number.POSITIVE_INFINITY;
  }

  /** The longest in seconds; 0 when empty. */
  get max(): number {
    return this.total > 0 ? this.atRank(this.total) : 0;
  }

  /** The q-quantile in seconds, within 0.4 % of the ⌈nq⌉-th shortest; null when empty. q in (0, 1). */
  quantile(q: number): number | null {
    return this.total > 0 ? this.atRank(quantileRank(this.total, q)) : null;
  }

  /**
   * The q-quantile with the order statistics that bound it at the given level. Too few to bound it from below: low 0;
   * from above: high +Infinity ("more than max"). Assumes that the durations are independent of one another.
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

  /** The same as bare numbers, to be sent to another thread or kept. */
  packed(): Float64Array {
    const packed = new Float64Array(PACKED * BINS * this.opened.length);
    let end = 0;
    for (const exponent of this.opened) end = this.pack(exponent, packed, end);
    return packed.slice(0, end);
  }

  /** Adds everything that another has packed. */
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

  /** The rank-th shortest; those longer than the least of their bin are spread evenly between it and the greatest. */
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
