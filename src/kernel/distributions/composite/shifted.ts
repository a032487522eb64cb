import { withRecipe } from "../../tasks/recipes.js";
import type { Law } from "../law.js";
import { requireDuration } from "../parameter.js";

export interface Shifted extends Law {
  readonly kind: "shifted";
  /** The added delay in seconds. */
  readonly by: number;
  readonly law: Law;
}

/**
 * Adds a fixed delay of `by` seconds to a distribution: H(a) = H₀(a − by) from `by` on, and 0 before.
 * @throws RangeError if `by` is negative or not finite.
 */
export const shifted = withRecipe("shifted", ({ by, law }: { readonly by: number; readonly law: Law }): Shifted => {
  requireDuration("shifted", "by", by);
  return {
    kind: "shifted",
    by,
    law,
    mean: by + law.mean,
    variance: law.variance,
    sample: (stream) => by + law.sample(stream),
    cumulativeHazard: (age) => (age < by ? 0 : law.cumulativeHazard(age - by)),
    inverseHazard: (hazard) => by + law.inverseHazard(hazard),
    residual: (age, stream) => (age < by ? by - age + law.sample(stream) : law.residual(age - by, stream)),
  };
});
