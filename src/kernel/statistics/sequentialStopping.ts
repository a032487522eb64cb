import type { ConfidenceInterval } from "./confidenceInterval.js";

/** The precision at which a sequential run may stop. */
export interface PrecisionTarget {
  /** Largest half-width of the confidence interval relative to the true value: 0.05 for ±5%. */
  readonly relative: number;
  /** Minimum number of effective events (see `effectiveEventCount`). Default 100. */
  readonly minEvents?: number;
}

/** The stopping rule is not checked before this many replications; with fewer, sequential intervals undercover. */
export const MIN_REPLICATIONS_BEFORE_STOP = 30;

/**
 * Returns the replication count of the next stopping check after `n`: first 30, then larger by the fraction `growth`
 * each time (default 10%; 1 doubles). It depends only on n, so a run stops at the same replication however the work was
 * scheduled.
 */
export function nextStopCheckReplicationCount(n: number, growth = 0.1): number {
  return n < MIN_REPLICATIONS_BEFORE_STOP ? MIN_REPLICATIONS_BEFORE_STOP : Math.ceil(n * (1 + growth) - 1e-9);
}

/**
 * Returns whether the first n replications, by index, are precise enough to stop: n ≥ 30, enough effective events, and
 * half-width ≤ g/(1 + g)·|mean|, which limits the error to g relative to the true value rather than to the estimate.
 * Sources: Y. S. Chow & H. Robbins, Annals of Mathematical Statistics 36, 1965; A. M. Law, Simulation Modeling and
 * Analysis.
 * @throws RangeError if the target precision is not positive.
 */
export function isPrecisionReached(
  n: number,
  estimate: ConfidenceInterval,
  events: number,
  target: PrecisionTarget,
): boolean {
  if (!(target.relative > 0)) throw new RangeError(`the target precision must be above zero, not ${target.relative}`);
  if (n < MIN_REPLICATIONS_BEFORE_STOP || estimate.mean === null || events < (target.minEvents ?? 100)) return false;
  const half = (estimate.high - estimate.low) / 2;
  return half <= (target.relative / (1 + target.relative)) * Math.abs(estimate.mean);
}
