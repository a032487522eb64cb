import { defineReplayableFactory } from "../../tasks/replayableFactories.js";
import type { Distribution } from "../distribution.js";
import { requireNonNegativeDuration } from "../validateParameters.js";

export interface ShiftedDistribution extends Distribution {
  readonly kind: "shifted";
  /** The added delay in seconds. */
  readonly by: number;
  readonly distribution: Distribution;
}

/**
 * Adds a fixed delay of `by` seconds to a distribution: H(a) = H₀(a − by) from `by` on, and 0 before.
 * @throws RangeError if `by` is negative or not finite.
 */
export const shiftDistribution = defineReplayableFactory(
  "shifted",
  ({ by, distribution }: { readonly by: number; readonly distribution: Distribution }): ShiftedDistribution => {
    requireNonNegativeDuration("shifted", "by", by);
    return {
      kind: "shifted",
      by,
      distribution,
      mean: by + distribution.mean,
      variance: distribution.variance,
      sample: (stream) => by + distribution.sample(stream),
      cumulativeHazard: (age) => (age < by ? 0 : distribution.cumulativeHazard(age - by)),
      inverseHazard: (hazard) => by + distribution.inverseHazard(hazard),
      residual: (age, stream) =>
        age < by ? by - age + distribution.sample(stream) : distribution.residual(age - by, stream),
    };
  },
);
