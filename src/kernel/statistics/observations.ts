import type { Mixture } from "../distributions/composite/mixture.js";
import type { Shifted } from "../distributions/composite/shifted.js";
import type { Sum } from "../distributions/composite/sum.js";
import type { Empirical } from "../distributions/empirical.js";
import type { Law } from "../distributions/law.js";
import { betaQuantile, chiSquareQuantile, studentTQuantile } from "../math/special/distributions.js";

/** The one-sided confidence level of every bound in this file. */
const OBSERVATION_LEVEL = 0.95;

/** Measured durations that a distribution is built from. */
export interface Observations {
  readonly sample: Empirical;
  /** The probability that a draw from the distribution uses them. */
  readonly weight: number;
}

/** Finds the measured samples in a distribution, looking into mixtures, shifts and sums. */
export function findObservations(distribution: Law | undefined, weight: number = 1): Observations[] {
  if (distribution === undefined || weight === 0) return [];
  switch (distribution.kind) {
    case "empirical":
      return (distribution as Empirical).isMeasured ? [{ sample: distribution as Empirical, weight }] : [];
    case "mixture":
      return (distribution as Mixture).parts.flatMap((part) => findObservations(part.law, weight * part.weight));
    case "shifted":
      return findObservations((distribution as Shifted).law, weight);
    case "sum":
      return (distribution as Sum).terms.flatMap((term) => findObservations(term, weight));
    default:
      return [];
  }
}

/**
 * The lower one-sided Clopper-Pearson bound on a share that was observed in `count` trials, extended to a fractional number
 * of successes. Three successes in three trials give 0.05^(1/3) = 37%.
 */
export function boundShareFromBelow(share: number, count: number): number {
  const successes = share * count;
  return successes < 1e-3 ? 0 : betaQuantile(1 - OBSERVATION_LEVEL, successes, count - successes + 1);
}

/**
 * The factor by which the true mean may differ from that of a sample, in either direction, if the sample had `count` values.
 * Uses Student's t, or the bound for an exponential distribution where the spread is unknown or the values are times to failure.
 */
export function boundMeanFactor(sample: Empirical, count: number, isTimeToFailure: boolean): number {
  const { values, mean, variance } = sample;
  if (isTimeToFailure || values.length === 1) return (2 * count) / chiSquareQuantile(1 - OBSERVATION_LEVEL, 2 * count);
  if (variance === 0) return 1;
  const deviation = Math.sqrt((variance * values.length) / (values.length - 1));
  return 1 + (studentTQuantile(OBSERVATION_LEVEL, count - 1) * deviation) / (mean * Math.sqrt(count));
}
