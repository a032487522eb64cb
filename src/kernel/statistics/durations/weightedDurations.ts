import { highWord } from "../../portable.js";
import type { Interval } from "../interval.js";
import { ratioInterval } from "../means/ratio.js";
import { isSame } from "./bins.js";

/** Replications are dealt out to so many groups, whose spread tells how sure a quantile is. */
const GROUPS = 32;
const OCTAVES = 2048;

/** The occupied bins, that of the shortest durations first, and the weight in each. */
interface Sorted {
  readonly bins: readonly number[];
  readonly sizes: Float64Array;
}

/**
 * Durations in seconds with weights, from which quantiles of the weighted distribution are read: the share of the weight that
 * lies below. Weights need not add up to one. Intervals take durations of one replication to depend on one another.
 *
 * Durations that agree in exponent and the first 8 bits of the mantissa share a bin, 0.4 % wide.
 */
export class WeightedDurations {
  max = 0;
  /** By exponent, and within that by the first bits of the mantissa, the number of the bin; 0 = there is none yet. */
  private readonly octaves = new Array<Int32Array>(OCTAVES);
  /** Of each bin its least and greatest duration and, by group, the weight: a replication writes to one group, close together. */
  private least: Float64Array = new Float64Array(64).fill(Number.POSITIVE_INFINITY);
  private greatest: Float64Array = new Float64Array(64);
  /** And the weight of all that are as short as the least, but for one: much, where something takes exactly so long. */
  private atLeast: Float64Array = new Float64Array(64);
  private readonly groups: Float64Array[] = Array.from({ length: GROUPS }, () => new Float64Array(64));
  private occupied = 1;
  private sum = 0;
  private squares = 0;
  /** Kept until more is added. */
  private sorted: Sorted | null = null;

  /** @throws RangeError when the duration or the weight is negative or not a number. */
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

  /** How many of equal weight would say as much, rounded. */
  get count(): number {
    return Math.round(this.effective);
  }

  /** (Σw)²/Σw²: how many of equal weight would say as much. Source: L. Kish, Survey Sampling, 1965. */
  private get effective(): number {
    return this.squares > 0 ? (this.sum / this.squares) * this.sum : 0;
  }

  /**
   * The q-quantile, within 0.4 %. Its ends are the quantiles at the ends of the interval that the groups give for the share
   * of the weight below it (R. S. Woodruff, Journal of the American Statistical Association 47, 1952). Too few to bound it
   * from below: low 0; from above: high +Infinity. q in (0, 1).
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
      // Those longer than the least of a bin are spread evenly between it and the greatest.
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

/** Of bins with these weights the one in which so much is reached, and the share of it that takes. */
function locate(sizes: Float64Array, wanted: number): { place: number; within: number } {
  let left = wanted;
  for (let place = 0; place < sizes.length; place++) {
    const weight = sizes[place]!;
    if (left <= weight) return { place, within: weight > 0 ? left / weight : 0 };
    left -= weight;
  }
  return { place: sizes.length - 1, within: 1 };
}
