import { withRecipe } from "../../tasks/recipes.js";
import { exponential } from "../exponential.js";
import type { Law } from "../law.js";

/** Multiplies a duration by `factor` > 0: H(a) = H₀(a/factor). */
export const stretched = withRecipe("stretched", (law: Law, factor: number): Law => {
  if (law.kind === "immediate" || law.mean === Number.POSITIVE_INFINITY) return law;
  if (law.kind === "exponential") return exponential({ mean: law.mean * factor });
  return {
    kind: "stretched",
    mean: law.mean * factor,
    variance: law.variance * factor * factor,
    sample: (stream) => factor * law.sample(stream),
    cumulativeHazard: (age) => law.cumulativeHazard(age / factor),
    inverseHazard: (hazard) => factor * law.inverseHazard(hazard),
    residual: (age, stream) => factor * law.residual(age / factor, stream),
    ...(law.lattice !== undefined && { lattice: law.lattice * factor }),
  };
});
