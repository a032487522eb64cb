import type { Mixture } from "../distributions/composite/mixture.js";
import type { Empirical } from "../distributions/empirical.js";
import type { Law } from "../distributions/law.js";
import { exp, expm1, log1p } from "./maths.js";

/** The hazard that a duration has come to is exponential; its logarithm lies between these but for 10⁻¹⁸, and is met so closely. */
const HAZARDS = { from: -42, to: 6.5, step: 1 / 16 } as const;

/**
 * E[(e^−sX − 1 + sX)/s²] of a law at a rate s > 0: how much of a rival that strikes at that rate the law lets by beyond what its mean
 * says. Half the second moment for small s, yet finite where that is not. By the trapezoidal rule over ln H(X), which is as good as
 * exact for smooth laws.
 */
export const secondOrder = (law: Law, s: number): number => expected(law, (x) => bendOf(s * x) * x * x);

/** E[X; X ≤ most]: what durations up to there add to the mean. */
export const meanUpTo = (law: Law, most: number): number => expected(law, (x) => x, most);

/** E[f(X); X ≤ most]. Up to there ln H is that of a law of its own, whose hazard is exponential as well. */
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

/** (e^−x − 1 + x)/x², without loss for small x. */
function bendOf(x: number): number {
  if (x > 0.02) return (expm1(-x) + x) / (x * x);
  return 1 / 2 - (x / 6) * (1 - (x / 4) * (1 - (x / 5) * (1 - (x / 6) * (1 - x / 7))));
}
