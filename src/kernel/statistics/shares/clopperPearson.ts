import { betaQuantile } from "../../math/special/distributions.js";
import { type Interval, requireLevel } from "../interval.js";

/**
 * A share from `successes` among `n` trials: Clopper & Pearson's interval, which never covers less than its level, for
 * where a pass or a fail is claimed. When all or none succeeded the mean is null: a sample never shows 0 % or 100 %.
 * Source: C. J. Clopper & E. S. Pearson, Biometrika 26, 1934.
 * @throws RangeError unless 0 ≤ successes ≤ n are whole numbers and level is in (0, 1).
 */
export function clopperPearson(successes: number, n: number, level: number): Interval {
  requireLevel(level);
  if (!Number.isInteger(successes) || !Number.isInteger(n) || successes < 0 || successes > n)
    throw new RangeError(`successes among trials are whole numbers, 0 ≤ ${successes} ≤ ${n} does not hold`);
  const tail = (1 - level) / 2;
  return {
    mean: successes === 0 || successes === n ? null : successes / n,
    low: successes === 0 ? 0 : betaQuantile(tail, successes, n - successes + 1),
    high: successes === n ? 1 : betaQuantile(1 - tail, successes + 1, n - successes),
    level,
  };
}
