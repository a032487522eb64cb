import { betaQuantile } from "../../math/special/cdfsAndQuantiles.js";
import { type ConfidenceInterval, requireConfidenceLevel } from "../confidenceInterval.js";

/**
 * Returns the Clopper–Pearson interval for a proportion of `successes` in `n` trials. Its coverage is never below the
 * level, so it suits pass/fail verdicts. If all or none succeeded the mean is null, because a sample never proves 0% or
 * 100%. Source: C. J. Clopper & E. S. Pearson, Biometrika 26, 1934.
 * @throws RangeError unless 0 ≤ successes ≤ n are integers and level is in (0, 1).
 */
export function clopperPearsonInterval(successes: number, n: number, level: number): ConfidenceInterval {
  requireConfidenceLevel(level);
  if (!Number.isInteger(successes) || !Number.isInteger(n) || successes < 0 || successes > n)
    throw new RangeError(
      `successes (${successes}) and trials (${n}) must be whole numbers with 0 ≤ successes ≤ trials`,
    );
  const tail = (1 - level) / 2;
  return {
    mean: successes === 0 || successes === n ? null : successes / n,
    low: successes === 0 ? 0 : betaQuantile(tail, successes, n - successes + 1),
    high: successes === n ? 1 : betaQuantile(1 - tail, successes + 1, n - successes),
    level,
  };
}
