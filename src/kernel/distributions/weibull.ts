import { exp, expm1, pow } from "../math/deterministicMath.js";
import { lnGamma } from "../math/special/lnGamma.js";
import { defineReplayableFactory } from "../tasks/replayableFactories.js";
import type { Distribution } from "./distribution.js";
import { requirePositive } from "./validateParameters.js";

export interface WeibullDistribution extends Distribution {
  readonly kind: "weibull";
  /** The shape parameter: below 1 is infant mortality, 1 is exponential, above 1 is wear-out. */
  readonly shape: number;
  /** The characteristic life in seconds: the age that a fraction 1/e survives. */
  readonly scale: number;
}

/**
 * Creates a Weibull distribution: H(a) = (a/scale)^shape, with mean = scale·Γ(1 + 1/shape) in seconds and
 * variance/mean² = Γ(1 + 2/shape)/Γ(1 + 1/shape)² − 1.
 * @throws RangeError if a parameter is not positive and finite.
 */
export const weibull = defineReplayableFactory(
  "weibull",
  ({ mean, shape }: { readonly mean: number; readonly shape: number }): WeibullDistribution => {
    requirePositive("weibull", "mean", mean);
    requirePositive("weibull", "shape", shape);
    const scale = mean * exp(-lnGamma(1 + 1 / shape));
    const cumulativeHazard = (age: number): number => pow(age / scale, shape);
    const inverseHazard = (hazard: number): number => scale * pow(hazard, 1 / shape);
    return {
      kind: "weibull",
      shape,
      scale,
      mean,
      variance: mean * mean * expm1(lnGamma(1 + 2 / shape) - 2 * lnGamma(1 + 1 / shape)),
      sample: (stream) => inverseHazard(stream.exponential()),
      cumulativeHazard,
      inverseHazard,
      residual: (age, stream) => Math.max(0, inverseHazard(cumulativeHazard(age) + stream.exponential()) - age),
    };
  },
);
