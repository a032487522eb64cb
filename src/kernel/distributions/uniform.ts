import { expm1, log1p } from "../math/deterministicMath.js";
import { defineReplayableFactory } from "../tasks/replayableFactories.js";
import type { DeterministicDistribution } from "./deterministic.js";
import type { Distribution } from "./distribution.js";
import { requireNonNegativeDuration } from "./validateParameters.js";

export interface UniformDistribution extends Distribution {
  readonly kind: "uniform";
  /** Lower bound in seconds. */
  readonly from: number;
  /** Upper bound in seconds. */
  readonly to: number;
}

/**
 * Creates a uniform distribution between `from` and `to` seconds, within which P(X > a) = (to − a)/(to − from).
 * @throws RangeError unless 0 ≤ from < to, both finite.
 */
export const uniform = defineReplayableFactory(
  "uniform",
  ({ from, to }: { readonly from: number; readonly to: number }): UniformDistribution => {
    requireNonNegativeDuration("uniform", "from", from);
    requireNonNegativeDuration("uniform", "to", to);
    if (!(from < to)) throw new RangeError(`uniform: from (${from}) must be below to (${to})`);
    const width = to - from;

    function cumulativeHazard(age: number): number {
      if (age <= from) return 0;
      return age < to ? -log1p((from - age) / width) : Number.POSITIVE_INFINITY;
    }

    return {
      kind: "uniform",
      from,
      to,
      mean: from + width / 2,
      variance: (width * width) / 12,
      sample: (stream) => from + width * stream.uniform(),
      cumulativeHazard,
      inverseHazard: (hazard) => Math.min(to, from - width * expm1(-hazard)),
      residual: (age, stream) => {
        const start = Math.max(age, from);
        return start < to ? start - age + (to - start) * stream.uniform() : 0;
      },
    };
  },
);

/**
 * Returns the equilibrium (stationary residual life) distribution of a fixed duration: the time left when it is
 * observed at a uniformly random moment.
 */
export const residualLifeOfFixedDuration = defineReplayableFactory(
  "restOf",
  (period: DeterministicDistribution): Distribution => ({ ...uniform({ from: 0, to: period.value }), restOf: period }),
);
