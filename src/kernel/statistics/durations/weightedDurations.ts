import { highWord } from "../../portable.js";
import type { Interval } from "../interval.js";
import { ratioInterval } from "../means/ratio.js";
import { isSame } from "./bins.js";

/**
 * Replications are assigned round-robin to this many groups, whose variation gives a quantile's confidence interval.
 */
const GROUPS = 32;
const OCTAVES = 2048;

/** The occupied bins in ascending order of duration, and the weight in each. */
interface Sorted {
  readonly bins: readonly number[];
  readonly sizes: Float64Array;
}

/**
 * A histogram of weighted durations in seconds, for quantiles of the weighted distribution. Weights need not sum to 1.
 * Confidence intervals allow for dependence between durations of the same replication.
 *
 * Durations with the same exponent and first 8 bits of the mantissa share a bin, which is 0.4% wide.
 */
export class WeightedDurations {
  max = 0;
  /** Bin indices by exponent and then by the leading bits of the mantissa; 0 means not allocated. */
  private readonly octaves = new Array<Int32Array>(OCTAVES);
  /**
   * The shortest duration in each bin. The bins' weights are stored per group, so that one replication's writes are
   * close together.
   */
  private least: Float64Array = new Float64Array(64).fill(Number.POSITIVE_INFINITY);
  private greatest: Float64Array = new Float64Array(64);
  /**
   * The weight of the durations equal to each bin's minimum, except the first. It is large where a duration is
   * constant.
   */
  private atLeast: Float64Array = new Float64Array(64);
  private readonly groups: Float64Array[] = Array.from({ length: GROUPS }, () => new Float64Array(64));
  private occupied = 1;
  private sum = 0;
  private squares = 0;
  /** Cached until the next addition. */
  private sorted: Sorted | null = null;

  /** @throws RangeError if the duration or the weight is negative or NaN. */
  add(seconds: number, weight: number, replication: number): void {
    if (!(seconds >= 0)) throw new RangeError(`a duration is zero or more, not ${seconds}`);
    if (!(weight >= 0)) throw new RangeError(`a weight is zero or more, not ${weight}`);
    const bin = this.binOf(highWord(seconds + 0) >>> 12);
    if (isSame(seconds, this.least[bin])) this.atLeast[bin] += weight;
    else if (seconds < this.least[bin]) this.atLeast[bin] = 0;
    if (seconds < this.least[bin]) this.least[bin] = seconds;
    if (seconds > this.greatest[bin]) this.greatest[bin] = seconds;
    this.groups[replication % GROUPS][bin] += weight;
    this.sorted = null;
    this.sum += weight;
    this.squares += weight * weight;
    if (seconds > this.max) this.max = seconds;
  }

  /** The effective sample size, rounded. */
  get count(): number {
    return Math.round(this.effective);
  }

  /** The effective sample size (Σw)²/Σw². Source: L. Kish, Survey Sampling, 1965. */
  private get effective(): number {
    return this.squares > 0 ? (this.sum / this.squares) * this.sum : 0;
  }

  /**
   * Returns the q-quantile for q in (0, 1), within 0.4%, with Woodruff's interval: the groups give a confidence
   * interval for the fraction of weight below the quantile, whose bounds are mapped back to durations (R. S. Woodruff,
   * Journal of the American Statistical Association 47, 1952). With too few values for a bound, `low` is 0 or `high` is
   * +Infinity.
   */
  quantileInterval(q: number, level: number): Interval {
    if (!(this.sum > 0)) return { mean: null, low: 0, high: Number.POSITIVE_INFINITY, level };
    this.sorted ??= this.bins();
    const { bins, sizes } = this.sorted;
    const below = new Float64Array(GROUPS);
    const all = new Float64Array(GROUPS);
    const { place, within } = locate(sizes, q * this.sum);
    for (let g = 0; g < GROUPS; g++) {
      const weights = this.groups[g]!;
      let sum = 0;
      for (let i = 0; i < place; i++) sum += weights[bins[i]!]!;
      below[g] = sum + within * weights[bins[place]!]!;
      for (let i = place; i < bins.length; i++) sum += weights[bins[i]!]!;
      all[g] = sum;
    }
    const around = ratioInterval(below, all, level);
    const half = around.high - (around.mean ?? 0);
    const at = (share: number) => {
      const { place, within } = locate(sizes, share * this.sum);
      const min = this.least[bins[place]!]!;
      const max = this.greatest[bins[place]!]!;
      const same = this.atLeast[bins[place]!]! / sizes[place]!;
      // Values above a bin's minimum are taken to be evenly spread up to its maximum.
      return within > same ? min + ((max - min) * (within - same)) / (1 - same) : min;
    };
    return {
      mean: at(q),
      low: q - half > 0 ? at(q - half) : 0,
      high: q + half < 1 ? at(q + half) : Number.POSITIVE_INFINITY,
      level,
    };
  }

  /**
   * Lists the durations of the replications whose number leaves the remainder `batch` when divided by `batches`, a divisor of 32. Each
   * bin is given at its middle.
   */
  listBatch(batch: number, batches: number): { seconds: number; weight: number }[] {
    this.sorted ??= this.bins();
    const groups = this.groups.filter((_, group) => group % batches === batch);
    return this.sorted.bins.map((bin) => ({
      seconds: (this.least[bin]! + this.greatest[bin]!) / 2,
      weight: groups.reduce((sum, weights) => sum + weights[bin]!, 0),
    }));
  }

  /** Rounds a duration up to one that was added: to itself if it is the shortest in its bin, otherwise to the longest there. */
  roundUp(seconds: number): number {
    this.sorted ??= this.bins();
    const bin = this.sorted.bins.find((one) => this.greatest[one]! >= seconds);
    return bin === undefined || seconds <= this.least[bin]! ? seconds : this.greatest[bin]!;
  }

  private binOf(key: number): number {
    const octave = this.octaves[key >>> 8] ?? this.openOctave(key >>> 8);
    const known = octave[key & 255];
    if (known > 0) return known;
    if (this.occupied === this.least.length) this.grow();
    octave[key & 255] = this.occupied;
    return this.occupied++;
  }

  private openOctave(exponent: number): Int32Array {
    const octave = new Int32Array(256);
    this.octaves[exponent] = octave;
    return octave;
  }

  private grow(): void {
    const longer = (some: Float64Array, rest = 0): Float64Array => {
      const grown = new Float64Array(2 * some.length).fill(rest, some.length);
      grown.set(some);
      return grown;
    };
    this.least = longer(this.least, Number.POSITIVE_INFINITY);
    this.greatest = longer(this.greatest);
    this.atLeast = longer(this.atLeast);
    for (const [g, weights] of this.groups.entries()) this.groups[g] = longer(weights);
  }

  private bins(): Sorted {
    const bins = this.octaves.flatMap((octave) => [...octave.filter((bin) => bin > 0)]);
    const sizes = new Float64Array(bins.length);
    for (const weights of this.groups) for (let i = 0; i < bins.length; i++) sizes[i]! += weights[bins[i]!]!;
    return { bins, sizes };
  }
}

/** Returns the bin in which the cumulative weight reaches `target`, and the fraction of that bin needed. */
function locate(sizes: Float64Array, wanted: number): { place: number; within: number } {
  let left = wanted;
  for (let place = 0; place < sizes.length; place++) {
    const weight = sizes[place]!;
    if (left <= weight) return { place, within: weight > 0 ? left / weight : 0 };
    left -= weight;
  }
  return { place: sizes.length - 1, within: 1 };
}
