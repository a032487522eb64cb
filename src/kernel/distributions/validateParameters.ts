/**
 * Checks that a distribution's parameter is positive and finite.
 * @throws RangeError naming the distribution, the parameter and the value.
 */
export function requirePositive(distribution: string, name: string, value: number): void {
  if (!(value > 0 && value < Number.POSITIVE_INFINITY)) {
    throw new RangeError(`${distribution}: ${name} must be a finite number above zero, not ${value}`);
  }
}

/**
 * Checks that a duration in seconds is finite and not negative.
 * @throws RangeError otherwise.
 */
export function requireNonNegativeDuration(distribution: string, name: string, value: number): void {
  if (!(value >= 0 && value < Number.POSITIVE_INFINITY)) {
    throw new RangeError(`${distribution}: ${name} must be a finite number of seconds, zero or more, not ${value}`);
  }
}

/**
 * Converts relative weights to probabilities that sum to 1.
 * @throws RangeError if there are none, one is negative or not finite, or all are zero.
 */
export function normalizeWeights(distribution: string, weights: readonly number[]): number[] {
  for (const weight of weights) requireWeight(distribution, weight);
  const total = weights.reduce((sum, weight) => sum + weight, 0);
  if (!(total > 0)) throw new RangeError(`${distribution}: at least one weight must be above zero`);
  return weights.map((weight) => weight / total);
}

function requireWeight(distribution: string, weight: number): void {
  if (!(weight >= 0 && weight < Number.POSITIVE_INFINITY)) {
    throw new RangeError(`${distribution}: a weight must be a finite number, zero or more, not ${weight}`);
  }
}
