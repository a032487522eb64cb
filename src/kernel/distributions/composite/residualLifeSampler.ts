import { log } from "../../math/deterministicMath.js";
import type { Distribution } from "../distribution.js";

/**
 * Returns a sampler of the residual life at a given age, built from the cumulative hazard and its inverse: the
 * remaining hazard is exponential with mean 1.
 */
export function createResidualLifeSampler({
  cumulativeHazard,
  inverseHazard,
}: Pick<Distribution, "cumulativeHazard" | "inverseHazard">) {
  const residual: Distribution["residual"] = (age, stream) => {
    const accumulated = cumulativeHazard(age);
    if (accumulated === Number.POSITIVE_INFINITY) return 0;
    return Math.max(0, inverseHazard(accumulated - log(stream.uniform())) - age);
  };
  return residual;
}
