import { defineReplayableFactory } from "../../tasks/replayableFactories.js";
import type { Distribution } from "../distribution.js";
import { exponential } from "../exponential.js";

export interface ScaledDistribution extends Distribution {
  readonly kind: "stretched";
  readonly factor: number;
  readonly unscaled: Distribution;
}

/** Multiplies a duration by `factor` > 0: H(a) = H₀(a/factor). */
export const scaleDistribution = defineReplayableFactory(
  "stretched",
  (distribution: Distribution, factor: number): Distribution | ScaledDistribution => {
    if (distribution.kind === "immediate" || distribution.mean === Number.POSITIVE_INFINITY) return distribution;
    if (distribution.kind === "exponential") return exponential({ mean: distribution.mean * factor });
    return {
      kind: "stretched",
      factor,
      unscaled: distribution,
      mean: distribution.mean * factor,
      variance: distribution.variance * factor * factor,
      sample: (stream) => factor * distribution.sample(stream),
      cumulativeHazard: (age) => distribution.cumulativeHazard(age / factor),
      inverseHazard: (hazard) => factor * distribution.inverseHazard(hazard),
      residual: (age, stream) => factor * distribution.residual(age / factor, stream),
      ...(distribution.lattice !== undefined && { lattice: distribution.lattice * factor }),
    };
  },
);
