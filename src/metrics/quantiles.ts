import { Durations } from "../kernel/statistics/durations/durations.js";
import type { Estimate, Quantiles } from "../kernel/statistics/estimates.js";
import type { Interval } from "../kernel/statistics/interval.js";
import { meanInterval } from "../kernel/statistics/means/mean.js";

/** Counts the durations that are infinite, meaning that the event never happened. */
export const nevers = (times: Float64Array): number =>
  times.reduce((n, time) => n + (time < Number.POSITIVE_INFINITY ? 0 : 1), 0);

/** Returns the mean and quantiles, with confidence intervals, of durations that may include infinite ones. */
export function quantiles(times: Float64Array, level: number): Quantiles {
  const durations = new Durations();
  for (const time of times) durations.add(time);
  return spreadOf(durations, meanOf(times, durations.min, level), (q) => orBound(durations.quantileInterval(q, level)));
}

/** Builds the summary statistics of durations from their mean and a quantile function. */
export const spreadOf = (
  { max, count }: Pick<Durations, "max" | "count">,
  mean: Estimate,
  at: (q: number) => Estimate,
): Quantiles => ({ mean, p5: at(0.05), p50: at(0.5), p95: at(0.95), p99: at(0.99), max, count });

/** If any duration is infinite there is no mean, only a lower bound. */
function meanOf(times: Float64Array, least: number, level: number): Estimate {
  if (nevers(times) > 0) return orBound({ mean: null, low: least, high: Number.POSITIVE_INFINITY, level });
  const { mean, low, high } = meanInterval(times, level);
  return { mean, low: Math.max(0, low), high, level };
}

/** Turns an infinite estimate with a finite lower bound into that bound alone. */
function orBound({ mean, low, high, level }: Interval): Estimate {
  if (low === Number.POSITIVE_INFINITY) return { mean: low, low, high: low, level };
  return { mean: mean === Number.POSITIVE_INFINITY ? null : mean, low, high, level };
}

/** The number of durations in [from, to), in seconds. The last bin includes its upper end. */
export interface Bin {
  readonly from: number;
  readonly to: number;
  readonly count: number;
}

/**
 * Counts the finite values of sorted durations in at most `max` equal bins, whose width is 1, 2 or 5 times a power of
 * ten. Equal durations give one bin of zero width.
 */
export function histogram(sorted: ArrayLike<number>, most: number): Bin[] {
  let finite = sorted.length;
  while (finite > 0 && sorted[finite - 1] === Number.POSITIVE_INFINITY) finite--;
  if (finite === 0) return [];
  const least = sorted[0];
  const range = sorted[finite - 1] - least;
  if (range === 0) return [{ from: least, to: least, count: finite }];
  const width = roundWidth(range / (most - 1));
  const first = Math.floor(least / width);
  const counts = new Array<number>(Math.floor(sorted[finite - 1] / width) - first + 1).fill(0);
  for (let i = 0; i < finite; i++) counts[Math.floor(sorted[i] / width) - first]++;
  return counts.map((count, i) => ({ from: (first + i) * width, to: (first + i + 1) * width, count }));
}

/** Returns the smallest of 1, 2 or 5 times a power of ten that is not below x > 0. */
function roundWidth(x: number): number {
  const power = x.toExponential().split("e")[1];
  return [1, 2, 5].map((digit) => Number(`${digit}e${power}`)).find((width) => width >= x) ?? 10 * Number(`1e${power}`);
}
