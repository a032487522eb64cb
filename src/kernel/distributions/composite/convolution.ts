import { expm1, log, log1p } from "../../math/deterministicMath.js";
import { lazily } from "../../memoize.js";
import { defineReplayableFactory } from "../../tasks/replayableFactories.js";
import { deterministic } from "../deterministic.js";
import type { Distribution } from "../distribution.js";
import { immediate } from "../immediate.js";
import { invertMonotoneBetween } from "./invertMonotone.js";
import { createResidualLifeSampler } from "./residualLifeSampler.js";
import { shiftDistribution } from "./shifted.js";

export interface SumDistribution extends Distribution {
  readonly kind: "sum";
  readonly terms: readonly [Distribution, Distribution];
}

/** Number of quantiles of the second term used to approximate the survival function. */
const QUADRATURE_POINTS = 128;

/**
 * Returns the distribution of the sum of two independent durations. Mean, variance and samples are exact. P(X + Y > a)
 * is the average of P(X > a − y) over the midpoints y of 128 equally likely slices of Y, so `y` should be the narrower
 * of the two.
 */
export const convolve = defineReplayableFactory("sum", (x: Distribution, y: Distribution): SumDistribution => {
  // Most sums are only sampled.
  const getPoints = lazily(() =>
    Float64Array.from({ length: QUADRATURE_POINTS }, (_, i) => y.inverseHazard(-log1p(-(i + 0.5) / QUADRATURE_POINTS))),
  );

  function cumulativeHazard(age: number): number {
    const points = getPoints();
    let cdf = 0;
    for (const point of points) if (age > point) cdf -= expm1(-x.cumulativeHazard(age - point)) / QUADRATURE_POINTS;
    if (cdf < 0.5) return -log1p(-cdf) + 0;
    let tail = 0;
    for (const point of points)
      tail += age > point ? survival(x, age - point) / QUADRATURE_POINTS : 1 / QUADRATURE_POINTS;
    return tail > 0 ? -log(tail) : Number.POSITIVE_INFINITY;
  }
  const inverseHazard = (hazard: number): number => {
    const points = getPoints();
    const low = x.inverseHazard(0) + points[0]!;
    const high = x.inverseHazard(hazard) + points[QUADRATURE_POINTS - 1]!;
    return hazard === Number.POSITIVE_INFINITY || !(high > low)
      ? high
      : invertMonotoneBetween(cumulativeHazard, hazard, low, high);
  };
  return {
    kind: "sum",
    terms: [x, y],
    mean: x.mean + y.mean,
    variance: x.variance + y.variance,
    sample: (stream) => x.sample(stream) + y.sample(stream),
    cumulativeHazard,
    inverseHazard,
    residual: createResidualLifeSampler({ cumulativeHazard, inverseHazard }),
  };
});

const survival = (distribution: Distribution, age: number): number => 1 + expm1(-distribution.cumulativeHazard(age));

/**
 * Returns the distribution of the sum of independent durations. Constants are merged into one shift; the others are
 * convolved in order of decreasing variance (see `convolve`).
 */
export function sumDistributions(distributions: readonly Distribution[]): Distribution {
  const fixed = distributions.filter(({ variance }) => variance === 0).reduce((sum, { mean }) => sum + mean, 0);
  const [widest, ...others] = distributions
    .filter(({ variance }) => variance !== 0)
    .sort((a, b) => b.variance - a.variance);
  if (widest === undefined) return fixed === 0 ? immediate() : deterministic({ value: fixed });
  const random = others.reduce((sum, distribution) => convolve(sum, distribution), widest);
  return fixed === 0 ? random : shiftDistribution({ by: fixed, distribution: random });
}
