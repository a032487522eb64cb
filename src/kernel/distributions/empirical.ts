import { countSortedValuesAtMost } from "../math/bisection.js";
import { exp, log } from "../math/deterministicMath.js";
import type { RandomStream } from "../random/randomStream.js";
import { defineReplayableFactory } from "../tasks/replayableFactories.js";
import type { Distribution } from "./distribution.js";
import { requireNonNegativeDuration } from "./validateParameters.js";

export interface EmpiricalDistribution extends Distribution {
  readonly kind: "empirical";
  /** The observed values in seconds, ascending. */
  readonly values: readonly number[];
  /** True if the values were measured on a real system, so that their number limits what can be concluded from them. */
  readonly isMeasured: boolean;
}

interface EmpiricalOptions {
  readonly values: readonly number[];
  readonly isMeasured?: boolean;
}

/** Keeps n·exp(−ln(n/k)) from rounding above k. */
const ROUNDING_TOLERANCE = 1e-12;

/**
 * Creates the distribution that takes each observed value (in seconds) with equal probability. The cumulative hazard
 * jumps at the values, so its inverse is always one of them; the residual life is drawn from the values above the age.
 * @throws RangeError if there are no values, or one is negative or not finite.
 */
export const empirical = defineReplayableFactory(
  "empirical",
  ({ values, isMeasured = false }: EmpiricalOptions): EmpiricalDistribution => {
    if (values.length === 0) throw new RangeError("empirical: at least one value is needed");
    for (const value of values) requireNonNegativeDuration("empirical", "a value", value);
    const sorted = [...values].sort((a, b) => a - b);
    const count = sorted.length;
    const mean = sorted.reduce((sum, value) => sum + value, 0) / count;
    const pick = (first: number, stream: RandomStream): number =>
      sorted[first + Math.min(count - first - 1, Math.floor((count - first) * stream.uniform()))];

    return {
      kind: "empirical",
      values: sorted,
      isMeasured,
      mean,
      variance: sorted.reduce((sum, value) => sum + (value - mean) * (value - mean), 0) / count,
      sample: (stream) => pick(0, stream),
      cumulativeHazard: (age) => -log((count - countSortedValuesAtMost(sorted, age)) / count) + 0,
      inverseHazard: (hazard) => {
        const survivors = Math.max(1, Math.ceil(count * exp(-hazard) * (1 - ROUNDING_TOLERANCE)));
        return sorted[count - survivors];
      },
      residual: (age, stream) => {
        if (age <= 0) return pick(0, stream);
        const first = countSortedValuesAtMost(sorted, age);
        return first < count ? pick(first, stream) - age : 0;
      },
    };
  },
);
