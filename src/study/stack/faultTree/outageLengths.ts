import { sumBy } from "../../../kernel/collections.js";
import type { MixtureDistribution } from "../../../kernel/distributions/composite/mixture.js";
import type { Distribution } from "../../../kernel/distributions/distribution.js";
import { countSortedValuesAtMost } from "../../../kernel/math/bisection.js";
import { exp, expm1, log1p } from "../../../kernel/math/deterministicMath.js";
import { partialExpectation } from "../../../kernel/math/partialMeanAndLaplaceRemainder.js";
import { memoize } from "../../../kernel/memoize.js";

/** The distribution of the length of an outage, in seconds. */
export interface OutageLengths {
  readonly mean: number;
  /** Returns the probability that an outage lasts longer than `seconds` ≥ 0. */
  survival(seconds: number): number;
  /** Returns E[min(length, `seconds`)] for a finite `seconds` > 0. */
  limitedMean(seconds: number): number;
}

export const createExponentialLengths = (mean: number): OutageLengths => ({
  mean,
  survival: (seconds) => exp(-seconds / mean),
  limitedMean: (seconds) => -mean * expm1(-seconds / mean),
});

/** Returns the lengths of outages that follow a distribution. */
export const getOutageLengths: (distribution: Distribution) => OutageLengths = memoize((distribution) => {
  const { kind, mean, variance } = distribution;
  if (kind === "exponential") return createExponentialLengths(mean);
  const survival = (seconds: number): number => exp(-distribution.cumulativeHazard(seconds));
  if (variance === 0) return { mean, survival, limitedMean: (seconds) => Math.min(mean, seconds) };
  if (kind === "mixture") {
    const { parts } = distribution as MixtureDistribution;
    const limitedMean = (seconds: number): number =>
      sumBy(parts, (part) => part.weight * getOutageLengths(part.distribution).limitedMean(seconds));
    return { mean, survival, limitedMean };
  }
  const limitedMean = (seconds: number) => partialExpectation(distribution, seconds) + seconds * survival(seconds);
  return { mean, survival, limitedMean: memoize(limitedMean) };
}, new WeakMap());

/** Returns the lengths of observed outages, given as distinct ascending lengths with their counts. */
export function createObservedLengths(seconds: readonly number[], counts: readonly number[]): OutageLengths {
  const shorter = [0];
  const shorterSeconds = [0];
  for (const [i, count] of counts.entries()) {
    shorter.push(shorter[i]! + count);
    shorterSeconds.push(shorterSeconds[i]! + count * seconds[i]!);
  }
  const total = shorter.at(-1)!;
  const survival = (limit: number): number => 1 - shorter[countSortedValuesAtMost(seconds, limit)]! / total;
  return {
    mean: shorterSeconds.at(-1)! / total,
    survival,
    limitedMean: (limit) => shorterSeconds[countSortedValuesAtMost(seconds, limit)]! / total + limit * survival(limit),
  };
}

/** The quantiles at which a distribution is cut into intervals. They are closer below the shares that an RTO usually asks for. */
const CUTS = [0, 0.05, 0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.85, 0.89, 0.9, 0.92, 0.94, 0.95, 0.98, 0.99, 0.995, 1];

/** Replaces a distribution by a few values with the same mean: the conditional means between fixed quantiles. */
export const discretize: (distribution: Distribution) => { probability: number; seconds: number }[] = memoize(
  (distribution) => {
    if (distribution.variance === 0) return [{ probability: 1, seconds: distribution.mean }];
    const { mean, limitedMean } = getOutageLengths(distribution);
    const partialMeans = CUTS.map((share) => {
      if (share === 0 || share === 1) return share * mean;
      const quantile = distribution.inverseHazard(-log1p(-share));
      return quantile > 0 ? limitedMean(quantile) - quantile * (1 - share) : 0;
    });
    return CUTS.slice(1).map((share, i) => {
      const probability = share - CUTS[i]!;
      return { probability, seconds: Math.max(0, partialMeans[i + 1]! - partialMeans[i]!) / probability };
    });
  },
  new WeakMap(),
);
