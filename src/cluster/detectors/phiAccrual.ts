import { exp, log1p } from "../../kernel/math/deterministicMath.js";
import { inverseLnNormalSurvival } from "../../kernel/math/special/cdfsAndQuantiles.js";

/**
 * The interval distribution that a phi accrual detector assumes (Hayashibara, Défago, Yared, Katayama, SRDS 2004). The
 * detector suspects a node when φ = −log₁₀ P(a heartbeat comes even later) exceeds a threshold. If the intervals have a
 * stable mean and variance, this amounts to a fixed timeout.
 */
type PhiAccrualShape =
  /** Hayashibara: normally distributed intervals. */
  | "normal"
  /** Akka: a logistic approximation of the normal distribution, which suspects earlier. */
  | "logistic"
  /** Cassandra: exponentially distributed intervals, so the standard deviation is ignored. */
  | "exponential";

const LN_TEN = Math.LN10;

/**
 * Returns the seconds since the last heartbeat at which φ reaches `threshold` > 0, for intervals with the given mean
 * and standard deviation in seconds. `pause` is the user's extra allowance (acceptable-heartbeat-pause).
 */
export function phiAccrualTimeout(setting: {
  readonly shape: PhiAccrualShape;
  readonly threshold: number;
  readonly mean: number;
  readonly deviation: number;
  readonly pause?: number;
}): number {
  const { shape, threshold, mean, deviation, pause = 0 } = setting;
  if (!(threshold > 0)) throw new RangeError(`phi: threshold must be above zero, not ${threshold}`);
  if (shape === "exponential") return pause + threshold * LN_TEN * mean;
  const z = shape === "normal" ? inverseLnNormalSurvival(-threshold * LN_TEN) : logisticDeviate(threshold);
  return pause + mean + z * deviation;
}

/**
 * Solves φ(y) = threshold, where P(later) = x/(1 + x) and x = exp(−y(1.5976 + 0.070566 y²)), as in Akka's
 * PhiAccrualFailureDetector.
 */
function logisticDeviate(threshold: number): number {
  const later = exp(-threshold * LN_TEN);
  const target = threshold * LN_TEN + log1p(-later);
  let y = 0;
  for (;;) {
    const next = y - (y * (1.5976 + 0.070566 * y * y) - target) / (1.5976 + 0.211698 * y * y);
    if (!(Math.abs(next - y) > 1e-14 * Math.abs(next))) return next;
    y = next;
  }
}
