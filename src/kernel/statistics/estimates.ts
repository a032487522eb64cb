import { log } from "../math/maths.js";
import type { Interval } from "./interval.js";

/** A figure with its interval, of which the level is 1 where it is exact: then low = high = mean. */
export type Estimate = Interval;

/** A distribution of durations, in seconds. */
export interface Quantiles {
  readonly mean: Estimate;
  readonly p5: Estimate;
  readonly p50: Estimate;
  readonly p95: Estimate;
  readonly p99: Estimate;
  readonly max: number;
  readonly count: number;
}

/** A figure without error: it comes from the exact reading, or is so by the model's assumptions. */
export const exactly = (mean: number): Interval => ({ mean, low: mean, high: mean, level: 1 });

/** A figure about which this run says nothing. */
export const UNKNOWN: Interval = { mean: null, low: 0, high: Number.POSITIVE_INFINITY, level: 1 };

/** The same figure in another unit; factor > 0. */
export function times(estimate: Interval, factor: number): Interval {
  const { mean, low, high, level } = estimate;
  return { mean: mean === null ? null : mean * factor, low: low * factor, high: high * factor, level };
}

/** The same figure moved by a constant. */
export function plus(estimate: Interval, constant: number): Interval {
  const { mean, low, high, level } = estimate;
  return { mean: mean === null ? null : mean + constant, low: low + constant, high: high + constant, level };
}

/** A figure of which it is known what it is at most. */
export const atMost = (most: number, { mean, low, high, level }: Interval): Interval => ({
  mean,
  low,
  high: Math.min(most, high),
  level,
});

/** A share of something: no more than all of it. */
export const atMostAll = (share: Interval): Interval => atMost(1, share);

/** whole − x, for x in [0, whole]: availability from unavailability. */
export function complement(estimate: Interval, whole = 1): Interval {
  const { mean, low, high, level } = estimate;
  return { mean: mean === null ? null : whole - mean, low: Math.max(0, whole - high), high: whole - low, level };
}

/** −log10 of an unavailability: 0.001 is three nines. */
export function nines(unavailability: Interval): Interval {
  const { mean, low, high, level } = unavailability;
  const of = (u: number) => (u > 0 ? -log(u) / Math.LN10 : Number.POSITIVE_INFINITY);
  return { mean: mean === null ? null : of(mean), low: of(Math.min(1, high)), high: of(low), level };
}

/**
 * The sum of figures that may come from the same events, so that their errors add up. What was never seen counts as nothing in the mean, and with
 * its bound in the interval; there is no mean where nothing was seen at all, or one of them is unknown.
 */
export function inAll(figures: readonly Interval[]): Interval {
  const sum = figures.reduce((all, one) => together(all, { ...one, mean: one.mean ?? 0 }), exactly(0));
  const unseen = figures.filter(({ mean }) => mean === null);
  const isKnown = unseen.length === 0 || (sum.mean! > 0 && unseen.every(({ high }) => high < Number.POSITIVE_INFINITY));
  return isKnown ? sum : { ...sum, mean: null };
}

/** The sum of two figures, its interval that of both at their ends. */
export function together(a: Interval, b: Interval): Interval {
  const mean = a.mean === null || b.mean === null ? null : a.mean + b.mean;
  return { mean, low: a.low + b.low, high: a.high + b.high, level: Math.min(a.level, b.level) };
}

/**
 * The difference of two independent figures. Its ends are as far from it as both ends are apart together, by Pythagoras:
 * G. Y. Zou and A. Donner, Statistics in Medicine 27, 2008. Where one of them was not seen, only bounds.
 */
export function minus(a: Interval, b: Interval): Interval {
  const level = Math.min(a.level, b.level);
  if (a.mean === null || b.mean === null) return { mean: null, low: a.low - b.high, high: a.high - b.low, level };
  const mean = a.mean - b.mean;
  const below = Math.sqrt(square(a.mean - a.low) + square(b.high - b.mean));
  const above = Math.sqrt(square(a.high - a.mean) + square(b.mean - b.low));
  return { mean, low: mean - below, high: mean + above, level };
}

/**
 * The sum of two independent figures, its error found in the same way. What was never seen of one counts as nothing in the sum, and with
 * its bound in the interval.
 */
export function added(a: Interval, b: Interval): Interval {
  const [x, y] = [a.mean ?? 0, b.mean ?? 0];
  const below = Math.sqrt(square(x - a.low) + square(y - b.low));
  const above = Math.sqrt(square(a.high - x) + square(b.high - y));
  const mean = a.mean === null && b.mean === null ? null : x + y;
  return { mean, low: Math.max(0, x + y - below), high: x + y + above, level: Math.min(a.level, b.level) };
}

export const square = (x: number): number => x * x;
