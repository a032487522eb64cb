import { log } from "../math/deterministicMath.js";
import type { ConfidenceInterval } from "./confidenceInterval.js";

/** A value with its confidence interval. An exact value has level 1 and low = high = mean. */
export type Estimate = ConfidenceInterval;

/** Summary statistics of a distribution of durations, in seconds. */
export interface DurationQuantiles {
  readonly mean: Estimate;
  readonly p5: Estimate;
  readonly p50: Estimate;
  readonly p95: Estimate;
  readonly p99: Estimate;
  readonly max: number;
  readonly count: number;
}

/**
 * Returns an estimate without error, for a value that comes from the exact solver or follows from the model's
 * assumptions.
 */
export const exactEstimate = (mean: number): ConfidenceInterval => ({ mean, low: mean, high: mean, level: 1 });

/** The estimate of a metric about which a run has no information. */
export const UNKNOWN_ESTIMATE: ConfidenceInterval = { mean: null, low: 0, high: Number.POSITIVE_INFINITY, level: 1 };

/** Multiplies an estimate and its interval by `factor` > 0, as when converting units. */
export function scaleEstimate(estimate: ConfidenceInterval, factor: number): ConfidenceInterval {
  const { mean, low, high, level } = estimate;
  return { mean: mean === null ? null : mean * factor, low: low * factor, high: high * factor, level };
}

/** Adds a constant to an estimate and its interval. */
export function shiftEstimate(estimate: ConfidenceInterval, constant: number): ConfidenceInterval {
  const { mean, low, high, level } = estimate;
  return { mean: mean === null ? null : mean + constant, low: low + constant, high: high + constant, level };
}

/** Limits the upper bound of an estimate to a known maximum. */
export const capEstimateUpperBound = (
  max: number,
  { mean, low, high, level }: ConfidenceInterval,
): ConfidenceInterval => ({
  mean,
  low,
  high: Math.min(max, high),
  level,
});

/** Limits the upper bound of an estimated fraction to 1. */
export const capUpperBoundAtOne = (share: ConfidenceInterval): ConfidenceInterval => capEstimateUpperBound(1, share);

/** Returns whole − x for an estimate x in [0, whole], such as availability from unavailability. */
export function complementEstimate(estimate: ConfidenceInterval, whole = 1): ConfidenceInterval {
  const { mean, low, high, level } = estimate;
  return { mean: mean === null ? null : whole - mean, low: Math.max(0, whole - high), high: whole - low, level };
}

/** Returns −log10 of an unavailability: 0.001 is three nines. */
export function unavailabilityToNines(unavailability: ConfidenceInterval): ConfidenceInterval {
  const { mean, low, high, level } = unavailability;
  const toNines = (u: number) => (u > 0 ? -log(u) / Math.LN10 : Number.POSITIVE_INFINITY);
  return { mean: mean === null ? null : toNines(mean), low: toNines(Math.min(1, high)), high: toNines(low), level };
}

/**
 * Sums estimates that may come from the same events, so their bounds add linearly. An unobserved term adds 0 to the
 * mean and its bound to the interval. The mean is null if nothing was observed at all, or if a term is unknown.
 */
export function sumDependentEstimates(estimates: readonly ConfidenceInterval[]): ConfidenceInterval {
  const sum = estimates.reduce(
    (total, interval) => addDependentEstimates(total, { ...interval, mean: interval.mean ?? 0 }),
    exactEstimate(0),
  );
  const unseen = estimates.filter(({ mean }) => mean === null);
  const isKnown = unseen.length === 0 || (sum.mean! > 0 && unseen.every(({ high }) => high < Number.POSITIVE_INFINITY));
  return isKnown ? sum : { ...sum, mean: null };
}

/** Sums two possibly dependent estimates by adding their bounds. */
export function addDependentEstimates(a: ConfidenceInterval, b: ConfidenceInterval): ConfidenceInterval {
  const mean = a.mean === null || b.mean === null ? null : a.mean + b.mean;
  return { mean, low: a.low + b.low, high: a.high + b.high, level: Math.min(a.level, b.level) };
}

/**
 * Subtracts two independent estimates, combining their margins in quadrature (MOVER: G. Y. Zou and A. Donner,
 * Statistics in Medicine 27, 2008). If either was not observed, returns only bounds.
 */
export function subtractIndependentEstimates(a: ConfidenceInterval, b: ConfidenceInterval): ConfidenceInterval {
  const level = Math.min(a.level, b.level);
  if (a.mean === null || b.mean === null) return { mean: null, low: a.low - b.high, high: a.high - b.low, level };
  const mean = a.mean - b.mean;
  const below = Math.sqrt(square(a.mean - a.low) + square(b.high - b.mean));
  const above = Math.sqrt(square(a.high - a.mean) + square(b.mean - b.low));
  return { mean, low: mean - below, high: mean + above, level };
}

/**
 * Sums two independent estimates, combining their margins in quadrature (MOVER). An unobserved term adds 0 to the mean
 * and its bound to the interval.
 */
export function addIndependentEstimates(a: ConfidenceInterval, b: ConfidenceInterval): ConfidenceInterval {
  const x = a.mean ?? 0;
  const y = b.mean ?? 0;
  const below = Math.sqrt(square(x - a.low) + square(y - b.low));
  const above = Math.sqrt(square(a.high - x) + square(b.high - y));
  const mean = a.mean === null && b.mean === null ? null : x + y;
  return { mean, low: Math.max(0, x + y - below), high: x + y + above, level: Math.min(a.level, b.level) };
}

export const square = (x: number): number => x * x;

/** Estimates the least of several quantities. Its mean is that of the lowest one that has a mean. */
export function takeLowestEstimate(estimates: readonly ConfidenceInterval[]): ConfidenceInterval {
  const least = (key: "low" | "high" | "level") => Math.min(...estimates.map((estimate) => estimate[key]));
  const mean = Math.min(...estimates.flatMap((estimate) => estimate.mean ?? []));
  return { mean: mean <= least("high") ? mean : null, low: least("low"), high: least("high"), level: least("level") };
}

/** Returns the mean of an estimate, or its upper confidence bound if no event was observed. */
export function meanOrUpperBound({ mean, high }: Estimate): number {
  return mean ?? high;
}
