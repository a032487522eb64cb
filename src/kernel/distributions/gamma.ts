import { log, log1p, pow } from "../math/deterministicMath.js";
import { gammaTailContinuedFraction, regularizedGammaP, regularizedGammaQ } from "../math/special/cdfsAndQuantiles.js";
import { lnGamma } from "../math/special/lnGamma.js";
import type { RandomStream } from "../random/randomStream.js";
import { defineReplayableFactory } from "../tasks/replayableFactories.js";
import { invertMonotone } from "./composite/invertMonotone.js";
import type { Distribution } from "./distribution.js";
import { requirePositive } from "./validateParameters.js";

export interface GammaDistribution extends Distribution {
  readonly kind: "gamma";
  /**
   * The shape parameter. An integer k gives k exponential stages in series (Erlang). The coefficient of variation is
   * 1/√shape.
   */
  readonly shape: number;
}

/**
 * Creates a gamma distribution from its mean in seconds and its shape: H(a) = −ln Q(shape, a·shape/mean), where Q is
 * the upper regularized incomplete gamma function.
 * @throws RangeError if a parameter is not positive and finite.
 */
export const gamma = defineReplayableFactory(
  "gamma",
  ({ mean, shape }: { readonly mean: number; readonly shape: number }): GammaDistribution => {
    requirePositive("gamma", "mean", mean);
    requirePositive("gamma", "shape", shape);
    const scale = mean / shape;

    function cumulativeHazard(age: number): number {
      if (age <= 0) return 0;
      return age < Number.POSITIVE_INFINITY ? -lnGammaTail(shape, age / scale) : Number.POSITIVE_INFINITY;
    }
    function inverseHazard(hazard: number): number {
      if (hazard <= 0) return 0;
      return hazard < Number.POSITIVE_INFINITY
        ? invertMonotone(cumulativeHazard, hazard, mean)
        : Number.POSITIVE_INFINITY;
    }

    return {
      kind: "gamma",
      shape,
      mean,
      variance: mean * scale,
      sample: (stream) => scale * sampleStandardGamma(shape, stream),
      cumulativeHazard,
      inverseHazard,
      residual: (age, stream) => Math.max(0, inverseHazard(cumulativeHazard(age) + stream.exponential()) - age),
    };
  },
);

/**
 * Creates an Erlang distribution: `stages` exponential stages in series, with a total mean of `mean` seconds.
 * @throws RangeError unless `stages` is an integer of at least 1.
 */
export function erlang({ mean, stages }: { readonly mean: number; readonly stages: number }): GammaDistribution {
  if (!Number.isInteger(stages) || stages < 1) {
    throw new RangeError(`erlang: stages must be a whole number of at least 1, not ${stages}`);
  }
  return gamma({ mean, shape: stages });
}

const MAX_SUMMED_STAGES = 8;

/** Draws a gamma variate of scale 1: as a sum of exponentials for a small integer shape, otherwise by rejection. */
function sampleStandardGamma(shape: number, stream: RandomStream): number {
  if (shape <= MAX_SUMMED_STAGES && Number.isInteger(shape)) {
    let sum = 0;
    for (let stage = 0; stage < shape; stage++) sum += stream.exponential();
    return sum;
  }
  if (shape >= 1) return sampleMarsagliaTsang(shape, stream);
  return sampleMarsagliaTsang(shape + 1, stream) * pow(stream.uniform(), 1 / shape);
}

/**
 * Draws a gamma variate for shape ≥ 1 (Marsaglia & Tsang, A simple method for generating gamma variables, ACM TOMS
 * 26(3), 2000).
 */
function sampleMarsagliaTsang(shape: number, stream: RandomStream): number {
  const d = shape - 1 / 3;
  const c = 1 / Math.sqrt(9 * d);
  for (;;) {
    const x = stream.normal();
    const root = 1 + c * x;
    if (root <= 0) continue;
    const v = root * root * root;
    const u = stream.uniform();
    if (log(u) < 0.5 * x * x + d - d * v + d * log(v)) return d * v;
  }
}

/** Below this value Q loses precision and then underflows. */
const UNDERFLOW_LIMIT = 1e-290;

/**
 * Returns ln Q(a, x), where Q = Γ(a, x)/Γ(a) is the probability that a gamma variate of shape a > 0 and scale 1 exceeds
 * x ≥ 0. Stays accurate where Q is close to 1 or underflows. In the latter case it uses Q = xᵃe⁻ˣ/Γ(a) times the even
 * part of the continued fraction DLMF 8.9.2.
 */
function lnGammaTail(a: number, x: number): number {
  if (x <= 0) return 0;
  if (x < a) return log1p(-regularizedGammaP(a, x));
  const q = regularizedGammaQ(a, x);
  return q > UNDERFLOW_LIMIT ? log(q) : a * log(x) - x - lnGamma(a) + log(gammaTailContinuedFraction(a, x));
}
