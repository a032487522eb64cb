import { withRecipe } from "../tasks/recipes.js";
import { mixed } from "./composite/mixture.js";
import { exponential } from "./exponential.js";
import type { Law } from "./law.js";
import { requirePositive } from "./parameter.js";

export interface Branch {
  /** Relative weight on input; normalized to a probability in the distribution. */
  readonly weight: number;
  /** Mean in seconds. */
  readonly mean: number;
}

export interface Hyperexponential extends Law {
  readonly kind: "hyperexponential";
  readonly branches: readonly Branch[];
}

/**
 * Creates a mixture of exponential distributions (means in seconds), for durations that are mostly short and
 * occasionally very long.
 * @throws RangeError if there is no branch, a weight is invalid, or a mean is not positive and finite.
 */
export const hyperexponential = withRecipe(
  "hyperexponential",
  ({ branches }: { readonly branches: readonly Branch[] }): Hyperexponential => {
    for (const { mean } of branches) requirePositive("hyperexponential", "mean", mean);
    const { parts, ...law } = mixed(
      "hyperexponential",
      branches.map(({ weight, mean }) => ({ weight, law: exponential({ mean }) })),
    );
    const kept = parts.map((part) => ({ weight: part.weight, mean: part.law.mean }));
    return { kind: "hyperexponential", branches: kept, ...law };
  },
);

/**
 * Fits two branches that each contribute half of the mean ("balanced means"): the weights are (1 ± √((cv² − 1)/(cv² +
 * 1)))/2 and the branch means mean/(2·weight). `mean` is in seconds and cv ≥ 1. Source: H. C. Tijms, A First Course in
 * Stochastic Models, 2003, app. B.
 * @throws RangeError if cv is below 1 or a parameter is not positive and finite.
 */
export function hyperexponentialFromMoments(moments: { readonly mean: number; readonly cv: number }): Hyperexponential {
  requirePositive("hyperexponential", "mean", moments.mean);
  return hyperexponential({ branches: balancedBranches(moments.mean, moments.cv * moments.cv) });
}

/**
 * Returns the two balanced-means branches for a mean and a squared coefficient of variation.
 * @throws RangeError if `cvSquared` is below 1.
 */
export function balancedBranches(mean: number, cvSquared: number): [Branch, Branch] {
  if (!(cvSquared >= 1 && cvSquared < Number.POSITIVE_INFINITY)) {
    throw new RangeError(`hyperexponential: cv² must be a finite number of at least 1, not ${cvSquared}`);
  }
  const lean = Math.sqrt((cvSquared - 1) / (cvSquared + 1));
  const quick = (1 + lean) / 2;
  const slow = 1 / ((cvSquared + 1) * (1 + lean));
  return [
    { weight: quick, mean: mean / (2 * quick) },
    { weight: slow, mean: mean / (2 * slow) },
  ];
}
