import type { SumDistribution } from "../distributions/composite/convolution.js";
import type { MixtureDistribution } from "../distributions/composite/mixture.js";
import type { Distribution } from "../distributions/distribution.js";
import type { EmpiricalDistribution } from "../distributions/empirical.js";
import { exp, expm1, log1p } from "./deterministicMath.js";

/**
 * The quadrature grid for ln H(X). H(X) is standard exponential, so its logarithm lies within these limits except with
 * probability 10⁻¹⁸.
 */
const LOG_HAZARD_GRID = { from: -42, to: 6.5, step: 1 / 16 } as const;

/**
 * Returns E[(e^−sX − 1 + sX)/s²] for s > 0, the second-order remainder of the Laplace transform. It measures how the
 * chance that a competing event of rate s occurs during X departs from what the mean implies. For small s it is half
 * the second moment, but it stays finite where that does not. Uses the trapezoidal rule over ln H(X), which is
 * practically exact for smooth distributions.
 */
export function laplaceSecondOrderRemainder(distribution: Distribution, s: number): number {
  if (distribution.kind === "mixture")
    return (distribution as MixtureDistribution).parts.reduce(
      (sum, part) => sum + part.weight * laplaceSecondOrderRemainder(part.distribution, s),
      0,
    );
  if (distribution.kind !== "sum") return expectation(distribution, (x) => expRemainderRatio(s * x) * x * x);
  // The transform of a sum is the product of its terms' transforms. Integrating it would take millions of evaluations.
  const [x, y] = (distribution as SumDistribution).terms;
  const ofX = laplaceSecondOrderRemainder(x, s);
  const ofY = laplaceSecondOrderRemainder(y, s);
  return ofX + ofY + (x.mean - s * ofX) * (y.mean - s * ofY);
}

/** Returns E[X; X ≤ max], the contribution to the mean of durations up to `max`. */
export const partialExpectation = (distribution: Distribution, max: number): number =>
  expectation(distribution, (x) => x, max);

/**
 * Returns E[f(X); X ≤ max]. It integrates over the distribution truncated at `max`, whose cumulative hazard is again
 * standard exponential.
 */
function expectation(distribution: Distribution, f: (x: number) => number, max = Number.POSITIVE_INFINITY): number {
  if (distribution.kind === "empirical") {
    const { values } = distribution as EmpiricalDistribution;
    return values.reduce((sum, x) => (x <= max ? sum + f(x) : sum), 0) / values.length;
  }
  if (distribution.kind === "mixture")
    return (distribution as MixtureDistribution).parts.reduce(
      (sum, component) => sum + component.weight * expectation(component.distribution, f, max),
      0,
    );
  const share = max === Number.POSITIVE_INFINITY ? 1 : -expm1(-distribution.cumulativeHazard(max));
  let sum = 0;
  for (let t = LOG_HAZARD_GRID.from; t < LOG_HAZARD_GRID.to; t += LOG_HAZARD_GRID.step) {
    const hazard = exp(t);
    const unconditional = share === 1 ? hazard : -log1p(share * expm1(-hazard));
    sum += f(distribution.inverseHazard(unconditional)) * exp(t - hazard);
  }
  return share * sum * LOG_HAZARD_GRID.step;
}

/** Returns (e^−x − 1 + x)/x² without cancellation for small x. */
function expRemainderRatio(x: number): number {
  if (x > 0.02) return (expm1(-x) + x) / (x * x);
  return 1 / 2 - (x / 6) * (1 - (x / 4) * (1 - (x / 5) * (1 - (x / 6) * (1 - x / 7))));
}
