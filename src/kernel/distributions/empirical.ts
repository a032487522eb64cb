import { countAtMost } from "../math/bisection.js";
import { exp, log } from "../math/maths.js";
import type { Stream } from "../random/stream.js";
import { withRecipe } from "../tasks/recipes.js";
import type { Law } from "./law.js";
import { requireDuration } from "./parameter.js";

export interface Empirical extends Law {
  readonly kind: "empirical";
  /** The observed values in seconds, ascending. */
  readonly values: readonly number[];
  /** True if the values were measured on a real system, so that their number limits what can be concluded from them. */
  readonly isMeasured: boolean;
}

interface Sample {
  readonly values: readonly number[];
  readonly isMeasured?: boolean;
}

/** Keeps n·exp(−ln(n/k)) from rounding above k. */
const SLACK = 1e-12;

/**
 * Creates the distribution that takes each observed value (in seconds) with equal probability. The cumulative hazard
 * jumps at the values, so its inverse is always one of them; the residual life is drawn from the values above the age.
 * @throws RangeError if there are no values, or one is negative or not finite.
 */
export const empirical = withRecipe("empirical", ({ values, isMeasured = false }: Sample): Empirical => {
  if (values.length === 0) throw new RangeError("empirical: at least one value is needed");
  for (const value of values) requireDuration("empirical", "a value", value);
  const sorted = [...values].sort((a, b) => a - b);
  const count = sorted.length;
  const mean = sorted.reduce((sum, value) => sum + value, 0) / count;
  const pick = (first: number, stream: Stream): number =>
    sorted[first + Math.min(count - first - 1, Math.floor((count - first) * stream.uniform()))];

  return {
    kind: "empirical",
    values: sorted,
    isMeasured,
    mean,
    variance: sorted.reduce((sum, value) => sum + (value - mean) * (value - mean), 0) / count,
    sample: (stream) => pick(0, stream),
    cumulativeHazard: (age) => -log((count - countAtMost(sorted, age)) / count) + 0,
    inverseHazard: (hazard) => {
      const outlasting = Math.max(1, Math.ceil(count * exp(-hazard) * (1 - SLACK)));
      return sorted[count - outlasting];
    },
    residual: (age, stream) => {
      if (age <= 0) return pick(0, stream);
      const first = countAtMost(sorted, age);
      return first < count ? pick(first, stream) - age : 0;
    },
  };
});
