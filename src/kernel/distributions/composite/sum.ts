import { expm1, log, log1p } from "../../math/maths.js";
import { withRecipe } from "../../tasks/recipes.js";
import { deterministic } from "../deterministic.js";
import { immediate } from "../immediate.js";
import type { Law } from "../law.js";
import { firstAboveBetween } from "./firstAbove.js";
import { residualByHazard } from "./residual.js";
import { shifted } from "./shifted.js";

export interface Sum extends Law {
  readonly kind: "sum";
  readonly terms: readonly [Law, Law];
}

/** Number of quantiles of the second term used to approximate the survival function. */
const POINTS = 128;

/**
 * Returns the distribution of the sum of two independent durations. Mean, variance and samples are exact. P(X + Y > a)
 * is the average of P(X > a − y) over the midpoints y of 128 equally likely slices of Y, so `y` should be the narrower
 * of the two.
 */
export const sumOf = withRecipe("sum", (x: Law, y: Law): Sum => {
  const middles = Float64Array.from({ length: POINTS }, (_, i) => y.inverseHazard(-log1p(-(i + 0.5) / POINTS)));

  function cumulativeHazard(age: number): number {
    let ended = 0;
    for (const middle of middles) if (age > middle) ended -= expm1(-x.cumulativeHazard(age - middle)) / POINTS;
    if (ended < 0.5) return -log1p(-ended) + 0;
    let lasts = 0;
    for (const middle of middles) lasts += age > middle ? survival(x, age - middle) / POINTS : 1 / POINTS;
    return lasts > 0 ? -log(lasts) : Number.POSITIVE_INFINITY;
  }
  const inverseHazard = (hazard: number): number => {
    const [low, high] = [x.inverseHazard(0) + middles[0]!, x.inverseHazard(hazard) + middles[POINTS - 1]!];
    return hazard === Number.POSITIVE_INFINITY || !(high > low)
      ? high
      : firstAboveBetween(cumulativeHazard, hazard, low, high);
  };
  return {
    kind: "sum",
    terms: [x, y],
    mean: x.mean + y.mean,
    variance: x.variance + y.variance,
    sample: (stream) => x.sample(stream) + y.sample(stream),
    cumulativeHazard,
    inverseHazard,
    residual: residualByHazard({ cumulativeHazard, inverseHazard }),
  };
});

const survival = (law: Law, age: number): number => 1 + expm1(-law.cumulativeHazard(age));

/**
 * Returns the distribution of the sum of independent durations. Constants are merged into one shift; the others are
 * convolved in order of decreasing variance (see `convolve`).
 */
export function inTurn(laws: readonly Law[]): Law {
  const fixed = laws.filter(({ variance }) => variance === 0).reduce((sum, { mean }) => sum + mean, 0);
  const [widest, ...others] = laws.filter(({ variance }) => variance !== 0).sort((a, b) => b.variance - a.variance);
  if (widest === undefined) return fixed === 0 ? immediate() : deterministic({ value: fixed });
  const open = others.reduce((sum, law) => sumOf(sum, law), widest);
  return fixed === 0 ? open : shifted({ by: fixed, law: open });
}
