import { highWord } from "../../portable.js";
import type { ConfidenceInterval } from "../confidenceInterval.js";
import { ratioEstimatorInterval } from "../means/ratioEstimator.js";
import { isSameDuration } from "./histogramBins.js";

/**
 * Replications are assigned round-robin to this many groups, whose variation gives a quantile's confidence interval.
 */
const GROUPS = 32;
const OCTAVES = 2048;

/** The occupied bins in ascending order of duration, and the weight in each. */
interface SortedBins {
  readonly bins: readonly number[];
  readonly sizes: Float64Array;
}

/**
 * A histogram of weighted durations in seconds, for quantiles of the weighted distribution. Weights need not sum to 1.
 * Confidence intervals allow for dependence between durations of the same replication.
 *
 * Durations with the same exponent and first 8 bits of the mantissa share a bin, which is 0.4% wide.
 */
export class WeightedHistogram {
  max = 0;
  /** Bin indices by exponent and then by the leading bits of the mantissa; 0 means not allocated. */
  private readonly octaves = new Array<Int32Array>(OCTAVES);
  /**
   * The shortest duration in each bin. The bins' weights are stored per group, so that one replication's writes are
   * close together.
   */
  private binMin: Float64Array = new Float64Array(64).fill(Number.POSITIVE_INFINITY);
  private binMax: Float64Array = new Float64Array(64);
  /**
   * The weight of the durations equal to each bin's minimum, except the first. It is large where a duration is
   * constant.
   */
  private minWeight: Float64Array = new Float64Array(64);
  private readonly groups: Float64Array[] = Array.from({ length: GROUPS }, () => new Float64Array(64));
  private occupied = 1;
  private sum = 0;
  private squares = 0;
  /** Cached until the next addition. */
  private sortedBins: SortedBins | null = null;

  /** @throws RangeError if the duration or the weight is negative or NaN. */
  add(seconds: number, weight: number, replication: number): void {
    if (!(seconds >= 0)) throw new RangeError(`a duration must be zero or more, not ${seconds}`);
    if (!(weight >= 0)) throw new RangeError(`a weight must be zero or more, not ${weight}`);
    const bin = this.getBin(highWord(seconds + 0) >>> 12);
    if (isSameDuration(seconds, this.binMin[bin])) this.minWeight[bin] += weight;
    else if (seconds < this.binMin[bin]) this.minWeight[bin] = 0;
    if (seconds < this.binMin[bin]) this.binMin[bin] = seconds;
    if (seconds > this.binMax[bin]) this.binMax[bin] = seconds;
    this.groups[replication % GROUPS][bin] += weight;
    this.sortedBins = null;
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
  quantileInterval(q: number, level: number): ConfidenceInterval {
    if (!(this.sum > 0)) return { mean: null, low: 0, high: Number.POSITIVE_INFINITY, level };
    this.sortedBins ??= this.bins();
    const { bins, sizes } = this.sortedBins;
    const below = new Float64Array(GROUPS);
    const totals = new Float64Array(GROUPS);
    const { index, within } = locate(sizes, q * this.sum);
    for (let g = 0; g < GROUPS; g++) {
      const weights = this.groups[g]!;
      let sum = 0;
      for (let i = 0; i < index; i++) sum += weights[bins[i]!]!;
      below[g] = sum + within * weights[bins[index]!]!;
      for (let i = index; i < bins.length; i++) sum += weights[bins[i]!]!;
      totals[g] = sum;
    }
    const share = ratioEstimatorInterval(below, totals, level);
    const half = share.high - (share.mean ?? 0);
    const at = (share: number) => {
      const { index, within } = locate(sizes, share * this.sum);
      const min = this.binMin[bins[index]!]!;
      const max = this.binMax[bins[index]!]!;
      const atMin = this.minWeight[bins[index]!]! / sizes[index]!;
      // Values above a bin's minimum are taken to be evenly spread up to its maximum.
      return within > atMin ? min + ((max - min) * (within - atMin)) / (1 - atMin) : min;
    };
    return {
      mean: at(q),
      low: q - half > 0 ? at(q - half) : 0,
      high: q + half < 1 ? at(q + half) : Number.POSITIVE_INFINITY,
      level,
    };
  }

  /**
   * Lists the durations of the replications whose number leaves the remainder `batch` when divided by `batches`, a
   * divisor of 32. Each bin is given at its middle.
   */
  listBatch(batch: number, batches: number): { seconds: number; weight: number }[] {
    this.sortedBins ??= this.bins();
    const groups = this.groups.filter((_, group) => group % batches === batch);
    return this.sortedBins.bins.map((bin) => ({
      seconds: (this.binMin[bin]! + this.binMax[bin]!) / 2,
      weight: groups.reduce((sum, weights) => sum + weights[bin]!, 0),
    }));
  }

  /**
   * Rounds a duration up to one that was added: to itself if it is the shortest in its bin, otherwise to the longest
   * there.
   */
  roundUp(seconds: number): number {
    this.sortedBins ??= this.bins();
    const bin = this.sortedBins.bins.find((candidate) => this.binMax[candidate]! >= seconds);
    return bin === undefined || seconds <= this.binMin[bin]! ? seconds : this.binMax[bin]!;
  }

  private getBin(key: number): number {
    const octave = this.octaves[key >>> 8] ?? this.openOctave(key >>> 8);
    const bin = octave[key & 255];
    if (bin > 0) return bin;
    if (this.occupied === this.binMin.length) this.grow();
    octave[key & 255] = this.occupied;
    return this.occupied++;
  }

  private openOctave(exponent: number): Int32Array {
    const octave = new Int32Array(256);
    this.octaves[exponent] = octave;
    return octave;
  }

  private grow(): void {
    const doubled = (array: Float64Array, rest = 0): Float64Array => {
      const grown = new Float64Array(2 * array.length).fill(rest, array.length);
      grown.set(array);
      return grown;
    };
    this.binMin = doubled(this.binMin, Number.POSITIVE_INFINITY);
    this.binMax = doubled(this.binMax);
    this.minWeight = doubled(this.minWeight);
    for (const [g, weights] of this.groups.entries()) this.groups[g] = doubled(weights);
  }

  private bins(): SortedBins {
    const bins = this.octaves.flatMap((octave) => [...octave.filter((bin) => bin > 0)]);
    const sizes = new Float64Array(bins.length);
    for (const weights of this.groups) for (let i = 0; i < bins.length; i++) sizes[i]! += weights[bins[i]!]!;
    return { bins, sizes };
  }
}

/** Returns the bin in which the cumulative weight reaches `target`, and the fraction of that bin needed. */
function locate(sizes: Float64Array, target: number): { index: number; within: number } {
  let left = target;
  for (let index = 0; index < sizes.length; index++) {
    const weight = sizes[index]!;
    if (left <= weight) return { index, within: weight > 0 ? left / weight : 0 };
    left -= weight;
  }
  return { index: sizes.length - 1, within: 1 };
}
