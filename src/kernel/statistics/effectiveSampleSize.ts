/**
 * Sufficient statistics of events that have a size, such as outages and their durations, for judging how informative
 * they are.
 */
export interface EventMagnitudeSums {
  readonly count: number;
  /** Σ size. */
  readonly sum: number;
  /** Σ size². */
  readonly sumOfSquares: number;
}

/**
 * Returns the effective sample size (Σ size)²/Σ size²: the number of equal-sized events that would estimate the total
 * equally well, or 0 without events. It is at most the count, and far less when a few long outages make up most of the
 * downtime. Source: L. Kish, Survey Sampling, 1965.
 */
export function effectiveEventCount({ sum, sumOfSquares }: EventMagnitudeSums): number {
  return sumOfSquares > 0 ? (sum / sumOfSquares) * sum : 0;
}
