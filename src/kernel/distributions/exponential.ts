import { defineReplayableFactory } from "../tasks/replayableFactories.js";
import type { Distribution } from "./distribution.js";

export interface ExponentialDistribution extends Distribution {
  readonly kind: "exponential";
}

/**
 * Creates an exponential distribution, which is memoryless: H(a) = a/mean. `mean` is in seconds; +Infinity means that
 * the event never happens.
 * @throws RangeError if the mean is zero, negative or NaN.
 */
export const exponential = defineReplayableFactory(
  "exponential",
  ({ mean }: { readonly mean: number }): ExponentialDistribution => {
    if (!(mean > 0)) throw new RangeError(`exponential: mean must be above zero seconds, not ${mean}`);
    if (mean === Number.POSITIVE_INFINITY) return NEVER;
    return {
      kind: "exponential",
      mean,
      variance: mean * mean,
      sample: (stream) => mean * stream.exponential(),
      cumulativeHazard: (age) => age / mean,
      inverseHazard: (hazard) => mean * hazard,
      residual: (_age, stream) => mean * stream.exponential(),
    };
  },
);

const NEVER: ExponentialDistribution = {
  kind: "exponential",
  mean: Number.POSITIVE_INFINITY,
  variance: Number.POSITIVE_INFINITY,
  sample: () => Number.POSITIVE_INFINITY,
  cumulativeHazard: () => 0,
  inverseHazard: () => Number.POSITIVE_INFINITY,
  residual: () => Number.POSITIVE_INFINITY,
};
