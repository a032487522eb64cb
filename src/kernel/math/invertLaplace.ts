import { exp } from "./deterministicMath.js";

/** e⁻ᴬ bounds the discretization error for a function with values in [0, 1]. */
const A = 18.4;
const TERMS = 15;
/** Number of further partial sums that are averaged with binomial weights (Euler summation of the alternating tail). */
const EULER_TERMS = 11;

/**
 * Evaluates a function with values in [0, 1] at t > 0, given the real part of its Laplace transform at complex
 * arguments: f(t) ≈ e^(A/2)/t · (½ f̂(A/2t) + Σₖ (−1)ᵏ Re f̂((A + 2kπi)/2t)), with Euler summation. Uses 27 values of
 * the transform and gives about eight decimal places where f is smooth. Source: J. Abate and W. Whitt, "Numerical
 * inversion of Laplace transforms of probability distributions", ORSA Journal on Computing 7(1), 1995.
 */
export function invertLaplace(realPart: (re: number, im: number) => number, t: number): number {
  let sum = realPart(A / (2 * t), 0) / 2;
  let average = 0;
  let weight = 1;
  for (let k = 1; k <= TERMS + EULER_TERMS; k++) {
    sum += (k % 2 === 0 ? 1 : -1) * realPart(A / (2 * t), (k * Math.PI) / t);
    if (k < TERMS) continue;
    average += weight * sum;
    weight *= (TERMS + EULER_TERMS - k) / (k - TERMS + 1);
  }
  return (exp(A / 2) / t) * (average / (1 << EULER_TERMS));
}
