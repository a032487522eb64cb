import { log } from "../../math/maths.js";
import type { Law } from "../law.js";

/**
 * Returns a sampler of the residual life at a given age, built from the cumulative hazard and its inverse: the
 * remaining hazard is exponential with mean 1.
 */
export function residualByHazard({ cumulativeHazard, inverseHazard }: Pick<Law, "cumulativeHazard" | "inverseHazard">) {
  const residual: Law["residual"] = (age, stream) => {
    const passed = cumulativeHazard(age);
    if (passed === Number.POSITIVE_INFINITY) return 0;
    return Math.max(0, inverseHazard(passed - log(stream.uniform())) - age);
  };
  return residual;
}
