import { log } from "../../math/maths.js";

/** Values after which an interval is as narrow as it can be made; before and after it is a little wider than need be. */
const SHARPEST = 60;

/**
 * Half the width of an interval that holds the mean of independent values at every n at once, with probability 1 − `alpha` for large n:
 * who looks after each value, and stops when they like what they see, is not fooled. With s the standard deviation it is
 * s·√(2(nρ² + 1)/(n²ρ²) · ln(√(nρ² + 1)/α)); ρ decides where it is sharpest.
 * Source: Waudby-Smith, Arbour, Sinha, Kennedy and Ramdas, Time-uniform central limit theory and asymptotic confidence sequences,
 * arXiv 2103.06476; test/planner/selection/race.test.ts counts how often it holds.
 */
export function anytimeMargin(n: number, deviation: number, alpha: number): number {
  const far = -2 * log(alpha);
  const squared = (far + log(far + 1)) / SHARPEST;
  const spread = n * squared + 1;
  return deviation * Math.sqrt(((2 * spread) / (n * n * squared)) * log(Math.sqrt(spread) / alpha));
}
