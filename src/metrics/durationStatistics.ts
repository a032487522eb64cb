import type { ConfidenceInterval } from "../kernel/statistics/confidenceInterval.js";
import { DurationHistogram } from "../kernel/statistics/durations/durationHistogram.js";
import type { DurationQuantiles, Estimate } from "../kernel/statistics/estimateArithmetic.js";
import { meanConfidenceInterval } from "../kernel/statistics/means/meanInterval.js";

/** Counts the durations that are infinite, meaning that the event never happened. */
export const countInfiniteDurations = (times: Float64Array): number =>
  times.reduce((n, time) => n + (time < Number.POSITIVE_INFINITY ? 0 : 1), 0);

/** Returns the mean and quantiles, with confidence intervals, of durations that may include infinite ones. */
export function summarizeDurations(times: Float64Array, level: number): DurationQuantiles {
  const histogram = new DurationHistogram();
  for (const time of times) histogram.add(time);
  return buildDurationQuantiles(histogram, estimateMean(times, histogram.min, level), (q) =>
    infiniteToBound(histogram.quantileInterval(q, level)),
  );
}

/** Builds the summary statistics of durations from their mean and a quantile function. */
export const buildDurationQuantiles = (
  { max, count }: Pick<DurationHistogram, "max" | "count">,
  mean: Estimate,
  at: (q: number) => Estimate,
): DurationQuantiles => ({ mean, p5: at(0.05), p50: at(0.5), p95: at(0.95), p99: at(0.99), max, count });

/** If any duration is infinite there is no mean, only a lower bound. */
function estimateMean(times: Float64Array, min: number, level: number): Estimate {
  if (countInfiniteDurations(times) > 0)
    return infiniteToBound({ mean: null, low: min, high: Number.POSITIVE_INFINITY, level });
  const { mean, low, high } = meanConfidenceInterval(times, level);
  return { mean, low: Math.max(0, low), high, level };
}

/** Turns an infinite estimate with a finite lower bound into that bound alone. */
function infiniteToBound({ mean, low, high, level }: ConfidenceInterval): Estimate {
  if (low === Number.POSITIVE_INFINITY) return { mean: low, low, high: low, level };
  return { mean: mean === Number.POSITIVE_INFINITY ? null : mean, low, high, level };
}

/** The number of durations in [from, to), in seconds. The last bin includes its upper end. */
export interface LinearHistogramBin {
  readonly from: number;
  readonly to: number;
  readonly count: number;
}

/**
 * Counts the finite values of sorted durations in at most `max` equal bins, whose width is 1, 2 or 5 times a power of
 * ten. Equal durations give one bin of zero width.
 */
export function buildLinearHistogram(sorted: ArrayLike<number>, max: number): LinearHistogramBin[] {
  let finite = sorted.length;
  while (finite > 0 && sorted[finite - 1] === Number.POSITIVE_INFINITY) finite--;
  if (finite === 0) return [];
  const min = sorted[0];
  const range = sorted[finite - 1] - min;
  if (range === 0) return [{ from: min, to: min, count: finite }];
  const width = roundWidth(range / (max - 1));
  const first = Math.floor(min / width);
  const counts = new Array<number>(Math.floor(sorted[finite - 1] / width) - first + 1).fill(0);
  for (let i = 0; i < finite; i++) counts[Math.floor(sorted[i] / width) - first]++;
  return counts.map((count, i) => ({ from: (first + i) * width, to: (first + i + 1) * width, count }));
}

/** Returns the smallest of 1, 2 or 5 times a power of ten that is not below x > 0. */
function roundWidth(x: number): number {
  const power = x.toExponential().split("e")[1];
  return [1, 2, 5].map((digit) => Number(`${digit}e${power}`)).find((width) => width >= x) ?? 10 * Number(`1e${power}`);
}
