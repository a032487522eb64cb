import type { Mixture } from "../distributions/composite/mixture.js";
import type { Empirical } from "../distributions/empirical.js";
import type { Law } from "../distributions/law.js";
import { exp, expm1, log1p } from "./maths.js";

/**
 * The quadrature grid for ln H(X). H(X) is standard exponential, so its logarithm lies within these limits except with
 * probability 10⁻¹⁸.
 */
const HAZARDS = { from: -42, to: 6.5, step: 1 / 16 } as const;

/**
 * Returns E[(e^−sX − 1 + sX)/s²] for s > 0, the second-order remainder of the Laplace transform. It measures how the
 * chance that a competing event of rate s occurs during X departs from what the mean implies. For small s it is half
 * the second moment, but it stays finite where that does not. Uses the trapezoidal rule over ln H(X), which is
 * practically exact for smooth distributions.
 */
export const secondOrder = (law: Law, s: number): number => expected(law, (x) => bendOf(s * x) * x * x);

/** Returns E[X; X ≤ max], the contribution to the mean of durations up to `max`. */
export const meanUpTo = (law: Law, most: number): number => expected(law, (x) => x, most);

/**
 * Returns E[f(X); X ≤ max]. It integrates over the distribution truncated at `max`, whose cumulative hazard is again
 * standard exponential.
 */
function expected(law: Law, f: (x: number) => number, most = Number.POSITIVE_INFINITY): number {
  if (law.kind === "empirical") {
    const { values } = law as Empirical;
    return values.reduce((sum, x) => (x <= most ? sum + f(x) : sum), 0) / values.length;
  }
  if (law.kind === "mixture")
    return (law as Mixture).parts.reduce((sum, part) => sum + part.weight * expected(part.law, f, most), 0);
  const share = most === Number.POSITIVE_INFINITY ? 1 : -expm1(-law.cumulativeHazard(most));
  let sum = 0;
  for (let t = HAZARDS.from; t < HAZARDS.to; t += HAZARDS.step) {
    const hazard = exp(t);
    const whole = share === 1 ? hazard : -log1p(share * expm1(-hazard));
    sum += f(law.inverseHazard(whole)) * exp(t - hazard);
  }
  return share * sum * HAZARDS.step;
}

/** Returns (e^−x − 1 + x)/x² without cancellation for small x. */
function bendOf(x: number): number {
  if (x > 0.02) return (expm1(-x) + x) / (x * x);
  return 1 / 2 - (x / 6) * (1 - (x / 4) * (1 - (x / 5) * (1 - (x / 6) * (1 - x / 7))));
}
