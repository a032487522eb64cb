/**
 * An estimate with its confidence interval. If nothing was observed, `mean` is null and the bounds say what can still
 * be claimed. A bound on which the data give no information is infinite.
 */
export interface ConfidenceInterval {
  readonly mean: number | null;
  readonly low: number;
  readonly high: number;
  /** Confidence level in (0, 1). */
  readonly level: number;
}

/** @throws RangeError unless level is strictly between 0 and 1. */
export function requireConfidenceLevel(level: number): void {
  if (!(level > 0 && level < 1)) throw new RangeError(`a confidence level must be between 0 and 1, not ${level}`);
}
