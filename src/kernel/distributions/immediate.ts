import { withRecipe } from "../tasks/recipes.js";
import type { Law } from "./law.js";

export interface Immediate extends Law {
  readonly kind: "immediate";
}

/** Creates the distribution of an instantaneous activity, which completes before any timed one. */
export const immediate = withRecipe("immediate", (): Immediate => {
  return {
    kind: "immediate",
    mean: 0,
    variance: 0,
    sample: () => 0,
    cumulativeHazard: () => Number.POSITIVE_INFINITY,
    inverseHazard: () => 0,
    residual: () => 0,
  };
});
