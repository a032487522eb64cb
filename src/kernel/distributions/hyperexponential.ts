import { defineReplayableFactory } from "../tasks/replayableFactories.js";
import { buildBaseMixtureDistribution } from "./composite/mixture.js";
import type { Distribution } from "./distribution.js";
import { exponential } from "./exponential.js";
import { requirePositive } from "./validateParameters.js";

export interface ExponentialBranch {
  /** Relative weight on input; normalized to a probability in the distribution. */
  readonly weight: number;
  /** Mean in seconds. */
  readonly mean: number;
}

export interface HyperexponentialDistribution extends Distribution {
  readonly kind: "hyperexponential";
  readonly branches: readonly ExponentialBranch[];
}

/**
 * Creates a mixture of exponential distributions (means in seconds), for durations that are mostly short and
 * occasionally very long.
 * @throws RangeError if there is no branch, a weight is invalid, or a mean is not positive and finite.
 */
export const hyperexponential = defineReplayableFactory(
  "hyperexponential",
  ({ branches }: { readonly branches: readonly ExponentialBranch[] }): HyperexponentialDistribution => {
    for (const { mean } of branches) requirePositive("hyperexponential", "mean", mean);
    const { parts, ...distribution } = buildBaseMixtureDistribution(
      "hyperexponential",
      branches.map(({ weight, mean }) => ({ weight, distribution: exponential({ mean }) })),
    );
    const normalized = parts.map((component) => ({ weight: component.weight, mean: component.distribution.mean }));
    return { kind: "hyperexponential", branches: normalized, ...distribution };
  },
);

/**
 * Fits two branches that each contribute half of the mean ("balanced means"): the weights are (1 ± √((cv² − 1)/(cv² +
 * 1)))/2 and the branch means mean/(2·weight). `mean` is in seconds and cv ≥ 1. Source: H. C. Tijms, A First Course in
 * Stochastic Models, 2003, app. B.
 * @throws RangeError if cv is below 1 or a parameter is not positive and finite.
 */
export function hyperexponentialFromMoments(moments: {
  readonly mean: number;
  readonly cv: number;
}): HyperexponentialDistribution {
  requirePositive("hyperexponential", "mean", moments.mean);
  return hyperexponential({ branches: fitBalancedHyperexponential(moments.mean, moments.cv * moments.cv) });
}

/**
 * Returns the two balanced-means branches for a mean and a squared coefficient of variation.
 * @throws RangeError if `cvSquared` is below 1.
 */
export function fitBalancedHyperexponential(mean: number, cvSquared: number): [ExponentialBranch, ExponentialBranch] {
  if (!(cvSquared >= 1 && cvSquared < Number.POSITIVE_INFINITY)) {
    throw new RangeError(`hyperexponential: cv² must be a finite number of at least 1, not ${cvSquared}`);
  }
  const skew = Math.sqrt((cvSquared - 1) / (cvSquared + 1));
  const fast = (1 + skew) / 2;
  const slow = 1 / ((cvSquared + 1) * (1 + skew));
  return [
    { weight: fast, mean: mean / (2 * fast) },
    { weight: slow, mean: mean / (2 * slow) },
  ];
}
