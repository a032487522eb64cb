import type { SumDistribution } from "../distributions/composite/convolution.js";
import type { MixtureDistribution } from "../distributions/composite/mixture.js";
import type { ShiftedDistribution } from "../distributions/composite/shifted.js";
import type { Distribution } from "../distributions/distribution.js";
import type { EmpiricalDistribution } from "../distributions/empirical.js";
import { betaQuantile, chiSquareQuantile, studentTQuantile } from "../math/special/cdfsAndQuantiles.js";

/** The one-sided confidence level of every bound in this file. */
const OBSERVATION_LEVEL = 0.95;

/** Measured durations that a distribution is built from. */
export interface MeasuredDurationSample {
  readonly sample: EmpiricalDistribution;
  /** The probability that a draw from the distribution uses them. */
  readonly weight: number;
}

/** Finds the measured samples in a distribution, looking into mixtures, shifts and sums. */
export function findMeasuredDurationSamples(
  distribution: Distribution | undefined,
  weight: number = 1,
): MeasuredDurationSample[] {
  if (distribution === undefined || weight === 0) return [];
  switch (distribution.kind) {
    case "empirical":
      return (distribution as EmpiricalDistribution).isMeasured
        ? [{ sample: distribution as EmpiricalDistribution, weight }]
        : [];
    case "mixture":
      return (distribution as MixtureDistribution).parts.flatMap((component) =>
        findMeasuredDurationSamples(component.distribution, weight * component.weight),
      );
    case "shifted":
      return findMeasuredDurationSamples((distribution as ShiftedDistribution).distribution, weight);
    case "sum":
      return (distribution as SumDistribution).terms.flatMap((term) => findMeasuredDurationSamples(term, weight));
    default:
      return [];
  }
}

/**
 * The lower one-sided Clopper-Pearson bound on a share that was observed in `count` trials, extended to a fractional
 * number of successes. Three successes in three trials give 0.05^(1/3) = 37%.
 */
export function clopperPearsonLowerBound(share: number, count: number): number {
  const successes = share * count;
  return successes < 1e-3 ? 0 : betaQuantile(1 - OBSERVATION_LEVEL, successes, count - successes + 1);
}

/**
 * The factor by which the true mean may differ from that of a sample, in either direction, if the sample had `count`
 * values. Uses Student's t, or the bound for an exponential distribution where the spread is unknown or the values are
 * times to failure.
 */
export function sampleMeanUncertaintyFactor(
  sample: EmpiricalDistribution,
  count: number,
  isTimeToFailure: boolean,
): number {
  const { values, mean, variance } = sample;
  if (isTimeToFailure || values.length === 1) return (2 * count) / chiSquareQuantile(1 - OBSERVATION_LEVEL, 2 * count);
  if (variance === 0) return 1;
  const deviation = Math.sqrt((variance * values.length) / (values.length - 1));
  return 1 + (studentTQuantile(OBSERVATION_LEVEL, count - 1) * deviation) / (mean * Math.sqrt(count));
}
