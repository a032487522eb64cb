import { log } from "../../math/deterministicMath.js";

/** The sample size at which the confidence sequence is tightest. At other sizes it is slightly wider than necessary. */
const TUNED_SAMPLE_SIZE = 60;

/**
 * Returns the half-width of an anytime-valid confidence sequence for the mean of independent values. Asymptotically it
 * contains the mean at every n simultaneously with probability 1 − `alpha`, so a caller may check after each value and
 * stop at will. With standard deviation s it is s·√(2(nρ² + 1)/(n²ρ²) · ln(√(nρ² + 1)/α)), where ρ sets where it is
 * tightest. Source: Waudby-Smith, Arbour, Sinha, Kennedy and Ramdas, Time-uniform central limit theory and asymptotic
 * confidence sequences, arXiv 2103.06476. test/planner/selection/race.test.ts measures its coverage.
 */
export function confidenceSequenceMargin(n: number, deviation: number, alpha: number): number {
  const logTerm = -2 * log(alpha);
  const rhoSquared = (logTerm + log(logTerm + 1)) / TUNED_SAMPLE_SIZE;
  const spread = n * rhoSquared + 1;
  return deviation * Math.sqrt(((2 * spread) / (n * n * rhoSquared)) * log(Math.sqrt(spread) / alpha));
}
