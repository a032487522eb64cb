import { highWord } from "../../portable.js";
import type { ConfidenceInterval } from "../confidenceInterval.js";
import { ratioEstimatorInterval } from "../means/ratioEstimator.js";
import { isSameDuration } from "./histogramBins.js";

/**
 * Replications are assigned round-robin to this many groups, whose variation gives a quantile's confidence interval.
 */
const GROUPS = 32;
const OCTAVES = 2048;

/** The bins of one octave: durations with the same exponent. */
const SLOTS = 256;
/**
 * An octave is stored as rows of `SLOTS` numbers. The first three hold each bin's shortest and longest duration, and the
 * weight of the durations equal to the shortest, except the first, which is large where a duration is constant. The
 * weights follow, one row per group, so that one replication's writes are close together.
 */
const MIN = 0;
const MAX = SLOTS;
const MIN_WEIGHT = 2 * SLOTS;
const WEIGHTS = 3 * SLOTS;
/** Rows of weights are padded; at a power of two apart, a bin's weights would evict each other from the CPU cache. */
const ROW = SLOTS + 8;

/** An occupied bin. */
interface Bin {
  readonly octave: Float64Array;
  readonly slot: number;
  /** The weight that each group has in the lower octaves. */
  readonly before: Float64Array;
}

/** The occupied bins in ascending order of duration, the weight in each, and the weight of each group. */
interface SortedBins {
  readonly bins: readonly Bin[];
  readonly sizes: Float64Array;
  readonly totals: Float64Array;
}

/**
 * A histogram of weighted durations in seconds, for quantiles of the weighted distribution. Weights need not sum to 1.
 * Confidence intervals allow for dependence between durations of the same replication.
 *
 * Durations with the same exponent and first 8 bits of the mantissa share a bin, which is 0.4% wide.
 */
export class WeightedHistogram {
  max = 0;
  /** The octaves in use, by exponent. */
  private readonly octaves = new Array<Float64Array | null>(OCTAVES).fill(null);
  private sum = 0;
  private squares = 0;
  /** Cached until the next addition. */
  private sortedBins: SortedBins | null = null;

  /** @throws RangeError if the duration or the weight is negative or NaN. */
  add(seconds: number, weight: number, replication: number): void {
    if (!(seconds >= 0)) throw new RangeError(`a duration must be zero or more, not ${seconds}`);
    if (!(weight >= 0)) throw new RangeError(`a weight must be zero or more, not ${weight}`);
    const key = highWord(seconds + 0) >>> 12;
    const octave = this.octaves[key >>> 8] ?? this.openOctave(key >>> 8);
    const slot = key & 255;
    if (isSameDuration(seconds, octave[MIN + slot])) octave[MIN_WEIGHT + slot] += weight;
    else if (seconds < octave[MIN + slot]) octave[MIN_WEIGHT + slot] = 0;
    octave[MIN + slot] = Math.min(octave[MIN + slot], seconds);
    octave[MAX + slot] = Math.max(octave[MAX + slot], seconds);
    octave[WEIGHTS + (replication % GROUPS) * ROW + slot] += weight;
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
    const { bins, sizes, totals } = this.sortedBins;
    const { index, within } = locate(sizes, q * this.sum);
    const { octave, slot, before } = bins[index]!;
    const below = before.map((lower, group) => {
      const row = WEIGHTS + group * ROW;
      let sum = lower;
      for (let i = 0; i < slot; i++) sum += octave[row + i]!;
      return sum + within * octave[row + slot]!;
    });
    const share = ratioEstimatorInterval(below, totals, level);
    const half = share.high - (share.mean ?? 0);
    const at = (share: number) => {
      const { index, within } = locate(sizes, share * this.sum);
      const { octave, slot } = bins[index]!;
      const min = octave[MIN + slot]!;
      const max = octave[MAX + slot]!;
      const atMin = octave[MIN_WEIGHT + slot]! / sizes[index]!;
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
    const groups = [...this.sortedBins.totals.keys()].filter((group) => group % batches === batch);
    return this.sortedBins.bins.map(({ octave, slot }) => ({
      seconds: (octave[MIN + slot]! + octave[MAX + slot]!) / 2,
      weight: groups.reduce((sum, group) => sum + octave[WEIGHTS + group * ROW + slot]!, 0),
    }));
  }

  /**
   * Rounds a duration up to one that was added: to itself if it is the shortest in its bin, otherwise to the longest
   * there.
   */
  roundUp(seconds: number): number {
    this.sortedBins ??= this.bins();
    const bin = this.sortedBins.bins.find(({ octave, slot }) => octave[MAX + slot]! >= seconds);
    return bin === undefined || seconds <= bin.octave[MIN + bin.slot]! ? seconds : bin.octave[MAX + bin.slot]!;
  }

  private openOctave(exponent: number): Float64Array {
    const octave = new Float64Array(WEIGHTS + GROUPS * ROW).fill(Number.POSITIVE_INFINITY, MIN, MAX);
    this.octaves[exponent] = octave;
    return octave;
  }

  private bins(): SortedBins {
    const octaves = this.octaves.filter((octave) => octave !== null);
    const bins: Bin[] = [];
    const sizes = new Float64Array(octaves.length * SLOTS);
    const totals = new Float64Array(GROUPS);
    for (const octave of octaves) {
      const before = totals.slice();
      for (let slot = 0; slot < SLOTS; slot++) {
        if (octave[MAX + slot]! < octave[MIN + slot]!) continue;
        sizes[bins.length] = addToGroupTotals(octave, slot, totals);
        bins.push({ octave, slot, before });
      }
    }
    return { bins, sizes: sizes.subarray(0, bins.length), totals };
  }
}

/** Adds a bin's weights to the totals of their groups, and returns their sum. */
function addToGroupTotals(octave: Float64Array, slot: number, totals: Float64Array): number {
  let sum = 0;
  for (let group = 0; group < GROUPS; group++) {
    const weight = octave[WEIGHTS + group * ROW + slot]!;
    totals[group]! += weight;
    sum += weight;
  }
  return sum;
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
